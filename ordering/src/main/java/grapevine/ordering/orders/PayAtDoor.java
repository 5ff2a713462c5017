package grapevine.ordering.orders;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.payments.PaymentMethod;

/**
 * The customer of an unpaid order will pay at the door instead. It is a causal update, so it works
 * while the provider or the majority is away. It wins over a hold, which is then released.
 *
 * @param method null if nobody has said how
 */
public record PayAtDoor(String orderId, PaymentMethod method, long atMillis) implements OrderEvent {
  public PayAtDoor {
    DerivedIds.requireOrderId(orderId);
    if (method == PaymentMethod.ONLINE) {
      throw new IllegalArgumentException("method must be CASH or CARD_AT_DOOR");
    }
  }

  @Override
  public OrderStatus target() {
    return OrderStatus.PLACED;
  }

  @Override
  public Order.Event event() {
    return new Order.Event(target().publicName(), Rfc3339.ofMillis(atMillis), Order.BY_CUSTOMER);
  }
}
