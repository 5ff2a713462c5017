package grapevine.ordering.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.MapForcedState;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.migration.ReleasedPaymentRules;
import grapevine.ordering.migration.ReleasedPaymentSync;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions about money, one rule a test. */
class PaymentRulesTest {
  private static final String ORDER = DerivedIds.orderId(new Hash128(1, 2));
  private static final CheckoutParameters CHECKOUT =
      new CheckoutParameters(ORDER, "", 2000, "Vine", "/", 900, 0);
  private static final Refunded IN_DASHBOARD = new Refunded("re_1", 200, State.DONE, 1);
  private static final Refunded LATE = new Refunded("a", 500, State.DONE, 1);

  private final Map<String, byte[]> facts = new HashMap<>();
  private final ForcedState state = new MapForcedState(facts);
  private final PaymentRules rules = new PaymentRules(state);
  private final ReleasedPaymentRules released = new ReleasedPaymentRules(state);

  @Test
  void a_member_that_lags_behind_changes_nothing() {
    hold();
    follow(1500L);
    assertThat(released.follow(new SyncPaymentWithOrder("r", CHECKOUT, 0L, 9, 0L, 1)))
        .isEqualTo(ForcedResult.SUPERSEDED);
    assertThat(released.follow(new SyncPaymentWithOrder("r", CHECKOUT, null, 0, null, 1)))
        .isEqualTo(ForcedResult.SUPERSEDED);
    assertThat(book().takePence()).isEqualTo(1500);
  }

  @Test
  void what_was_released_is_never_taken() {
    hold();
    follow(0L);
    follow(2000L);
    assertThat(book().releases()).isTrue();
    assertThat(book().coveredPence()).isZero();
  }

  /** Seed 3980658: the hold has ended while an update with a surplus was on its way. */
  @Test
  void from_level_12_on_no_report_replaces_the_refund_of_a_hold_that_was_never_captured() {
    state.keep(ForcedStorageSchema.levelKey(), new ForcedStorageSchema.LevelFact(12));
    hold();
    follow(2000L);
    tell(Stage.RELEASED);
    SyncPaymentWithOrder.AccountState account =
        new SyncPaymentWithOrder.AccountState(0, List.of(), 400);
    released.follow(
        new SyncPaymentWithOrder("r", CHECKOUT, book().decidedFor(), 9, 1600L, 1, account));

    tell(Stage.RELEASED);

    assertThat(refunds()).isEmpty();
  }

  @Test
  void less_than_the_smallest_charge_is_released() {
    hold();
    follow(OnlineCurrencies.minPence("GBP") - 1);
    assertThat(book().releases()).isTrue();
  }

  @Test
  void a_hold_after_the_end_opens_nothing_and_is_released() {
    follow(null);
    rules.note(new RecordProviderStatus(ORDER, null, List.of(), true, 1));
    tell(Stage.HELD);
    follow(2000L);
    assertThat(book().heldAtMillis()).isNull();
    assertThat(book().releases()).isTrue();
  }

  @Test
  void what_an_order_is_worth_less_goes_back_once() {
    take();
    follow(1500L);
    follow(1500L);
    follow(0L);
    assertThat(refunds()).containsExactly("auto-1 500 WANTED", "auto-2 1500 WANTED");
  }

  @Test
  void a_correction_does_not_give_back_again_what_a_person_has_refunded() {
    take();
    refund("a", 500);

    follow(1500L);
    assertThat(refunds()).containsExactly("a 500 WANTED");

    follow(1400L);
    assertThat(refunds()).containsExactly("a 500 WANTED", "auto-1 100 WANTED");
  }

  @Test
  void refunds_add_up_to_at_most_what_was_taken() {
    take();
    refund("a", 1500);
    assertThat(refund("b", 501)).isEqualTo(new ForcedResult.RefundTooLarge(500));
    assertThat(book().coveredPence()).isEqualTo(2000);
    follow(0L);
    assertThat(refunds()).containsExactly("a 1500 WANTED", "auto-1 500 WANTED");
  }

  @Test
  void only_automatic_refunds_pass_the_bound_on_their_number() {
    take();
    for (int i = 0; i < PaymentRules.REFUNDS_MAX; i++) {
      assertThat(refund("r" + i, 1)).isEqualTo(ForcedResult.DONE);
    }
    assertThat(refund("more", 1)).isEqualTo(new ForcedResult.RefundTooLarge(0));
    follow(0L);
    assertThat(book().refundablePence()).isZero();
  }

  @Test
  void what_was_paid_at_the_door_goes_back_by_hand() {
    released.refund(ORDER, "r", new Refund("a", 700, State.WANTED, "Cold", 1), 1000, List.of());
    assertThat(
            released.refund(
                ORDER, "r", new Refund("b", 301, State.WANTED, "Cold", 1), 1000, List.of()))
        .isEqualTo(new ForcedResult.RefundTooLarge(300));
    rules.ask(new RefreshPayment(ORDER, 1));
    assertThat(refunds()).containsExactly("a 700 BY_HAND");
    assertThat(facts).containsOnlyKeys(Payment.key(ORDER));
  }

  @Test
  void no_more_goes_back_by_hand_than_was_paid_on_top_of_an_online_payment() {
    new RaiseFeatureLevel(9).decide(state);
    take();
    refundWithTopUp("a", 2000);
    assertThat(refundWithTopUp("b", 301)).isEqualTo(new ForcedResult.RefundTooLarge(300));
    refundWithTopUp("b", 300);
    tell(Stage.TAKEN, IN_DASHBOARD);
    refundWithTopUp("c", 1500);
    refundWithTopUp("d", 300);

    assertThat(refunds())
        .containsExactly(
            "a 2000 STOPPED", "b 300 BY_HAND", "re_1 200 DONE", "c 1500 WANTED", "d 300 WANTED");
    assertThat(refundWithTopUp("e", 1)).isEqualTo(new ForcedResult.RefundTooLarge(0));
  }

  @Test
  void a_refund_that_the_book_lacks_stops_those_that_are_wanted() {
    take();
    refund("a", 500);
    tell(Stage.TAKEN, new Refunded("re_1", 500, State.DONE, 1));
    assertThat(refunds()).containsExactly("a 500 STOPPED", "re_1 500 DONE");
    assertThat(book().refundablePence()).isEqualTo(1500);
  }

  @Test
  void an_automatic_refund_that_still_fits_is_not_replaced() {
    take();
    follow(1500L);
    facts.remove(Action.key(book().task().id()));

    tell(Stage.TAKEN, new Refunded("re_1", 200, State.DONE, 1));

    assertThat(refunds()).containsExactly("auto-1 500 WANTED", "re_1 200 DONE");
    assertThat(facts).containsKey(Action.key(book().task().id()));
  }

  @Test
  void an_automatic_refund_that_no_longer_fits_is_replaced_by_the_rest() {
    take();
    follow(0L);

    tell(Stage.TAKEN, new Refunded("re_1", 200, State.DONE, 1));

    assertThat(refunds())
        .containsExactly("auto-1 2000 STOPPED", "re_1 200 DONE", "auto-2 1800 WANTED");
  }

  /** The order was cancelled and has reopened, so the customer pays all of it at the door. */
  @ParameterizedTest
  @ValueSource(ints = {9, 10})
  void from_level_ten_a_stopped_automatic_refund_is_replaced_although_the_order_has_reopened(
      int level) {
    new RaiseFeatureLevel(level).decide(state);
    take();
    follow(0L);
    follow(1500L);

    tell(Stage.TAKEN, IN_DASHBOARD);

    String rest = level == 10 ? "auto-2 1800 WANTED" : "auto-2 300 WANTED";
    assertThat(refunds()).containsExactly("auto-1 2000 STOPPED", "re_1 200 DONE", rest);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void from_level_eight_a_stopped_refund_that_is_made_after_all_is_not_owed_again(int level) {
    stopRefundOf500(level);
    follow(0L);

    ProviderStatus said =
        ProviderStatus.taken("cs", "pi", 2000, List.of(IN_DASHBOARD, LATE), List.of());
    rules.note(new RecordProviderStatus(ORDER, said, List.of("auto-1"), false, 1));

    assertThat(refunds())
        .isEqualTo(
            level == 7
                ? List.of("a 500 DONE", "re_1 200 DONE", "auto-1 1800 FAILED")
                : List.of(
                    "a 500 DONE", "re_1 200 DONE", "auto-1 1800 STOPPED", "auto-2 1300 WANTED"));
  }

  @Test
  void a_stopped_refund_that_is_made_after_all_stops_the_one_that_repeats_it() {
    stopRefundOf500(8);
    refund("again", 500);

    tell(Stage.TAKEN, IN_DASHBOARD, LATE);

    assertThat(refunds()).containsExactly("a 500 DONE", "re_1 200 DONE", "again 500 STOPPED");
  }

  @Test
  void the_journal_cancels_a_refund_before_it_has_the_one_that_replaces_it() {
    stopRefundOf500(8);
    refund("again", 500);

    tell(Stage.TAKEN, IN_DASHBOARD, LATE);

    assertThat(MoneyJournal.in(state, ORDER).items())
        .extracting(item -> item.id() + " " + item.kind())
        .endsWith("again REFUND_CANCELLED", "a REFUND_ONLINE");
  }

  @Test
  void an_automatic_refund_that_has_waited_for_a_late_one_and_still_fits_gets_another_attempt() {
    stopRefundOf500(8);
    follow(1500L);
    facts.remove(Action.key(book().task().id()));

    tell(Stage.TAKEN, IN_DASHBOARD, LATE);

    assertThat(refunds()).containsExactly("a 500 DONE", "re_1 200 DONE", "auto-1 300 WANTED");
    assertThat(facts).containsKey(Action.key(book().task().id()));
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void from_level_seven_a_refund_of_cash_does_not_lessen_what_goes_back_to_the_card(int level) {
    new RaiseFeatureLevel(level).decide(state);
    take();
    released.follow(
        new SyncPaymentWithOrder(
            "r", CHECKOUT, book().decidedFor(), ReleasedPaymentSync.AT_DOOR, 0L, 1));
    released.refund(ORDER, "r", new Refund("a", 500, State.WANTED, "Cold", 1), 2000, List.of());

    tell(Stage.TAKEN, new Refunded("re_1", 200, State.DONE, 1));
    tell(Stage.TAKEN, new Refunded("re_1", 200, State.DONE, 1));

    String rest = level == 6 ? "auto-2 1300 WANTED" : "auto-2 1800 WANTED";
    assertThat(refunds())
        .containsExactly("auto-1 2000 STOPPED", "a 500 BY_HAND", "re_1 200 DONE", rest);
  }

  @Test
  void a_failed_refund_is_not_made_again_and_stays_repaid() {
    take();
    refund("a", 2000);
    assertThat(rules.repaid(new MarkRefundRepaid(ORDER, "a", null)))
        .isEqualTo(ForcedResult.SUPERSEDED);
    Refunded failed = new Refunded("a", 2000, State.FAILED, 1);
    tell(Stage.TAKEN, failed);
    assertThat(book().refundablePence()).isZero();

    rules.repaid(new MarkRefundRepaid(ORDER, "a", null));
    tell(Stage.TAKEN, failed);
    assertThat(refunds()).containsExactly("a 2000 BY_HAND");
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void from_level_nine_a_failed_refund_is_owed_less_if_a_stopped_one_is_made_afterwards(int level) {
    stopRefundOf500(level);
    Refunded failed = fail("rest", 1800, IN_DASHBOARD);

    tell(Stage.TAKEN, IN_DASHBOARD, failed, LATE);

    String owed = level == 8 ? "rest 1800 FAILED" : "rest 1300 FAILED";
    assertThat(refunds()).containsExactly("a 500 DONE", "re_1 200 DONE", owed);
  }

  @Test
  void a_debt_falls_before_the_journal_has_the_refund_that_covers_it() {
    stopRefundOf500(9);
    Refunded failed = fail("rest", 1800, IN_DASHBOARD);

    tell(Stage.TAKEN, IN_DASHBOARD, failed, LATE);

    assertThat(MoneyJournal.in(state, ORDER).items())
        .extracting(item -> item.id() + " " + item.pence())
        .endsWith("rest 1300", "a 500");
  }

  @Test
  void a_debt_returns_if_the_refund_that_covered_it_is_cancelled() {
    new RaiseFeatureLevel(9).decide(state);
    take();
    Refunded failed = fail("a", 500);

    tell(Stage.TAKEN, failed, new Refunded("re_1", 2000, State.PENDING, 1));
    assertThat(refunds()).containsExactly("a 500 CANCELLED", "re_1 2000 PENDING");
    assertThat(issues()).containsExactly("REFUND_COVERED/a/500");
    assertThat(compared(failed)).isEmpty();

    tell(Stage.TAKEN, failed, new Refunded("re_1", 2000, State.CANCELLED, 1));
    assertThat(issues()).containsExactly("OWED/a/500");
  }

  @Test
  void a_record_without_a_journal_keeps_its_postings_when_it_gets_a_surprise() {
    new RaiseFeatureLevel(6).decide(state);
    take();
    Refunded failed = fail("a", 500);
    tell(Stage.TAKEN, failed, IN_DASHBOARD);
    MoneyJournal before = MoneyJournal.in(state, ORDER);

    new RaiseFeatureLevel(13).decide(state);
    tell(Stage.TAKEN, failed, IN_DASHBOARD);

    assertThat(issues()).containsExactly("SURPRISE//0");
    assertThat(MoneyJournal.in(state, ORDER)).isEqualTo(before);
  }

  @Test
  void a_debt_that_level_eight_left_too_high_goes_to_a_manager_at_level_13() {
    new RaiseFeatureLevel(8).decide(state);
    take();
    Refunded failed = fail("a", 2000);
    tell(Stage.TAKEN, failed, IN_DASHBOARD);
    assertThat(Json.text(book())).doesNotContain("failedPence");

    new RaiseFeatureLevel(9).decide(state);

    tell(Stage.TAKEN, failed, IN_DASHBOARD);

    assertThat(issues()).containsExactly("OWED/a/1800", "REFUND_COVERED/a/200");

    new RaiseFeatureLevel(13).decide(state);
    tell(Stage.TAKEN, failed, IN_DASHBOARD);

    assertThat(issues()).containsExactly("SURPRISE//0");
    assertThat(compared(IN_DASHBOARD)).isEmpty();
  }

  @Test
  void a_repayment_from_level_eight_counts_against_the_card() {
    new RaiseFeatureLevel(8).decide(state);
    take();
    Refunded failed = fail("a", 2000);
    rules.repaid(new MarkRefundRepaid(ORDER, "a", 1L));
    new RaiseFeatureLevel(9).decide(state);

    tell(Stage.TAKEN, failed, IN_DASHBOARD);

    assertThat(issues()).containsExactly("OVER_REFUNDED//200");
  }

  @Test
  void a_refund_of_money_paid_at_the_door_does_not_lessen_a_debt_for_the_card() {
    new RaiseFeatureLevel(9).decide(state);
    take();
    released.follow(
        new SyncPaymentWithOrder(
            "r", CHECKOUT, book().decidedFor(), ReleasedPaymentSync.AT_DOOR, 0L, 1));
    released.refund(ORDER, "r", new Refund("a", 500, State.WANTED, "Cold", 1), 2000, List.of());

    tell(Stage.TAKEN, new Refunded("auto-1", 2000, State.FAILED, 1));

    assertThat(refunds()).containsExactly("auto-1 2000 FAILED", "a 500 BY_HAND");
  }

  /** Seed 9201396: the owner refunds cash before the record has heard of the switch to the door. */
  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void from_level_nine_an_early_refund_of_cash_does_not_count_against_the_card(int level) {
    new RaiseFeatureLevel(level).decide(state);
    hold();
    released.refund(ORDER, "r", new Refund("a", 500, State.WANTED, "Cold", 1), 2000, List.of());
    follow(2000L);

    released.follow(
        new SyncPaymentWithOrder(
            "r", CHECKOUT, book().decidedFor(), ReleasedPaymentSync.AT_DOOR, 0L, 1));

    String toCard = level == 9 ? "auto-1 2000 WANTED" : "auto-1 1500 WANTED";
    assertThat(refunds()).containsExactly("a 500 BY_HAND", toCard);
  }

  @Test
  void a_refund_of_cash_does_not_lessen_what_a_cancellation_gives_back_to_the_card() {
    new RaiseFeatureLevel(9).decide(state);
    hold();
    refundWithTopUp("cash", 200);
    follow(2000L);
    tell(Stage.TAKEN);
    follow(0L);

    assertThat(refunds()).containsExactly("cash 200 BY_HAND", "auto-1 2000 WANTED");
  }

  @Test
  void a_restored_book_does_not_refund_by_itself_what_it_has_released() {
    hold();
    follow(0L);
    tell(Stage.TAKEN);
    assertThat(refunds()).isEmpty();
  }

  @Test
  void each_decision_that_leaves_work_wants_its_action() {
    take();
    String action = Action.key(book().task().id());
    List<Runnable> decisions =
        List.of(
            () -> follow(1900L),
            () -> refund("a", 1),
            () -> rules.ask(new RefreshPayment(ORDER, 1)));
    for (Runnable decision : decisions) {
      facts.remove(action);
      decision.run();
      assertThat(facts).containsKey(action);
    }
  }

  private void stopRefundOf500(int level) {
    new RaiseFeatureLevel(level).decide(state);
    take();
    refund("a", 500);
    tell(Stage.TAKEN, IN_DASHBOARD);
  }

  private Refunded fail(String id, long pence, Refunded... earlier) {
    refund(id, pence);
    Refunded failed = new Refunded(id, pence, State.FAILED, 1);
    tell(
        Stage.TAKEN, Stream.concat(Stream.of(earlier), Stream.of(failed)).toArray(Refunded[]::new));
    return failed;
  }

  private List<String> issues() {
    return state
        .find(OrderPaymentIssues.key(ORDER), OrderPaymentIssues.class)
        .orElseThrow()
        .open()
        .stream()
        .map(PaymentIssue::id)
        .toList();
  }

  private Optional<PaymentIssue.Kind> compared(Refunded listed) {
    ProviderListPage.Line line =
        new ProviderListPage.Line(ORDER, "pi", Stage.TAKEN, 2000, listed, null);
    return DiscrepancyFinder.between(line, book()).map(PaymentIssue::kind);
  }

  private void hold() {
    follow(null);
    tell(Stage.HELD);
  }

  private void take() {
    hold();
    follow(2000L);
    tell(Stage.TAKEN);
  }

  private void follow(Long duePence) {
    Long before =
        state.find(Payment.key(ORDER), Payment.class).map(Payment::decidedFor).orElse(null);
    long next = before == null ? 0 : before + 1;
    assertThat(released.follow(new SyncPaymentWithOrder("r", CHECKOUT, before, next, duePence, 1)))
        .isEqualTo(ForcedResult.DONE);
  }

  private void tell(Stage stage, Refunded... refunds) {
    ProviderStatus said =
        new ProviderStatus(
            "cs", stage, null, "pi", stage == Stage.TAKEN ? 2000 : 0, List.of(refunds), null);
    rules.note(new RecordProviderStatus(ORDER, said, List.of(), false, 1));
  }

  private ForcedResult refund(String id, long pence) {
    return released.refund(
        ORDER, "r", new Refund(id, pence, State.WANTED, "Cold", 1), 0, List.of());
  }

  private ForcedResult refundWithTopUp(String id, long pence) {
    return released.refund(
        ORDER, "r", new Refund(id, pence, State.WANTED, "Cold", 1), 300, List.of());
  }

  private List<String> refunds() {
    return book().refunds().stream()
        .map(refund -> refund.id() + " " + refund.pence() + " " + refund.state())
        .toList();
  }

  private Payment book() {
    return state.find(Payment.key(ORDER), Payment.class).orElseThrow();
  }
}
