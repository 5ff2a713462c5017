package grapevine.ordering.takings;

import grapevine.ordering.orders.Order;
import grapevine.ordering.payments.PaymentMethod;
import java.util.EnumMap;
import java.util.Map;

/** How an order was paid. */
public enum ReportedPaymentMethod {
  CASH,
  CARD_AT_DOOR,
  /** Nobody has said whether in cash or by card. */
  AT_DOOR,
  ONLINE,
  /** The food was handed over as paid, but the money was released or refunded. */
  UNPAID;

  /** What has come in for an order, before any refund. None is 0. */
  static Map<ReportedPaymentMethod, Long> paidFor(Order order) {
    Map<ReportedPaymentMethod, Long> paid = new EnumMap<>(ReportedPaymentMethod.class);
    paid.put(atDoor(order), order.collectedPence());
    paid.put(ONLINE, order.payment() == null ? 0 : order.payment().takenPence());
    paid.values().removeIf(pence -> pence == 0);
    return paid;
  }

  static ReportedPaymentMethod atDoor(Order order) {
    PaymentMethod method = order.payment() == null ? null : order.payment().method();
    if (method == PaymentMethod.CASH) {
      return CASH;
    }
    return method == PaymentMethod.CARD_AT_DOOR ? CARD_AT_DOOR : AT_DOOR;
  }
}
