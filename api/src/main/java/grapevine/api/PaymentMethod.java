package grapevine.api;

import java.util.Arrays;
import java.util.Optional;

/** How a customer pays. Later releases can add payment methods. */
public enum PaymentMethod {
  /** In cash, at the door or the counter. */
  CASH,
  /** By card, at the door or the counter. */
  CARD_AT_DOOR,
  /** By card, on the page at {@link Order#paymentUrl}. */
  ONLINE;

  /** Empty for a method that this release does not know. */
  static Optional<PaymentMethod> of(String name) {
    return Arrays.stream(values()).filter(method -> method.name().equals(name)).findFirst();
  }
}
