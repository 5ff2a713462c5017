package grapevine.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Call;
import grapevine.api.internal.WatchTarget;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The kitchen operations of one restaurant, whose owner must be {@linkplain Grapevine#logIn logged
 * in}. Every command is idempotent. Thread-safe.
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
   * 1,000 at most. {@link Watcher#cut} tells when that leaves some out.
   *
   * <p>During a network partition, the list has the orders of every side that can be reached, and
   * each command goes to the sides that have its order. {@link Watcher#complete} tells when a side
   * is out of reach.
   */
  public Subscription follow(Watcher<List<Order>> watcher) {
    return grapevine.watchKitchen(
        restaurantId, watcher, WatchTarget.orders(restaurantId, Grapevine.pagesTo(watcher)));
  }

  /**
   * The same, and the orders for later in the same stream.
   *
   * @param open alone is told of connections, and if the subscription ends
   * @param later gets the orders for later, the next one first
   */
  public Subscription follow(Watcher<List<Order>> open, Watcher<List<Order>> later) {
    return grapevine.watchKitchen(
        restaurantId,
        open,
        WatchTarget.orders(restaurantId, Grapevine.pagesTo(open)),
        WatchTarget.later(restaurantId, Grapevine.pagesTo(later)));
  }

  /** Accepts the order. */
  public Order accept(String orderId) {
    return grapevine.command(orderId, "accept", body());
  }

  /** Rejects the order, with a reason that the customer sees. */
  public Order reject(String orderId, String reason) {
    return grapevine.command(
        orderId, "reject", body().put("reason", Objects.requireNonNull(reason)));
  }

  /** Marks the order as being prepared. */
  public Order prepare(String orderId) {
    return grapevine.command(orderId, "prepare", body());
  }

  /**
   * Changes the time at which the order will be ready.
   *
   * @param readyAt the new time, at most four hours ahead
   */
  public Order delay(String orderId, Instant readyAt) {
    return grapevine.command(orderId, "delay", body().put("readyAt", readyAt.toString()));
  }

  /** Marks the order as ready for the customer or the courier. */
  public Order ready(String orderId) {
    return grapevine.command(orderId, "ready", body());
  }

  /** Marks the order as collected by the customer. */
  public Order collect(String orderId) {
    return grapevine.command(orderId, "collect", body());
  }

  /** Whether the restaurant's managers must have a second factor. */
  public boolean isSecondFactorRequiredOfManagers() {
    return grapevine.send(Call.get(secondFactor())).json().path("requiredOfManagers").asBoolean();
  }

  /** Decides that. It needs a {@linkplain AccountSecurity#confirmPassword recent password}. */
  public void requireSecondFactorOfManagers(boolean isRequired) {
    grapevine.send(
        Request.put(secondFactor())
            .withJson(body().put("requiredOfManagers", isRequired).toString()));
  }

  private String secondFactor() {
    return "/v1/restaurants/" + Call.segment(restaurantId) + "/second-factor";
  }

  private static ObjectNode body() {
    return JsonNodeFactory.instance.objectNode();
  }
}
