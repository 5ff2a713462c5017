package grapevine.ordering.orders;

/** How much of its {@link Reservation} an order has. Each constant includes the ones before it. */
public enum ReservationLevel {
  NOTHING,
  /** Only the portions, because they were cooked. */
  PORTIONS,
  /** The portions, the use of the voucher and the place in the quarter of an hour. */
  ALL;

  boolean includes(ReservationLevel other) {
    return compareTo(other) >= 0;
  }
}
