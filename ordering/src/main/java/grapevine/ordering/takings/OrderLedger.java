package grapevine.ordering.takings;

import grapevine.common.Hash128;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderContents;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.MoneyJournal.Item;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.takings.LedgerEntry.Kind;
import grapevine.protocol.MemberId;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The ledger entries of one order: a pure function of the order's rows and its {@link
 * MoneyJournal}. Placing and completing an order therefore write nothing for the books.
 *
 * <p>The sale, the kitchen's changes and the payments have the time under which the order is filed,
 * unless the journal says that it was handed over on an earlier day. So has whatever the journal
 * gives no date, because no index could find it on another day.
 */
public final class OrderLedger {
  /**
   * The cause of a credit note: a refund, its reversal, or a move of refunds to other rates.
   *
   * @param number counts the order's credit notes from 1
   * @param refundId null unless the cause is a refund
   * @param reverses the number of the reversed credit note; else null
   */
  record EnteredCredit(
      int number,
      LedgerEntry entry,
      SaleBalance.Credit credit,
      String refundId,
      Integer reverses) {}

  /** Clocks can be wrong, but an event has a higher Lamport timestamp than those it has seen. */
  private static final Comparator<OrderProgress.Event> CAUSE_FIRST =
      Comparator.comparingLong(OrderProgress.Event::lamport)
          .thenComparing(OrderProgress.Event::callId);

  private final OrderReader.Found found;
  private final MoneyJournal journal;
  private final ZoneId zone;
  private final long orderMillis;
  private final boolean wasCompleted;
  private final List<LedgerEntry> entries = new ArrayList<>();
  private final List<EnteredCredit> credits = new ArrayList<>();

  /** The newest credit of each refund. */
  private final Map<String, EnteredCredit> refunds = new TreeMap<>();

  /** The newest journal item of each refund, and of the disputes. */
  private final Map<String, Item> newest = new TreeMap<>();

  private final List<RemoveOrderItems> removals = new ArrayList<>();
  private Order sold;

  /** Null without a sale. */
  private SaleBalance balance;

  /** What was left of the sale when it was cancelled; null before that. */
  private LedgerAmounts cancelled;

  private OrderLedger(OrderReader.Found found, MoneyJournal journal, ZoneId zone) {
    this.zone = zone;
    this.found = found;
    this.journal = journal;
    orderMillis = Math.min(filedMillis(), journal.handedOverMillis());
    wasCompleted = found.order().wasEverCompleted();
  }

  public static OrderLedger read(OrderReader.Found found, CommittedState committed, ZoneId zone)
      throws CommittedState.Outdated {
    Payment payment = found.paying().book();
    // Most orders have no journal, and need no look-up.
    boolean mayHaveJournal =
        (payment != null && payment.hasRefundsOrDisputes())
            || found.progress().placed().isForLater()
            || found.progress().events().stream()
                .anyMatch(event -> event.dot().origin().equals(MemberId.FORCED));
    Optional<MoneyJournal> stored =
        mayHaveJournal
            ? committed.fact(MoneyJournal.key(found.order().id()), MoneyJournal.class)
            : Optional.empty();
    OrderLedger ledger = new OrderLedger(found, MoneyJournal.of(stored, payment), zone);
    ledger.enterAll();
    return ledger;
  }

  /** In the sequence in which they take effect. */
  public List<LedgerEntry> entries() {
    return List.copyOf(entries);
  }

  OrderReader.Found found() {
    return found;
  }

  /** The day under which the order is filed. Its entries can be earlier. */
  BusinessDay day() {
    return BusinessDay.at(filedMillis(), zone);
  }

  private long filedMillis() {
    return found.progress().placed().indexEntry().atMillis();
  }

  List<EnteredCredit> credits() {
    return List.copyOf(credits);
  }

  boolean countsOn(BusinessDay day, OrderPayment.Refunded refund) {
    EnteredCredit entered = refunds.get(refund.id());
    return day.equals(entered == null ? day() : BusinessDay.at(entered.entry.atMillis(), zone));
  }

  LedgerQuery.Refundable refundable() {
    long pence = found.order().refundablePence();
    return new LedgerQuery.Refundable(
        pence,
        balance == null ? 0 : Math.min(pence, inCash(balance.overpaidPence())),
        balance == null || pence == 0 ? List.of() : balance.refundableLines(),
        journal.items().size(),
        balance == null || pence == 0 ? null : balance.refundableDeliveryPence());
  }

  private long inCash(long pence) {
    return Money.share(pence, 1, cashStep()) * cashStep();
  }

  private int cashStep() {
    OrderPayment payment = found.order().payment();
    return payment == null || payment.cashStepPence() == null ? 1 : payment.cashStepPence();
  }

  private void enterAll() {
    Order order = found.order();
    long takenPence = order.payment() == null ? 0 : order.payment().takenPence();
    if (!wasCompleted && takenPence == 0 && !order.wasPaidAtOnce()) {
      return;
    }
    enterSale();
    enter(
        "2",
        Kind.PAYMENT,
        null,
        LedgerAmounts.paid(ReportedPaymentMethod.ONLINE, null, takenPence));
    enterPaymentsAtDoor(order);
    balance = new SaleBalance(sold, takenPence + order.collectedPence());
    enterRounding("3", null);
    if (order.isHidden()
        && events(it -> it.operation().target() == found.exactStatus()).isEmpty()) {
      // It was charged after it had ended unpaid, which is no event.
      cancel("4", null);
    }

    Map<String, OrderProgress.Event> corrections = new LinkedHashMap<>();
    events(this::corrects).forEach(event -> corrections.put(idOf(event), event));
    Map<String, OrderProgress.Event> undated = new LinkedHashMap<>(corrections);
    journal.items().forEach(item -> undated.remove(item.id()));
    Deque<OrderProgress.Event> waiting = new ArrayDeque<>(undated.values());
    for (int i = 0; i < journal.items().size(); i++) {
      Item item = journal.items().get(i);
      while (!waiting.isEmpty() && comesBefore(waiting.peek(), i)) {
        correct("4" + idOf(waiting.peek()), waiting.poll(), null);
      }
      String place = String.format(Locale.ROOT, "5%04d", i);
      if (item.kind() == MoneyJournal.Kind.DISPUTED) {
        enterDispute(place, item);
      } else if (item.isRefund()) {
        enterRefund(place, item);
        enterRounding(place, item);
      } else if (corrections.containsKey(item.id())) {
        correct(place, corrections.get(item.id()), item);
      }
    }
    waiting.forEach(event -> correct("4" + idOf(event), event, null));
  }

  /** Each change of the payments is an entry: the sale, a top-up, and corrections. */
  private void enterPaymentsAtDoor(Order order) {
    List<List<PaymentPart>> stages = new ArrayList<>();
    if (order.wasPaidAtOnce()) {
      stages.add(Order.placed(found.placed(), 1).paidAtDoor());
    }
    OrderEvent.ofType(CorrectPayments.class, found.progress().operations())
        .sorted(CorrectPayments.SEQUENCE)
        .forEach(it -> stages.addAll(List.of(it.before(), it.payments())));
    stages.add(order.paidAtDoor());
    // Below level 7 nobody could record a hand-in, so the cash of those orders counts as handed in.
    boolean driverOwes =
        order.service() == FulfilmentType.DELIVERY && found.placed().hasStoredBreakdown();
    String driver = driverOwes ? order.courier() : null;
    LedgerAmounts before = LedgerAmounts.ZERO;
    for (int i = 0; i < stages.size(); i++) {
      LedgerAmounts.Sum paid = new LedgerAmounts.Sum();
      stages.get(i).forEach(it -> paid.pay(ReportedPaymentMethod.of(it), driver, it.pence()));
      String place = i == 0 ? "3" : String.format(Locale.ROOT, "3-%02d", i);
      enter(place, Kind.PAYMENT, null, paid.amounts().minus(before));
      before = paid.amounts();
    }
  }

  /** A difference that is smaller than the smallest coin cannot be paid, so nobody owes it. */
  private void enterRounding(String place, Item item) {
    if (cashStep() == 1) {
      return;
    }
    long openPence = entries.stream().mapToLong(it -> it.amounts().outstandingPence()).sum();
    if (Math.abs(openPence) < cashStep()) {
      LedgerAmounts amounts = new LedgerAmounts.Sum().round(-openPence).amounts();
      enter(place + "-rounding", Kind.CASH_ROUNDING, item, amounts);
      balance.countAsPaid(openPence);
    }
  }

  private void enterSale() {
    boolean isChanged = found.order().wasShortened() || !found.order().amendments().isEmpty();
    Order placed = isChanged ? Order.placed(found.placed(), 1) : found.order();
    sold = placed;
    LedgerAmounts before = SaleParts.of(sold.breakdown()).amounts();
    enter("0", Kind.SALE, null, before);
    List<OrderEvent> changes = new ArrayList<>();
    for (OrderProgress.Event event : events(it -> OrderContents.isChangedBy(it.operation()))) {
      changes.add(event.operation());
      sold = OrderContents.after(placed, changes);
      LedgerAmounts after = SaleParts.of(sold.breakdown()).amounts();
      Kind kind = event.operation() instanceof AmendOrder ? Kind.AMENDMENT : Kind.SHORTENING;
      enter("1" + idOf(event), kind, null, after.minus(before));
      before = after;
    }
  }

  private boolean corrects(OrderProgress.Event event) {
    if (event.operation() instanceof RemoveOrderItems shorten) {
      return shorten.byOperator() != null && wasCompleted;
    }
    // A hold is captured once its order is ready, so no lower status has ever ended such a sale.
    OrderStatus target = event.operation().target();
    Payment online = found.paying().book();
    return target.isLost()
        && (target == found.exactStatus()
            || target.compareTo(OrderStatus.READY) > 0
            || (online != null && online.wasChargedAtOnce()));
  }

  /**
   * An event follows the refunds that it may have seen, and an automatic refund follows its cause.
   */
  private boolean comesBefore(OrderProgress.Event undated, int index) {
    Item item = journal.items().get(index);
    if (item.atMillis() == null) {
      return true;
    }
    List<String> ids = journal.items().stream().map(Item::id).toList();
    for (OrderProgress.Event event : events(it -> it.operation() instanceof RefundOrder)) {
      int first = ids.indexOf(((RefundOrder) event.operation()).refundId());
      boolean isEarlier = CAUSE_FIRST.compare(event, undated) < 0;
      if (isEarlier ? first >= index : first == index) {
        return !isEarlier;
      }
    }
    return item.isAutomaticRefund() || undated.operation().atMillis() < item.atMillis();
  }

  private void correct(String place, OrderProgress.Event event, Item item) {
    LedgerAmounts before = balance.amounts();
    if (event.operation() instanceof RemoveOrderItems shorten) {
      removals.add(shorten);
      balance.correct(OrderContents.without(sold, removals));
      LedgerEntry entry = enter(place, Kind.CORRECTION, item, balance.amounts().minus(before));
      creditMovedRefunds(entry);
    } else if (item == null && isOverruled(event)) {
      // Some member may have listed this cancellation, so it stays and is reversed.
      LedgerAmounts left = cancelled == null ? before : cancelled;
      enter(place, Kind.CANCELLATION, null, LedgerAmounts.ZERO.minus(left));
      enter(place + "-reversed", Kind.CANCELLATION, null, left);
    } else {
      cancel(place, item);
    }
  }

  private void cancel(String place, Item item) {
    LedgerAmounts before = balance.amounts();
    cancelled = cancelled == null ? before : cancelled;
    balance.cancel();
    enter(place, Kind.CANCELLATION, item, balance.amounts().minus(before));
  }

  /** Whether another event has given the order its status. */
  private boolean isOverruled(OrderProgress.Event event) {
    return events(it -> it.operation().target() == found.exactStatus()).indexOf(event) != 0;
  }

  private void enterDispute(String place, Item item) {
    Item last = newest.put(item.id(), item);
    long pence = (last == null ? 0 : last.pence()) - item.pence();
    Kind kind = pence < 0 ? Kind.DISPUTE : Kind.DISPUTE_WON;
    enter(place, kind, item, LedgerAmounts.paid(ReportedPaymentMethod.ONLINE, null, pence));
  }

  private void enterRefund(String place, Item item) {
    Item last = newest.put(item.id(), item);
    long lastPence = last == null ? 0 : last.pence();
    LedgerAmounts paid = paidOut(item).minus(last == null ? LedgerAmounts.ZERO : paidOut(last));
    if (item.pence() == lastPence) {
      boolean hasFailed = item.kind() == MoneyJournal.Kind.REFUND_FAILED;
      enter(place, hasFailed ? Kind.REFUND_FAILED : Kind.REFUND_REPAID, item, paid);
      return;
    }
    LedgerAmounts before = balance.amounts();
    EnteredCredit earlier = refunds.get(item.id());
    SaleBalance.Credit undone = lastPence == 0 ? null : balance.undo(earlier.credit);
    SaleBalance.Credit made = item.pence() == 0 ? null : takeOffSale(item);
    Kind kind = made == null ? Kind.REFUND_CANCELLED : Kind.REFUND;
    LedgerEntry entry = enter(place, kind, item, balance.amounts().minus(before).plus(paid));
    if (undone != null) {
      credit(entry, undone, null, earlier.number);
    }
    if (made != null) {
      refunds.put(item.id(), credit(entry, made, item.id(), null));
    }
    creditMovedRefunds(entry);
  }

  private SaleBalance.Credit takeOffSale(Item refund) {
    // Cash repays dishes or an overpayment at their exact amount, and the rest is rounding.
    long price =
        refund.lines().isEmpty() && journal.isFromTheDoor(refund.id())
            ? balance.overpaidPence()
            : balance.priceOf(refund.lines());
    long pence =
        price > 0 && Math.abs(price - refund.pence()) < cashStep() ? price : refund.pence();
    // After a switch to the door, the card gets its own money back, so cash repays none of that.
    long ofCard =
        journal.isFromTheDoor(refund.id()) && found.paying().atDoor() != null
            ? leftOnCardPence()
            : 0;
    balance.countAsPaid(-ofCard);
    long offSaleMax = refund.isAutomaticRefund() ? offSaleMaxOf(refund) : pence;
    SaleBalance.Credit made = balance.refund(pence, refund.lines(), offSaleMax);
    balance.countAsPaid(ofCard + pence - refund.pence());
    return made;
  }

  /**
   * An automatic refund returns a surplus, and leaves the sale alone. But added dishes can have
   * made that surplus smaller. Then the refunds by people that were counted against it reduce the
   * sale after all, because the customer is not asked to pay them again. Orders of earlier releases
   * have no amendments, so their books stay as they were.
   */
  private long offSaleMaxOf(Item automatic) {
    if (found.order().amendments().isEmpty()) {
      return 0;
    }
    long pence = 0;
    for (Item other : newest.values()) {
      if (other.isRefund() && other.pence() > 0 && !other.id().equals(automatic.id())) {
        SaleBalance.Credit credit = refunds.get(other.id()).credit;
        pence += (other.isAutomaticRefund() ? 0 : credit.pence()) - credit.sold().totalPence();
      }
    }
    return pence;
  }

  private long leftOnCardPence() {
    long refunded =
        newest.values().stream()
            .filter(item -> item.isRefund() && !journal.isFromTheDoor(item.id()))
            .mapToLong(Item::pence)
            .sum();
    return Math.max(0, found.order().payment().takenPence() - refunded);
  }

  private void creditMovedRefunds(LedgerEntry cause) {
    balance.creditMovedRefunds().ifPresent(moved -> credit(cause, moved, null, null));
  }

  private EnteredCredit credit(
      LedgerEntry cause, SaleBalance.Credit credit, String refundId, Integer reverses) {
    EnteredCredit entered =
        new EnteredCredit(credits.size() + 1, cause, credit, refundId, reverses);
    credits.add(entered);
    entries.replaceAll(it -> it.id().equals(cause.id()) ? it.withCreditNote(entered.number) : it);
    return entered;
  }

  /** A refund by hand is taken to go back the way that the money came at the door, cash first. */
  private LedgerAmounts paidOut(Item refund) {
    if (refund.kind() == MoneyJournal.Kind.REFUND_BY_HAND) {
      List<PaymentPart> parts = found.order().paidAtDoor();
      if (parts.stream().map(ReportedPaymentMethod::of).distinct().count() < 2) {
        return LedgerAmounts.paid(
            ReportedPaymentMethod.atDoor(found.order()), null, -refund.pence());
      }
      long cash = Math.min(refund.pence(), Math.max(0, cashKeptPence()));
      return new LedgerAmounts.Sum()
          .pay(ReportedPaymentMethod.CASH, null, -cash)
          .pay(ReportedPaymentMethod.CARD_AT_DOOR, null, cash - refund.pence())
          .amounts();
    }
    return refund.kind() == MoneyJournal.Kind.REFUND_ONLINE
        ? LedgerAmounts.paid(ReportedPaymentMethod.ONLINE, null, -refund.pence())
        : LedgerAmounts.ZERO;
  }

  private long cashKeptPence() {
    return entries.stream()
        .flatMap(entry -> entry.amounts().payments().stream())
        .filter(paid -> paid.way() == ReportedPaymentMethod.CASH)
        .mapToLong(LedgerAmounts.Paid::pence)
        .sum();
  }

  /**
   * Lists an entry unless it moves nothing.
   *
   * @param place unique within the order
   * @param item the entry's cause; null if that is not in the journal
   */
  private LedgerEntry enter(String place, Kind kind, Item item, LedgerAmounts amounts) {
    String orderId = found.order().id();
    long atMillis = millisOf(item);
    boolean isRefund = item != null && item.isRefund();
    LedgerEntry entry =
        new LedgerEntry(
            orderId + "-" + place,
            kind,
            Rfc3339.ofMillis(atMillis),
            BusinessDay.at(atMillis, zone).date().toString(),
            orderId,
            OrderNumber.of(orderId),
            isRefund ? item.id() : null,
            List.of(),
            null,
            amounts);
    if (kind == Kind.SALE || !amounts.equals(LedgerAmounts.ZERO)) {
      entries.add(entry);
    }
    return entry;
  }

  /** Nothing is dated before its sale. */
  private long millisOf(Item item) {
    return item == null || item.atMillis() == null
        ? orderMillis
        : Math.max(orderMillis, item.atMillis());
  }

  private List<OrderProgress.Event> events(Predicate<OrderProgress.Event> isWanted) {
    return found.progress().events().stream().filter(isWanted).sorted(CAUSE_FIRST).toList();
  }

  private static String idOf(OrderProgress.Event event) {
    return Hash128.of(event.callId()).hex();
  }
}
