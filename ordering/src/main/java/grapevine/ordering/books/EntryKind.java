package grapevine.ordering.books;

/** What an entry records. The names are stored on disk, so they must never change. */
public enum EntryKind {
  /** An order as it was placed. */
  SALE,
  /** The kitchen has removed dishes. */
  SHORTENING,
  /** A card was charged, or money was collected at the door. */
  PAYMENT,
  /** An operator has removed dishes from a completed order. */
  CORRECTION,
  /** An order with a sale has come to nothing, or a concurrent event has overruled that. */
  CANCELLATION,
  REFUND,
  /** The money of a refund has come back, and the restaurant owes it to the customer. */
  REFUND_FAILED,
  /** A failed refund was paid after all. */
  REFUND_REPAID,
  /** Only in older books: a refund, or a part of it, is reversed, so its sale counts again. */
  REFUND_CANCELLED,
  /** The provider has paid out money, and nobody has said yet what it is for. */
  REFUND_UNEXPLAINED,
  /** A manager has said what a surprise from the provider means for the sale and the customer. */
  SETTLEMENT,
  /** The customer's bank has taken money back. */
  DISPUTE,
  DISPUTE_WON,
  CASH_HANDED_IN,
  /** Moves a late change from a day that was cashed up to a day that was not. */
  ADJUSTMENT,
  /** What the restaurant has gained or lost because cash is rounded. It bears no tax. */
  CASH_ROUNDING,
  /** Staff have added dishes, or changed the fees. */
  AMENDMENT,
  /** The customer has given a tip at the hand-over. */
  TIP
}
