package grapevine.ordering.orders;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.books.Account;
import grapevine.ordering.books.Balance;
import grapevine.ordering.books.Credit;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Sale;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.migration.OldBooks;
import grapevine.ordering.migration.ReleasedJournal;
import grapevine.ordering.migration.ReleasedOrders;
import grapevine.ordering.migration.ReleasedRefundRules;
import grapevine.ordering.payments.IssueCreditNotes;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Account} of an order: a pure function of the order's rows and its {@link
 * MoneyJournal}. This class passes each event to {@link PostingRules}, and {@link OrderBalance}
 * adds up the result. It does not change once it is made, so threads can share it.
 *
 * <p>Once a forced update has named some causal updates, their sequence stays, even if the first
 * attempt of a retried one arrives with a lower Lamport timestamp.
 */
@NullMarked
public final class OrderAccount {
  private final PlaceOrder placed;
  private final PaymentState paying;
  private final OrderStatus status;
  private final List<OrderProgress.Event> events;
  private final List<OrderEvent> operations;
  private final MoneyJournal journal;
  private final @Nullable Driver driver;
  private final List<PayPromise> promises;
  private final LineNumbers numbers = new LineNumbers();
  private final PostingRules rules;
  private final ReleasedOrders released;
  private final ReceiptIssuer receipts;
  private final Balance balance;

  private final List<OrderEvent> changes = new ArrayList<>();
  private final List<OrderEvent> waitingRemovals = new ArrayList<>();
  private OrderContents contents;
  private OrderStatus reached;
  private Cause cancellation = Cause.undated(EntryIds.EXPIRY);

  private final HandOvers handOvers = new HandOvers();
  private final PostedRefunds refunds = new PostedRefunds();
  private @Nullable String driverId;
  private boolean arePaymentsStated;

  /** What hand-overs and corrections have added to the tip of the placed order. Can be negative. */
  private long tipChangePence;

  /** What was paid at the door beyond what was due then. */
  private long excessPence;

  /** What the order contained at each refund or settlement, by the id of its item. */
  private final Map<String, OrderContents> refundedFrom = new HashMap<>();

  private long disputedPence;

  /**
   * Who has a delivery.
   *
   * @param isPublic false if they work for the restaurant; null if that was not recorded
   */
  public record Driver(String id, @Nullable Boolean isPublic) {}

  /**
   * @param driver null if nobody has the delivery
   */
  public OrderAccount(
      PlaceOrder placed,
      PaymentState paying,
      OrderStatus status,
      List<OrderProgress.Event> events,
      MoneyJournal journal,
      @Nullable Driver driver) {
    this(placed, paying, status, events, journal, driver, List.of());
  }

  OrderAccount(
      PlaceOrder placed,
      PaymentState paying,
      OrderStatus status,
      List<OrderProgress.Event> events,
      MoneyJournal journal,
      @Nullable Driver driver,
      List<PayPromise> promises) {
    this.promises = promises;
    this.placed = placed;
    this.paying = paying;
    this.status = status;
    this.events = events;
    this.journal = journal;
    this.driver = driver;
    operations = events.stream().map(OrderProgress.Event::operation).toList();
    released = new ReleasedOrders(placed, operations);
    receipts = new ReceiptIssuer(placed);
    contents = OrderContents.of(placed);
    reached = placed.firstStatus();
    List<PostingSequence.Step> steps =
        new PostingSequence(
                events, journal, paying.hasAccountRule(), OldBooks.olderItemsAreSorted(placed))
            .steps(paying, status);
    long heldPence =
        steps.contains(new PostingSequence.Lapse())
            ? paying.lapsedPence()
            : paying.heldPence() + journal.endedHoldPence();
    rules = openAccount(heldPence);
    postFirstPayments();
    if (paying.isOnline() && !paying.wasPaidInTime()) {
      rules.returnOnlinePayment();
    }
    issueReceipt();
    for (PostingSequence.Step step : steps) {
      post(step);
      // Between the items of one report, an order can look paid although it is not.
      if (!continuesInNextStep(step)) {
        issueReceipt();
      }
    }
    balance = new OrderBalance(this, rules).balance();
  }

  /** Right after the order was placed. */
  static OrderAccount of(PlaceOrder placed) {
    return new OrderAccount(
        placed, PaymentState.of(placed), placed.firstStatus(), List.of(), MoneyJournal.EMPTY, null);
  }

  public PlaceOrder placed() {
    return placed;
  }

  public PaymentState paying() {
    return paying;
  }

  public OrderStatus status() {
    return status;
  }

  public MoneyJournal journal() {
    return journal;
  }

  public @Nullable String courier() {
    return driver == null ? null : driver.id();
  }

  public @Nullable Driver driver() {
    return driver;
  }

  /** What the claims of public couriers have promised them. */
  public List<PayPromise> promises() {
    return promises;
  }

  /** The oldest first. */
  public List<OrderEvent> operations() {
    return operations;
  }

  List<OrderProgress.Event> events() {
    return events;
  }

  public OrderContents contents() {
    return contents;
  }

  /**
   * What the kitchen has to make. Unlike {@link #contents}, it lacks the dishes whose removal no
   * manager has allowed (T9).
   */
  OrderContents contentsToCook() {
    if (waitingRemovals.isEmpty()) {
      return contents;
    }
    List<OrderEvent> all = Stream.concat(changes.stream(), waitingRemovals.stream()).toList();
    return OrderContents.of(placed, all).plusTip(tipChangePence);
  }

  /** Whether the sale still counts dishes that the kitchen was told to leave out. */
  public boolean countsRemovedDishes() {
    return !rules.isCancelled() && !contentsToCook().lines().equals(contents.lines());
  }

  /** Whether the sale counts although the order has ended, because no manager has allowed that. */
  public boolean standsAlthoughCancelled() {
    return status.isLost()
        && !rules.isCancelled()
        && operations.stream().anyMatch(VoidTap::waitsForManager);
  }

  public Account account() {
    return rules.account();
  }

  /**
   * Whether the order is in the books: it was handed over, or money was taken for it. A test order
   * never is.
   */
  public boolean isBooked() {
    if (placed.isTest()) {
      return false;
    }
    return wasCompleted() || placed.wasPaidAtOnce() || paying.takenPence() > 0;
  }

  /** Whether the food was handed over, also if the order was cancelled since. */
  public boolean wasCompleted() {
    return placed.firstStatus() == OrderStatus.COMPLETED
        || operations.stream().anyMatch(it -> it.target() == OrderStatus.COMPLETED);
  }

  public Balance balance() {
    return balance;
  }

  /** The oldest first; each replaces the one before. Only an order with fixed receipts has any. */
  public List<IssuedReceipt> receipts() {
    return receipts.issued();
  }

  /** Whether money counts as paid that is only held on a card. */
  public boolean isHeld() {
    return rules.isHeld();
  }

  /** The refunds with the money that has moved. The payment record has them before rounding. */
  public List<Refund> refunds() {
    return paying.refunds().stream().map(refunds::asMoved).toList();
  }

  public Refundable refundable() {
    return new OrderBalance(this, rules).refundable();
  }

  /** For sums only: the account is complete, and nothing more may be posted. */
  public PostingRules rules() {
    return rules;
  }

  /** The update that issues the credit notes that are waiting; null if none is. */
  public @Nullable IssueCreditNotes issuing() {
    return account().hasUnissuedNotes()
        ? new IssueCreditNotes(placed.orderId(), journal.items().size(), seen())
        : null;
  }

  /** The place in the order of a line that a posting names. */
  public int placeOfLine(int number) {
    return numbers.placeOf(number, contents);
  }

  /** The same when this refund was made. A concurrent amendment may have moved the line since. */
  public int placeOfLine(int number, String refundId) {
    return numbers.placeOf(number, refundedFrom.getOrDefault(refundId, contents));
  }

  int numberOfLine(int place) {
    return numbers.numberOf(place, contents);
  }

  /** The payments at the door or the counter that stand. */
  public List<PaymentPart> paidAtDoor() {
    return account().paymentsAtDoor().stream().map(PaymentPart::of).toList();
  }

  /** False if the payments at the door are only those that the order showed as due. */
  boolean arePaymentsStated() {
    return arePaymentsStated;
  }

  /** How the customer means to pay; null if nobody has said. */
  public @Nullable PaymentMethod method() {
    PaymentMethod first = placed.billing() == null ? null : placed.billing().method();
    return AmendOrder.last(AmendOrder.in(operations), AmendOrder::paymentMethod)
        .orElse(paying.atDoor() == null ? first : paying.atDoor().method());
  }

  public FulfilmentType service() {
    return Fulfilment.of(placed, AmendOrder.in(operations)).service();
  }

  /** As {@link Order#unpaidPence}. */
  public long unpaidPence() {
    if (status != OrderStatus.COMPLETED || balance.duePence() == 0) {
      return 0;
    }
    return isPaidInCash() ? balance.dueInCashPence() : balance.duePence();
  }

  /** Whether any of it is, or is going to be, paid in cash. */
  boolean isPaidInCash() {
    return arePaymentsStated
        ? PaymentPart.sum(paidAtDoor(), PaymentMethod.CASH) > 0
        : method() == PaymentMethod.CASH;
  }

  public HandOvers handOvers() {
    return handOvers;
  }

  /** When the order was handed over ahead of its day; {@code Long.MAX_VALUE} if it was not. */
  public long earlySaleMillis() {
    return OrderEvent.ofType(OrderCommand.class, operations)
        .filter(OrderCommand::handsOverEarly)
        .mapToLong(OrderCommand::atMillis)
        .reduce(journal.handedOverMillis(), Math::min);
  }

  /** The tip beyond that of the placed order: what was given at the hand-over, as corrected. */
  public long tipAtDoorPence() {
    return Math.max(0, tipChangePence);
  }

  /** The part of the order's tip that was not paid online, which a manager can correct. */
  long tipInPersonPence() {
    boolean isPaidOnline = paying.isOnlineCounted() && paying.takenPence() + paying.heldPence() > 0;
    return isPaidOnline ? tipAtDoorPence() : contents.tipPence();
  }

  /** As {@link Balance#payablePence}. */
  long payablePence() {
    long openPence = rules.openPence();
    long duePence =
        handOvers.standing() != null || reached == OrderStatus.COMPLETED
            ? Math.max(0, openPence)
            : 0;
    return Math.max(
        0, collectedExactlyPence() + duePence - Math.min(excessPence, Math.max(0, -openPence)));
  }

  @Nullable Transfer transferOf(String refundId) {
    return refunds.transferOf(refundId);
  }

  /**
   * The entry that a corrected tip would add after these payments. It is posted like an added or a
   * removed dish, so earlier refunds by amount count towards it.
   */
  Entry tipEntryAfter(List<Entry> payments, Cause cause, long changePence) {
    // Posting changes an account, so it is tried on a copy.
    OrderAccount trial = new OrderAccount(placed, paying, status, events, journal, driver);
    trial.rules.post(payments);
    int place = trial.account().entries().size();
    PostingRules.Goods goods = trial.numbers.goodsOf(trial.contents.plusTip(changePence));
    trial.rules.change(cause, EntryKind.TIP, goods, false);
    List<Sale> sales =
        trial.account().entries().stream().skip(place).flatMap(it -> it.sales().stream()).toList();
    return new Entry(cause, EntryKind.TIP, sales, List.of(), null);
  }

  /** The order's events, as an item of the journal names those that it follows. */
  public List<Long> seen() {
    return MoneyJournal.seen(events);
  }

  private PostingRules openAccount(long heldPence) {
    Cause cause = Cause.undated(EntryIds.SALE);
    PostingRules.Goods goods = numbers.goodsOf(contents);
    boolean netsTax = OldBooks.olderChangesNetTax(placed);
    return ReleasedRefundRules.open(
        paying.book(), journal, cause, goods, placed.cashRounding(), heldPence, netsTax);
  }

  private boolean continuesInNextStep(PostingSequence.Step step) {
    return step instanceof PostingSequence.Journalled journalled
        && journal.items().get(journalled.item()).continuesInNextItem();
  }

  private void postFirstPayments() {
    if (paying.takenPence() > 0) {
      Transfer online = Transfer.payment(ReportedPaymentMethod.ONLINE, null, paying.takenPence());
      rules.post(PostingRules.payment(Cause.undated(EntryIds.ONLINE_PAYMENT), List.of(online), 0));
    }
    if (placed.wasPaidAtOnce()) {
      arePaymentsStated = placed.counter().payments() != null;
      rules.post(
          rules.correction(
              Cause.undated(EntryIds.DOOR_PAYMENT),
              transfers(placed.paidAtOnce()),
              placed.totalPence()));
    }
  }

  private void post(PostingSequence.Step step) {
    if (step instanceof PostingSequence.Causal causal) {
      post(causal.event(), null);
    } else if (step instanceof PostingSequence.Journalled journalled) {
      post(journalled.item(), journalled.cause());
    } else if (step instanceof PostingSequence.Lapse) {
      rules.releaseHold(paying.lapsedPence());
    } else {
      rules.cancel(cancellation);
    }
  }

  /**
   * @param dated null if the event has no item in the journal
   */
  private void post(OrderProgress.Event event, @Nullable Cause dated) {
    OrderEvent operation = event.operation();
    if (VoidTap.waitsForManager(operation)) {
      // T9: the order has ended or lost dishes for the kitchen, but all of its sale still counts.
      if (operation instanceof RemoveOrderItems) {
        waitingRemovals.add(operation);
      }
      return;
    }
    if (OldBooks.hasCurrentRules(operation)) {
      rules.useCurrentRules();
    }
    if (operation instanceof CorrectPayments correction) {
      correct(correction);
    } else if (operation instanceof PayAtDoor) {
      rules.returnOnlinePayment();
    } else if (operation instanceof AmendOrder) {
      change(operation, EntryKind.AMENDMENT, causeOf(EntryIds.ofChange(event), event, null));
    } else if (operation instanceof RemoveOrderItems removal && removal.byOperator() == null) {
      change(operation, EntryKind.SHORTENING, causeOf(EntryIds.ofChange(event), event, null));
    } else if (operation instanceof RemoveOrderItems && wasCompleted()) {
      change(operation, EntryKind.CORRECTION, causeOf(EntryIds.ofCorrection(event), event, dated));
    }
    follow(event, operation instanceof CorrectPayments ? null : dated);
    if (operation instanceof OrderCommand command && command.target() == OrderStatus.COMPLETED) {
      handOver(command);
    }
  }

  private void change(OrderEvent event, EntryKind kind, Cause cause) {
    changes.add(event);
    contents = OrderContents.of(placed, changes).plusTip(tipChangePence);
    boolean isCredited = receipts.recordChange(event, kind);
    rules.change(cause, kind, numbers.goodsOf(contents), isCredited);
  }

  private void issueReceipt() {
    boolean isHandedOver = reached == OrderStatus.COMPLETED;
    boolean isSold = (isHandedOver || placed.wasPaidAtOnce()) && !rules.isCancelled();
    if (placed.hasFixedReceipts() && !placed.isTest() && isSold && isPaid()) {
      receipts.issueIfChanged(contents, tipChangePence, rules, isHandedOver);
    }
  }

  private boolean isPaid() {
    long openPence = rules.openPence();
    return openPence <= 0 || (placed.cashRounding().inCoins(openPence) == 0 && isPaidInCash());
  }

  /** Cancels the sale, or reverses that, as the order's status changes. */
  private void follow(OrderProgress.Event event, @Nullable Cause dated) {
    OrderStatus target = event.operation().target();
    boolean wins = target.compareTo(reached) > 0;
    if (!target.isLost()) {
      if (wins && rules.isCancelled() && !paying.isHidden()) {
        rules.reopen(cancellation.and("reversed"));
      }
    } else if (target != status
        && target.compareTo(OrderStatus.READY) < 0
        && !paying.wasChargedAtOnce()) {
      // A hold is captured once its order is ready, so this has never ended a sale in the books.
      return;
    } else if (wins && !rules.isCancelled()) {
      cancellation = causeOf(EntryIds.ofCorrection(event), event, dated);
      rules.cancel(cancellation);
    } else if (dated == null) {
      rules.cancelInVain(causeOf(EntryIds.ofCorrection(event), event, null));
    }
    reached = reached.join(target);
  }

  private void handOver(OrderCommand command) {
    HandOver next =
        command.handOver() != null
            ? command.handOver()
            : released.handOver(command, method(), rules.openPence());
    HandOvers.Effect effect = next == null ? null : handOvers.add(next, command.atMillis());
    if (next == null || effect == null) {
      return;
    }
    Cause cause =
        Cause.undated(
            command.handOver() == null ? released.idOfHandOver() : EntryIds.ofHandOver(next));
    long overpaidBefore = Math.max(0, -rules.openPence());
    driverId = driverId == null ? released.driverOf(command, courier()) : driverId;
    rules.post(PostingRules.payment(cause, transfers(next.payments()), next.roundingPence()));
    HandOver lost = effect.reversed();
    if (lost != null) {
      List<Transfer> back = transfers(lost.payments()).stream().map(Transfer::reversed).toList();
      rules.post(
          PostingRules.payment(
              Cause.undated(EntryIds.ofHandOver(lost)).and("reversed"),
              back,
              -lost.roundingPence()));
    }
    boolean statesPayments =
        next.stated() || (placed.wasPaidAtOnce() && !next.payments().isEmpty());
    arePaymentsStated |=
        next.ruling() == HandOver.Ruling.BOTH || (effect.counts() && statesPayments);
    if (effect.tipChangePence() != 0) {
      changeTip(effect.tipChangePence());
      rules.change(cause.and("tip"), EntryKind.TIP, numbers.goodsOf(contents), false);
    }
    excessPence = Math.max(0, excessPence + Math.max(0, -rules.openPence()) - overpaidBefore);
  }

  private void changeTip(long pence) {
    tipChangePence += pence;
    contents = contents.plusTip(pence);
  }

  private void correct(CorrectPayments correction) {
    Postings recorded = correction.postings();
    if (recorded == null && !released.counts(correction)) {
      return;
    }
    long payablePence = payableAfter(correction);
    rules.post(
        recorded == null
            ? entriesOf(correction, Cause.undated(released.idOfCorrection()))
            : recorded.entries());
    if (recorded != null && correction.tip() != null) {
      changeTip(correction.tipChangePence());
      Cause cause = Cause.undated(EntryIds.ofCorrectedPayments(recorded.version())).and("tip");
      rules.restateTip(cause, numbers.goodsOf(contents));
    }
    excessPence = Math.max(0, collectedExactlyPence() - payablePence);
    arePaymentsStated = true;
    handOvers.makeFinal();
  }

  List<Entry> entriesOf(CorrectPayments correction, Cause cause) {
    return rules.correction(cause, transfers(correction.payments()), payableAfter(correction));
  }

  private long payableAfter(CorrectPayments correction) {
    return Math.max(0, payablePence() + correction.tipChangePence());
  }

  private void post(int index, OrderProgress.@Nullable Event event) {
    MoneyJournal.Item item = journal.items().get(index);
    Cause cause =
        new Cause(
            EntryIds.ofJournalItem(index), item.atMillis(), item.isRefund() ? item.id() : null);
    refundedFrom.putIfAbsent(item.id(), contents);
    if (event != null
        && event.operation() instanceof RefundOrder refund
        && refund.postings() != null) {
      rules.post(refund.postings().entries());
      List<Transfer> parts = refund.postings().transfers();
      IntStream.range(0, parts.size()).forEach(i -> refunds.put(refund.idOfPart(i), parts.get(i)));
    } else if (rules instanceof ReleasedRefundRules old && ReleasedJournal.isReleased(item)) {
      refunds.put(
          item.id(),
          old.postItem(cause, item, linesOf(item.lines()), refunds.transferOf(item.id())));
    } else if (item.isRefund() || item.kind() == MoneyJournal.Kind.SETTLED) {
      refunds.post(rules, cause, item);
    } else if (item.kind() == MoneyJournal.Kind.DISPUTED) {
      rules.dispute(cause, disputedPence - item.pence());
      disputedPence = item.pence();
    } else if (item.kind() == MoneyJournal.Kind.HOLD_ENDED) {
      rules.releaseHold(item.pence());
    } else if (event != null) {
      post(event, cause);
    }
    if (item.seen() != null) {
      rules.fixSequence();
    }
  }

  /**
   * As {@link Payment#coveredPence}. After a surprise, other refunds may have taken the place of
   * the automatic ones, so it is no more than the account needs of the card.
   */
  long coveredOnlinePence() {
    Payment payment = paying.book();
    if (!payment.hasHadSurprise()) {
      return payment.coveredPence();
    }
    long neededPence =
        contents.totalPence() - collectedExactlyPence() - Math.max(0, rules.openPence());
    return rules.isCancelled() ? 0 : Math.max(0, Math.min(payment.coveredPence(), neededPence));
  }

  /** The payments at the door before cash is rounded. */
  long collectedExactlyPence() {
    return Transfer.sum(account().paymentsAtDoor()) - account().paymentRoundingPence();
  }

  /** Cash comes first, because a refund returns the oldest payment first. */
  private List<Transfer> transfers(List<PaymentPart> payments) {
    return payments.stream()
        .sorted(Comparator.comparing(PaymentPart::way))
        .map(part -> Transfer.payment(part.way(), driverId, part.pence()))
        .toList();
  }

  List<Credit.Line> linesOf(List<RefundedLine> lines) {
    return lines.stream()
        .map(it -> new Credit.Line(numberOfLine(it.line()), it.quantity()))
        .toList();
  }

  private static Cause causeOf(String id, OrderProgress.Event event, @Nullable Cause dated) {
    return dated == null ? new Cause(id, null, null, event.operation().atMillis()) : dated;
  }
}
