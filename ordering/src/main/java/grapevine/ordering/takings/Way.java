package grapevine.ordering.takings;

import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.payments.PaymentMethod;
import java.util.EnumMap;
import java.util.Map;

/** How the price of a completed order was paid. */
public enum Way {
  CASH,
  CARD_AT_DOOR,
  /** Nobody has said whether in cash or by card. */
  AT_DOOR,
  ONLINE,
  /** The food was handed over as paid, but the money was released or refunded. */
  UNPAID;

  /** The parts of a completed order's total. They add up to it, and none is 0. */
  public static Map<Way, Long> partsOf(Order order) {
    OrderPayment payment = order.payment();
    long online = payment == null ? 0 : Math.min(order.totalPence(), payment.onlinePence());
    long unpaid = Math.min(order.totalPence() - online, order.unpaidPence());
    Map<Way, Long> parts = new EnumMap<>(Way.class);
    parts.put(ONLINE, online);
    parts.put(UNPAID, unpaid);
    parts.put(atDoor(order), order.totalPence() - online - unpaid);
    parts.values().removeIf(pence -> pence == 0);
    return parts;
  }

  static Way atDoor(Order order) {
    PaymentMethod method = order.payment() == null ? null : order.payment().method();
    if (method == PaymentMethod.CASH) {
      return CASH;
    }
    return method == PaymentMethod.CARD_AT_DOOR ? CARD_AT_DOOR : AT_DOOR;
  }
}
