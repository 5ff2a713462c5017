package grapevine.replica.push;

import grapevine.common.Hash128;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.orders.ArrivalEstimate;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The content of a push notification, which {@code service-worker.js} displays. Anybody nearby can
 * read a lock screen, so a notification never contains a customer's name, address or notes. The
 * format must stay compatible, because a browser may still run the service worker of an earlier
 * release.
 *
 * @param path of the page that a tap opens
 * @param tag a message replaces an earlier one with the same tag, also while that waits at the push
 *     service. It has the form of a Topic (RFC 8030), and shows nothing of the order
 * @param app whose icon it has
 */
record PushMessage(String title, String body, String path, String tag, String app) {
  private static final ZoneId LONDON = ZoneId.of("Europe/London");
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm");
  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM", Locale.US);

  /** Of a name or a reason. A lock screen shows no more, and a message may have 3,993 bytes. */
  private static final int TYPED_MAX = 120;

  static PushMessage of(NotificationType told, Order order, long nowMillis) {
    // Only the first refusal is told, and another one may have won since.
    NotificationType occasion =
        OrderStatus.namesLost(told.name()) && OrderStatus.namesLost(order.status())
            ? NotificationType.valueOf(order.status())
            : told;
    String app =
        occasion == NotificationType.NEW_ORDER
            ? "kitchen"
            : occasion == NotificationType.OFFER ? "courier" : "customer";
    String path =
        switch (occasion) {
          case NEW_ORDER ->
              "/kitchen#/inbox/" + URLEncoder.encode(order.restaurantId(), StandardCharsets.UTF_8);
          case OFFER -> "/courier#/";
          default -> "/#/order/" + order.id();
        };
    // The next step must not replace the news that dishes are missing, or that money goes back.
    String about = (occasion.isAboutMoney() ? occasion : app) + " " + order.id();
    String tag = Hash128.ofText("grapevine/push-tag/1", about).hex();
    return new PushMessage(
        title(occasion, order), body(occasion, order, nowMillis), path, tag, app);
  }

  private static String title(NotificationType occasion, Order order) {
    boolean isDelivery = order.service() == FulfilmentType.DELIVERY;
    return switch (occasion) {
      case PLACED -> "Your order is placed";
      case ACCEPTED -> "Your order is accepted";
      case PREPARING -> "Your food is being prepared";
      case READY -> isDelivery ? "Your food is ready to leave" : "Your food is ready to collect";
      case OUT_FOR_DELIVERY -> "Your food is on its way";
      case COMPLETED -> "Enjoy your meal";
      case REJECTED -> "Sorry, your order was declined";
      case EXPIRED -> "Sorry, your order was not answered";
      case CANCELLED -> "Sorry, your order was cancelled";
      case DELIVERY_FAILED -> "Sorry, your order could not be delivered";
      case RESUMED -> "Your order goes ahead after all";
      case DELAYED -> "Your order will take longer";
      case SHORTENED -> "Dishes were taken off your order";
      case REFUNDED -> "You get a refund";
      case REFUND_FAILED -> "Sorry, your refund has failed";
      case NEW_ORDER ->
          order.status().equals(OrderStatus.PLACED.publicName())
              ? "New order " + OrderNumber.of(order.id())
              : "Order " + OrderNumber.of(order.id()) + " is due";
      case OFFER -> "A delivery is available";
    };
  }

  private static String body(NotificationType occasion, Order order, long nowMillis) {
    String restaurant = cut(order.restaurantName());
    String which = "Order " + OrderNumber.of(order.id()) + " at " + restaurant + ".";
    return switch (occasion) {
      case PLACED -> which + " It waits for the restaurant's answer.";
      case ACCEPTED, PREPARING, READY, OUT_FOR_DELIVERY, RESUMED ->
          which + expected(order, nowMillis);
      case COMPLETED -> which + " Tap to say how it was.";
      case EXPIRED -> which + " It will not be cooked.";
      case DELAYED -> which + expected(order, nowMillis) + reason(occasion, order);
      case REJECTED, CANCELLED, DELIVERY_FAILED -> which + reason(occasion, order);
      case SHORTENED ->
          "%s The new total is %s.%s"
              .formatted(which, Money.pounds(order.totalPence()), reason(occasion, order));
      case REFUNDED ->
          which + " After refunds, you have paid " + Money.pounds(order.netPaidPence()) + ".";
      case REFUND_FAILED ->
          which + " The restaurant owes you " + Money.pounds(order.owedPence()) + ".";
      case NEW_ORDER ->
          (order.service() == FulfilmentType.DELIVERY ? "Delivery from " : "Collection at ")
              + restaurant
              + (order.wantedAt() == null ? "" : ", for " + when(order.wantedAt(), nowMillis))
              + ". Tap to open it.";
      case OFFER -> "From " + restaurant + ". Tap to see it.";
    };
  }

  /** As on the order's page: no time of arrival where the length of the way is not known. */
  private static String expected(Order order, long nowMillis) {
    ArrivalEstimate arrival = order.arrival();
    boolean isDelivery = order.service() == FulfilmentType.DELIVERY;
    boolean isWaiting = !isDelivery && order.status().equals(OrderStatus.READY.publicName());
    if (arrival == null || isWaiting || Boolean.TRUE.equals(arrival.travelUnknown())) {
      return "";
    }
    return (isDelivery ? " Arrives " : " Ready ")
        + when(arrival.from(), nowMillis)
        + " to "
        + CLOCK.format(inLondon(Rfc3339.toMillis(arrival.to())))
        + ".";
  }

  private static String reason(NotificationType occasion, Order order) {
    return order.events().stream()
        .filter(event -> event.status().equals(occasion.name()))
        .reduce((older, newer) -> newer)
        .map(Order.Event::reason)
        .filter(reason -> !reason.isBlank())
        .map(reason -> " Reason: " + cut(reason))
        .orElse("");
  }

  private static String when(String instant, long nowMillis) {
    ZonedDateTime time = inLondon(Rfc3339.toMillis(instant));
    boolean isToday = time.toLocalDate().equals(inLondon(nowMillis).toLocalDate());
    return (isToday ? "" : DAY.format(time) + ", ") + CLOCK.format(time);
  }

  private static ZonedDateTime inLondon(long millis) {
    return Instant.ofEpochMilli(millis).atZone(LONDON);
  }

  private static String cut(String typed) {
    return typed.codePointCount(0, typed.length()) <= TYPED_MAX
        ? typed
        : typed.substring(0, typed.offsetByCodePoints(0, TYPED_MAX)) + "\u2026";
  }
}
