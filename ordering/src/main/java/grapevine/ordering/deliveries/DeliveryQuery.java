package grapevine.ordering.deliveries;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import java.util.List;

/** Queries about couriers' deliveries and delivery offers, and their answers. */
public sealed interface DeliveryQuery<A extends Answer> extends Query<A> {

  /**
   * Which courier has claimed the delivery of an order. This works for the order of any customer.
   */
  record GetClaim(String orderId) implements DeliveryQuery<FoundClaim> {}

  /** What the operator has decided about a courier. */
  record GetCourierApproval(String courier) implements DeliveryQuery<FoundCourierApproval> {
    public GetCourierApproval {
      Bounds.required("courier", courier, Bounds.ID_CHARS);
    }
  }

  /**
   * @param approval null if there is no such account
   */
  record FoundCourierApproval(CourierApproval approval) implements Answer {}

  /** What an order offers to one public courier, and what that courier has earned with it. */
  record GetCourierPay(String orderId, String courier) implements DeliveryQuery<FoundCourierPay> {
    public GetCourierPay {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
      Bounds.required("courier", courier, Bounds.ID_CHARS);
    }
  }

  /**
   * @param offer what a claim would promise now; null if nothing
   * @param earned null unless the courier has picked the order up
   * @param latePickUpUntilMillis as in {@link CourierEarnings}; null if there is no such time
   */
  record FoundCourierPay(
      OrderStatus status, PayPromise offer, DeliveryEarning earned, Long latePickUpUntilMillis)
      implements Answer {}

  /**
   * @param courier null while nobody has the delivery
   */
  record FoundClaim(
      String orderId,
      FulfilmentType service,
      OrderStatus status,
      String courier,
      @JsonInclude(JsonInclude.Include.NON_NULL) DeliveryClaimEligibility terms)
      implements Answer {
    @JsonIgnore
    public boolean isHandedOver() {
      return terms != null && terms.handedOver();
    }
  }

  /**
   * Lists the last day's deliveries that a courier can claim. The list for all restaurants starts
   * with the most recently accepted order. The list for one restaurant starts with the most
   * recently placed order.
   *
   * @param restaurantId null for all restaurants
   * @param own true for one of that restaurant's own drivers; else null, and not written
   */
  record ListOffers(
      String restaurantId,
      int limit,
      String cursor,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean own)
      implements DeliveryQuery<OrderQuery.FoundOrders> {
    public ListOffers {
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.page(limit, cursor);
    }
  }

  /**
   * Deliveries that a courier has and has not finished, newest first.
   *
   * @param rights as in {@link Viewer}
   */
  record ListClaimed(
      String courier,
      int limit,
      String cursor,
      @JsonInclude(JsonInclude.Include.NON_NULL) AccountPermissions rights)
      implements DeliveryQuery<OrderQuery.FoundOrders> {
    public ListClaimed(String courier, int limit, String cursor) {
      this(courier, limit, cursor, null);
    }

    public ListClaimed {
      Bounds.required("courier", courier, Bounds.ID_CHARS);
      Bounds.page(limit, cursor);
    }
  }

  /**
   * @param metres the distance of each order of the page, or {@link OfferArea#UNMEASURED}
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
      Bounds.page(limit, cursor);
    }
  }

  /** Deliveries that a courier has finished, newest first. Some in old data are missing. */
  record ListDelivered(String courier, int limit, String cursor)
      implements DeliveryQuery<OrderQuery.FoundOrders> {
    public ListDelivered {
      Bounds.required("courier", courier, Bounds.ID_CHARS);
      Bounds.page(limit, cursor);
    }
  }
}
