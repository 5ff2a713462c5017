package grapevine.ordering.orders;

import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.limits.BlockList;
import grapevine.ordering.limits.UnpaidLimits;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Queries about limits on unpaid orders and about blocks, and their answers. */
@NullMarked
public sealed interface LimitQuery<A extends Answer> extends Query<A> {
  /** The ids that a front end can remember for three lists. */
  int RECENT_MAX = 3 * UnpaidLimits.ORDERS_MAX;

  /**
   * Asked before a customer's order is placed, or is switched to payment at the door.
   *
   * @param number this and the network as in {@link OrderSource}
   * @param recentOrderIds orders that the front end has let pass, and this state may still lack
   */
  record ScreenOrder(
      String restaurantId,
      String orderId,
      Viewer viewer,
      @Nullable String number,
      @Nullable String network,
      Step step,
      long totalPence,
      List<String> recentOrderIds,
      long atMillis)
      implements LimitQuery<Screened> {
    public ScreenOrder {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("viewer", viewer);
      Bounds.present("step", step);
      recentOrderIds = Bounds.list("recentOrderIds", recentOrderIds, RECENT_MAX);
    }
  }

  enum Step {
    PLACE_TO_PAY_ONLINE,
    PLACE_TO_PAY_AT_DOOR,
    SWITCH_TO_DOOR
  }

  /** Why a customer cannot order in the way that they have asked for. */
  enum Refusal {
    BLOCKED,
    BLOCKED_AT_DOOR,
    TOTAL_TOO_LARGE,
    TOO_MANY_OF_CUSTOMER,
    TOO_MANY_OF_OTHERS
  }

  /**
   * The front end compares the counts with their limits, because it knows of more orders.
   *
   * @param source what a new order stores; null for staff
   * @param refusal null unless the order is refused whatever the counts are
   * @param knownOrderIds the recent orders that the counts cover
   * @param phone the restaurant's; null if it has given none
   */
  record Screened(
      @Nullable OrderSource source,
      @Nullable Refusal refusal,
      List<Count> counts,
      List<String> knownOrderIds,
      UnpaidLimits limits,
      @Nullable String phone)
      implements Answer {
    public Screened {
      counts = List.copyOf(counts);
      knownOrderIds = List.copyOf(knownOrderIds);
    }
  }

  /**
   * @param orderIds no more than the limit
   */
  record Count(UnpaidList list, int limit, List<String> orderIds) {
    public Count {
      orderIds = List.copyOf(orderIds);
    }
  }

  /** The front end checks who may ask this. */
  record GetOrderSource(String orderId) implements LimitQuery<FoundOrderSource> {}

  record FoundOrderSource(@Nullable OrderSource source) implements Answer {}

  /** The front end checks who may ask this. */
  record GetLimitsAndBlocks(String restaurantId) implements LimitQuery<FoundLimitsAndBlocks> {
    public GetLimitsAndBlocks {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  record FoundLimitsAndBlocks(UnpaidLimits limits, BlockList blocks) implements Answer {}

  /** Lists the other open orders that staff may want to stop together with this one. */
  record ListRelatedOrders(OrderQuery.GetOrder order) implements LimitQuery<FoundRelatedOrders> {
    public ListRelatedOrders {
      Bounds.present("order", order);
    }
  }

  record FoundRelatedOrders(List<RelatedOrder> orders) implements Answer {
    public FoundRelatedOrders {
      orders = List.copyOf(orders);
    }
  }

  /**
   * @param shared null for a new customer's unpaid order that has nothing else in common
   */
  record RelatedOrder(Order order, UnpaidList.@Nullable Shared shared) {}

  /**
   * Asked before an order's customer is blocked.
   *
   * @param alsoOrderIds whose customers are blocked too; null for new customers with its number
   */
  record PrepareBlock(OrderQuery.GetOrder order, @Nullable List<String> alsoOrderIds)
      implements LimitQuery<PreparedBlock> {
    public PrepareBlock {
      Bounds.present("order", order);
    }
  }

  /**
   * @param senders one for each order that was named, except erased ones
   * @param openOrders all that these customers have at the restaurant
   */
  record PreparedBlock(String restaurantId, List<Sender> senders, List<Order> openOrders)
      implements Answer {
    public PreparedBlock {
      senders = List.copyOf(senders);
      openOrders = List.copyOf(openOrders);
    }
  }

  /**
   * @param recipient has the number of an order without a source
   */
  record Sender(String customerId, @Nullable OrderSource source, @Nullable DeliverTo recipient) {}
}
