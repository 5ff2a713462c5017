package grapevine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.PaymentProvider.Failure;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Dispute;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import grapevine.standin.Ledger;
import grapevine.standin.Payment;
import grapevine.standin.StripeFaults.Fault;
import grapevine.standin.StripeFaults.Service;
import grapevine.standin.StripeOperation;
import grapevine.standin.StripeStandIn;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The provider against the stand-in, through Stripe's own library. */
class StripeProviderTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final CheckoutParameters ORDER = checkout("order-1", "acct_roma", 2_450);

  private StripeStandIn standIn;
  private Ledger ledger;
  private StripeProvider provider;

  @BeforeEach
  void start() throws IOException {
    standIn = new StripeStandIn(() -> NOW);
    ledger = standIn.ledger();
    provider = provider(standIn.key(), "c1", Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    standIn.close();
  }

  @Test
  void money_is_held_then_taken_in_part_then_refunded_with_one_call_for_each_step() throws Failure {
    ProviderStatus open = provider.open(ORDER, "open");
    assertThat(open.stage()).isEqualTo(Stage.OPEN);
    assertThat(open.url()).startsWith(standIn.url());
    assertThat(open.paymentId()).isNull();

    Payment paid = ledger.pay("order-1");
    ProviderStatus held = provider.read(ORDER, open.checkoutId());

    assertThat(held)
        .isEqualTo(
            new ProviderStatus(
                open.checkoutId(), Stage.HELD, null, paid.intentId(), 0, List.of(), null));

    ProviderStatus taken = provider.take(ORDER, held, 2_000, "take");
    assertThat(taken.stage()).isEqualTo(Stage.TAKEN);
    assertThat(taken.takenPence()).isEqualTo(2_000);
    assertThat(taken.refunds()).isEmpty();

    ProviderStatus refunded = provider.refund(ORDER, taken, refund("r1", 300), "refund");
    assertThat(refunded.refunds()).containsExactly(new Refunded("r1", 300, Refund.State.DONE, NOW));
    assertThat(refunded.takenPence()).isEqualTo(2_000);
    assertThat(List.of(StripeOperation.values()))
        .filteredOn(call -> standIn.faults().count(call) > 0)
        .containsExactly(
            StripeOperation.OPEN,
            StripeOperation.READ,
            StripeOperation.CAPTURE,
            StripeOperation.REFUND)
        .allMatch(call -> standIn.faults().count(call) == 1);
  }

  @ParameterizedTest
  @CsvSource({"JPY, jpy, 1", "EUR, eur, 1", "ISK, isk, 100"})
  void a_payment_and_its_refund_are_in_the_order_s_currency_and_in_stripe_s_units(
      String currency, String atStripe, int units) throws Failure {
    CheckoutParameters order = in(currency, 2_450);

    ProviderStatus taken = provider.take(order, held(order), 2_001, "take");
    ProviderStatus refunded = provider.refund(order, taken, refund("r1", 333), "refund");

    assertThat(refunded.takenPence()).isEqualTo(2_001);
    assertThat(refunded.refunds()).extracting(Refunded::pence).containsExactly(333L);
    Payment payment = ledger.payment("order-1");
    assertThat(payment.terms().currency()).isEqualTo(atStripe);
    assertThat(payment.terms().locale()).isEqualTo("nl");
    assertThat(List.of(payment.terms().pence(), payment.capturedPence(), payment.refundedPence()))
        .containsExactly(2_450L * units, 2_001L * units, 333L * units);
    assertThat(provider.list("", ProviderListPage.Kind.PAYMENTS, 0, null).lines())
        .extracting(ProviderListPage.Line::pence)
        .containsExactly(2_001L);
  }

  @ParameterizedTest
  @CsvSource({"GBP, £0.30", "EUR, €0.50", "JPY, ¥50", "HUF, HUF175.00"})
  void stripe_charges_our_minimum_and_no_less(String currency, String written) throws Failure {
    long least = in(currency, 0).minPence();

    assertThat(failure(() -> provider.open(in(currency, least - 1), "less")))
        .matches(Failure::isRefusal)
        .hasMessageContaining(written);
    assertThat(provider.open(in(currency, least), "least").stage()).isEqualTo(Stage.OPEN);
  }

  @Test
  void a_payment_in_another_currency_does_not_count() throws Failure {
    ProviderStatus held = held(in("JPY", 900));

    assertThat(failure(() -> provider.read(in("EUR", 900), held.checkoutId())))
        .hasMessage("The payment at Stripe is not in EUR.");
  }

  @Test
  void session_and_intent_name_cluster_and_order_in_the_account_of_the_restaurant() throws Failure {
    provider.open(ORDER, "open");
    provider.open(checkout("order-2", "", 30), "open");

    Payment payment = ledger.payment("order-1");
    Map<String, String> ids = Map.of("grapevine_cluster", "c1", "grapevine_order", "order-1");
    assertThat(payment.terms().metadata()).isEqualTo(ids);
    assertThat(payment.terms().intentMetadata()).isEqualTo(ids);
    assertThat(payment.terms().name()).isEqualTo(ORDER.title());
    assertThat(payment.terms().successUrl()).isEqualTo(ORDER.returnUrl());
    assertThat(payment.account()).isEqualTo("acct_roma");
    assertThat(ledger.payment("order-2").account()).isEmpty();
  }

  @Test
  void a_declined_card_leaves_the_page_open_until_it_is_closed() throws Failure {
    ProviderStatus open = provider.open(ORDER, "open");
    ledger.decline("order-1");

    ProviderStatus declined = provider.read(ORDER, open.checkoutId());
    assertThat(declined.stage()).isEqualTo(Stage.OPEN);
    assertThat(declined.url()).isEqualTo(open.url());

    assertThat(provider.release(ORDER, declined, "release").stage()).isEqualTo(Stage.RELEASED);
    assertThat(provider.read(ORDER, open.checkoutId()).stage()).isEqualTo(Stage.RELEASED);
  }

  @Test
  void a_page_that_was_paid_meanwhile_is_not_closed_but_its_hold_can_be_released() throws Failure {
    ProviderStatus open = provider.open(ORDER, "open");
    ledger.pay("order-1");

    assertThat(failure(() -> provider.release(ORDER, open, "release/1")).isRefusal()).isTrue();
    ProviderStatus held = provider.read(ORDER, open.checkoutId());
    assertThat(provider.release(ORDER, held, "release/2").stage()).isEqualTo(Stage.RELEASED);
    assertThat(ledger.payment("order-1").state()).isEqualTo(Payment.State.CANCELLED);
  }

  @Test
  void a_hold_lapses_after_seven_days_and_cannot_be_taken_then() throws Failure {
    ProviderStatus held = held(ORDER);
    ledger.skip(Duration.ofDays(7));

    assertThat(failure(() -> provider.take(ORDER, held, 100, "take")).isRefusal()).isTrue();
    assertThat(provider.read(ORDER, held.checkoutId()).stage()).isEqualTo(Stage.RELEASED);
  }

  @Test
  void a_refund_whose_answer_was_lost_is_made_once() throws Failure {
    ProviderStatus taken = taken(ORDER);
    standIn.faults().next(StripeOperation.REFUND, Fault.LOSE_ANSWER);

    assertThat(failure(() -> provider.refund(ORDER, taken, refund("r1", 300), "k")).isRefusal())
        .isFalse();
    assertThat(provider.refund(ORDER, taken, refund("r1", 300), "k").refunds()).hasSize(1);
    assertThat(ledger.payment("order-1").refundedPence()).isEqualTo(300);
  }

  @Test
  void a_stored_error_never_makes_a_refund_try_another_key() throws Failure {
    ProviderStatus taken = taken(ORDER);
    standIn.faults().next(StripeOperation.REFUND, Fault.ERROR_AFTER);

    for (int tries = 0; tries < 3; tries++) {
      assertThat(failure(() -> provider.refund(ORDER, taken, refund("r1", 300), "k")).isRefusal())
          .isFalse();
    }
    assertThat(provider.read(ORDER, taken.checkoutId()).refunds()).hasSize(1);
  }

  @Test
  void a_page_whose_answer_was_lost_is_opened_once() throws Failure {
    standIn.faults().next(StripeOperation.OPEN, Fault.LOSE_ANSWER);

    assertThat(failure(() -> provider.open(ORDER, "open")).isRefusal()).isFalse();
    assertThat(provider.open(ORDER, "open")).isEqualTo(provider.open(ORDER, "open"));
    assertThat(ledger.payments()).hasSize(1);
  }

  @Test
  void a_call_that_timed_out_may_still_take_the_money() throws Failure {
    ProviderStatus held = held(ORDER);
    standIn.faults().next(StripeOperation.CAPTURE, Fault.STALL);
    StripeProvider impatient = provider(standIn.key(), "c1", Duration.ofMillis(200));

    // On a busy machine, a call can run out of time before it has arrived.
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              assertThat(failure(() -> impatient.take(ORDER, held, 900, "k")).isRefusal())
                  .isFalse();
              return standIn.faults().stalled() == 1;
            });
    Failure inUse = failure(() -> provider.take(ORDER, held, 900, "k"));
    assertThat(inUse).hasMessageContaining("409");
    assertThat(inUse.isRefusal()).isFalse();

    standIn.faults().resume();
    assertThat(provider.take(ORDER, held, 900, "k").takenPence()).isEqualTo(900);
  }

  @Test
  void overload_an_outage_and_a_reused_key_are_not_refusals() throws Failure {
    standIn.faults().next(StripeOperation.OPEN, Fault.TOO_MANY);
    assertThat(failure(() -> provider.open(ORDER, "open")).isRefusal()).isFalse();

    standIn.faults().setService(Service.DOWN);
    assertThat(failure(() -> provider.open(ORDER, "open")).isRefusal()).isFalse();

    standIn.faults().heal();
    provider.open(ORDER, "open");
    assertThat(
            failure(() -> provider.open(checkout("order-1", "acct_roma", 99), "open")).isRefusal())
        .isFalse();
  }

  @Test
  void a_small_sum_an_unknown_page_and_the_page_of_another_account_are_refused() throws Failure {
    String id = provider.open(ORDER, "open").checkoutId();

    assertThat(failure(() -> provider.open(checkout("o", "", 29), "k")).isRefusal()).isTrue();
    assertThat(failure(() -> provider.read(ORDER, "cs_test_0")).isRefusal()).isTrue();
    assertThat(failure(() -> provider.read(checkout("order-1", "", 2_450), id)).isRefusal())
        .isTrue();
  }

  @Test
  void no_failure_shows_a_part_of_the_key() {
    StripeProvider stranger = provider("sk_test_wrongWXYZ", "c1", Duration.ofMinutes(1));
    Failure wrongKey = failure(() -> stranger.open(ORDER, "open"));
    assertThat(wrongKey)
        .hasMessage(
            "Stripe does not accept the key. Replace it in the office, or in --stripe-key-file.")
        .hasNoCause();
    assertThat(wrongKey.isRefusal()).isFalse();

    standIn.faults().disconnect("acct_roma");
    Failure noAccess = failure(() -> provider.open(ORDER, "open"));
    assertThat(noAccess)
        .hasMessageContaining("key '[key]' does not have access to account 'acct_roma'")
        .hasNoCause();
    assertThat(noAccess.isRefusal()).isTrue();
  }

  @Test
  void refunds_of_the_dashboard_pending_ones_and_failed_ones_are_all_read() throws Failure {
    ProviderStatus taken = taken(ORDER);
    provider.refund(ORDER, taken, refund("r1", 100), "k1");
    ledger.failRefund("order-1");
    String theirs = ledger.refundInDashboard("order-1", 200).refunds().get(1).id();
    ledger.setBalanceLow(true);

    assertThat(provider.refund(ORDER, taken, refund("r2", 300), "k2").refunds())
        .extracting(Refunded::id, Refunded::state)
        .containsExactly(
            tuple("r1", Refund.State.FAILED),
            tuple(theirs, Refund.State.DONE),
            tuple("r2", Refund.State.PENDING));
    assertThat(failure(() -> provider.refund(ORDER, taken, refund("r3", 1_951), "k3")).isRefusal())
        .isTrue();
  }

  @Test
  void more_refunds_than_a_charge_shows_are_listed() throws Failure {
    ProviderStatus taken = taken(ORDER);
    IntStream.rangeClosed(1, 12).forEach(pence -> ledger.refundInDashboard("order-1", pence));

    assertThat(provider.read(ORDER, taken.checkoutId()).refunds())
        .extracting(Refunded::pence)
        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
  }

  @Test
  void a_dispute_is_read_and_prevents_refunds_until_it_is_won() throws Failure {
    ProviderStatus taken = taken(ORDER);
    ledger.dispute("order-1");
    Dispute whole =
        new Dispute(taken.paymentId().replace("pi_", "dp_") + "_1", 2_450, "needs_response", NOW);

    assertThat(provider.read(ORDER, taken.checkoutId()).dispute()).isEqualTo("needs_response");
    assertThat(failure(() -> provider.refund(ORDER, taken, refund("r1", 1), "k1")).isRefusal())
        .isTrue();
    assertThat(provider.list("acct_roma", ProviderListPage.Kind.DISPUTES, 0, null).lines())
        .containsExactly(
            new ProviderListPage.Line(
                "order-1", taken.paymentId(), Stage.TAKEN, 2_450, null, whole));

    ledger.closeDispute("order-1", true);
    assertThat(provider.refund(ORDER, taken, refund("r2", 1), "k2").dispute()).isEqualTo("won");
  }

  @Test
  void each_dispute_is_read_with_its_own_amount() throws Failure {
    ProviderStatus taken = taken(ORDER);
    ledger.dispute("order-1", 600L);
    ledger.closeDispute("order-1", false);
    ledger.dispute("order-1", 250L);

    ProviderStatus disputed = provider.read(ORDER, taken.checkoutId());
    assertThat(disputed.disputes())
        .extracting(Dispute::pence, Dispute::status)
        .containsExactly(tuple(600L, "lost"), tuple(250L, "needs_response"));
    assertThat(disputed.dispute()).isEqualTo("needs_response");
  }

  @Test
  void an_inquiry_takes_no_money_and_a_full_refund_ends_it() throws Failure {
    ProviderStatus taken = taken(ORDER);
    ledger.inquire("order-1");

    assertThat(provider.refund(ORDER, taken, refund("r1", 450), "k1").disputes())
        .extracting(Dispute::status, Dispute::withdrawsMoney)
        .containsExactly(tuple("warning_needs_response", false));
    assertThat(provider.refund(ORDER, taken, refund("r2", 2_000), "k2").dispute())
        .isEqualTo("warning_closed");
  }

  @Test
  void a_cancelled_refund_is_not_read_as_a_failed_one() throws Failure {
    ProviderStatus taken = taken(ORDER);
    provider.refund(ORDER, taken, refund("r1", 2_450), "k1");
    ledger.cancelRefund("order-1");

    assertThat(provider.refund(ORDER, taken, refund("r2", 245), "k2").refunds())
        .extracting(Refunded::state)
        .containsExactly(Refund.State.CANCELLED, Refund.State.DONE);
  }

  @Test
  void a_pending_refund_says_that_it_waits_for_funds() throws Failure {
    ProviderStatus taken = taken(ORDER);
    ledger.setBalanceLow(true);

    assertThat(provider.refund(ORDER, taken, refund("r1", 300), "k").refunds())
        .extracting(Refunded::pendingReason)
        .containsExactly(Refunded.INSUFFICIENT_FUNDS);
  }

  @Test
  void a_page_opens_on_an_account_that_has_managed_payments_by_default() throws Failure {
    ledger.setManagedPayments(true);

    assertThat(taken(ORDER).takenPence()).isEqualTo(2_450);
    assertThat(provider.open(checkout("order-2", "", 500), "open").url()).isNotNull();
  }

  @Test
  void one_page_opens_although_stripe_does_not_know_managed_payments() throws Failure {
    ledger.setManagedPaymentsUnknown(true);

    ProviderStatus opened = provider.open(ORDER, "open");

    assertThat(opened.url()).isNotNull();
    assertThat(provider.open(ORDER, "open")).isEqualTo(opened);
    assertThat(ledger.payments()).hasSize(1);
  }

  @Test
  void an_error_that_stripe_repeats_from_its_key_is_told_from_a_new_one() {
    standIn.faults().next(StripeOperation.OPEN, Fault.ERROR_BEFORE);

    assertThat(failure(() -> provider.open(ORDER, "open")).isReplayed()).isFalse();
    assertThat(failure(() -> provider.open(ORDER, "open")).isReplayed()).isTrue();
  }

  @Test
  void a_permission_that_the_key_lacks_is_named_and_the_refund_is_not_given_up() throws Failure {
    ProviderStatus taken = taken(ORDER);
    standIn.faults().next(StripeOperation.REFUND, Fault.NO_PERMISSION);

    Failure failure = failure(() -> provider.refund(ORDER, taken, refund("r1", 300), "k"));
    assertThat(failure).hasMessageContaining("rak_charge_write");
    assertThat(failure.isRefusal()).isFalse();
    assertThat(provider.refund(ORDER, taken, refund("r1", 300), "k").refunds()).hasSize(1);
  }

  @Test
  void lists_come_in_pages_and_leave_out_what_is_older_or_of_other_clusters() throws Failure {
    taken(checkout("old", "acct_roma", 500));
    ledger.skip(Duration.ofHours(1));
    ProviderStatus taken = taken(ORDER);
    provider.refund(ORDER, taken, refund("r1", 300), "k");
    List<String> expected = new ArrayList<>(List.of(taken.paymentId()));
    for (int i = 0; i < ProviderListPage.LINES_MAX; i++) {
      expected.add(0, ledger.duplicate("order-1").intentId());
    }
    held(checkout("elsewhere", "acct_other", 500));
    provider(standIn.key(), "c2", Duration.ofMinutes(1))
        .open(checkout("foreign", "acct_roma", 500), "order-1/open");
    ledger.pay("foreign");

    long since = NOW + 1_000;
    ProviderListPage first =
        provider.list("acct_roma", ProviderListPage.Kind.PAYMENTS, since, null);
    ProviderListPage second =
        provider.list("acct_roma", ProviderListPage.Kind.PAYMENTS, since, first.next());

    assertThat(first.lines())
        .extracting(ProviderListPage.Line::paymentId)
        .isEqualTo(expected.subList(0, 99));
    assertThat(second.lines())
        .extracting(ProviderListPage.Line::paymentId)
        .isEqualTo(expected.subList(99, 101));
    assertThat(second.next()).isNull();
    assertThat(provider.list("acct_roma", ProviderListPage.Kind.REFUNDS, since, null).lines())
        .extracting(ProviderListPage.Line::orderId, line -> line.refund().id())
        .containsExactly(tuple("order-1", "r1"));
  }

  private StripeProvider provider(String key, String cluster, Duration callMax) {
    return new StripeProvider(new StripeCredentials(key, standIn.url()), cluster, callMax);
  }

  private ProviderStatus held(CheckoutParameters checkout) throws Failure {
    String id = provider.open(checkout, checkout.orderId() + "/open").checkoutId();
    ledger.pay(id);
    return provider.read(checkout, id);
  }

  private ProviderStatus taken(CheckoutParameters checkout) throws Failure {
    return provider.take(checkout, held(checkout), checkout.pence(), checkout.orderId() + "/take");
  }

  private static Failure failure(ThrowingCallable call) {
    return catchThrowableOfType(Failure.class, call);
  }

  private static Refund refund(String id, long pence) {
    return new Refund(id, pence, Refund.State.WANTED, "cold", NOW);
  }

  private static CheckoutParameters in(String currency, long pence) {
    return new CheckoutParameters(
        "order-1", "", pence, "Soup", "http://127.0.0.1:1/", NOW, NOW, currency, "nl", null, null);
  }

  static CheckoutParameters checkout(String orderId, String account, long pence) {
    return new CheckoutParameters(
        orderId, account, pence, "Café <Roma> & Sons", "http://127.0.0.1:1/#/orders/1", NOW, NOW);
  }
}
