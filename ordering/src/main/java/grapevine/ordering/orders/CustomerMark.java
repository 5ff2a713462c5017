package grapevine.ordering.orders;

import org.jspecify.annotations.NullMarked;

/**
 * What the restaurant knew about a customer when the order was placed, if the kitchen should hear
 * of it. The names are stored on disk, so they must never change.
 */
@NullMarked
public enum CustomerMark {
  /** The guest or account has not completed an order at this restaurant. */
  FIRST_ORDER,

  /** The guest or account has failed to take an order, and has completed none since. */
  NOT_COLLECTED,

  /** A first order, with the telephone number of an order that somebody has failed to take. */
  NUMBER_NOT_COLLECTED
}
