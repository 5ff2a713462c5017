package grapevine.simulator.history;

import static grapevine.simulator.history.LedgerBalances.GROSS;
import static grapevine.simulator.history.LedgerBalances.PAID;
import static grapevine.simulator.history.LedgerBalances.TAX;
import static grapevine.simulator.history.LedgerBalances.TIP;
import static grapevine.simulator.history.LedgerBalances.balance;
import static grapevine.simulator.history.LedgerBalances.paidPence;
import static grapevine.simulator.history.LedgerBalances.post;
import static grapevine.simulator.history.LedgerFaults.require;

import grapevine.ordering.TaxAmount;
import grapevine.ordering.TaxRate;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.PriceBreakdown;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.takings.CashUp;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.LedgerReport;
import grapevine.simulator.history.LedgerFaults.Posted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks one restaurant's ledger (invariant 38) against the payment provider's ledger and against
 * what people have done.
 */
public final class LedgerChecker {
  private static final String UNBALANCED = "entry-unbalanced";
  private static final String EDITED = "entry-edited";
  private static final String WRONG_SALE = "wrong-sale";
  private static final String WRONG_MONEY = "wrong-money";
  private static final String DAY_CHANGED = "cashed-up-day-changed";
  private static final String PENNY_LOST = "penny-lost";
  private static final String RETURNED_TWICE = "returned-twice";

  private static final String ONLINE = "ONLINE";

  // By the count of the till, which differs for each.
  private final Map<Long, CashUp> cashUps = new TreeMap<>();
  // The count of the till that stands, by day.
  private final Map<String, Long> counts = new TreeMap<>();
  // The money that an order's entry has moved, by the entry's id.
  private final Map<String, Long> moved = new TreeMap<>();
  private final Set<Long> handIns = new TreeSet<>();
  private final Set<Long> promisedHandIns = new TreeSet<>();
  private final CreditNoteChecker notes = new CreditNoteChecker();

  public CreditNoteChecker creditNotes() {
    return notes;
  }

  public void askedToCashUp(CashUp cashUp) {
    cashUps.put(cashUp.countedCashPence(), cashUp);
  }

  /** A response has said that the cash-up with this count stands. */
  public void cashedUp(String day, long countedPence) {
    long first = counts.computeIfAbsent(day, unknown -> countedPence);
    require(first == countedPence, DAY_CHANGED, "the day " + day, "was cashed up twice");
  }

  /**
   * @param pence differs for each hand-in
   * @param isPromised whether the hand-in can no longer be lost
   */
  public void handedIn(long pence, boolean isPromised) {
    (isPromised ? promisedHandIns : handIns).add(pence);
  }

  /** Holds at all times. */
  public void checkDay(LedgerReport.Day day) {
    requireBalance(day, day.totals());
    if (day.countedCashPence() != null) {
      cashedUp(day.day(), day.countedCashPence());
      CashUp cashUp = cashUps.get(day.countedCashPence());
      Stream<LedgerAmounts> arrived = cashUp.adjustments().stream().map(CashUp.Adjustment::amounts);
      Map<String, Long> kept = post(Stream.concat(Stream.of(cashUp.amounts()), arrived));
      require(
          kept.equals(post(Stream.of(day.totals()))),
          DAY_CHANGED,
          day,
          "has other totals than at its cash-up",
          kept);
    }
  }

  /** Holds at all times. A late merge can change what an entry has sold, but not its money. */
  public void checkEntry(LedgerEntry entry) {
    requireBalance(entry, entry.amounts());
    long pence = paidPence(entry.amounts());
    if (entry.orderId() != null && pence != 0) {
      long first = moved.computeIfAbsent(entry.id(), unknown -> pence);
      require(first == pence, EDITED, entry, "has moved " + pence + "p, but " + first + "p before");
    }
  }

  /** The cluster is at rest, and these are all entries and all days. */
  public void checkAtRest(List<LedgerEntry> entries, List<LedgerReport.Day> days) {
    Set<String> ids = new TreeSet<>();
    for (LedgerEntry entry : entries) {
      checkEntry(entry);
      require(ids.add(entry.id()), EDITED, entry, "is listed twice");
    }
    require(
        ids.containsAll(moved.keySet()),
        EDITED,
        "the ledger",
        "has lost an entry that moved money",
        List.of(ids, moved));

    Set<String> unreported = new TreeSet<>(counts.keySet());
    entries.forEach(entry -> unreported.add(entry.day()));
    for (LedgerReport.Day day : days) {
      checkDay(day);
      unreported.remove(day.day());
      boolean isCashedUp = day.countedCashPence() != null;
      require(isCashedUp == counts.containsKey(day.day()), DAY_CHANGED, day, "is open again");
      Map<String, Long> sum = post(entries, entry -> entry.day().equals(day.day()));
      require(
          sum.equals(post(Stream.of(day.totals()))),
          PENNY_LOST,
          day,
          "has totals that are not the sum of its entries",
          sum);
    }
    require(unreported.isEmpty(), PENNY_LOST, "the days " + unreported, "have no takings");
    for (String day : counts.keySet()) {
      Map<String, Long> rest = post(entries, entry -> day.equals(entry.adjustedDay()));
      require(
          rest.isEmpty(),
          PENNY_LOST,
          "the day " + day,
          "has adjustments that do not add up to nothing",
          rest);
    }
    checkHandIns(entries);
  }

  /**
   * The order is finished, and the cluster has heard all that the provider has to say.
   *
   * @param entries those of all orders
   */
  public void checkOrder(
      List<LedgerEntry> entries, Order order, OrderStatus status, MoneyChecker money) {
    Predicate<LedgerEntry> isOwn = entry -> order.id().equals(entry.orderId());
    Map<String, Long> left = post(entries, isOwn);
    Map<String, Long> paid = post(entries, isOwn.and(entry -> entry.kind() == EntryKind.PAYMENT));
    Posted what = new Posted(order, left);

    long takenPence = money.pages().stream().mapToLong(ProviderStatus::takenPence).sum();
    long balancePence = takenPence - money.refundedPence();
    require(
        balance(left, ONLINE) == balancePence,
        WRONG_MONEY,
        what,
        "has "
            + balance(left, ONLINE)
            + "p online in the ledger, but "
            + balancePence
            + "p at the provider",
        money.pages());
    boolean wasCompleted =
        order.events().stream().anyMatch(it -> it.status().equals(OrderStatus.COMPLETED.name()));
    long atDoorPence =
        wasCompleted ? money.purchase().handedOver().orElseThrow().collectedPence() : 0;
    require(
        balance(paid, PAID) == takenPence + atDoorPence,
        WRONG_MONEY,
        what,
        "was paid "
            + takenPence
            + "p online and "
            + atDoorPence
            + "p at the door, but the ledger has "
            + balance(paid, PAID)
            + "p");

    if (wasCompleted) {
      List<PaymentPart> stated = money.purchase().handedOver().orElseThrow().request().payments();
      require(
          stated == null || isPaidAs(paid, stated),
          WRONG_MONEY,
          what,
          "has other payments in the ledger than staff have stated",
          List.of(String.valueOf(stated), paid));
    }
    checkReturnedOnce(order, money.refundsByStaff(), paid, what);
    long keptPence = balance(left, PAID) - order.balance().owedPence();
    Map<String, Long> settled = post(entries, isOwn.and(it -> it.kind() == EntryKind.SETTLEMENT));
    checkSettled(-balance(settled, PAID), keptPence, money.purchase(), what);

    if (status.isLost()) {
      checkSoldAtMost(0, left, what);
      return;
    }
    checkSale(left, order, money.movedTaxPence(order) + money.purchase().loweredPence(), what);
    if (keptPence <= 0) {
      long unseenPence =
          money.missedPence(order)
              + money.reopenedPence(order)
              + money.excessPence()
              + money.purchase().leftDuePence();
      checkAllRefunded(left, order.totalPence(), unseenPence, atDoorPence, order.payment(), what);
    }
  }

  /**
   * The cluster is at rest, and has this sale from the counter.
   *
   * @param entries those of all orders
   */
  public void checkCounterSale(List<LedgerEntry> entries, Order order, ObservedSale sale) {
    List<LedgerEntry> own = entries.stream().filter(it -> order.id().equals(it.orderId())).toList();
    Map<String, Long> left = post(own, entry -> true);
    Map<String, Long> paid = post(own, entry -> entry.kind() == EntryKind.PAYMENT);
    Posted what = new Posted(order, left);
    require(
        sale.possiblePayments(order).stream()
            .anyMatch(it -> isPaidAs(paid, it.parts()) && it.tipPence() == order.tipPence()),
        WRONG_MONEY,
        what,
        "has payments or a tip that nobody has stated",
        sale.possiblePayments(order));
    List<ObservedCorrection> refunds = checkRefunds(order, sale, left, paid, what);
    checkReturnedOnce(order, sale.refunds(), paid, what);

    // Each payment and each refund is rounded by itself.
    long roundedPence = balance(post(own, entry -> entry.kind() == EntryKind.CASH_ROUNDING), GROSS);
    long slackPence = (long) refunds.size() * sale.cashStep();
    require(
        Math.abs(roundedPence) < sale.cashStep() + slackPence,
        WRONG_MONEY,
        what,
        "has rounded too much");
    long soldPence = balance(left, GROSS + sale.rate());
    long taxSlackPence = (long) refunds.size() * sale.rate().taxes().size();
    long refundedPence = balance(paid, PAID) - balance(left, PAID) + slackPence;
    long leastPence = sale.pricePence(order, List.of()) - refundedPence - taxSlackPence;
    long mostPence = sale.pricePence(order, refunds) + taxSlackPence;
    require(
        Math.max(0, leastPence) <= soldPence && soldPence <= mostPence,
        WRONG_SALE,
        what,
        "has sold "
            + soldPence
            + "p at "
            + sale.rate()
            + ", and not "
            + leastPence
            + "p to "
            + mostPence
            + "p");
    require(
        ObservedSale.mayKeepTip(balance(left, TIP), order, refunds, refundedPence),
        WRONG_SALE,
        what,
        "has kept a tip of " + balance(left, TIP) + "p, which its refunds do not explain");
    require(
        balance(left, GROSS) == soldPence + balance(left, TIP) + roundedPence,
        WRONG_SALE,
        what,
        "has sold something without its rate");
    if (sale.rate().taxes().isEmpty()) {
      TaxChecker.checkIncluded(left, sale.rate(), what);
    } else {
      TaxChecker.checkAdded(left, List.of(sale.rate()), refunds.size(), what);
    }
    require(
        own.stream()
            .noneMatch(it -> it.kind() == EntryKind.SALE && sale.isBookedLate(it.atMillis())),
        WRONG_SALE,
        what,
        "is booked on a later day than it was handed over",
        own);
  }

  /** The provider can refund what staff have repaid, but a manager must have seen that excess. */
  static void checkSettled(
      long paidOutPence, long keptPence, ObservedPurchase purchase, Object what) {
    require(
        paidOutPence == purchase.settledPence(),
        WRONG_MONEY,
        what,
        "has paid out " + paidOutPence + "p in settlements of " + purchase.settledPence() + "p");
    long seenPence =
        purchase.lastOffer().map(it -> it.paidPence() - it.givenBackPence()).orElse(0L);
    require(keptPence >= Math.min(0, seenPence), WRONG_MONEY, what, "has refunded too much");
  }

  /** The till and the terminal have paid out what staff were told to. Returns those refunds. */
  private List<ObservedCorrection> checkRefunds(
      Order order, ObservedSale sale, Map<String, Long> left, Map<String, Long> paid, Object what) {
    List<ObservedCorrection> made = new ArrayList<>();
    Map<String, Long> kept = new TreeMap<>(paid);
    sale.refunds()
        .forEach(
            (id, asked) -> {
              List<Transfer> parts =
                  order.refunds().stream()
                      .filter(it -> RefundOrder.isPartOf(it.id(), id))
                      .map(it -> Transfer.returning(it.payment(), it.method(), it.pence()))
                      .toList();
              require(
                  parts.isEmpty() ? !asked.isGranted() : asked.allows(parts),
                  WRONG_MONEY,
                  what,
                  "has not made the refund " + id + " as it was granted");
              if (!parts.isEmpty()) {
                made.add(asked);
                kept.merge(PAID, Transfer.sum(parts), Long::sum);
              }
              parts.forEach(it -> kept.merge(it.method().name(), it.pence(), Long::sum));
            });
    require(
        Stream.of(PAID, "CASH", "CARD_AT_DOOR")
            .allMatch(it -> balance(left, it) == balance(kept, it)),
        WRONG_MONEY,
        what,
        "has paid out other amounts than its refunds say",
        kept);
    return made;
  }

  /**
   * @param asked the refunds that staff have asked for, by id
   */
  private void checkReturnedOnce(
      Order order, Map<String, ObservedCorrection> asked, Map<String, Long> paid, Object what) {
    checkReturnedOnce(
        order.refunds().stream()
            .filter(it -> it.state() != Refund.State.STOPPED)
            .flatMap(
                it ->
                    asked.entrySet().stream()
                        .filter(one -> RefundOrder.isPartOf(it.id(), one.getKey()))
                        .map(one -> beforeRounding(it, one.getValue())))
            .toList(),
        isCorrected(order) || wasHandedOverTwice(order),
        paid,
        what);
  }

  /** The hand-over that counts replaces the other one's payments, as a correction does. */
  private static boolean wasHandedOverTwice(Order order) {
    String completed = OrderStatus.COMPLETED.name();
    return order.events().stream().filter(it -> it.status().equals(completed)).count() > 1;
  }

  private static boolean isCorrected(Order order) {
    return order.events().stream().anyMatch(it -> it.status().equals(CorrectPayments.EVENT));
  }

  private static OrderPayment.Refunded beforeRounding(
      OrderPayment.Refunded it, ObservedCorrection asked) {
    return new OrderPayment.Refunded(
        it.id(),
        asked.settledPence(it),
        it.state(),
        it.reason(),
        it.at(),
        it.automatic(),
        it.payment(),
        it.method());
  }

  /**
   * Staff return no payment beyond its amount. A correction can replace the payment that a refund
   * has returned, so after one only the sums can be compared.
   */
  static void checkReturnedOnce(
      List<OrderPayment.Refunded> refunds,
      boolean isCorrected,
      Map<String, Long> paid,
      Object what) {
    Map<String, Long> left = new TreeMap<>(paid);
    for (OrderPayment.Refunded refund : refunds) {
      String payment = isCorrected ? PAID : refund.payment().name();
      long leftPence = left.merge(payment, -refund.pence(), Long::sum);
      require(
          leftPence >= 0,
          RETURNED_TWICE,
          what,
          "has returned more of a payment than was paid",
          paid);
    }
  }

  private static boolean isPaidAs(Map<String, Long> accounts, List<PaymentPart> parts) {
    return Stream.of(PaymentMethod.CASH, PaymentMethod.CARD_AT_DOOR)
        .allMatch(method -> balance(accounts, method.name()) == PaymentPart.sum(parts, method));
  }

  /**
   * An order that was paid in full and has all its money back is no longer sold. The exception is a
   * switch to paying at the door that the cook did not see: what is left of the card's money then
   * goes back by itself, or through a refund in the dashboard, and the customer owes that much for
   * the food.
   *
   * @param unseenPence what stays because nobody has paid for it, such as a dish that crossed the
   *     hand-over
   */
  static void checkAllRefunded(
      Map<String, Long> left,
      long totalPence,
      long unseenPence,
      long atDoorPence,
      OrderPayment payment,
      Object what) {
    long automaticPence = refundedPence(payment, OrderPayment.Refunded::automatic);
    long seenPence = totalPence - unseenPence;
    if (payment.takenPence() + atDoorPence - automaticPence >= seenPence) {
      boolean isUnpaidSwitch = payment.method() != PaymentMethod.ONLINE && atDoorPence < seenPence;
      long returnedPence =
          automaticPence
              + refundedPence(payment, it -> it.id().startsWith(MoneyChecker.BY_DASHBOARD));
      checkSoldAtMost(unseenPence + (isUnpaidSwitch ? returnedPence : 0), left, what);
    }
  }

  private static long refundedPence(OrderPayment payment, Predicate<OrderPayment.Refunded> which) {
    return payment.refunds().stream()
        .filter(refund -> which.test(refund) && refund.state() != Refund.State.STOPPED)
        .mapToLong(OrderPayment.Refunded::pence)
        .sum();
  }

  private static void checkSoldAtMost(long pence, Map<String, Long> left, Object what) {
    long grossPence = balance(left, GROSS);
    boolean isRight =
        grossPence == 0 ? balance(left, TAX) == 0 : 0 < grossPence && grossPence <= pence;
    require(
        isRight,
        WRONG_SALE,
        what,
        "is still sold for " + grossPence + "p, although the customer has got that back");
  }

  /** No rate has more than the order, and each has the tax that is due on it. */
  private static void checkSale(
      Map<String, Long> left, Order order, long alsoOffPence, Object what) {
    long restPence = balance(left, GROSS);
    long refundedPence =
        order.payment().refunds().stream().mapToLong(OrderPayment.Refunded::pence).sum();
    require(
        restPence >= order.totalPence() - refundedPence - alsoOffPence,
        WRONG_SALE,
        what,
        "has sold too little");
    for (PriceBreakdown.RateTotal whole : order.breakdown().byRate()) {
      long grossPence = balance(left, GROSS + whole.rate());
      require(
          0 <= grossPence && grossPence <= whole.grossPence(),
          WRONG_SALE,
          what,
          "has sold "
              + grossPence
              + "p at "
              + whole.rate()
              + ", of "
              + whole.grossPence()
              + "p that were ordered");
      if (!order.breakdown().taxAdded()) {
        TaxChecker.checkIncluded(left, whole.rate(), what);
      }
      restPence -= grossPence;
    }
    if (order.breakdown().taxAdded()) {
      List<TaxRate> rates =
          order.breakdown().lines().stream()
              .filter(line -> !line.taxes().isEmpty())
              .map(line -> TaxRate.of(line.taxes().stream().map(TaxAmount::tax).toList()))
              .distinct()
              .toList();
      TaxChecker.checkAdded(left, rates, order.refunds().size(), what);
    }
    long tipPence = balance(left, TIP);
    require(
        restPence == tipPence && 0 <= tipPence && tipPence <= order.tipPence(),
        WRONG_SALE,
        what,
        "has sold something without its rate");
  }

  private void checkHandIns(List<LedgerEntry> entries) {
    List<Long> inTill = new ArrayList<>();
    for (LedgerEntry entry : entries) {
      if (entry.kind() == EntryKind.CASH_HANDED_IN) {
        require(post(Stream.of(entry.amounts())).isEmpty(), UNBALANCED, entry, "makes money");
        entry.amounts().payments().stream()
            .filter(paid -> paid.driverId() == null)
            .forEach(paid -> inTill.add(paid.pence()));
      }
    }
    require(
        inTill.containsAll(promisedHandIns)
            && handIns.containsAll(inTill)
            && new TreeSet<>(inTill).size() == inTill.size(),
        WRONG_MONEY,
        "the till",
        "has got " + inTill + ", but the driver has handed in " + promisedHandIns);
  }

  private static void requireBalance(Object what, LedgerAmounts amounts) {
    long soldPence = amounts.unratedPence() + amounts.tipPence();
    long taxPence = 0;
    for (LedgerAmounts.Rate rate : amounts.rates()) {
      soldPence += rate.netPence() + rate.taxPence();
      taxPence += rate.taxPence();
    }
    require(
        soldPence == amounts.grossPence()
            && soldPence == paidPence(amounts) + amounts.outstandingPence()
            && taxPence == amounts.taxPence(),
        UNBALANCED,
        what,
        "does not add up");
  }
}
