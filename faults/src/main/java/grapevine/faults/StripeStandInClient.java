package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.standin.Payment;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Pays on the checkout pages of the Stripe stand-in, and reads its ledger. All threads share one
 * instance.
 */
final class StripeStandInClient {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String url;
  private final String key;
  private final Duration timeout;

  /** The buttons that pay. A page refuses one that it does not offer. */
  enum Button {
    CARD("card=accepted"),
    IDEAL("method=ideal"),
    BANCONTACT("method=bancontact");

    private final String form;

    Button(String form) {
      this.form = form;
    }
  }

  StripeStandInClient(String url, String key, Duration timeout) {
    this.url = url;
    this.key = key;
    this.timeout = timeout;
  }

  /** Presses the button. A page that is closed by now takes no money, and that is no error. */
  void pay(String page, Button button) throws InterruptedException {
    if (!page.startsWith(url + "/")) {
      throw new CannotRunException(
          page + " is not a page of the stand-in; see --stripe-url of replica");
    }
    send(
        HttpRequest.newBuilder(URI.create(page))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(button.form)));
  }

  List<Payment> ledger() throws InterruptedException {
    return control("ledger").lines().map(line -> Json.read(line, Payment.class)).toList();
  }

  /** The counts of all calls so far; empty while a call or an event is under way. */
  Optional<JsonNode> callsAtRest() throws InterruptedException {
    JsonNode status = Json.read(control("status"), JsonNode.class);
    return status.path("stalled").asInt() + status.at("/events/waiting").asInt() == 0
        ? Optional.of(status.path("calls"))
        : Optional.empty();
  }

  private String control(String name) throws InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(url + "/control/" + name))
            .header("Authorization", "Bearer " + key));
  }

  private String send(HttpRequest.Builder request) throws InterruptedException {
    try {
      HttpResponse<String> answer =
          http.send(request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() >= 400) {
        throw new CannotRunException(
            "the stand-in answers " + answer.statusCode() + ": " + answer.body());
      }
      return answer.body();
    } catch (IOException e) {
      throw new CannotRunException("the stand-in at " + url + " does not answer: " + e);
    }
  }
}
