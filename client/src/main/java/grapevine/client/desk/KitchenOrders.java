package grapevine.client.desk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Watch;
import grapevine.client.text.Printable;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes one page of what a kitchen works on: its open orders, and the orders for later that it has
 * started before they are due. Thread-safe.
 */
final class KitchenOrders {
  private static final Set<String> STARTED = Set.of("PREPARING", "READY", "OUT_FOR_DELIVERY");

  private final Consumer<JsonNode> watcher;
  private JsonNode open = MissingNode.getInstance();
  private JsonNode later = MissingNode.getInstance();

  KitchenOrders(Consumer<JsonNode> watcher) {
    this.watcher = watcher;
  }

  synchronized void open(JsonNode page) {
    both(page, later);
  }

  synchronized void later(JsonNode page) {
    both(open, page);
  }

  synchronized void both(JsonNode openPage, JsonNode laterPage) {
    open = openPage;
    later = laterPage;
    Set<String> ids = new HashSet<>();
    open.path("items").forEach(order -> ids.add(Printable.of(order, "id")));
    ObjectNode page = JsonNodeFactory.instance.objectNode().put("more", Watch.isCut(open));
    ArrayNode items = page.putArray("items");
    for (JsonNode order : later.path("items")) {
      if (order.hasNonNull("wantedAt")
          && STARTED.contains(Printable.of(order, "status"))
          && !ids.contains(Printable.of(order, "id"))) {
        items.add(order);
      }
    }
    open.path("items").forEach(items::add);
    watcher.accept(page);
  }
}
