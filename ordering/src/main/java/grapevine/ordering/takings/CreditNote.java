package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.books.Credit;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.ReceiptNumbers;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The paper for one refund: what was given back, with its tax. The amounts are positive, except
 * where a correction has moved an earlier refund to another rate. If no refund follows such a
 * correction, the correction has a note of its own, with a total of 0 and without refund or state.
 * A note never disappears: if a manager withdraws it, a note with negative amounts reverses it.
 *
 * @param number see {@link ReceiptNumbers}
 * @param reverses the number of the note that this one reverses; else null
 * @param at RFC 3339
 * @param day the {@link BusinessDay} on which it was issued
 * @param reason null if the refund was made at the provider, and without a refund
 * @param lines empty for a refund by amount
 * @param overpaidPence the part that returns money which was never due, and so has no tax
 * @param roundingPence the part of that which is the rounding of a {@link Transfer} or of a
 *     refunded tip; null if none is
 * @param taxes as in {@link LedgerAmounts}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CreditNote(
    String number,
    String orderId,
    String refundId,
    Refund.State state,
    String reverses,
    String at,
    String day,
    String reason,
    Receipt.Seller seller,
    List<Line> lines,
    long totalPence,
    long taxPence,
    List<LedgerAmounts.Rate> rates,
    long unratedPence,
    long tipPence,
    long overpaidPence,
    Long roundingPence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaxAmount> taxes) {
  public CreditNote {
    taxes = taxes == null ? List.of() : List.copyOf(taxes);
  }

  /**
   * @param line the line's place in the order when it was refunded, from 0
   */
  public record Line(int line, String name, List<String> choices, int quantity) {
    private static Line of(int line, QuotedLine sold, int quantity) {
      return new Line(line, sold.name(), sold.choices(), quantity);
    }
  }

  /** The order's notes, the oldest first. */
  static List<CreditNote> of(OrderLedger ledger, Receipt receipt) {
    PlaceOrder placed = ledger.order().placed();
    List<Entry> entries = ledger.credited();
    List<CreditNote> notes = new ArrayList<>();
    for (Entry entry : entries) {
      Credit credit = entry.credit();
      String refundId = refundOf(entry, ledger.order());
      LedgerAmounts amounts = new LedgerAmounts.Sum().sell(credit.sales()).amounts();
      long atMillis = issuedMillis(ledger, entry);
      // A refund of the tip returns no overpayment, so all of its rest is rounding.
      long roundingPence =
          refundId != null && credit.tipPence() != null
              ? credit.pence() - amounts.grossPence()
              : -Transfer.sumOfRounding(entry.transfers());
      notes.add(
          new CreditNote(
              ReceiptNumbers.ofCreditNote(placed, credit.number()),
              receipt.orderId(),
              refundId,
              stateOf(entry, refundId, entries, receipt),
              credit.reverses() == null
                  ? null
                  : ReceiptNumbers.ofCreditNote(placed, credit.reverses()),
              Rfc3339.ofMillis(atMillis),
              BusinessDay.at(atMillis, ledger.zone()).date().toString(),
              reasonOf(ledger.order(), refundId),
              receipt.seller(),
              lines(credit, entry.cause().refundId(), ledger.order()),
              credit.pence(),
              amounts.taxPence(),
              amounts.rates(),
              amounts.unratedPence(),
              amounts.tipPence(),
              credit.pence() - amounts.grossPence(),
              roundingPence == 0 ? null : Long.valueOf(roundingPence),
              amounts.taxes()));
    }
    return notes;
  }

  /** Null if no refund was made with the note. */
  private static String refundOf(Entry entry, OrderAccount order) {
    String id = entry.cause().refundId();
    boolean hasRefund =
        entry.kind() == EntryKind.SETTLEMENT
            ? order.paying().refunds().stream().anyMatch(it -> it.id().equals(id))
            : entry.kind() == EntryKind.REFUND;
    return hasRefund ? id : null;
  }

  private static Refund.State stateOf(
      Entry entry, String refundId, List<Entry> entries, Receipt receipt) {
    Credit credit = entry.credit();
    if (refundId == null) {
      // A settlement can give a note to money that has gone back already.
      return entry.kind() == EntryKind.SETTLEMENT && credit.pence() > 0 ? Refund.State.DONE : null;
    }
    boolean isReversedInFull =
        entries.stream()
            .filter(it -> Objects.equals(it.credit().reverses(), credit.number()))
            .anyMatch(
                it -> it.kind() != EntryKind.SETTLEMENT || -it.credit().pence() >= credit.pence());
    if (isReversedInFull) {
      return Refund.State.CANCELLED;
    }
    return receipt.refunds().stream()
        .filter(it -> RefundOrder.isPartOf(it.id(), refundId))
        .map(OrderPayment.Refunded::state)
        .findFirst()
        .orElse(Refund.State.STOPPED);
  }

  /** A note has its own time, because an early hand-over can still move the ledger's. */
  private static long issuedMillis(OrderLedger ledger, Entry entry) {
    Entry.Cause cause = entry.cause();
    Long atMillis = cause.atMillis() == null ? cause.happenedMillis() : cause.atMillis();
    // A retried order can get another time when its records merge, and a note must not follow that.
    return atMillis == null ? ledger.millisOf(entry) : atMillis;
  }

  private static String reasonOf(OrderAccount order, String refundId) {
    return order.paying().refunds().stream()
        .filter(it -> it.id().equals(refundId))
        .findFirst()
        .map(Refund::reason)
        .orElse(null);
  }

  private static List<Line> lines(Credit credit, String refundId, OrderAccount order) {
    List<Line> lines = new ArrayList<>();
    for (Credit.Line line : credit.lines()) {
      if (line.line() != SaleParts.DELIVERY_FEE) {
        QuotedLine sold = order.contents().lines().get(order.placeOfLine(line.line()));
        lines.add(Line.of(order.placeOfLine(line.line(), refundId), sold, line.quantity()));
      }
    }
    return lines;
  }
}
