package grapevine.frontend.api.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.Reply;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * After a restaurant changes a setting, lists the existing orders that the new setting would have
 * refused. Orders that conflict with a new setting are not changed: the owner decides whether to
 * keep each one. Only orders that the kitchen has not answered, or has accepted for a later time,
 * are listed. The calling code has already checked permissions and changed the setting.
 */
public record OrdersConflictingWithSettings(
    ApiCallContext call, String restaurantId, long nowMillis) {
  record Affected(String id, String number, String wantedAt) {}

  /**
   * @param shown the setting as a {@code GET} shows it
   */
  public CompletableFuture<Reply> afterHours(Object shown, OpeningHours hours) {
    return reply(shown, order -> !hours.isOpenAt(cookAt(order), call.zone()));
  }

  /**
   * @param untilMillis null if the pause has ended
   */
  public CompletableFuture<Reply> afterPause(Object shown, Long untilMillis) {
    return reply(shown, order -> untilMillis != null && cookAt(order) < untilMillis);
  }

  public CompletableFuture<Reply> afterListing(Object shown, boolean isListed) {
    return reply(shown, order -> !isListed);
  }

  public CompletableFuture<Reply> afterProfile(Object shown, RestaurantProfile profile) {
    return call.readBack(new RestaurantQuery.GetKitchen(restaurantId, OpenOrders.CHECKED))
        .thenCompose(seen -> afterProfile(shown, profile, seen.answer().kitchen().hours()));
  }

  private CompletableFuture<Reply> afterProfile(
      Object shown, RestaurantProfile profile, OpeningHours hours) {

    Predicate<Order> isRefused =
        order -> !profile.offers(order.service()) || takesTooLong(order, profile, hours);
    return waiting()
        .thenCompose(
            orders ->
                outOfArea(orders).thenApply(isFar -> reply(shown, orders, isRefused.or(isFar))));
  }

  private CompletableFuture<Reply> reply(Object shown, Predicate<Order> isAffected) {
    return waiting().thenApply(orders -> reply(shown, orders, isAffected));
  }

  private static Reply reply(Object shown, List<Order> orders, Predicate<Order> isAffected) {
    List<Affected> affected =
        orders.stream()
            .filter(isAffected)
            .sorted(Comparator.comparingLong(OrdersConflictingWithSettings::cookAt))
            .map(order -> new Affected(order.id(), OrderNumber.of(order.id()), order.wantedAt()))
            .toList();
    ObjectNode body = Json.mapper().valueToTree(shown);
    return Reply.json(200, body.putPOJO("affectedOrders", affected));
  }

  private CompletableFuture<List<Order>> waiting() {
    return OpenOrders.of(restaurantId, call::readBack)
        .thenApply(open -> open.stream().filter(this::isWaiting).toList());
  }

  private boolean isWaiting(Order order) {
    return order.status().equals(OrderStatus.PLACED.publicName())
        || (order.status().equals(OrderStatus.ACCEPTED.publicName()) && cookAt(order) > nowMillis);
  }

  /** Asks for a quote for each place, because only replica managers know what reaches it. */
  private CompletableFuture<Predicate<Order>> outOfArea(List<Order> orders) {
    Set<QuoteRequest> far = new HashSet<>();
    CompletableFuture<?> asked = CompletableFuture.completedFuture(null);
    for (QuoteRequest nothing :
        orders.stream()
            .filter(OrdersConflictingWithSettings::isDelivery)
            .map(this::nothingFor)
            .distinct()
            .toList()) {
      asked =
          asked
              .thenCompose(before -> call.readBack(new OrderQuery.GetQuote(nothing, nowMillis)))
              .thenAccept(
                  seen -> {
                    if (seen.answer().quote().has(Code.OUT_OF_AREA)) {
                      far.add(nothing);
                    }
                  });
    }
    return asked.thenApply(done -> order -> isDelivery(order) && far.contains(nothingFor(order)));
  }

  private QuoteRequest nothingFor(Order order) {
    GeoPoint pin = order.deliverTo() == null ? null : order.deliverTo().position();
    return new QuoteRequest(
        restaurantId,
        FulfilmentType.DELIVERY,
        order.postcode().text(),
        List.of(),
        null,
        0,
        null,
        pin);
  }

  private static boolean isDelivery(Order order) {
    return order.service() == FulfilmentType.DELIVERY && order.postcode() != null;
  }

  /**
   * Whether a longer preparation would have to begin in the past, or while the kitchen is closed.
   */
  private boolean takesTooLong(Order order, RestaurantProfile profile, OpeningHours hours) {
    if (order.wantedAt() == null || order.arrival() == null) {
      return false;
    }
    int longer = profile.preparationMinutes() - order.arrival().preparationMinutes();
    long begin = cookAt(order) - TimeUnit.MINUTES.toMillis(longer);
    return longer > 0 && (begin < nowMillis || !hours.isOpenAt(begin, call.zone()));
  }

  /** The time at which the restaurant had to be open when it took the order. */
  private static long cookAt(Order order) {
    long placed = order.placedAtMillis();
    OrderTiming timing = order.timing();
    return timing == null ? placed : timing.cookAt(placed);
  }
}
