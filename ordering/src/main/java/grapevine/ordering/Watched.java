package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.accounts.Rights;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.OrderFacts;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderView;
import grapevine.ordering.places.OfferCell;
import java.util.List;

/**
 * Something that event streams show. It does not say who watches, so all who watch the same thing
 * share one read. The front end checks their rights, by the {@link WatchResult.Parties} in the
 * answer.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "w")
public sealed interface Watched {
  /** The longest list of a kitchen or a courier. */
  int LIST_MAX = 1_000;

  /** The {@link Subjects} under which replica managers announce its changes. */
  List<Long> keys();

  /** How its orders are shown. */
  default OrderView view() {
    return OrderView.OFFER;
  }

  record OneOrder(String orderId, OrderView view) implements Watched {
    public OneOrder(String orderId) {
      this(orderId, OrderView.ALL);
    }

    @Override
    public List<Long> keys() {
      return OrderFacts.keysOf(orderId);
    }
  }

  /** Which orders of a restaurant. */
  enum Status {
    OPEN,
    LATER,
    ALL
  }

  record Board(String restaurantId, Status status, int limit) implements Watched {
    @Override
    public List<Long> keys() {
      return List.of(Subjects.ofRestaurant(restaurantId));
    }

    @Override
    public OrderView view() {
      return OrderView.KITCHEN;
    }

    /** The query for one page of it. A cluster of a lower feature level has no orders for later. */
    public OrderQuery.ListInbox query(Viewer viewer, String cursor, long nowMillis, int level) {
      boolean isOpenOnly = status != Status.ALL;
      if (level < FeatureLevel.ABOVE_FIRST) {
        return new OrderQuery.ListInbox(restaurantId, viewer, isOpenOnly, limit, cursor);
      }
      Boolean later = status == Status.LATER ? Boolean.TRUE : null;
      Long atMillis = isOpenOnly ? Long.valueOf(nowMillis) : null;
      return new OrderQuery.ListInbox(
          restaurantId, viewer, isOpenOnly, limit, cursor, later, atMillis);
    }
  }

  /** The newest offers of all restaurants. */
  record Offers(int limit) implements Watched {
    @Override
    public List<Long> keys() {
      return List.of(Subjects.ofDeliveries(), Subjects.forLater(Subjects.ofDeliveries()));
    }
  }

  /** The offers that are picked up in a cell or in a district. The other of the two is null. */
  record OffersIn(OfferCell cell, String district) implements Watched {
    public long key() {
      return cell == null ? Subjects.ofOffersIn(district) : cell.key();
    }

    @Override
    public List<Long> keys() {
      return List.of(key(), Subjects.forLater(key()));
    }
  }

  /** What a restaurant offers to its own drivers. */
  record OffersOf(String restaurantId, int limit) implements Watched {
    @Override
    public List<Long> keys() {
      return List.of(
          Subjects.ofOffers(restaurantId), Subjects.forLater(Subjects.ofOffers(restaurantId)));
    }
  }

  /**
   * @param rights as in {@link Viewer}
   */
  record Claimed(String courier, int limit, Rights rights) implements Watched {
    @Override
    public OrderView view() {
      return OrderView.COURIER;
    }

    @Override
    public List<Long> keys() {
      return List.of(Subjects.ofCourier(courier));
    }
  }

  /** The answer to a query that is not about orders: an inbox, or whether a session has ended. */
  record AnswerTo(Query<?> query, List<Long> keys) implements Watched {
    public AnswerTo {
      keys = List.copyOf(keys);
    }
  }
}
