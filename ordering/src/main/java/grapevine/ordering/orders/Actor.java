package grapevine.ordering.orders;

/**
 * The role in which somebody gives an order command. SYSTEM is the replica manager that lets an
 * order expire.
 */
public enum Actor {
  CUSTOMER,
  RESTAURANT,
  COURIER,
  SYSTEM,
  /** May cancel every order. */
  OPERATOR
}
