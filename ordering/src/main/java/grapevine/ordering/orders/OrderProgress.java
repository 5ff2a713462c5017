package grapevine.ordering.orders;

import static grapevine.ordering.state.LamportOrdered.BY_LAMPORT;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.places.DeliveryOfferMapCell;
import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.LamportOrdered;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RecentOrderCache;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.webhooks.WebhookEvent;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The current state of an order, computed from its rows. An order's state is the same in whatever
 * sequence {@link #after} adds its rows. This class provides the order as clients see it, and the
 * order's entries in the lists of unfinished work.
 *
 * @param events the oldest first
 * @param ofEvents the status without what the payment record says
 * @param claim null while no courier has claimed it
 * @param promises as in {@link OrderStorageSchema.ClaimFact}
 * @param reservation null without one
 * @param rowsHash the sum of the content hashes of the order and its events
 * @param bytes the size of these rows
 */
public record OrderProgress(
    Placed placed,
    List<Event> events,
    OrderStatus ofEvents,
    Claim claim,
    List<PayPromise> promises,
    Reservation reservation,
    PaymentState paying,
    OrderEventSendState announcing,
    long rowsHash,
    int bytes)
    implements RecentOrderCache.State {

  private static final long DELIVERIES = IndexKeys.ofDeliveries();
  private static final long UNANSWERED = IndexKeys.ofUnanswered();
  private static final long BOOKS_BEHIND = IndexKeys.ofBooksBehind();
  private static final long UNANNOUNCED = IndexKeys.ofUnannounced();
  private static final long WHOLE = IndexKeys.ofWhole();
  private static final long TO_ADJUST = IndexKeys.ofAdjustments();

  /** Open orders whose time has changed. Only {@link #listsAtDueTime} needs this list. */
  private static final long MOVED = IndexKeys.of("moved orders");

  /** While a delivery can be claimed. */
  public static final Set<OrderStatus> OFFERED =
      Set.of(OrderStatus.ACCEPTED, OrderStatus.PREPARING, OrderStatus.READY);

  private static final Set<OrderStatus> COOKED =
      EnumSet.of(
          OrderStatus.PREPARING,
          OrderStatus.READY,
          OrderStatus.OUT_FOR_DELIVERY,
          OrderStatus.DELIVERY_FAILED,
          OrderStatus.COMPLETED);

  private static final Comparator<Event> BY_TIME =
      Comparator.comparingLong((Event event) -> event.operation.atMillis())
          .thenComparing(Event::callId);

  /**
   * The data of the row that placed the order.
   *
   * @param facts null if this release cannot read it. Then the order is listed, but not shown
   */
  public record Placed(CallId order, IndexEntry indexEntry, Dot dot, PlaceOrder facts) {
    public boolean isForLater() {
      return facts != null && facts.timing() != null && facts.timing().dueAtMillis() != null;
    }
  }

  /**
   * @param indexedAtMillis as {@link IndexEntry#atMillis}
   */
  public record Event(
      CallId callId, long lamport, Dot dot, long indexedAtMillis, OrderEvent operation)
      implements LamportOrdered {}

  /**
   * @param forced the number of the command that decided it
   */
  public record Claim(String courier, Boolean isPublic, long forced) {}

  /**
   * @param rows the order, its events and its facts, as far as they are there
   * @return empty without the order
   */
  public static Optional<OrderProgress> of(CallId order, List<OperationRow> rows) {
    List<ParsedOrderRow> changes = new ArrayList<>();
    OperationRow placed = null;
    StartNotifications start = null;
    for (OperationRow row : rows) {
      if (row.callId().equals(order) && row.indexEntry().kind() == OperationKind.ORDER) {
        placed = row;
      }
      // Two orders can have the same first half of their call ids.
      ParsedOrderRow change =
          ParsedOrderRow.of(row).filter(it -> it.order().equals(order)).orElse(null);
      if (change != null && change.event() instanceof StartNotifications found) {
        start = found;
      } else if (change != null) {
        changes.add(change);
      }
    }
    if (placed == null) {
      return Optional.empty();
    }
    OrderProgress progress = placed(placed, start);
    for (ParsedOrderRow change : changes) {
      progress = progress.after(change);
    }
    return Optional.of(progress);
  }

  private static OrderProgress placed(OperationRow row, StartNotifications start) {
    Optional<PlaceOrder> facts = row.as(PlaceOrder.class);
    return new OrderProgress(
        new Placed(row.callId(), row.indexEntry(), row.dot(), facts.orElse(null)),
        List.of(),
        facts.map(PlaceOrder::firstStatus).orElse(OrderStatus.PLACED),
        null,
        List.of(),
        null,
        facts.map(PaymentState::of).orElse(PaymentState.NOT_ONLINE),
        facts
            .map(order -> OrderEventSendState.of(order, start))
            .orElse(OrderEventSendState.NOTHING),
        row.contentHash(),
        row.body().length());
  }

  /** The records of its rows, as a timestamp. */
  public VectorTimestamp records() {
    return dots().stream()
        .map(OperationRow::upTo)
        .reduce(VectorTimestamp.ZERO, VectorTimestamp::merge);
  }

  public OrderStatus status() {
    return ofEvents.join(paying.status());
  }

  /**
   * With one more event, or with the newest of one of its facts. A {@link StartNotifications} needs
   * the earlier events, so only {@link #of} takes it.
   */
  public OrderProgress after(ParsedOrderRow change) {
    OperationRow row = change.row();
    if (!(change.event() instanceof OrderEvent event)) {
      return new OrderProgress(
          placed,
          events,
          ofEvents,
          change.isClaim() ? claimIn(change) : claim,
          change.isClaim() ? change.claim().promises() : promises,
          change.reservation() == null ? reservation : change.reservation(),
          change.book() == null ? paying : paying.with(change.book(), row),
          announcing.after(change),
          rowsHash,
          bytes);
    }
    List<Event> all = new ArrayList<>(events);
    all.add(new Event(row.callId(), row.lamport(), row.dot(), row.indexEntry().atMillis(), event));
    all.sort(BY_TIME);
    return new OrderProgress(
        placed,
        List.copyOf(all),
        ofEvents.join(event.target()),
        claim,
        promises,
        reservation,
        paying.after(event, row),
        announcing.after(change),
        rowsHash + row.contentHash(),
        bytes + row.body().length());
  }

  private static Claim claimIn(ParsedOrderRow change) {
    String courier = change.claim().courier();
    return courier == null
        ? null
        : new Claim(courier, change.claim().publicCourier(), change.row().indexEntry().atMillis());
  }

  /** The order as people see it, without the name of its courier. */
  public Order order(OrderAccount account, boolean isSettled, int durability) {
    List<Order.Event> first = new ArrayList<>(placed.facts.firstEvents());
    account.paying().event().ifPresent(first::add);
    Order order =
        OrderFold.after(
            Order.of(account, isSettled, durability, first),
            status(),
            timing(),
            account.operations());
    Cooking cooking = cooking().orElse(null);
    order = cooking == null ? order : OrderFold.withCooking(order, cooking, timing());
    return account.courier() == null
        ? order
        : order.withCourier(account.courier(), null, handOver().isPresent());
  }

  /** The status that people see. It is lower than {@link #status} while the order is reopened. */
  public OrderStatus shownStatus() {
    return cooking().map(Cooking::reopened).isPresent() ? OrderStatus.PREPARING : status();
  }

  /** As {@link Cooking.Dishes#toAnnounce}. */
  Optional<SortedMap<String, Integer>> stepsToAnnounce() {
    return dishes().flatMap(Cooking.Dishes::toAnnounce);
  }

  private Optional<Cooking> cooking() {
    return dishes().map(dishes -> dishes.shownAt(status()));
  }

  private Optional<Cooking.Dishes> dishes() {
    return placed.facts == null
        ? Optional.empty()
        : Cooking.dishesOf(placed.facts, status(), operations());
  }

  /**
   * @param stored the order's journal, if it has one
   */
  public OrderAccount account(Optional<MoneyJournal> stored) {
    PaymentState shown = shownPaying();
    OrderAccount.Driver driver =
        handOver()
            .map(handed -> new OrderAccount.Driver(driverOf(handed), false))
            .orElse(
                claim != null && isDelivery()
                    ? new OrderAccount.Driver(claim.courier, claim.isPublic)
                    : null);
    return new OrderAccount(
        placed.facts,
        shown,
        status(),
        events,
        MoneyJournal.of(stored, shown.book()),
        driver,
        promises);
  }

  /** The same without what only jobs need, and {@link #order} and {@link #account} do not read. */
  OrderProgress withoutJobState() {
    return new OrderProgress(
        placed,
        events,
        ofEvents,
        claim,
        promises,
        null,
        paying,
        OrderEventSendState.NOTHING,
        rowsHash,
        bytes);
  }

  /** Most orders have no journal, and need no look-up. */
  boolean mayHaveJournal() {
    Payment payment = shownPaying().book();
    return (payment != null && payment.mayHaveJournal())
        || (placed.isForLater() && ofEvents.compareTo(OrderStatus.COMPLETED) >= 0)
        || events.stream().anyMatch(event -> event.dot().origin().equals(MemberId.FORCED));
  }

  public List<OrderEvent> operations() {
    return events.stream().map(Event::operation).toList();
  }

  /** As amended. Only for an order that this release can read. */
  public Fulfilment fulfilment() {
    return Fulfilment.of(placed.facts, amendments());
  }

  private boolean isDelivery() {
    return placed.facts != null && fulfilment().service() == FulfilmentType.DELIVERY;
  }

  private List<AmendOrder> amendments() {
    return has(AmendOrder.class) ? AmendOrder.in(operations()) : List.of();
  }

  /** As amended. Null if the order has none, or this release cannot read it. */
  private OrderTiming timing() {
    OrderTiming timing = placed.facts == null ? null : placed.facts.timing();
    if (timing != null) {
      for (AmendOrder amend : amendments()) {
        timing = amend.appliedTo(timing, placed.facts.placedAtMillis());
      }
    }
    return timing;
  }

  /** When the kitchen has to see the order. */
  private long dueAtMillis() {
    OrderTiming timing = has(AmendOrder.class) ? timing() : null;
    return timing == null
        ? placed.indexEntry.atMillis()
        : Objects.requireNonNullElse(timing.dueAtMillis(), placed.facts.placedAtMillis());
  }

  /** The call ids of the facts that {@link #order} needs. Most orders have no payment record. */
  List<CallId> shownFacts() {
    List<CallId> facts = new ArrayList<>();
    String orderId = DerivedIds.orderId(Hash128.of(placed.order));
    facts.add(Fact.callId(OrderStorageSchema.claimKey(orderId)));
    if (hasBook()) {
      facts.add(Fact.callId(Payment.key(orderId)));
    }
    return facts;
  }

  /** Without a payment record that is left over from a replaced variant of the order (R10). */
  PaymentState shownPaying() {
    return hasBook() ? paying : paying.withoutBook();
  }

  private boolean hasBook() {
    return paying.isOnline() || has(RefundOrder.class);
  }

  private boolean has(Class<? extends OrderEvent> type) {
    for (Event event : events) {
      if (type.isInstance(event.operation)) {
        return true;
      }
    }
    return false;
  }

  /** Changes whenever people would see a change. */
  long version() {
    boolean isClaimed = claim != null && isDelivery();
    return rowsHash + shownPaying().bookHash() + (isClaimed ? claim.forced : 0);
  }

  /** The records of the order and its events. */
  public List<Dot> dots() {
    List<Dot> dots = new ArrayList<>(events.size() + 1);
    dots.add(placed.dot);
    events.forEach(event -> dots.add(event.dot));
    return dots;
  }

  /**
   * The hand-over that counts. Empty if there is none, the restaurant has taken it back, or the
   * order has become a collection.
   */
  private Optional<Event> handOver() {
    if (!has(AssignDriver.class)) {
      return Optional.empty();
    }
    return events.stream()
        .filter(event -> event.operation instanceof AssignDriver)
        .max(BY_LAMPORT)
        .filter(event -> driverOf(event) != null && !hasBecomeCollection());
  }

  private boolean hasBecomeCollection() {
    return has(AmendOrder.class) && !isDelivery();
  }

  private static String driverOf(Event handOver) {
    return ((AssignDriver) handOver.operation).driver();
  }

  /** Whether it is a delivery that waits for a courier. */
  public boolean isOffered() {
    return isDelivery() && claim == null && OFFERED.contains(status()) && handOver().isEmpty();
  }

  /** Whether the driver could not hand it over, or the kitchen says that nobody came for it. */
  boolean wasNotCollected() {
    return ofEvents == OrderStatus.DELIVERY_FAILED
        || (ofEvents == OrderStatus.CANCELLED_BY_RESTAURANT
            && events.stream()
                .anyMatch(
                    event ->
                        event.operation instanceof OrderCommand command
                            && PresetReasons.NOT_COLLECTED.equals(command.reason())));
  }

  /** What has yet to be announced. */
  public List<WebhookEvent> news() {
    return announcing.news(paying, status());
  }

  /** What the order should have of its reservation (invariant 31). */
  public ReservedResources rightlyReserved() {
    if (!status().isLost()) {
      return ReservedResources.ALL;
    }
    // An adjustment is an event only if the kitchen began too late: another order had the portions.
    boolean isCooked =
        events.stream().anyMatch(event -> COOKED.contains(event.operation.target()))
            && !has(AdjustReservation.class);
    return isCooked ? ReservedResources.PORTIONS : ReservedResources.NOTHING;
  }

  /**
   * Whether its reservation is wrong or missing, or its account has to be read for its voucher.
   *
   * @param has null without a reservation. A state that was read to be shown does not know it
   */
  boolean needsAdjustment(Reservation has) {
    if (has != null) {
      return needsOtherResources(has)
          || (has.voucherCheck() != null && has.voucherCheck().isOutdated(this));
    }
    return placed.facts != null
        && placed.facts.needsLateCount()
        && rightlyReserved() != ReservedResources.NOTHING;
  }

  /** Whether it has more or less than it should, or the wrong time slot or kind of portions. */
  boolean needsOtherResources(Reservation has) {
    boolean hasWrongAmount = has.reserved() != rightlyReserved();
    return hasWrongAmount || newQuarter(has) != null || mustTakePromised(has);
  }

  /** Whether the kitchen has accepted the order, but its portions are still only promised. */
  boolean mustTakePromised(Reservation has) {
    return has.hasPromises()
        && status().compareTo(OrderStatus.PLACED) > 0
        && rightlyReserved() != ReservedResources.NOTHING;
  }

  /** The time slot that the order was moved to. Null unless it is counted for another one. */
  Long newQuarter(Reservation has) {
    return AmendOrder.last(amendments(), AmendOrder::quarter)
        .filter(quarter -> has.quarter() != null && !has.quarter().equals(quarter))
        .orElse(null);
  }

  /** Whether the payment record has to be opened, or to follow the order. */
  public boolean isPaymentBehind() {
    return paying.isBehind(status(), events);
  }

  /**
   * An order that is in any list but an {@link UnpaidList} is in one of these, under the time of
   * its own row.
   */
  public static List<Long> listsAtDueTime(IndexEntry order) {
    long board = Objects.requireNonNullElse(order.audience(), UNANSWERED);
    return List.of(TO_ADJUST, BOOKS_BEHIND, UNANNOUNCED, MOVED, board, IndexKeys.forLater(board));
  }

  /** Where the order stands now: nowhere, once it is finished and nothing has to follow it. */
  public List<WorkListEntry> listings() {
    List<WorkListEntry> listings = new ArrayList<>(UnpaidList.entriesOf(this));
    long dueAtMillis = placed.indexEntry.atMillis();
    if (needsAdjustment(reservation)) {
      listings.add(listing(TO_ADJUST, dueAtMillis, null));
    }
    OrderStatus status = status();
    if (isPaymentBehind()) {
      listings.add(listing(BOOKS_BEHIND, dueAtMillis, null));
    }
    List<WebhookEvent> news = news();
    if (!news.isEmpty()) {
      long version = news.stream().mapToLong(WebhookEvent::mark).sum();
      listings.add(
          new WorkListEntry(UNANNOUNCED, new ListCursor(dueAtMillis, placed.order), version, null));
    }
    if (status.isFinal() || paying.isHidden()) {
      return listings;
    }
    if (dueAtMillis() != dueAtMillis) {
      listings.add(listing(MOVED, dueAtMillis, null));
      dueAtMillis = dueAtMillis();
    }
    if (placed.indexEntry.audience() != null) {
      listings.add(whenDue(placed.indexEntry.audience(), dueAtMillis, null));
    }
    if (stepsToAnnounce().isPresent()) {
      listings.add(listing(WHOLE, dueAtMillis, null));
    }
    if (status == OrderStatus.PLACED) {
      long openedAtMillis = Objects.requireNonNullElse(paying.openedAtMillis(), dueAtMillis);
      listings.add(listing(UNANSWERED, Math.max(dueAtMillis, openedAtMillis), null));
    }
    Event handed = handOver().orElse(null);
    if (handed != null) {
      listings.add(listing(IndexKeys.ofCourier(driverOf(handed)), handed.indexedAtMillis, null));
    } else if (claim != null && !hasBecomeCollection()) {
      listings.add(listing(IndexKeys.ofCourier(claim.courier), claim.forced, null));
    } else if (isOffered()) {
      offerToAll(fulfilment(), dueAtMillis, listings);
      listings.add(whenDue(IndexKeys.ofOffers(placed.facts.restaurantId()), dueAtMillis, null));
    }
    return listings;
  }

  private void offerToAll(Fulfilment order, long dueAtMillis, List<WorkListEntry> listings) {
    boolean isMoved = dueAtMillis != placed.indexEntry.atMillis();
    long offeredAtMillis = isMoved ? dueAtMillis : acceptedAtMillis(dueAtMillis);
    DriverPolicy drivers = order.drivers();
    if (drivers == DriverPolicy.PUBLIC) {
      listings.add(whenDue(DELIVERIES, offeredAtMillis, null));
      for (long area : areas(order)) {
        listings.add(whenDue(area, offeredAtMillis, order.pickUp()));
      }
    } else if (drivers == DriverPolicy.OWN_FIRST) {
      long atMillis = Math.max(offeredAtMillis, drivers.publicAtMillis(dueAtMillis));
      listings.add(listing(IndexKeys.forLater(DELIVERIES), atMillis, null));
      for (long area : areas(order)) {
        listings.add(listing(IndexKeys.forLater(area), atMillis, order.pickUp()));
      }
    }
  }

  /** The time under which its first acceptance is indexed. A telephone order accepts itself. */
  private long acceptedAtMillis(long dueAtMillis) {
    long first =
        events.stream()
            .filter(event -> event.operation.target() == OrderStatus.ACCEPTED)
            .mapToLong(Event::indexedAtMillis)
            .min()
            .orElse(dueAtMillis);
    return placed.facts.firstStatus() == OrderStatus.ACCEPTED
        ? Math.min(first, dueAtMillis)
        : first;
  }

  /** The keys of the lists in which couriers find a delivery by their area. */
  private static List<Long> areas(Fulfilment order) {
    long cell = DeliveryOfferMapCell.of(order.pickUp()).key();
    if (order.district() == null) {
      return List.of(cell);
    }
    long inDistrict = IndexKeys.ofOffersIn(order.district());
    return order.pickUp() == null ? List.of(inDistrict) : List.of(cell, inDistrict);
  }

  private WorkListEntry whenDue(long list, long atMillis, GeoPoint pickUp) {
    OrderTiming timing = timing();
    boolean isForLater = timing != null && timing.dueAtMillis() != null;
    return listing(isForLater ? IndexKeys.forLater(list) : list, atMillis, pickUp);
  }

  private WorkListEntry listing(long list, long atMillis, GeoPoint pickUp) {
    long version = rowsHash + paying.bookHash() + (claim == null ? 0 : claim.forced);
    return new WorkListEntry(list, new ListCursor(atMillis, placed.order), version, pickUp);
  }
}
