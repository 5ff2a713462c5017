package grapevine.standin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.util.StringUtil;

/**
 * The checkout page on which a customer makes a simulated payment. The page has no JavaScript, and
 * does not ask for card details.
 */
record HostedCheckoutPage(Ledger ledger) {
  static final String PATH = "/pay/";
  private static final String FRAME = resource("page.html");
  private static final String CARD_BUTTONS =
      """
      <button name="card" value="accepted" class="first">Pay %s of pretend money</button>
      <button name="card" value="declined">Pretend that my card is declined</button>
      """;
  private static final String BANK_BUTTON =
      "<button id=\"pay-%1$s\" name=\"method\" value=\"%1$s\">Pretend to pay with %2$s</button>\n";

  void handle(Exchange exchange) throws IOException {
    String id = exchange.path().substring(PATH.length());
    Payment payment = find(id);
    if (payment == null) {
      show(exchange, 404, "<h1>There is no such payment</h1><p>Go back to your order.</p>");
    } else if (exchange.method().equals("POST")) {
      Payment after = press(payment, exchange.form());
      String next = after.paidAtMillis() == null ? exchange.path() : after.terms().successUrl();
      exchange.response().getHeaders().put("Location", next);
      exchange.send(303, "text/plain", new byte[0]);
    } else {
      show(exchange, 200, content(payment));
    }
  }

  static void showHome(Exchange exchange) {
    show(
        exchange,
        200,
        "<h1>Nothing to pay here</h1><p>Place an order, and choose to pay online.</p>");
  }

  /** Only the id of the session opens its page. */
  private Payment find(String id) {
    try {
      Payment payment = ledger.payment(id);
      return payment.sessionId().equals(id) ? payment : null;
    } catch (StripeApiException missing) {
      return null;
    }
  }

  private Payment press(Payment payment, FormParameters form) {
    String id = payment.sessionId();
    boolean isCard = !form.has("method");
    String method = isCard ? PaymentMethods.CARD : form.oneOf("method", payment.terms().methods());
    boolean isAccepted =
        !isCard || form.oneOf("card", List.of("accepted", "declined")).equals("accepted");
    try {
      return isAccepted ? ledger.pay(id, method) : ledger.decline(id);
    } catch (StripeApiException closed) {
      // Another tab was faster, or the page has expired.
      return ledger.payment(id);
    }
  }

  private static String content(Payment payment) {
    Payment.Terms terms = payment.terms();
    String sum = terms.rules().written(terms.pence());
    String head = "<h1>" + escape(terms.name()) + "</h1><p class=\"sum\">" + sum + "</p>";
    if (payment.paidAtMillis() != null) {
      return head + "<p>This page was already used to pay.</p>" + back(terms.successUrl());
    }
    if (payment.state() == Payment.State.EXPIRED) {
      return head
          + "<p>This page has expired. Nothing was paid here.</p>"
          + back(terms.cancelUrl());
    }
    String declined =
        payment.triedAtMillis() == null
            ? ""
            : "<p class=\"declined\" role=\"alert\">The %s was declined. Try again, or go back.</p>"
                .formatted(payment.byBank() ? "payment" : "card");
    return head + declined + buttons(terms.methods(), sum) + back(terms.cancelUrl());
  }

  private static String buttons(List<String> methods, String sum) {
    StringBuilder form = new StringBuilder("<form method=\"post\">\n");
    for (String method : methods) {
      form.append(
          switch (method) {
            case PaymentMethods.CARD -> CARD_BUTTONS.formatted(sum);
            case "ideal" -> BANK_BUTTON.formatted(method, "iDEAL");
            case "bancontact" -> BANK_BUTTON.formatted(method, "Bancontact");
            case "paypal" -> BANK_BUTTON.formatted(method, "PayPal");
            default -> "";
          });
    }
    return form + "</form>\n";
  }

  private static String back(String url) {
    return url == null ? "" : "<a href=\"" + escape(url) + "\">Go back</a>";
  }

  private static void show(Exchange exchange, int status, String content) {
    HttpFields.Mutable headers = exchange.response().getHeaders();
    headers.put("Cache-Control", "no-store");
    headers.put(
        "Content-Security-Policy",
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'");
    byte[] page = FRAME.replace("<!-- content -->", content).getBytes(StandardCharsets.UTF_8);
    exchange.send(status, "text/html; charset=utf-8", page);
  }

  private static String escape(String text) {
    return StringUtil.sanitizeXmlString(text);
  }

  private static String resource(String name) {
    try (InputStream in = HostedCheckoutPage.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
