package grapevine.ordering.stories;

import org.jspecify.annotations.NullMarked;

/** What can happen to an order in a story. {@link Facts} says what each step does. */
@NullMarked
enum Step {
  /** Adds the start's extra dish. */
  ADD,
  /** Staff remove a portion, or the operator does after the hand-over. */
  REMOVE_COLA,
  REMOVE_SOUP,
  REMOVE_ADDED,
  CHANGE_SERVICE,
  READY,
  /** Staff do not say what they took. Each hand-over first makes the order ready. */
  HAND_OVER,
  HAND_OVER_FOR_CASH,
  HAND_OVER_BY_CARD,
  /** What is due and a tip, in cash. */
  HAND_OVER_WITH_TIP,
  /** Too little, by card. */
  HAND_OVER_SHORT,
  /** The restaurant cancels, or the operator does after the hand-over. */
  CANCEL,
  REFUND_COLA,
  REFUND_ADDED,
  REFUND_TIP,
  REFUND_AMOUNT,
  /** The same amount, but in cash, or by card if the oldest payment is cash. */
  REFUND_OTHER_WAY,
  REFUND_OVERPAID,
  REFUND_ALL,
  REFUND_ALL_IN_CASH,
  /** All that was paid in person was really paid by card, or in cash if none of it is cash. */
  CORRECT_PAYMENTS,
  /** The same, but the tip at the door was lower, and so was the payment. */
  CORRECT_TIP,
  VOID,
  /**
   * The newest refund at Stripe fails. A second debt would be a surprise, which CardSearchTest has.
   */
  STRIPE_REFUND_FAILS,
  /** The refund that failed last is repaid. */
  REPAY_BY_TRANSFER,
  REPAY_IN_CASH;

  static final long TIP_PENCE = 100;

  /** What a refund or a correction takes off a tip. */
  static final long WRONG_TIP_PENCE = 42;

  static final long SHORTFALL_PENCE = 100;

  static final long REFUND_PENCE = 203;

  boolean isHandOver() {
    return name().startsWith("HAND_OVER");
  }

  boolean isRemoval() {
    return name().startsWith("REMOVE");
  }
}
