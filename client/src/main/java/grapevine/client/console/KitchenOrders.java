package grapevine.client.console;

import grapevine.client.json.Order;
import grapevine.client.json.Page;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes one page of what a kitchen works on: its open orders, and the orders for later that it has
 * started before they are due. Thread-safe.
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
    Set<String> ids = new HashSet<>();
    open.items().forEach(order -> ids.add(order.id()));
    List<Order> items = new ArrayList<>();
    for (Order order : later.items()) {
      if (order.isForLater() && STARTED.contains(order.status()) && !ids.contains(order.id())) {
        items.add(order);
      }
    }
    items.addAll(open.items());
    watcher.accept(Page.of(items, open.isCut()));
  }
}
