package grapevine.client.console;

import grapevine.client.json.Order;
import grapevine.client.json.Page;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges a kitchen's open orders, and the scheduled orders that it has started early, into one
 * page. Thread-safe.
 */
final class KitchenOrders {
  private static final Set<String> STARTED = Set.of("PREPARING", "READY", "OUT_FOR_DELIVERY");

  private final Consumer<Page<Order>> watcher;
  private Page<Order> open = Page.of(List.of(), false);
  private Page<Order> later = Page.of(List.of(), false);

  KitchenOrders(Consumer<Page<Order>> watcher) {
    this.watcher = watcher;
  }

  synchronized void open(Page<Order> page) {
    both(page, later);
  }

  synchronized void later(Page<Order> page) {
    both(open, page);
  }

  synchronized void both(Page<Order> openPage, Page<Order> laterPage) {
    open = openPage;
    later = laterPage;
    Set<String> ids = open.items().stream().map(Order::id).collect(Collectors.toSet());
    Stream<Order> started =
        later.items().stream()
            .filter(order -> order.isForLater() && STARTED.contains(order.status()))
            .filter(order -> !ids.contains(order.id()));
    watcher.accept(Page.of(Stream.concat(started, open.items().stream()).toList(), open.isCut()));
  }
}
