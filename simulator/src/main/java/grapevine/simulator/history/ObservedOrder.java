package grapevine.simulator.history;

import grapevine.ordering.orders.OrderStatus;
import java.util.List;

/**
 * An order as it appeared in a response to a client.
 *
 * @param writes ids of the writes that led to this state, beginning with the one that placed it. A
 *     change without a write has an id that no write has
 * @param body the contents that the order was placed with: dishes, price, note
 */
public record ObservedOrder(String order, OrderStatus status, String body, List<String> writes) {
  public ObservedOrder {
    writes = List.copyOf(writes);
  }
}
