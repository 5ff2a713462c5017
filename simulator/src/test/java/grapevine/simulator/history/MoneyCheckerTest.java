package grapevine.simulator.history;

import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.Settlement;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.SettlementOffer;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.SettlePayment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Mainly the checks that hold at all times. Mutants show that those at rest find their bugs. */
class MoneyCheckerTest {
  private final ObservedPurchase purchase = new ObservedPurchase("order", "ann");
  private final ObservedCorrection first =
      new ObservedCorrection(new Correction.Refunding(100L, "Cold", null, null, null, null));

  MoneyCheckerTest() {
    purchase.offered(800);
    purchase.refunds().put("first", first);
    first.sent(List.of(Transfer.returning(ONLINE, ONLINE, 100)));
  }

  @Test
  void a_page_that_nobody_has_paid_is_harmless() {
    assertThatCode(checker(open(), taken(800, refund("first", 100)))::check)
        .doesNotThrowAnyException();
  }

  @Test
  void two_paid_pages_are_paying_twice() {
    assertThatThrownBy(checker(taken(400), taken(400))::check).hasMessageContaining("paid-twice");
  }

  @Test
  void more_than_the_price_is_never_taken() {
    assertThatThrownBy(checker(taken(801))::check).hasMessageContaining("paid-twice");
  }

  @Test
  void a_refund_is_made_once() {
    assertThatThrownBy(checker(taken(800, refund("first", 100), refund("first", 100)))::check)
        .hasMessageContaining("refund-doubled");
  }

  @Test
  void a_refund_that_was_refused_or_never_asked_for_is_not_made() {
    first.answered(false);

    assertThatThrownBy(checker(taken(800, refund("first", 100)))::check)
        .hasMessageContaining("nobody was granted");
    assertThatThrownBy(checker(taken(800, refund("other", 100)))::check)
        .hasMessageContaining("nobody was granted");
  }

  @Test
  void a_lost_refund_may_be_made_again_only_if_it_was_cancelled() {
    purchase.askedAgain("again", "first");
    Refunded cancelled = new Refunded("first", 100, Refund.State.CANCELLED, 1);

    assertThatCode(checker(taken(800, cancelled, refund("again", 100)))::check)
        .doesNotThrowAnyException();
    assertThatThrownBy(checker(taken(800, refund("first", 100), refund("again", 100)))::check)
        .hasMessageContaining("nobody was granted");
  }

  @Test
  void the_kitchen_sees_an_unpaid_order_only_after_a_choice_of_the_door() {
    assertThatThrownBy(checker(open())::checkInKitchen).hasMessageContaining("unpaid-in-kitchen");

    purchase.choseTheDoor();

    assertThatCode(checker(open())::checkInKitchen).doesNotThrowAnyException();
  }

  /** Seed 11880363. */
  @Test
  void a_refund_that_the_dashboard_has_overtaken_is_not_counted_against_staff() {
    assertThat(checker(taken(800, refund("first", 100), refund("re_1", 30))).refundsByStaff())
        .containsOnlyKeys("first");
    assertThat(checker(taken(800, refund("re_1", 30), refund("first", 100))).refundsByStaff())
        .isEmpty();
  }

  @Test
  void money_that_went_back_twice_must_have_been_settled_by_a_manager() {
    purchase.repaid("first", 100);
    MoneyChecker checker = checker(taken(800, refund("re_1", 730)));

    assertThatThrownBy(() -> checker.checkAtRest(order("", "", 0, 0, 0), OrderStatus.COMPLETED))
        .hasMessageContaining("30p too much went back, of which a manager saw 0p");
  }

  @Test
  void a_settlement_explains_only_the_excess_that_its_manager_saw() {
    purchase.repaid("first", 100);
    settle(shown("first", 100, Refund.State.BY_HAND), shown("re_1", 730, Refund.State.DONE));
    MoneyChecker seen = checker(taken(800, refund("re_1", 730)));
    MoneyChecker more = checker(taken(800, refund("re_1", 730), refund("re_2", 1)));
    Order order = reopened("BY_HAND", 0, 0, 0);

    assertThatCode(() -> seen.checkAtRest(order, OrderStatus.EXPIRED)).doesNotThrowAnyException();
    assertThatThrownBy(() -> more.checkAtRest(order, OrderStatus.EXPIRED))
        .hasMessageContaining("31p too much went back, of which a manager saw 30p");
  }

  @Test
  void a_settlement_does_not_explain_a_refund_that_fails_after_it() {
    settle(shown("first", 100, Refund.State.PENDING));
    MoneyChecker checker = checker(taken(800, new Refunded("first", 100, Refund.State.FAILED, 1)));

    assertThatThrownBy(() -> checker.checkAtRest(reopened("STOPPED", 0, 0, 0), OrderStatus.EXPIRED))
        .hasMessageContaining("refund-lost");
  }

  @Test
  void the_ledger_pays_out_what_a_manager_has_decided_and_has_no_excess_beyond_what_they_saw() {
    settle(shown("re_1", 830, Refund.State.DONE));

    assertThatCode(() -> LedgerChecker.checkSettled(0, -30, purchase, "order"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> LedgerChecker.checkSettled(0, -31, purchase, "order"))
        .hasMessageContaining("has refunded too much");
    assertThatThrownBy(() -> LedgerChecker.checkSettled(1, -30, purchase, "order"))
        .hasMessageContaining("has paid out 1p in settlements of 0p");
  }

  @Test
  void what_the_cook_collected_for_a_refund_that_was_then_cancelled_must_go_back() {
    handOver(reopened("WANTED", 100, 0, 0));
    MoneyChecker checker = checker(taken(800));

    assertThatThrownBy(
            () -> checker.checkAtRest(reopened("STOPPED", 0, 100, 100), OrderStatus.COMPLETED))
        .hasMessageStartingWith(
            "paid-twice: in order order, the customer has paid 800p online and 100p at the door for 800p.\n");
  }

  @Test
  void the_providers_clock_tells_whether_an_automatic_refund_followed_a_cancellation() {
    String cancelled = "{\"status\":\"CANCELLED\",\"at\":\"2023-11-15T04:26:00Z\"}";
    String refund =
        "{\"id\":\"auto-1\",\"pence\":800,\"state\":\"DONE\",\"automatic\":true,\"at\":\"2023-11-15T04:20:00Z\"}";
    Order order = order(cancelled, refund, 0, 0, 0);

    assertThat(refundedAt("2023-11-15T04:26:01Z").reopenedPence(order)).isEqualTo(800);
    assertThat(refundedAt("2023-11-15T04:20:01Z").reopenedPence(order)).isZero();
    assertThat(refundedAt("2023-11-15T04:26:01Z").reopenedPence(order("", refund, 0, 0, 0)))
        .isZero();
  }

  private MoneyChecker refundedAt(String time) {
    return checker(
        taken(800, new Refunded("auto-1", 800, Refund.State.DONE, Rfc3339.toMillis(time))));
  }

  /** A manager sees these refunds of a cancelled order, and gives nothing more back. */
  private void settle(OrderPayment.Refunded... seen) {
    long pence = Stream.of(seen).mapToLong(OrderPayment.Refunded::pence).sum();
    Settlement.Outcome outcome = new Settlement.Outcome(0, 0, 0);
    Entry entry = Entry.moving(Entry.Cause.undated("settled"), EntryKind.SETTLEMENT, List.of());
    String orderId = DerivedIds.orderId(new Hash128(1, 2));
    purchase.settled(
        new SettlePayment(orderId, "r", "id", outcome, null, entry, 1, List.of(), 1),
        new SettlementOffer(0, 800, pence, 0, 0, List.of(seen), List.of(outcome), null));
  }

  private static OrderPayment.Refunded shown(String id, long pence, Refund.State state) {
    return new OrderPayment.Refunded(id, pence, state, null, null, false, ONLINE, null);
  }

  private void handOver(Order screen) {
    purchase.handOver(
        new ObservedPurchase.HandedOver(screen, new HandOverRequest(null, null, null)));
  }

  /** An order that was paid online, and refunded in part before its cancellation was overruled. */
  private static Order reopened(
      String refundState, long duePence, long collectedPence, long overpaidPence) {
    String refund =
        "{\"id\":\"first\",\"pence\":100,\"state\":\"%s\",\"automatic\":false}"
            .formatted(refundState);
    return order("", refund, duePence, collectedPence, overpaidPence);
  }

  private static Order order(
      String events, String refund, long duePence, long collectedPence, long overpaidPence) {
    String json =
        """
        {"id":"order","status":"%s","settled":true,"durability":2,"service":"COLLECTION",
         "lines":[],"events":[%s],"subtotalPence":800,"discountPence":0,"deliveryFeePence":0,
         "serviceFeePence":0,"tipPence":0,"totalPence":800,
         "payment":{"method":"ONLINE","online":"TAKEN","onlinePence":800,"takenPence":800,
          "refunds":[%s]},
         "balance":{"duePence":%d,"dueInCashPence":%<d,"collectedPence":%d,"payablePence":%<d,
          "overpaidPence":%d,"refundablePence":0,"refundedPence":0,"refundingPence":0,
          "owedPence":0,"ways":[]}}"""
            .formatted(
                duePence > 0 ? "READY" : "COMPLETED",
                events,
                refund,
                duePence,
                collectedPence,
                overpaidPence);
    return Json.read(json.getBytes(UTF_8), Order.class);
  }

  private MoneyChecker checker(ProviderStatus... pages) {
    return new MoneyChecker(purchase, List.of(pages));
  }

  private static ProviderStatus open() {
    return new ProviderStatus("cs", Stage.OPEN, "url", null, 0, List.of(), null);
  }

  private static ProviderStatus taken(long pence, Refunded... refunds) {
    return new ProviderStatus("cs", Stage.TAKEN, null, "pi", pence, List.of(refunds), null);
  }

  private static Refunded refund(String id, long pence) {
    return new Refunded(id, pence, Refund.State.DONE, 0);
  }
}
