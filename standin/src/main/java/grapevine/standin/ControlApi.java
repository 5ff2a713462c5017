package grapevine.standin;

import grapevine.common.Json;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jetty.io.Content;

/**
 * The HTTP endpoints with which scripts control the stand-in. The control endpoints require the API
 * key, and are listed in {@link #HELP}.
 */
record ControlApi(String key, Ledger ledger, StripeFaults faults, WebhookEventSender events) {
  static final String PATH = "/control/";
  static final String HELP =
      """

      Controls need the header "Authorization: Bearer KEY". POST takes a form.
      ID is the id of an order, a session or a PaymentIntent.
        GET  /control/ledger         every payment, as one line of JSON
        GET  /control/status         counts of calls and events, and the stalled calls
        POST /control/pay, decline   id=ID, and method=ideal|bancontact|paypal instead of a card
        POST /control/lapse, duplicate, inquire, win-dispute,
             lose-dispute, fail-refund, cancel-refund, finish-refund     id=ID
        POST /control/dispute        id=ID, and pence=N for a part of the payment
        POST /control/refund         id=ID&pence=N, as in the dashboard
        POST /control/balance        is=low|enough; while low, refunds to cards stay
                                     pending, and others fail
        POST /control/method         name=ideal|bancontact|paypal|sepa_debit&is=on|off; in all accounts
        POST /control/managed        is=on|off; the accounts' default for Managed Payments
        POST /control/next           call=open|read|expire|capture|cancel|refund|list|account
                     |create-webhook|list-webhooks|update-webhook|delete-webhook
             &mishap=lose-answer|error-before|error-after|too-many|stall|stall-answer
                     |no-permission
        POST /control/service        is=up|down|still
        POST /control/resume         continues the stalled calls
        POST /control/disconnect     account=ACCOUNT
        POST /control/heal           clears all faults injected into calls
        POST /control/events         mode=send|lose|repeat|hold
        POST /control/skip           seconds=N; advances the stand-in's clock
      """;

  private static final long SKIP_SECONDS_MAX = 366 * 24 * 60 * 60L;

  record Status(
      Map<StripeOperation, Long> calls,
      int stalled,
      List<Integer> stalledPorts,
      WebhookEventSender.Counts events,
      List<String> unansweredEvents,
      long forgotten) {}

  void handle(Exchange exchange) throws IOException {
    FormParameters form = exchange.form();
    exchange.requireKey(key);
    String name = exchange.method() + " " + exchange.path().substring(PATH.length());
    if (name.equals("GET ledger")) {
      form.refuseTheRest();
      sendLedger(exchange);
      return;
    }
    Supplier<Object> control = control(name, form);
    form.refuseTheRest();
    exchange.send(200, "application/json", Json.bytes(control.get()));
  }

  private Supplier<Object> control(String name, FormParameters form) {
    return switch (name) {
      case "GET status" -> this::status;
      case "POST pay" -> byMethod(form, ledger::pay);
      case "POST decline" -> byMethod(form, ledger::decline);
      case "POST lapse" -> onPayment(form, ledger::lapse);
      case "POST duplicate" -> onPayment(form, ledger::duplicate);
      case "POST inquire" -> onPayment(form, ledger::inquire);
      case "POST dispute" -> {
        Long pence = form.has("pence") ? form.number("pence", 1, Integer.MAX_VALUE) : null;
        yield onPayment(form, id -> ledger.dispute(id, pence));
      }
      case "POST win-dispute" -> onPayment(form, id -> ledger.closeDispute(id, true));
      case "POST lose-dispute" -> onPayment(form, id -> ledger.closeDispute(id, false));
      case "POST fail-refund" -> onPayment(form, ledger::failRefund);
      case "POST cancel-refund" -> onPayment(form, ledger::cancelRefund);
      case "POST finish-refund" -> onPayment(form, ledger::finishRefund);
      case "POST refund" -> {
        long pence = form.number("pence", 1, Integer.MAX_VALUE);
        yield onPayment(form, id -> ledger.refundInDashboard(id, pence));
      }
      case "POST balance" ->
          set(form.oneOf("is", List.of("low", "enough")).equals("low"), ledger::setBalanceLow);
      case "POST method" -> {
        String method = form.oneOf("name", PaymentMethods.OPTIONAL);
        boolean isOn = form.oneOf("is", List.of("on", "off")).equals("on");
        yield set(method, it -> ledger.setMethodActive(it, isOn));
      }
      case "POST managed" ->
          set(form.oneOf("is", List.of("on", "off")).equals("on"), ledger::setManagedPayments);
      case "POST next" -> {
        StripeOperation call = choice(form, "call", StripeOperation.values());
        yield set(choice(form, "mishap", StripeFaults.Fault.values()), it -> faults.next(call, it));
      }
      case "POST service" ->
          set(choice(form, "is", StripeFaults.Service.values()), faults::setService);
      case "POST resume" -> set(faults, StripeFaults::resume);
      case "POST disconnect" -> set(form.text("account"), faults::disconnect);
      case "POST heal" -> set(faults, StripeFaults::heal);
      case "POST events" ->
          set(choice(form, "mode", WebhookEventSender.Mode.values()), events::setMode);
      case "POST skip" ->
          set(Duration.ofSeconds(form.number("seconds", 0, SKIP_SECONDS_MAX)), ledger::skip);
      default ->
          throw StripeApiException.of(404, null, "There is no such control; see standin --help.");
    };
  }

  private static Supplier<Object> byMethod(
      FormParameters form, BiFunction<String, String, Payment> control) {
    String method =
        form.has("method") ? form.oneOf("method", PaymentMethods.PAYABLE) : PaymentMethods.CARD;
    return onPayment(form, id -> control.apply(id, method));
  }

  private static Supplier<Object> onPayment(
      FormParameters form, Function<String, Payment> control) {
    String id = form.text("id");
    return () -> control.apply(id);
  }

  private <T> Supplier<Object> set(T value, Consumer<T> control) {
    return () -> {
      control.accept(value);
      return status();
    };
  }

  private Status status() {
    Map<StripeOperation, Long> calls = new TreeMap<>();
    Stream.of(StripeOperation.values()).forEach(call -> calls.put(call, faults.count(call)));
    return new Status(
        calls,
        faults.stalled(),
        faults.stalledPorts(),
        events.counts(),
        events.unanswered(),
        ledger.forgotten());
  }

  private void sendLedger(Exchange exchange) throws IOException {
    exchange.response().getHeaders().put("Content-Type", "application/x-ndjson");
    try (OutputStream out =
        new BufferedOutputStream(Content.Sink.asOutputStream(exchange.response()))) {
      for (Payment payment : ledger.payments()) {
        LedgerFile.write(out, payment);
      }
    }
    exchange.done().succeeded();
  }

  private static <E extends Enum<E>> E choice(FormParameters form, String name, E[] all) {
    List<String> words =
        Stream.of(all).map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList();
    return all[words.indexOf(form.oneOf(name, words))];
  }
}
