package grapevine.ordering.orders;

import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The status of an order. The statuses are declared by rank, the lowest first. If commands are
 * concurrent, the higher status wins at every replica manager. Inserting or moving a status
 * therefore changes the meaning of stored logs. Clients see all cancellations as CANCELLED.
 */
public enum OrderStatus {
  /** It is to be paid online, and only its customer sees it. */
  AWAITING_PAYMENT,
  PLACED,
  ACCEPTED,
  EXPIRED,
  REJECTED,
  CANCELLED_BY_CUSTOMER,
  PREPARING,
  READY,
  CANCELLED_BY_RESTAURANT,
  OUT_FOR_DELIVERY,
  DELIVERY_FAILED,
  COMPLETED,
  CANCELLED_BY_OPERATOR;

  /** Joining it changes nothing. */
  public static final OrderStatus LOWEST = AWAITING_PAYMENT;

  private static final Set<String> LOST_NAMES =
      Arrays.stream(values())
          .filter(OrderStatus::isLost)
          .map(OrderStatus::publicName)
          .collect(Collectors.toUnmodifiableSet());

  /**
   * Returns the higher status. This is commutative, associative and idempotent, so the result does
   * not depend on the sequence in which updates arrive.
   */
  public OrderStatus join(OrderStatus other) {
    return compareTo(other) >= 0 ? this : other;
  }

  public String publicName() {
    return isCancelled() ? "CANCELLED" : name();
  }

  public boolean isCancelled() {
    return this == CANCELLED_BY_CUSTOMER
        || this == CANCELLED_BY_RESTAURANT
        || this == CANCELLED_BY_OPERATOR;
  }

  /** Whether the order has come to nothing. */
  public boolean isLost() {
    return isFinal() && this != COMPLETED;
  }

  /** No legal move leads out of it. */
  public boolean isFinal() {
    return switch (this) {
      case AWAITING_PAYMENT, PLACED, ACCEPTED, PREPARING, READY, OUT_FOR_DELIVERY -> false;
      case EXPIRED,
          REJECTED,
          CANCELLED_BY_CUSTOMER,
          CANCELLED_BY_RESTAURANT,
          DELIVERY_FAILED,
          COMPLETED,
          CANCELLED_BY_OPERATOR ->
          true;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** As {@link #isLost}, for a status as clients see it. */
  public static boolean namesLost(String publicName) {
    return LOST_NAMES.contains(publicName);
  }
}
