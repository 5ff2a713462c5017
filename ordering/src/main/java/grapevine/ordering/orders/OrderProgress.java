package grapevine.ordering.orders;

import grapevine.ordering.Service;
import grapevine.ordering.Subjects;
import grapevine.ordering.Timing;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.places.Position;
import grapevine.ordering.restaurants.Drivers;
import grapevine.ordering.state.IndexEntry;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.Listing;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.webhooks.WebhookEvent;
import grapevine.protocol.CallId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What decides in which lists an order stands. It follows from the order's rows, in whatever
 * sequence they are added.
 *
 * @param ofEvents the status without what the book of money says
 * @param acceptedAtMillis the time under which its first acceptance is indexed; null before that
 * @param claim the indexEntry of its claim; null while no courier has it
 * @param handed the hand-over that counts; null without one
 * @param reserved what it has of its reservation; null without one
 * @param rowsHash the sum of the content hashes of the order and its events
 */
public record OrderProgress(
    Placed placed,
    OrderStatus ofEvents,
    Long acceptedAtMillis,
    IndexEntry claim,
    Handed handed,
    OrderChange.Cooking cooking,
    Reserved reserved,
    Paying paying,
    Announcing announcing,
    long rowsHash) {
  private static final long DELIVERIES = Subjects.ofDeliveries();
  private static final long UNANSWERED = Subjects.ofUnanswered();
  private static final long BOOKS_BEHIND = Subjects.ofBooksBehind();
  private static final long UNANNOUNCED = Subjects.ofUnannounced();
  private static final long TO_ADJUST = Subjects.ofAdjustments();

  /** While a delivery can be claimed. */
  public static final Set<OrderStatus> OFFERED =
      Set.of(OrderStatus.ACCEPTED, OrderStatus.PREPARING, OrderStatus.READY);

  /**
   * What the row of the order itself says.
   *
   * @param delivery null for a collection
   */
  public record Placed(
      CallId order, IndexEntry indexEntry, boolean isForLater, Delivery delivery) {}

  /**
   * @param offers the key of its restaurant's offers
   */
  record Delivery(long offers, long cell, Position pickUp, String district, Drivers drivers) {
    /** The keys of the lists in which couriers find it by their area. */
    List<Long> areas() {
      if (district == null) {
        return List.of(cell);
      }
      long inDistrict = Subjects.ofOffersIn(district);
      return pickUp == null ? List.of(inDistrict) : List.of(cell, inDistrict);
    }
  }

  /**
   * @param driver null if the restaurant has taken the delivery back
   */
  record Handed(OperationRow row, String driver) {}

  /**
   * @param rows the order, its events and its facts, as far as they are there
   * @return empty without the order
   */
  public static Optional<OrderProgress> of(CallId order, List<OperationRow> rows) {
    List<OrderChange> changes = new ArrayList<>();
    OperationRow placed = null;
    StartTelling start = null;
    for (OperationRow row : rows) {
      if (row.callId().equals(order) && row.indexEntry().kind() == OperationKind.ORDER) {
        placed = row;
      }
      // Two orders can have the same first half of their call ids.
      OrderChange change = OrderChange.of(row).filter(it -> it.order().equals(order)).orElse(null);
      if (change != null && change.event() instanceof StartTelling found) {
        start = found;
      } else if (change != null) {
        changes.add(change);
      }
    }
    if (placed == null) {
      return Optional.empty();
    }
    OrderProgress progress = placed(placed, placed.as(PlaceOrder.class), start);
    for (OrderChange change : changes) {
      progress = progress.after(change);
    }
    return Optional.of(progress);
  }

  /**
   * An order without events, only for its {@link #listings}. Most are offered to nobody yet, so its
   * body is parsed only if it may be for later, accepted already, unpaid, or to be announced.
   */
  public static OrderProgress ofNew(OperationRow row) {
    String body = new String(row.body().bytes(), StandardCharsets.ISO_8859_1);
    boolean mayBeForLater = body.contains("dueAtMillis");
    boolean isParsed =
        mayBeForLater
            || body.contains("announced")
            || body.contains("byTelephone")
            || PlaceOrder.mayPayOnline(body);
    return placed(row, isParsed ? row.as(PlaceOrder.class) : Optional.empty(), null);
  }

  private static OrderProgress placed(
      OperationRow row, Optional<PlaceOrder> facts, StartTelling start) {
    boolean isForLater = facts.map(PlaceOrder::timing).map(Timing::dueAtMillis).isPresent();
    Delivery delivery =
        facts
            .filter(order -> order.service() == Service.DELIVERY)
            .map(
                order ->
                    new Delivery(
                        Subjects.ofOffers(order.restaurantId()),
                        OfferCell.of(order.pickUp()).key(),
                        order.pickUp(),
                        order.district(),
                        order.privacyOrNone().drivers()))
            .orElse(null);
    Placed placed = new Placed(row.callId(), row.indexEntry(), isForLater, delivery);
    OrderStatus status = facts.map(PlaceOrder::firstStatus).orElse(OrderStatus.PLACED);
    return new OrderProgress(
        placed,
        status,
        status == OrderStatus.ACCEPTED ? row.indexEntry().atMillis() : null,
        null,
        null,
        OrderChange.Cooking.NOT_BEGUN,
        null,
        facts.map(Paying::of).orElse(Paying.NOT_ONLINE),
        facts.map(order -> Announcing.of(order, start)).orElse(Announcing.NOTHING),
        row.contentHash());
  }

  public OrderStatus status() {
    return ofEvents.join(paying.status());
  }

  /**
   * With one more event, or with the newest of one of its facts. A {@link StartTelling} needs the
   * earlier events, so only {@link #of} takes it.
   */
  public OrderProgress after(OrderChange change) {
    IndexEntry indexEntry = change.row().indexEntry();
    if (indexEntry.kind() == OperationKind.FACT) {
      IndexEntry newClaim = indexEntry.audience() == null ? null : indexEntry;
      return new OrderProgress(
          placed,
          ofEvents,
          acceptedAtMillis,
          change.isClaim() ? newClaim : claim,
          handed,
          cooking,
          change.reserved() == null ? reserved : change.reserved(),
          change.book() == null ? paying : paying.with(change.book(), change.row()),
          announcing.after(change),
          rowsHash);
    }
    boolean isFirstAcceptance =
        change.target() == OrderStatus.ACCEPTED
            && (acceptedAtMillis == null || indexEntry.atMillis() < acceptedAtMillis);
    return new OrderProgress(
        placed,
        ofEvents.join(change.target()),
        isFirstAcceptance ? Long.valueOf(indexEntry.atMillis()) : acceptedAtMillis,
        claim,
        isNewer(change.handed()) ? change.handed() : handed,
        Collections.max(List.of(cooking, change.cooking())),
        reserved,
        paying.after(change.event(), change.row()),
        announcing.after(change),
        rowsHash + change.row().contentHash());
  }

  private boolean isNewer(Handed other) {
    return other != null
        && (handed == null || HandOver.SEQUENCE.compare(other.row, handed.row) > 0);
  }

  /** Whether it is a delivery that waits for a courier. */
  public boolean isOffered() {
    boolean isTaken = claim != null || (handed != null && handed.driver != null);
    return placed.delivery != null && !isTaken && OFFERED.contains(status());
  }

  /** What has yet to be announced. */
  public List<WebhookEvent> news() {
    return announcing.news(paying, status());
  }

  /** What the order should have of its reservation (invariant 31). */
  public Reserved rightlyReserved() {
    if (!status().isLost()) {
      return Reserved.ALL;
    }
    return cooking == OrderChange.Cooking.BEGUN ? Reserved.PORTIONS : Reserved.NOTHING;
  }

  /** An order that stands in any list stands in one of these, under the time of its own row. */
  public static List<Long> listsAtDueTime(IndexEntry order) {
    long board = Objects.requireNonNullElse(order.audience(), UNANSWERED);
    return List.of(TO_ADJUST, BOOKS_BEHIND, UNANNOUNCED, board, Subjects.forLater(board));
  }

  /** Where the order stands now: nowhere, once it is finished and nothing has to follow it. */
  public List<Listing> listings() {
    List<Listing> listings = new ArrayList<>();
    long dueAtMillis = placed.indexEntry.atMillis();
    if (reserved != null && reserved != rightlyReserved()) {
      listings.add(listing(TO_ADJUST, dueAtMillis, null));
    }
    OrderStatus status = status();
    if (paying.isBehind(status)) {
      listings.add(listing(BOOKS_BEHIND, dueAtMillis, null));
    }
    List<WebhookEvent> news = news();
    if (!news.isEmpty()) {
      long version = news.stream().mapToLong(WebhookEvent::mark).sum();
      listings.add(
          new Listing(UNANNOUNCED, new ListCursor(dueAtMillis, placed.order), version, null));
    }
    if (status.isFinal() || paying.isHidden()) {
      return listings;
    }
    if (placed.indexEntry.audience() != null) {
      listings.add(whenDue(placed.indexEntry.audience(), dueAtMillis, null));
    }
    if (status == OrderStatus.PLACED) {
      long openedAtMillis = Objects.requireNonNullElse(paying.openedAtMillis(), dueAtMillis);
      listings.add(listing(UNANSWERED, Math.max(dueAtMillis, openedAtMillis), null));
    }
    if (handed != null && handed.driver != null) {
      listings.add(
          listing(Subjects.ofCourier(handed.driver), handed.row.indexEntry().atMillis(), null));
    } else if (claim != null) {
      listings.add(listing(claim.audience(), claim.atMillis(), null));
    } else if (isOffered()) {
      offerToAll(placed.delivery, dueAtMillis, listings);
      listings.add(whenDue(placed.delivery.offers, dueAtMillis, null));
    }
    return listings;
  }

  private void offerToAll(Delivery delivery, long dueAtMillis, List<Listing> listings) {
    long offeredAtMillis = acceptedAtMillis == null ? dueAtMillis : acceptedAtMillis;
    if (delivery.drivers == Drivers.PUBLIC) {
      listings.add(whenDue(DELIVERIES, offeredAtMillis, null));
      for (long area : delivery.areas()) {
        listings.add(whenDue(area, offeredAtMillis, delivery.pickUp));
      }
    } else if (delivery.drivers == Drivers.OWN_FIRST) {
      long atMillis = Math.max(offeredAtMillis, delivery.drivers.publicAtMillis(dueAtMillis));
      listings.add(listing(Subjects.forLater(DELIVERIES), atMillis, null));
      for (long area : delivery.areas()) {
        listings.add(listing(Subjects.forLater(area), atMillis, delivery.pickUp));
      }
    }
  }

  private Listing whenDue(long list, long atMillis, Position pickUp) {
    return listing(placed.isForLater ? Subjects.forLater(list) : list, atMillis, pickUp);
  }

  private Listing listing(long list, long atMillis, Position pickUp) {
    long version = rowsHash + paying.bookHash() + (claim == null ? 0 : claim.atMillis());
    return new Listing(list, new ListCursor(atMillis, placed.order), version, pickUp);
  }
}
