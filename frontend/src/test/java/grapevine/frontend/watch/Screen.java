package grapevine.frontend.watch;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.http.EventSink;
import grapevine.frontend.http.EventStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A client in memory, which builds its lists from the events as a page does. */
final class Screen implements EventSink {
  private final Map<String, List<JsonNode>> lists = new TreeMap<>();
  private final Map<String, Boolean> more = new TreeMap<>();
  private final List<String> events = new ArrayList<>();
  private EventStream.Owner stream;
  private boolean isSlow;
  private boolean isWriting;
  private boolean isClosed;

  @Override
  public void own(EventStream.Owner opened) {
    stream = opened;
  }

  /** From now on no write ends, until {@link #catchUp}. */
  void stopReading() {
    isSlow = true;
  }

  void catchUp() {
    isSlow = false;
    isWriting = false;
    stream.written();
  }

  List<JsonNode> list(String watch) {
    return lists.get(watch);
  }

  List<String> ids(String watch) {
    return list(watch).stream().map(order -> order.path("id").asText()).toList();
  }

  boolean hasMore(String watch) {
    return more.get(watch);
  }

  /** The names of all events so far. */
  List<String> events() {
    return events;
  }

  boolean isClosed() {
    return isClosed;
  }

  @Override
  public void send(byte[] bytes) {
    isWriting = isSlow;
    for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n", -1)) {
      if (line.startsWith("event: ")) {
        events.add(line.substring("event: ".length()));
      } else if (line.startsWith("data: ")) {
        apply(events.get(events.size() - 1), Json.read(line.substring(6), JsonNode.class));
      }
    }
    if (!isSlow) {
      stream.written();
    }
  }

  private void apply(String event, JsonNode data) {
    String watch = data.path("watch").asText();
    if (data.has("more")) {
      more.put(watch, data.path("more").asBoolean());
    }
    if (event.equals("list")) {
      lists.put(watch, new ArrayList<>());
      data.path("items").forEach(list(watch)::add);
    } else if (event.equals("gone")) {
      list(watch).remove(ids(watch).indexOf(data.path("id").asText()));
    } else if (event.equals("order")) {
      list(watch).removeIf(order -> order.path("id").equals(data.at("/order/id")));
      list(watch).add(ids(watch).indexOf(data.path("after").asText()) + 1, data.path("order"));
    }
  }

  @Override
  public void sendKeepAlive() {}

  @Override
  public boolean isWriting() {
    return isWriting;
  }

  @Override
  public void closeIfLeft() {}

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      stream.closed();
    }
  }
}
