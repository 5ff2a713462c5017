package grapevine.ordering.mail;

import grapevine.ordering.Money;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes a shortening or a refund for an email. The sums are those of the order when the email
 * is written, so they include any later change.
 */
record MoneyChangeText(Notification notification, Order order) {
  /**
   * @param money as in {@link OrderStatusText}
   */
  List<String> paragraphs(String money) {
    List<String> parts = new ArrayList<>();
    if (notification.occasion() == NotificationType.SHORTENED) {
      parts.add("The new total is %s. %s".formatted(Money.pounds(order.totalPence()), money));
      if (order.overpaidPence() > 0) {
        parts.add(
            "You have paid %s too much. Ask the restaurant for a refund."
                .formatted(Money.pounds(order.overpaidPence())));
      }
      return parts;
    }
    notification.refundsOf(order).forEach(refund -> parts.add(describe(refund)));
    // A customer who has changed to paying at the door gets the online payment back, and still
    // pays.
    boolean isDueAtDoor = order.toCollectPence() > order.collectedPence();
    parts.add(
        isDueAtDoor
            ? money
            : "After refunds, you have paid %s.".formatted(Money.pounds(order.netPaidPence())));
    return parts;
  }

  /** The words of the person who has made the change. Empty if there are none. */
  Optional<String> reason() {
    Stream<String> reasons =
        notification.occasion() == NotificationType.SHORTENED
            ? order.events().stream()
                .filter(event -> event.status().equals(notification.occasion().name()))
                .filter(event -> Rfc3339.toMillis(event.at()) == notification.atMillis())
                .map(Order.Event::reason)
            : notification.refundsOf(order).stream().map(OrderPayment.Refunded::reason);
    return reasons.filter(reason -> reason != null && !reason.isBlank()).findFirst();
  }

  private static String describe(OrderPayment.Refunded refund) {
    String sum = Money.pounds(refund.pence());
    if (refund.state() == Refund.State.FAILED) {
      return "The restaurant owes you %s, because the refund to your card has failed. Ask the restaurant for the money."
          .formatted(sum);
    }
    return refund.state() == Refund.State.BY_HAND
        ? "The restaurant gives you %s back itself.".formatted(sum)
        : "%s goes back to your card. Your bank may take some days to show it.".formatted(sum);
  }
}
