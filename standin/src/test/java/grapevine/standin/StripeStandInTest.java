package grapevine.standin;

import static grapevine.standin.Caller.SESSION;
import static grapevine.standin.Caller.SESSIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.Json;
import grapevine.standin.Caller.Reply;
import grapevine.standin.Payment.State;
import grapevine.standin.StripeFaults.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the stand-in refuses, and its page and controls. StripeProviderTest has the good paths. */
class StripeStandInTest {
  private StripeStandIn standIn;
  private Ledger ledger;
  private Caller caller;

  @BeforeEach
  void start() throws IOException {
    standIn = new StripeStandIn(() -> 1_800_000_000_000L);
    ledger = standIn.ledger();
    caller = new Caller(standIn);
  }

  @AfterEach
  void stop() {
    standIn.close();
  }

  @ParameterizedTest
  @CsvSource({
    "Authorization, Bearer sk_test_another1234, 401, sk_test_********1234",
    "Stripe-Version, 2020-08-27, 400, Stripe-Version",
    "Stripe-Account, roma, 403, account_invalid"
  })
  void a_wrong_header_is_refused(String name, String value, int status, String cause)
      throws IOException {
    assertRefused(caller.with(name, value).open(), status, cause);
    assertThat(ledger.payments()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "mode=payment, mode=payment&colour=red, parameter_unknown",
    "mode=payment, mode=payment&mode=payment, exactly one value",
    "mode=payment, mode=payment&expires_at=1800001799, expires_at",
    "mode=payment, mode=payment&expires_at=1800086401, expires_at",
    "mode=payment, mode=payment&expand[0]=payment, cannot be expanded",
    "mode=payment, mode=payment&metadata[a][b]=c, Invalid metadata",
    "mode=payment, mode=payment&a=%, not encoded",
    "mode=payment&, '', parameter_missing",
    "=1250, =29, amount_too_small",
    "=1250, =-1250, parameter_invalid_integer",
    "=card, =bacs_debit, payment_method_types",
    "http://127.0.0.1:1/paid, /paid, url_invalid"
  })
  void a_wrong_parameter_is_refused(String right, String wrong, String cause) throws IOException {
    assertRefused(caller.post(SESSIONS, SESSION.replace(right, wrong)), 400, cause);
    assertThat(ledger.payments()).isEmpty();
  }

  @Test
  void accounts_share_neither_objects_nor_keys() throws IOException {
    Caller own = caller.with("Idempotency-Key", "k");
    Caller roma = own.with("Stripe-Account", "acct_roma");
    String id = roma.open().id();
    String intent = ledger.pay(id).intentId();

    assertThat(own.open().id()).startsWith("cs_live_").isNotEqualTo(id);
    assertRefused(caller.get(SESSIONS + "/" + id), 404, "resource_missing");
    assertRefused(caller.post("/v1/payment_intents/" + intent + "/capture", ""), 404, "missing");
    assertThat(caller.get("/v1/payment_intents").json().path("data")).isEmpty();
    assertThat(roma.get("/v1/payment_intents").json().path("data")).hasSize(1);
  }

  @Test
  void a_key_replays_its_first_answer_for_a_day_and_only_with_the_same_parameters()
      throws IOException {
    Caller keyed = caller.with("Idempotency-Key", "k");
    Reply first = keyed.open();
    ledger.pay("o1");
    ledger.skip(Duration.ofHours(23));

    Reply again = keyed.open();
    assertThat(again.text()).isEqualTo(first.text());
    assertThat(again.headers().get("Idempotent-Replayed")).isEqualTo("true");
    assertRefused(keyed.post(SESSIONS, SESSION.replace("1250", "1251")), 400, "idempotency_error");
    assertRefused(caller.with("Idempotency-Key", "k".repeat(256)).open(), 400, "255");

    ledger.skip(Duration.ofHours(1));
    assertThat(keyed.open().id()).startsWith("cs_live_").isNotEqualTo(first.id());
  }

  @Test
  void a_500_is_stored_but_a_429_and_a_wrong_parameter_are_not() throws IOException {
    Caller keyed = caller.with("Idempotency-Key", "k");
    assertThat(keyed.post(SESSIONS, "mode=none").status()).isEqualTo(400);
    standIn.faults().next(StripeOperation.OPEN, Fault.TOO_MANY);
    standIn.faults().next(StripeOperation.OPEN, Fault.ERROR_AFTER);

    assertThat(keyed.open().status()).isEqualTo(429);
    assertThat(keyed.open().status()).isEqualTo(500);
    assertThat(keyed.open().status()).isEqualTo(500);
    assertThat(ledger.payments()).hasSize(1);
  }

  @Test
  void each_step_of_a_payment_needs_its_state() throws IOException {
    String session = SESSIONS + "/" + caller.open().id();
    String id = ledger.decline("o1").intentId();
    String intent = "/v1/payment_intents/" + id;
    assertRefused(caller.post(intent + "/capture", ""), 400, "unexpected_state");
    assertRefused(caller.post(intent + "/cancel", ""), 400, "unexpected_state");

    ledger.pay("o1");
    assertThat(caller.get(session).json().path("payment_intent").textValue()).isEqualTo(id);
    assertRefused(caller.post(session + "/expire", ""), 400, "HELD");
    assertRefused(caller.post("/v1/refunds", "payment_intent=" + id), 400, "HELD");
    assertRefused(caller.post(intent + "/capture", "amount_to_capture=1251"), 400, "too_large");

    assertThat(caller.post(intent + "/capture", "amount_to_capture=1000").status()).isEqualTo(200);
    assertRefused(caller.post(intent + "/capture", "amount_to_capture=250"), 400, "CAPTURED");
    assertRefused(caller.post(intent + "/cancel", ""), 400, "CAPTURED");
    assertThat(caller.post("/v1/refunds", "payment_intent=" + id).json().path("amount").asLong())
        .isEqualTo(1_000);
    assertRefused(caller.post("/v1/refunds", "payment_intent=" + id), 400, "already_refunded");
  }

  @Test
  void a_capture_below_the_minimum_is_refused() throws IOException {
    String intent = "/v1/payment_intents/" + ledger.pay(caller.open().id()).intentId();

    assertRefused(caller.post(intent + "/capture", "amount_to_capture=29"), 400, "too_small");
    assertThat(caller.post(intent + "/capture", "amount_to_capture=30").status()).isEqualTo(200);
  }

  @Test
  void a_hold_that_has_lapsed_has_the_reason_expired() throws IOException {
    ledger.lapse(ledger.pay(caller.open().id()).intentId());

    assertThat(caller.get("/v1/payment_intents").json().at("/data/0/cancellation_reason").asText())
        .isEqualTo("expired");
  }

  @Test
  void without_manual_capture_the_money_is_taken_at_once() throws IOException {
    caller.post(SESSIONS, SESSION.replace("&payment_intent_data[capture_method]=manual", ""));

    assertThat(ledger.pay("o1").capturedPence()).isEqualTo(1_250);
  }

  @Test
  void the_page_says_what_it_is_and_pays_once_after_a_declined_card() throws IOException {
    String page = HostedCheckoutPage.PATH + caller.open().id();
    Caller customer = new Caller(standIn, Map.of());
    assertThat(customer.get(page).text())
        .contains("stand-in for Stripe", "No money moves", "Fish &amp; &lt;chips&gt;", "£12.50")
        .doesNotContain("<input", "<script", "role=\"alert\"");

    assertThat(customer.post(page, "card=declined").headers().get("Location")).isEqualTo(page);
    assertThat(customer.get(page).text()).contains("The card was declined");

    for (int tabs = 0; tabs < 2; tabs++) {
      assertThat(customer.post(page, "card=accepted").headers().get("Location")).endsWith("/paid");
    }
    assertThat(ledger.payments()).extracting(Payment::state).containsExactly(State.HELD);
    assertThat(customer.get(HostedCheckoutPage.PATH + "o1").status()).isEqualTo(404);
  }

  @Test
  void a_page_expires_after_a_day_and_takes_no_money_then() throws IOException {
    String page = HostedCheckoutPage.PATH + caller.open().id();
    caller.post("/control/skip", "seconds=86400");
    caller.post(page, "card=accepted");

    assertThat(caller.get(page).text()).contains("has expired").doesNotContain("<button");
    assertThat(ledger.payment("o1").state()).isEqualTo(State.EXPIRED);
  }

  @Test
  void scripts_with_the_key_control_it_and_read_its_ledger() throws IOException {
    caller.post("/control/next", "call=open&mishap=error-after");
    assertThat(caller.open().status()).isEqualTo(500);
    assertRefused(new Caller(standIn, Map.of()).post("/control/pay", "id=o1"), 401, "Key");
    assertRefused(caller.post("/control/lapse", "id=o1"), 400, "OPEN");
    assertRefused(caller.post("/control/service", "is=asleep"), 400, "[up, down, still]");

    caller.post("/control/pay", "id=o1");
    caller.post("/control/duplicate", "id=o1");
    caller.post("/control/lapse", "id=o1");

    assertThat(
            caller
                .get("/control/ledger")
                .text()
                .lines()
                .map(line -> Json.read(line, Payment.class)))
        .containsExactlyElementsOf(ledger.payments())
        .extracting(Payment::state)
        .containsExactly(State.LAPSED, State.CAPTURED);
    assertThat(caller.get("/control/status").json().at("/calls/OPEN").asInt()).isEqualTo(1);
  }

  @Test
  void an_answer_can_stall_after_the_work_is_done() throws Exception {
    caller.post("/control/next", "call=open&mishap=stall-answer");
    assertThat(caller.post(SESSIONS, "mode=none").status()).isEqualTo(400);
    FutureTask<Reply> open = new FutureTask<>(caller::open);
    new Thread(open).start();
    await().atMost(Duration.ofMinutes(1)).until(() -> standIn.faults().stalled() == 1);

    assertThat(ledger.payments()).hasSize(1);
    assertThat(open).isNotDone();
    assertThat(caller.get("/control/status").json().at("/stalledPorts/0").asInt()).isPositive();

    caller.post("/control/resume", "");
    assertThat(open.get().id()).isEqualTo(ledger.payment("o1").sessionId());
  }

  private static void assertRefused(Reply reply, int status, String cause) {
    assertThat(reply.status()).as(reply.text()).isEqualTo(status);
    assertThat(reply.text()).contains(cause);
  }
}
