package grapevine.simulator.history;

import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.SettlePayment;
import grapevine.simulator.check.InvariantViolated;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that the charges and refunds of one order are correct (invariant 34). The checker compares
 * the payment provider's ledger with the users' actions. From the cluster, the checker uses only
 * the order as users see it, never the internal payment record.
 *
 * @param pages the provider's statement for each page that was opened for the order
 */
public record MoneyChecker(ObservedPurchase purchase, List<ProviderStatus> pages) {
  private static final String PAID_TWICE = "paid-twice";
  private static final String WITHOUT_FOOD = "paid-without-food";
  private static final String DOUBLED = "refund-doubled";
  private static final String LOST = "refund-lost";
  private static final String OVER_REFUND = "over-refund";
  private static final String UNPAID = "unpaid-not-shown";
  static final String BY_DASHBOARD = "re_";

  /** Holds at all times. */
  public void check() {
    require(
        pages.stream().filter(page -> page.paymentId() != null).count() <= 1,
        PAID_TWICE,
        "two pages were paid");
    require(takenPence() <= purchase.prices().last(), PAID_TWICE, "more than the price is taken");
    require(
        made().map(Refunded::id).distinct().count() == made().count(),
        DOUBLED,
        "a refund is there twice");
    for (Refunded made :
        made()
            .filter(each -> !isAutomatic(each) && !isByDashboard(each) && !repeatsCancelled(each))
            .toList()) {
      ObservedCorrection asked = purchase.refunds().get(made.id());
      require(
          asked == null
              ? purchase.isSettledBy(made.id(), made.pence())
              : asked.allowsOnline(made.pence()),
          DOUBLED,
          "nobody was granted the refund " + made.id());
    }
  }

  /** A cook sees the order now. */
  public void checkInKitchen() {
    require(
        purchase.hasChosenTheDoor() || pages.stream().anyMatch(page -> page.paymentId() != null),
        "unpaid-in-kitchen",
        "a cook sees it without a hold");
  }

  /** Holds at all times: an order asks for no refund or repayment beyond what was paid. */
  public void checkAsked(Order order) {
    boolean isAsking =
        order.payment().refunds().stream()
            .anyMatch(it -> it.state() == Refund.State.WANTED || it.state() == Refund.State.FAILED);
    long atDoorPence =
        purchase.handedOver().map(ObservedPurchase.HandedOver::collectedPence).orElse(0L);
    require(
        !isAsking
            || order.payment().takenPence() == 0
            || countedPence(order) <= takenPence() + atDoorPence,
        OVER_REFUND,
        "more than was paid is to go back",
        order);
  }

  /**
   * The refunds for which staff answer, by id. A refund in the dashboard holds back those that
   * wait, and the provider may still make them. Those are surprises, like the dashboard's own.
   */
  Map<String, ObservedCorrection> refundsByStaff() {
    Map<String, ObservedCorrection> asked = new TreeMap<>(purchase.refunds());
    made().dropWhile(made -> !isByDashboard(made)).forEach(made -> asked.remove(made.id()));
    return asked;
  }

  /** What has gone back beyond the online payment. It uses up money that is paid later. */
  long excessPence() {
    return Math.max(0, refundedPence() + purchase.repaidPence() - takenPence());
  }

  /** Only the provider can cause an excess, so no settlement or later refund may add to this. */
  private long seenExcessPence() {
    long seenPence =
        seenByManager()
            .filter(it -> it.payment() == ReportedPaymentMethod.ONLINE)
            .filter(it -> it.state() != Refund.State.STOPPED)
            .mapToLong(OrderPayment.Refunded::pence)
            .sum();
    return Math.max(0, seenPence - takenPence());
  }

  private Stream<OrderPayment.Refunded> seenByManager() {
    return purchase.lastOffer().stream().flatMap(offer -> offer.refunds().stream());
  }

  /** The order is finished, and the cluster has nothing more to do about it. */
  public void checkAtRest(Order order, OrderStatus status) {
    check();
    checkAsked(order);
    require(
        excessPence() <= seenExcessPence(),
        OVER_REFUND,
        excessPence() + "p too much went back, of which a manager saw " + seenExcessPence() + "p",
        order);
    require(
        pages.stream().noneMatch(page -> page.stage() == Stage.HELD),
        WITHOUT_FOOD,
        "money is still held");
    purchase.refunds().forEach((id, asked) -> checkGranted(id, asked, order));
    made().filter(made -> !isByDashboard(made)).forEach(made -> checkShown(made, order));
    long keptPence = keptPence(order);
    if (status != OrderStatus.COMPLETED) {
      require(
          keptPence <= 0,
          WITHOUT_FOOD,
          keptPence + "p are kept, but the customer got no food",
          order);
      require(
          keptPence + topUpPence() - byHandPence(order, false) <= order.balance().overpaidPence()
              || !order.wasEverCompleted(),
          WITHOUT_FOOD,
          "nobody is told to give back what was paid at the door",
          order);
      return;
    }
    ObservedPurchase.HandedOver handed = purchase.handedOver().orElseThrow();
    ObservedAmendments.checkCrossed(order, handed.screen().amendmentIds());
    long pricePence = order.totalPence() - handed.tipPence();
    // If the tip's money was used for a refund, the card pays for the tip instead.
    long swappedPence = Math.min(handed.tipPence(), byHandPence(order, false));
    require(
        keptPence <= pricePence + swappedPence,
        WITHOUT_FOOD,
        "the card has paid " + keptPence + "p for food that costs " + pricePence + "p",
        order);
    require(
        keptPence + handed.collectedPence() - byHandPence(order, false)
            <= handed.pricePence() + unseenPence(order),
        PAID_TWICE,
        "the customer has paid "
            + keptPence
            + "p online and "
            + handed.collectedPence()
            + "p at the door for "
            + handed.pricePence()
            + "p",
        List.of(order, handed));
    require(
        wasEverCheaper(order)
            || takenPence() - automaticPence() >= Math.min(takenPence(), pricePence),
        DOUBLED,
        "the automatic refunds are more than the surplus",
        order);
    require(
        unpaidPence(order) <= order.unpaidPence() + movedTaxPence(order),
        UNPAID,
        unpaidPence(order) + "p are unpaid, but the order shows " + order.unpaidPence() + "p",
        order);
  }

  /**
   * For a completed order: the food that nobody has paid, because the cook saw it as paid or did
   * not see an amendment.
   */
  public long unpaidPence(Order order) {
    long automaticPence =
        made()
            .filter(it -> isAutomatic(it) && shown(it.id(), order) != Refund.State.STOPPED)
            .mapToLong(Refunded::pence)
            .sum();
    long onlinePence =
        takenPence() - automaticPence + purchase.loweredPence() + purchase.setOffPence();
    return purchase
        .handedOver()
        .filter(handed -> handed.screen().isPaidOnline() || !order.amendments().isEmpty())
        .map(handed -> Math.max(0, order.totalPence() - onlinePence - handed.collectedPence()))
        .orElse(0L);
  }

  /** The refunds that the cook's screen showed, and that were stopped or cancelled since. */
  public long undonePence(Order order) {

    return purchase.handedOver().orElseThrow().screen().refunds().stream()
        .filter(seen -> seen.state() != Refund.State.STOPPED)
        .filter(seen -> shown(seen.id(), order) == Refund.State.STOPPED)
        .mapToLong(OrderPayment.Refunded::pence)
        .sum();
  }

  /**
   * A removal or a concurrent amendment can move a penny of each added tax to an added dish that
   * was refunded by its line. That dish is not sold, so the penny is not due.
   */
  long movedTaxPence(Order order) {
    if (order.amendments().size() < (order.wasShortened() ? 1 : 2)) {
      return 0;
    }
    int taxes =
        order.breakdown().lines().stream().mapToInt(it -> it.taxes().size()).max().orElse(0);
    return taxes
        * purchase.refunds().values().stream()
            .filter(it -> it.mayCount() && it.request().namesLines())
            .count();
  }

  /** The price of the added dishes that the cook did not see at the hand-over. */
  private long unseenPence(Order order) {
    ObservedPurchase.HandedOver handed = purchase.handedOver().orElseThrow();
    return addedPence(order, id -> !handed.screen().amendmentIds().contains(id));
  }

  /**
   * The price of the added dishes that the cook, or else every refund by staff, may have missed. A
   * refund that got no answer counts only if the order has it.
   */
  long missedPence(Order order) {
    List<String> seen = purchase.handedOver().orElseThrow().screen().amendmentIds();
    List<ObservedCorrection> refunds =
        purchase.refunds().entrySet().stream()
            .filter(it -> it.getValue().mayCount() && shown(it.getKey(), order) != null)
            .map(Map.Entry::getValue)
            .toList();
    return addedPence(
        order,
        id ->
            !seen.contains(id)
                || (!refunds.isEmpty() && refunds.stream().noneMatch(it -> it.hasShown(id))));
  }

  private static long addedPence(Order order, Predicate<String> isAmendment) {
    return order.amendments().stream()
        .filter(it -> isAmendment.test(it.id()))
        .flatMap(it -> it.lines().stream())
        .mapToLong(line -> order.lines().get(line).linePence() + addedTaxPence(order, line))
        .sum();
  }

  /** Each tax is rounded once for the whole order, so a dish can bring the next whole penny. */
  private static long addedTaxPence(Order order, int line) {
    return order.breakdown().lines().stream()
        .filter(it -> Objects.equals(it.line(), line))
        .flatMap(it -> it.taxes().stream())
        .mapToLong(tax -> (tax.netPence() * tax.percent().millionths() + 999_999) / 1_000_000)
        .sum();
  }

  private void checkGranted(String id, ObservedCorrection asked, Order order) {
    if (!asked.isGranted() || made().anyMatch(made -> made.id().equals(id))) {
      return;
    }
    Refund.State shown = shown(id, order);
    boolean isAtTheDoor =
        purchase.handedOver().filter(handed -> handed.collectedPence() > 0).isPresent();
    require(
        shown == Refund.State.FAILED
            || shown == Refund.State.STOPPED
            || (shown == Refund.State.BY_HAND && (purchase.isRepaid(id) || isAtTheDoor)),
        LOST,
        id + " was not made, and is shown as " + shown);
  }

  /** Otherwise somebody refunds it again, or nobody repays it. */
  private void checkShown(Refunded made, Order order) {
    Refund.State shown = shown(made.id(), order);
    boolean isSettled =
        seenByManager()
            .anyMatch(it -> it.id().equals(made.id()) && it.state() == Refund.State.STOPPED);
    boolean isRight =
        made.movesMoney()
            ? shown == made.state() && !purchase.isRepaid(made.id())
            : shown == Refund.State.FAILED || purchase.isRepaid(made.id()) || isSettled;
    require(
        isRight,
        made.movesMoney() ? DOUBLED : LOST,
        "the refund "
            + made.id()
            + " is "
            + made.state()
            + " at the provider, but shown as "
            + shown);
  }

  /** What the cook has collected on top of an online payment. */
  private long topUpPence() {
    return purchase
        .handedOver()
        .filter(handed -> handed.collectedPence() < handed.pricePence())
        .map(ObservedPurchase.HandedOver::collectedPence)
        .orElse(0L);
  }

  /** What the customer is without of the online payment, and nobody is told to give back. */
  private long keptPence(Order order) {
    return takenPence() - refundedPence() - byHandPence(order, true) - order.balance().owedPence();
  }

  /** The refunds by hand that repay failed ones, or else those that return money from the door. */
  private long byHandPence(Order order, boolean isRepayment) {
    return order.payment().refunds().stream()
        .filter(shown -> shown.state() == Refund.State.BY_HAND)
        .filter(shown -> purchase.isRepaid(shown.id()) == isRepayment)
        .mapToLong(OrderPayment.Refunded::pence)
        .sum();
  }

  /** What the provider has sent back, or is going to. */
  long refundedPence() {
    return made().filter(Refunded::movesMoney).mapToLong(Refunded::pence).sum();
  }

  /** What the order shows as refunded, under way or owed. */
  private static long countedPence(Order order) {
    return order.payment().refunds().stream()
        .filter(shown -> shown.state() != Refund.State.STOPPED)
        .mapToLong(OrderPayment.Refunded::pence)
        .sum();
  }

  /** Whether less than its final price was ever due online. */
  private boolean wasEverCheaper(Order order) {
    return purchase.hasChosenTheDoor()
        || purchase.prices().size() > 1
        || (order.wasShortened() && !order.amendments().isEmpty())
        || lostAtMillis(order).isPresent();
  }

  private static OptionalLong lostAtMillis(Order order) {
    List<String> lost = List.of("CANCELLED", "REJECTED", "EXPIRED");
    return order.events().stream()
        .filter(event -> lost.contains(event.status()))
        .mapToLong(event -> Rfc3339.toMillis(event.at()))
        .min();
  }

  /**
   * What was booked as going back since a cancellation that was overruled. The customer can owe
   * that. The cluster can hear of a refund from the dashboard at any later time. The clocks of two
   * front ends cannot order a refund and a cancellation that are close together. An automatic
   * refund has the time of a replica manager, whose clock can be minutes off, so the provider's
   * time counts too.
   */
  long reopenedPence(Order order) {
    OptionalLong lost = lostAtMillis(order);
    return order.refunds().stream()
        .filter(it -> lost.isPresent() && it.state() != Refund.State.STOPPED)
        .filter(
            it ->
                it.id().startsWith(BY_DASHBOARD)
                    || it.id().startsWith(SettlePayment.refundIdOf(""))
                    || (it.automatic() && !wasMadeBefore(it.id(), lost.getAsLong()))
                    || purchase.mayFollowEnding(it.id())
                    || Rfc3339.toMillis(it.at()) >= lost.getAsLong())
        .mapToLong(OrderPayment.Refunded::pence)
        .sum();
  }

  private boolean wasMadeBefore(String refundId, long millis) {
    return made().anyMatch(it -> it.id().equals(refundId) && it.atMillis() < millis);
  }

  private long takenPence() {
    return pages.stream().mapToLong(ProviderStatus::takenPence).sum();
  }

  private long automaticPence() {
    return made().filter(MoneyChecker::isAutomatic).mapToLong(Refunded::pence).sum();
  }

  private Stream<Refunded> made() {
    return pages.stream().flatMap(page -> page.refunds().stream());
  }

  /** Null if the order does not show the refund. */
  private static Refund.State shown(String id, Order order) {
    return order.payment().refunds().stream()
        .filter(shown -> shown.id().equals(id))
        .map(OrderPayment.Refunded::state)
        .findFirst()
        .orElse(null);
  }

  private static boolean isAutomatic(Refunded made) {
    return made.id().startsWith("auto-");
  }

  /** A refund that was cancelled at the provider gave no money back, so this doubles nothing. */
  private boolean repeatsCancelled(Refunded again) {
    return made()
        .anyMatch(
            lost ->
                lost.state() == Refund.State.CANCELLED && purchase.repeats(again.id(), lost.id()));
  }

  private static boolean isByDashboard(Refunded made) {
    return made.id().startsWith(BY_DASHBOARD);
  }

  private void require(boolean isRight, String promise, String otherwise) {
    require(isRight, promise, otherwise, "");
  }

  private void require(boolean isRight, String promise, String otherwise, Object dump) {
    if (!isRight) {
      throw new InvariantViolated(
          promise,
          "in order " + purchase.orderId() + ", " + otherwise,
          dump + " The provider has " + pages);
    }
  }
}
