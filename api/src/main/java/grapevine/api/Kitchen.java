package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Call;
import grapevine.api.internal.Watch;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the kitchen of one restaurant. Its owner must be {@linkplain Grapevine#logIn logged in}.
 * Giving a command again changes nothing. Thread-safe.
 */
public final class Kitchen {
  private final Grapevine grapevine;
  private final String restaurantId;
  private final String orders;

  Kitchen(Grapevine grapevine, String restaurantId) {
    this.grapevine = grapevine;
    this.restaurantId = restaurantId;
    this.orders = "/v1/restaurants/" + Call.segment(restaurantId) + "/orders";
  }

  /** The orders that the kitchen has to answer, cook or hand over. Read page by page. */
  public Stream<Order> openOrders() {
    return grapevine.list(orders + "?status=open&limit=100", Order::new);
  }

  /**
   * Calls the watcher with the open orders, the newest first, now and after every change. It gets
   * 1,000 at most, and 100 from a front end of an earlier release. {@link Watcher#cut} tells when
   * that leaves some out.
   */
  public Subscription follow(Watcher<List<Order>> watcher) {
    AtomicBoolean wasCut = new AtomicBoolean();
    Consumer<JsonNode> pages =
        page -> {
          boolean isCut = Watch.isCut(page);
          if (wasCut.getAndSet(isCut) != isCut) {
            watcher.cut(isCut);
          }
          watcher.changed(Document.list(page.path("items"), Order::new));
        };
    return grapevine.watch(Watch.orders(restaurantId, pages), watcher);
  }

  /** Tells the customer that the kitchen will cook the order. */
  public Order accept(String orderId) {
    return grapevine.command(orderId, "accept", body());
  }

  /** Tells the customer that the kitchen will not cook the order, and why. */
  public Order reject(String orderId, String reason) {
    return grapevine.command(
        orderId, "reject", body().put("reason", Objects.requireNonNull(reason)));
  }

  /** Tells that the kitchen has begun to cook. */
  public Order prepare(String orderId) {
    return grapevine.command(orderId, "prepare", body());
  }

  /**
   * Tells the customer that it takes longer.
   *
   * @param readyAt the new time, at most four hours ahead
   */
  public Order delay(String orderId, Instant readyAt) {
    return grapevine.command(orderId, "delay", body().put("readyAt", readyAt.toString()));
  }

  /** Tells that the food waits for the customer or the courier. */
  public Order ready(String orderId) {
    return grapevine.command(orderId, "ready", body());
  }

  /** Tells that the customer has collected the food. */
  public Order collect(String orderId) {
    return grapevine.command(orderId, "collect", body());
  }

  private static ObjectNode body() {
    return JsonNodeFactory.instance.objectNode();
  }
}
