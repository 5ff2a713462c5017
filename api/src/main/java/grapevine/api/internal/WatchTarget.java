package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;

/**
 * An order or a list to watch through {@code /v1/events}. The watcher receives the full state,
 * first when subscribed and then after every change: an order, or a page with {@code items}. {@link
 * #isCut} reports whether a page is truncated.
 *
 * @param name the value of the parameter {@code watch}
 * @param earlier the equivalent stream on a front end of an earlier release; null if there is none
 */
public record WatchTarget(String name, Call earlier, Consumer<JsonNode> watcher) {
  private static final String ORDER = "order:";

  public static WatchTarget order(String orderId, Consumer<JsonNode> watcher) {
    Call earlier = Call.get("/v1/orders/" + Call.segment(orderId) + "/events");
    return new WatchTarget(ORDER + orderId, earlier, watcher);
  }

  /** The open orders of a restaurant, the newest first. */
  public static WatchTarget orders(String restaurantId, Consumer<JsonNode> watcher) {
    String earlier = "/v1/restaurants/" + Call.segment(restaurantId) + "/orders/events?limit=100";
    return new WatchTarget("orders:" + restaurantId, Call.get(earlier), watcher);
  }

  /**
   * Its orders for later, the next one first. Not every earlier release knows them. Those send the
   * open orders instead, as a cluster of a lower feature level does.
   */
  public static WatchTarget later(String restaurantId, Consumer<JsonNode> watcher) {
    return new WatchTarget(
        "later:" + restaurantId, orders(restaurantId, watcher).earlier(), watcher);
  }

  /** The deliveries that nobody has claimed, the newest first. */
  public static WatchTarget offers(Consumer<JsonNode> watcher) {
    return new WatchTarget(
        "offers", Call.get("/v1/deliveries/events?mine=false&limit=100"), watcher);
  }

  /** The same near a postcode, the nearest first. */
  public static WatchTarget offers(String postcode, int withinMetres, Consumer<JsonNode> watcher) {
    return new WatchTarget("offers:" + postcode + ":" + withinMetres, null, watcher);
  }

  /** The same in some postcode districts. */
  public static WatchTarget offersIn(String districts, Consumer<JsonNode> watcher) {
    return new WatchTarget("districts:" + districts, null, watcher);
  }

  /** The courier's own deliveries. */
  public static WatchTarget claimed(Consumer<JsonNode> watcher) {
    return new WatchTarget(
        "claimed", Call.get("/v1/deliveries/events?mine=true&limit=100"), watcher);
  }

  /** The first page of the account's inbox. */
  public static WatchTarget messages(boolean unread, Consumer<JsonNode> watcher) {
    Call earlier = Call.get("/v1/messages/events?unread=" + unread);
    return new WatchTarget(unread ? "messages:unread" : "messages", earlier, watcher);
  }

  /** Whether the list goes on after this page. A watch says so in one way, a GET in another. */
  public static boolean isCut(JsonNode page) {
    return page.path("more").asBoolean() || page.path("nextCursor").isTextual();
  }

  /** Whether the watcher wants the only order of the list, and not a page. */
  boolean isOfOneOrder() {
    return name.startsWith(ORDER);
  }
}
