package grapevine.ordering.payments;

/**
 * How a customer pays. An order without one is paid at the door, in a way that nobody has stated.
 */
public enum PaymentMethod {
  CASH,
  CARD_AT_DOOR,
  ONLINE
}
