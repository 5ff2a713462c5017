package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Rfc3339;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * One dated movement in a restaurant's books. Entries are derived from stored rows, so every member
 * has the same. An event that undoes an entry is a new entry.
 *
 * @param id entries of the same time are listed in the order of their ids
 * @param at RFC 3339
 * @param day the {@link BusinessDay} on which the entry counts
 * @param orderId null, like the order's number, for cash that is handed in and for adjustments
 * @param refundId null unless the entry is about a refund
 * @param creditNotes the numbers of those that the entry has caused
 * @param adjustedDay the cashed-up day that an adjustment is for; else null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LedgerEntry(
    String id,
    Kind kind,
    String at,
    String day,
    String orderId,
    String orderNumber,
    String refundId,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> creditNotes,
    String adjustedDay,
    LedgerAmounts amounts) {

  public LedgerEntry {
    creditNotes = creditNotes == null ? List.of() : List.copyOf(creditNotes);
  }

  public enum Kind {
    /** An order as it was placed, once it is completed or paid. */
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
    /** A refund is neither paid nor owed, so its part of the sale counts again. */
    REFUND_CANCELLED,
    /** The customer's bank has taken money back. */
    DISPUTE,
    DISPUTE_WON,
    CASH_HANDED_IN,
    /** Moves a late change from a day that was cashed up to a day that was not. */
    ADJUSTMENT,
    /** What the restaurant has gained or lost because cash is rounded. It bears no tax. */
    CASH_ROUNDING,
    /** Staff have added dishes. */
    AMENDMENT
  }

  /** An entry that belongs to no order. */
  static LedgerEntry ofRestaurant(
      String id, Kind kind, long atMillis, ZoneId zone, String adjustedDay, LedgerAmounts amounts) {
    String day = BusinessDay.at(atMillis, zone).date().toString();
    return new LedgerEntry(
        id,
        kind,
        Rfc3339.ofMillis(atMillis),
        day,
        null,
        null,
        null,
        List.of(),
        adjustedDay,
        amounts);
  }

  LedgerEntry withCreditNote(int count) {
    List<String> numbers = new ArrayList<>(creditNotes);
    numbers.add(CreditNote.numberOf(orderNumber, count));
    return new LedgerEntry(
        id, kind, at, day, orderId, orderNumber, refundId, numbers, adjustedDay, amounts);
  }

  public long atMillis() {
    return Rfc3339.toMillis(at);
  }
}
