package grapevine.client.console;

import grapevine.client.json.Order;
import grapevine.client.json.Page;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a kitchen of the scheduled orders that wait to be accepted. They hold their time slots long
 * before they are among the open orders. Thread-safe.
 */
@NullMarked
public final class ScheduledOrderNews {
  private List<String> told = List.of();

  /**
   * Takes the list of orders for later. Empty unless an order waits that was not counted before.
   */
  public synchronized Optional<String> about(Page<Order> later) {
    List<String> waiting =
        later.items().stream().filter(it -> it.status().equals("PLACED")).map(Order::id).toList();
    boolean isNews = !told.containsAll(waiting);
    told = waiting;
    return isNews
        ? Optional.of(
            "Scheduled, not accepted: " + waiting.size() + (later.isCut() ? " or more." : "."))
        : Optional.empty();
  }
}
