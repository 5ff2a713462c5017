package grapevine.frontend.watch;

import grapevine.common.LruMaps;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPermissions;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.watch.WatchResult;
import grapevine.protocol.Token;
import java.util.Map;
import java.util.Optional;

/**
 * A cache of the open orders that kitchens watch at this front end, which lets a command skip the
 * query for its order. A cached order is used only if no change to its list has been announced, and
 * the list includes everything that the client has seen and this front end's last write to the
 * order. Thread-safe.
 */
public final class WatchedOrders {
  private static final int ORDERS_MAX = 2_048;

  /**
   * What {@link OrderQuery.GetOrder} would answer.
   *
   * @param readAt the token of the state that it shows
   */
  public record Found(OrderQuery.FoundOrder answer, Token readAt, int durability) {}

  private record Read(WatchResult.OrderBody body, int durability, WatchedResource list) {}

  private final Map<String, Read> reads = LruMaps.map(ORDERS_MAX);
  private final Map<String, Token> writes = LruMaps.map(ORDERS_MAX);

  void read(WatchResult.OrderBody body, int durability, WatchedResource list) {
    reads.put(body.order().id(), new Read(body, durability, list));
  }

  /** This front end has changed the order. The token names that write. */
  public void written(String orderId, Token token) {
    writes.put(orderId, token);
  }

  /** Empty if the cluster has to be asked, and if the viewer may not see the order. */
  public Optional<Found> find(String orderId, Viewer viewer, Token seen) {
    Read read = reads.get(orderId);
    WatchedResource.Current list = read == null ? null : read.list.current();
    if (list == null
        || !list.has(read.body.version())
        || !seen.isCoveredBy(list.readAt().vector())
        || !writes.getOrDefault(orderId, Token.EMPTY).isCoveredBy(list.readAt().vector())) {
      return Optional.empty();
    }
    Order order = read.body.order();
    WatchResult.Customer customer = read.body.customer();
    OrderPermissions rights =
        OrderPermissions.of(
            order, list.snapshot().parties().owner(), customer.id(), customer.byAccount());
    // Clients see the exact status of an open order.
    OrderStatus status = OrderStatus.valueOf(order.status());
    return rights
        .found(viewer, order, status)
        .map(answer -> new Found(answer, list.readAt(), read.durability));
  }
}
