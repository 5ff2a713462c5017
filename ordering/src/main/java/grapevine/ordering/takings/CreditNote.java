package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The paper for one refund: what was given back, with its tax. The amounts are positive, except
 * where a correction has moved an earlier refund to another rate. If no refund follows such a
 * correction, the correction has a note of its own, with a total of 0 and without refund or state.
 * A note is never withdrawn: if its refund is cancelled, a note with negative amounts reverses it.
 *
 * @param number the order's number and the count of the note
 * @param reverses the number of the note that this one reverses; else null
 * @param at RFC 3339
 * @param day the {@link BusinessDay} on which the refund counts
 * @param reason null if the refund was made at the provider or is cancelled, and without a refund
 * @param lines empty for a refund by amount
 * @param overpaidPence the part that returns money which was never due, and so has no tax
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
    long overpaidPence) {

  /**
   * @param line the line's place in the order, from 0
   */
  public record Line(int line, String name, List<String> choices, int quantity) {
    private static Line of(int line, QuotedLine sold, int quantity) {
      return new Line(line, sold.name(), sold.choices(), quantity);
    }
  }

  static String numberOf(String orderNumber, int count) {
    return orderNumber + "-C" + count;
  }

  /** The order's notes, the oldest first. */
  static List<CreditNote> of(OrderLedger ledger, Receipt receipt) {
    List<OrderLedger.EnteredCredit> credits = ledger.credits();
    Set<Integer> reversed = new HashSet<>();
    credits.forEach(entered -> reversed.add(entered.reverses()));
    List<CreditNote> notes = new ArrayList<>();
    for (OrderLedger.EnteredCredit entered : credits) {
      OrderPayment.Refunded refund =
          receipt.refunds().stream()
              .filter(
                  it -> it.id().equals(entered.refundId()) && !reversed.contains(entered.number()))
              .findFirst()
              .orElse(null);
      notes.add(of(entered, refund, ledger.found().order(), receipt));
    }
    return notes;
  }

  /**
   * @param refund null if the note has none, or is reversed
   */
  private static CreditNote of(
      OrderLedger.EnteredCredit entered,
      OrderPayment.Refunded refund,
      Order order,
      Receipt receipt) {
    Refund.State withoutRefund = entered.refundId() == null ? null : Refund.State.CANCELLED;
    SaleBalance.Credit credit = entered.credit();
    LedgerAmounts amounts = credit.amounts();
    return new CreditNote(
        numberOf(receipt.number(), entered.number()),
        order.id(),
        entered.refundId(),
        refund == null ? withoutRefund : refund.state(),
        entered.reverses() == null ? null : numberOf(receipt.number(), entered.reverses()),
        entered.entry().at(),
        entered.entry().day(),
        refund == null ? null : refund.reason(),
        receipt.seller(),
        credit.lines().stream()
            .map(it -> Line.of(it.line(), order.lines().get(it.line()), it.quantity()))
            .toList(),
        credit.pence(),
        amounts.taxPence(),
        amounts.rates(),
        amounts.unratedPence(),
        amounts.tipPence(),
        credit.pence() - amounts.grossPence());
  }
}
