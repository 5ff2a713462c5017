package grapevine.frontend.watch;

import grapevine.common.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the list that a client last received with the current list, and writes the differences
 * as events.
 */
final class ListChanges {
  private final String head;

  /**
   * @param watch the client's word for the list
   */
  ListChanges(String watch) {
    this.head = "{\"watch\":" + Json.text(watch) + ",";
  }

  /**
   * @param sent null if the client has nothing yet
   */
  void write(WatchSnapshot sent, WatchSnapshot now, EventBatch events) {
    if (now.answer() != null) {
      events.begin("messages").text(head).fieldsOf(now.page()).end();
    } else if (sent == null) {
      events.begin("list").text(head).items(now.items()).text("," + more(now)).end();
    } else {
      writeOrders(sent.items(), now.items(), events);
      if (sent.hasMore() != now.hasMore()) {
        events.begin("more").text(head + more(now)).end();
      }
    }
  }

  // An order's place in a list changes only with its version. So the others keep their sequence.
  private void writeOrders(List<RenderedOrder> sent, List<RenderedOrder> now, EventBatch events) {
    Map<String, RenderedOrder> had = new HashMap<>();
    sent.forEach(item -> had.put(item.id(), item));
    List<Integer> changed = new ArrayList<>();
    for (int i = 0; i < now.size(); i++) {
      RenderedOrder item = now.get(i);
      RenderedOrder before = had.remove(item.id());
      if (before == null || before.version() != item.version() || before.hash() != item.hash()) {
        changed.add(i);
      }
    }
    for (RenderedOrder item : sent) {
      if (had.containsKey(item.id())) {
        events.begin("gone").text(head + "\"id\":\"" + item.id() + "\"}").end();
      }
    }
    for (int i : changed) {
      String after = i == 0 ? "null" : '"' + now.get(i - 1).id() + '"';
      now.get(i).writeTo(events.begin("order").text(head + "\"after\":" + after + ",\"order\":"));
      events.text("}").end();
    }
  }

  private static String more(WatchSnapshot list) {
    return "\"more\":" + list.hasMore() + "}";
  }
}
