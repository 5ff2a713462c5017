package grapevine.ordering.takings;

import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.PaymentPart;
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
    order.paidAtDoor().forEach(part -> paid.merge(of(part), part.pence(), Long::sum));
    paid.put(ONLINE, order.payment() == null ? 0 : order.payment().takenPence());
    paid.values().removeIf(pence -> pence == 0);
    return paid;
  }

  /** The first way in which the order was paid at the door, or else the one that it names. */
  static ReportedPaymentMethod atDoor(Order order) {
    PaymentMethod named = order.payment() == null ? null : order.payment().method();
    return of(order.paidAtDoor().stream().findFirst().orElse(new PaymentPart(named, 0)));
  }

  /** For a payment at the door. */
  static ReportedPaymentMethod of(PaymentPart part) {
    PaymentMethod method = part.method();
    if (method == PaymentMethod.CASH) {
      return CASH;
    }
    return method == PaymentMethod.CARD_AT_DOOR ? CARD_AT_DOOR : AT_DOOR;
  }
}
