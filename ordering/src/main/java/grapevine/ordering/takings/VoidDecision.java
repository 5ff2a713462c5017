package grapevine.ordering.takings;

import org.jspecify.annotations.NullMarked;

/** What a manager says of a void, or a removal of dishes, that has waited (T9). */
@NullMarked
public enum VoidDecision {
  /** The sale keeps counting, and the till keeps expecting its cash. */
  SALE_STANDS,
  /**
   * The money was given back, so the sale is voided. For a removal, the dishes come off the sale.
   */
  VOIDED,
  /** The same, and the cash had left the till before the sale's day was cashed up (T8). */
  VOIDED_BEFORE_CASH_UP
}
