package grapevine.ordering.deliveries;

import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.Service;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import java.util.List;

/** Queries about the work of couriers, and their answers. */
public sealed interface DeliveryQuery<A extends Answer> extends Query<A> {

  /**
   * Which courier has claimed the delivery of an order. This works for the order of any customer.
   */
  record GetClaim(String orderId) implements DeliveryQuery<FoundClaim> {}

  /** {@code courier} is null while nobody has the delivery. */
  record FoundClaim(String orderId, Service service, OrderStatus status, String courier)
      implements Answer {}

  /**
   * Deliveries that a courier can claim, from the last day. The list of all restaurants starts with
   * the order that was accepted last. The list of one restaurant starts with the order that was
   * placed last.
   *
   * @param restaurantId null for all restaurants
   */
  record ListOffers(String restaurantId, int limit, String cursor, long atMillis)
      implements DeliveryQuery<OrderQuery.FoundOrders> {
    public ListOffers {
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.page(limit, cursor);
    }
  }

  /** Deliveries that a courier has claimed and not finished, the newest claim first. */
  record ListClaimed(String courier, int limit, String cursor)
      implements DeliveryQuery<OrderQuery.FoundOrders> {
    public ListClaimed {
      Bounds.required("courier", courier, Bounds.ID_CHARS);
      Bounds.page(limit, cursor);
    }
  }

  /**
   * @param metres the distance of each order of the page
   */
  record FoundOffers(OrderPage page, List<Integer> metres) implements Answer {
    public FoundOffers {
      metres = List.copyOf(metres);
    }
  }

  /** The deliveries that a courier can claim in an area, by {@link OfferArea#rank}. */
  record ListOffersNear(OfferArea area, int limit, String cursor, long atMillis)
      implements DeliveryQuery<FoundOffers> {
    public ListOffersNear {
      Bounds.present("area", area);
      Bounds.number("limit", limit, 1, MAX_LIMIT);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }
}
