package grapevine.standin;

import static grapevine.standin.Caller.LOCAL_SESSION;
import static grapevine.standin.Caller.SESSIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.standin.Caller.Reply;
import grapevine.standin.Payment.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** iDEAL and Bancontact in the stand-in. */
@NullMarked
class BankRedirectsTest {
  private final StripeStandIn standIn = new StripeStandIn(() -> 1_800_000_000_000L);
  private final Ledger ledger = standIn.ledger();
  private final Caller caller = new Caller(standIn);

  BankRedirectsTest() throws IOException {}

  @AfterEach
  void stop() {
    standIn.close();
  }

  @ParameterizedTest
  @CsvSource({
    "=eur, =eur, card ideal bancontact paypal",
    "=eur, =gbp, card paypal",
    "=sepa_debit, =ideal, card bancontact sepa_debit paypal",
    "payment_method_options[card], payment_intent_data, card",
    "excluded_payment_method_types[0]=sepa_debit, payment_method_types[0]=ideal, ideal"
  })
  void a_session_offers_the_methods_that_fit_its_parameters(
      String old, String other, String offered) throws IOException {
    caller.post(SESSIONS, LOCAL_SESSION.replace(old, other));

    assertThat(ledger.payment("o1").terms().methods()).containsExactly(offered.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "=sepa_debit, =link, excluded_payment_method_types",
    "=sepa_debit, =sepa_debit&payment_method_types[0]=card, only specify one",
    "=manual, =automatic, capture_method",
    "[card], [ideal], parameter_unknown"
  })
  void a_wrong_parameter_is_refused(String right, String wrong, String cause) throws IOException {
    assertRefused(caller.post(SESSIONS, LOCAL_SESSION.replace(right, wrong)), cause);
  }

  @Test
  void a_named_method_needs_euros_no_hold_and_an_account_that_has_it() throws IOException {
    String named = LOCAL_SESSION.replace("excluded_", "").replace("sepa_debit", "ideal");
    String held = named + "&payment_intent_data[capture_method]=manual";

    assertRefused(caller.post(SESSIONS, named.replace("eur", "gbp")), "payment_method_types");
    assertRefused(caller.post(SESSIONS, held), "payment_method_types");
    caller.post("/control/method", "name=ideal&is=off");
    assertRefused(caller.post(SESSIONS, named), "payment_method_types");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "bancontact"})
  void the_page_charges_at_once_and_only_once(String method) throws IOException {
    String page = HostedCheckoutPage.PATH + caller.post(SESSIONS, LOCAL_SESSION).id();
    assertThat(caller.get(page).text()).contains("id=\"pay-" + method, "value=\"accepted\"");

    for (String button : List.of("method=" + method, "method=" + method, "card=accepted")) {
      assertThat(caller.post(page, button).headers().get("Location")).endsWith("/paid");
    }
    assertThat(ledger.payment("o1"))
        .extracting(Payment::state, Payment::method, Payment::capturedPence)
        .containsExactly(State.CAPTURED, method, 1_250L);
  }

  @Test
  void nobody_pays_by_a_method_that_the_session_does_not_offer() throws IOException {
    String page = HostedCheckoutPage.PATH + caller.open().id();

    assertThat(caller.get(page).text()).doesNotContain("pay-ideal", "pay-bancontact");
    assertRefused(caller.post(page, "method=ideal"), "method");
    assertRefused(caller.post("/control/pay", "id=o1&method=ideal"), "ideal");
  }

  @Test
  void a_payment_cannot_be_captured_cancelled_or_disputed() throws IOException {
    String intent = "/v1/payment_intents/" + paid();

    assertRefused(caller.post(intent + "/capture", ""), "unexpected_state");
    assertRefused(caller.post(intent + "/cancel", ""), "unexpected_state");
    assertRefused(caller.post("/control/dispute", "id=o1"), "cannot be disputed");
  }

  @Test
  void each_refund_is_pending_for_a_while_and_cannot_be_cancelled() throws IOException {
    paid();
    Duration half = Duration.ofMillis(Payment.BANK_REFUND_MILLIS / 2);
    ledger.refundInDashboard("o1", 100);
    ledger.skip(half);
    ledger.refundInDashboard("o1", 200);
    assertThat(refunds()).containsExactly("pending", "pending");
    assertThatThrownBy(() -> ledger.cancelRefund("o1")).isInstanceOf(StripeApiException.class);

    ledger.skip(half);
    assertThat(refunds()).containsExactly("succeeded", "pending");
    ledger.failRefund("o1");
    ledger.skip(half);
    assertThat(refunds()).containsExactly("succeeded", "failed");
  }

  @Test
  void a_refund_is_refused_after_180_days() throws IOException {
    String refund = "amount=1&payment_intent=" + paid();

    ledger.skip(Duration.ofDays(180));
    assertThat(caller.post("/v1/refunds", refund).status()).isEqualTo(200);
    ledger.skip(Duration.ofSeconds(1));
    assertRefused(caller.post("/v1/refunds", refund), "180 days");
  }

  /** Returns the id of the PaymentIntent. */
  private String paid() throws IOException {
    caller.post(SESSIONS, LOCAL_SESSION);
    caller.post("/control/pay", "id=o1&method=ideal");
    return ledger.payment("o1").intentId();
  }

  private List<String> refunds() {
    return ledger.payment("o1").refunds().stream().map(Payment.Refund::status).toList();
  }

  private static void assertRefused(Reply reply, String cause) {
    assertThat(reply.status()).as(reply.text()).isEqualTo(400);
    assertThat(reply.text()).contains(cause);
  }
}
