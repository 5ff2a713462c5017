package grapevine.ordering.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.MapForcedState;
import grapevine.ordering.migration.OldPayments;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.payments.ProviderStatus.Stage;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forced side of the account rule, at feature level 12. */
@NullMarked
class SyncPaymentWithAccountTest {
  private static final String ORDER = DerivedIds.orderId(new Hash128(1, 2));
  private static final CheckoutParameters CHECKOUT =
      new CheckoutParameters(ORDER, "", 2000, "Vine", "/", 900, 0);

  private final ForcedState state = new MapForcedState(new TreeMap<>());

  SyncPaymentWithAccountTest() {
    state.keep(ForcedStorageSchema.levelKey(), new ForcedStorageSchema.LevelFact(12));
  }

  @Test
  void the_record_stores_the_first_amount_to_capture_and_no_amount_due() {
    capture();
    sync(0L, 700L, 0).decide(state);

    assertThat(Json.text(payment().decision())).isEqualTo("{\"takePence\":2000}");
  }

  @Test
  void a_report_makes_no_refund() {
    capture();
    sync(0L, 2000L, 2000).decide(state);

    report(Stage.TAKEN, new ProviderStatus.Refunded("re_1", 30, Refund.State.DONE, 1));

    assertThat(payment().refunds())
        .extracting(it -> it.id() + " " + it.state())
        .containsExactly("auto-1 STOPPED", "re_1 DONE");
  }

  @Test
  void the_stored_journal_lists_the_refunds_of_one_report_together_and_those_that_shrink_first() {
    capture();
    sync(0L, 2000L, 0).decide(state);
    report(Stage.TAKEN, new ProviderStatus.Refunded("re_1", 30, Refund.State.DONE, 1));
    Refund waiting = new Refund("cold", 400, Refund.State.WANTED, "Cold", 1);
    new PaymentRules(state).refund(ORDER, "r", List.of(waiting), List.of());

    report(
        Stage.TAKEN,
        new ProviderStatus.Refunded("re_1", 30, Refund.State.DONE, 1),
        new ProviderStatus.Refunded("re_2", 50, Refund.State.DONE, 1));

    assertThat(MoneyJournal.in(state, ORDER).items())
        .extracting(it -> it.id() + " " + it.pence() + " " + it.continuesInNextItem())
        .containsExactly("re_1 30 false", "cold 400 false", "cold 0 true", "re_2 50 false");
  }

  /** Seed 12002670. */
  @Test
  void a_lost_refund_stops_those_that_wait_although_a_new_one_has_its_id() {
    capture();
    sync(0L, 2000L, 133).decide(state);
    Refund again = new Refund("again", 267, Refund.State.WANTED, "Again", 1);
    new PaymentRules(state).refund(ORDER, "r", List.of(again), List.of());

    report(Stage.TAKEN, new ProviderStatus.Refunded("auto-1", 267, Refund.State.DONE, 1));

    assertThat(payment().refunds())
        .extracting(it -> it.id() + " " + it.pence() + " " + it.state())
        .containsExactly("auto-1 267 DONE", "again 267 STOPPED");
  }

  /** Seeds 11507970 and 11508093: the stopped refund's call arrived after its replacement. */
  @Test
  void a_refund_that_replaces_a_stopped_one_has_its_idempotency_key() {
    capture();
    sync(0L, 2000L, 2000).decide(state);
    report(Stage.TAKEN, new ProviderStatus.Refunded("re_1", 30, Refund.State.DONE, 1));

    Payment later = payment().plusAutomaticRefund(1000, false, 1).plusAutomaticRefund(970, true, 1);

    assertThat(later.refunds())
        .map(refund -> OldPayments.keyOf(later, refund))
        .containsExactly("auto-1", "re_1", "auto-1", "auto-3");
  }

  /**
   * Seed 11517294: the stopped refund's call arrived after the last reading, and no webhook did. In
   * seed 13132143, another webhook had caused that reading at once.
   */
  @ParameterizedTest
  @CsvSource({"12, STOPPED", "13, CANCELLED"})
  void the_provider_is_asked_for_an_hour_after_a_refund_is_stopped(int level, Refund.State stopped)
      throws PaymentProvider.Failure {
    state.keep(ForcedStorageSchema.levelKey(), new ForcedStorageSchema.LevelFact(level));
    InMemoryPaymentProvider stripe = new InMemoryPaymentProvider(() -> 1);
    ProviderStatus page = stripe.open(CHECKOUT, "open");
    stripe.pay(page.checkoutId());
    sync(null, null, 0).decide(state);
    new RecordProviderStatus(ORDER, page, List.of(), false, 1, List.of()).decide(state);
    call(stripe);
    sync(0L, 2000L, 0).decide(state);
    call(stripe);
    sync(0L, 2000L, 2000).decide(state);
    stripe.refundAtProvider(page.checkoutId(), 30);

    assertThat(call(stripe)).isEqualTo(AttemptResult.Outcome.LATER);
    assertThat(payment().refunds().get(0).state()).isEqualTo(stopped);
    assertThat(call(stripe, Duration.ofMinutes(59).toMillis()))
        .isEqualTo(AttemptResult.Outcome.LATER);
    assertThat(call(stripe, Duration.ofMinutes(61).toMillis()))
        .isEqualTo(AttemptResult.Outcome.DONE);
  }

  @Test
  void an_update_counts_only_for_the_version_of_the_account_that_it_has_read() {
    capture();
    SyncPaymentWithAccount late = sync(0L, 2000L, 300);
    report(Stage.TAKEN, new ProviderStatus.Refunded("re_1", 300, Refund.State.DONE, 1));

    assertThat(late.decide(state)).isEqualTo(ForcedResult.SUPERSEDED);
  }

  @Test
  void an_update_of_the_released_rule_leaves_a_new_record_alone() {
    capture();

    assertThat(new SyncPaymentWithOrder("r", CHECKOUT, 0L, 1, 0L, 1).decide(state))
        .isEqualTo(ForcedResult.SUPERSEDED);
  }

  @Test
  void a_record_that_the_released_rule_has_opened_keeps_that_rule_and_its_format() {
    new SyncPaymentWithOrder("r", CHECKOUT, null, 0, null, 1).decide(state);

    assertThat(sync(0L, 2000L, 0).decide(state)).isEqualTo(ForcedResult.SUPERSEDED);
    assertThat(Json.text(payment())).endsWith("\"decidedFor\":0,\"audience\":\"books/\"}");
  }

  private void capture() {
    sync(null, null, 0).decide(state);
    report(Stage.HELD);
    sync(0L, 2000L, 0).decide(state);
    report(Stage.TAKEN);
  }

  private static SyncPaymentWithAccount sync(
      @Nullable Long before, @Nullable Long takePence, long refundPence) {
    return new SyncPaymentWithAccount(
        "r", CHECKOUT, before, 0, 0, List.of(), takePence, refundPence, false, 0, 1);
  }

  private void report(Stage stage, ProviderStatus.Refunded... refunds) {
    long takenPence = stage == Stage.TAKEN ? 2000 : 0;
    ProviderStatus said =
        new ProviderStatus("cs", stage, null, "pi", takenPence, List.of(refunds), null);
    new RecordProviderStatus(ORDER, said, List.of(), false, 1, List.of()).decide(state);
  }

  private AttemptResult.Outcome call(PaymentProvider stripe) {
    return call(stripe, 1);
  }

  private AttemptResult.Outcome call(PaymentProvider stripe, long nowMillis) {
    Action action = Action.wanted(payment().task(), 1);
    AttemptResult result =
        new PaymentPerformer(stripe)
            .perform(action, payment(), () -> MoneyJournal.in(state, ORDER), List::of, nowMillis);
    result.findings().forEach(finding -> ((ForcedOperation) finding).decide(state));
    return result.ending();
  }

  private Payment payment() {
    return state.find(Payment.key(ORDER), Payment.class).orElseThrow();
  }
}
