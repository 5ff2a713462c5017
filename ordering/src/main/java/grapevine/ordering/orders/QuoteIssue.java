package grapevine.ordering.orders;

/**
 * One reason why a basket cannot be ordered as it is; the pointer is RFC 6901 into the request
 * ({@code /lines/0/itemId}).
 */
public record QuoteIssue(Code code, String pointer, String detail) {
  /** The codes of quote issues. Clients depend on them, so codes are only ever added. */
  public enum Code {
    BASKET_EMPTY,
    ITEM_UNKNOWN,
    ITEM_OUT_OF_STOCK,
    QUANTITY_INVALID,
    CHOICE_UNKNOWN,
    CHOICE_REPEATED,
    CHOICES_TOO_FEW,
    CHOICES_TOO_MANY,
    BELOW_MINIMUM,
    POSTCODE_REQUIRED,
    POSTCODE_INVALID,
    POSTCODE_UNKNOWN,
    OUT_OF_AREA,
    CLOSED,
    VOUCHER_UNKNOWN,
    VOUCHER_MIN_SPEND,
    /** Fewer portions are left than the basket has. */
    SOLD_OUT,
    VOUCHER_USED_UP,
    /** The basket does not meet a condition of its code. The quote's hints say which. */
    VOUCHER_NOT_APPLICABLE,
    /** The restaurant does not deliver, or cannot be visited. */
    SERVICE_NOT_OFFERED,
    /** The food cannot be there by then. */
    TOO_SOON,
    TOO_FAR_AHEAD,
    /** The restaurant takes no more orders for this quarter of an hour. */
    QUARTER_FULL,
    /** Only an order is refused for this: a quote has {@code ageConfirmationRequired} instead. */
    AGE_NOT_CONFIRMED,
    CHOICE_SOLD_OUT,
    /** The hours of the dish or its heading exclude the time that the order is for. */
    ITEM_OUTSIDE_HOURS,
    /** The dish is only for collection, or only for delivery. */
    ITEM_NOT_FOR_SERVICE,
    /** The restaurant takes only online payment, which is not possible for this basket now. */
    PAYMENT_UNAVAILABLE
  }
}
