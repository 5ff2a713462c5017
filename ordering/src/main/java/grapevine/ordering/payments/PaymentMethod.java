package grapevine.ordering.payments;

/**
 * How a customer pays. An order without a payment method is paid at the door, by an unspecified
 * method.
 */
public enum PaymentMethod {
  CASH,
  CARD_AT_DOOR,
  ONLINE
}
