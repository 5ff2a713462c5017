package grapevine.ordering.books;

/** How money has moved. The names are stored on disk, so they must never change. */
public enum ReportedPaymentMethod {
  CASH,
  CARD_AT_DOOR,
  /** In person or by bank transfer, and nobody has said how. */
  AT_DOOR,
  ONLINE,
  /** No money has moved, so somebody owes it. */
  UNPAID
}
