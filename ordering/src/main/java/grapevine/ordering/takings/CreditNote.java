package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.List;

/**
 * The paper for one refund: what was given back, with its tax. The amounts are positive, except
 * where a correction has moved an earlier refund to another rate. If no refund follows such a
 * correction, the correction has a note of its own, with a total of 0 and without refund or state.
 *
 * @param number the order's number and the count of the refund
 * @param at RFC 3339
 * @param day the {@link BusinessDay} on which the refund counts
 * @param reason null if the refund was made at the provider, and for a correction
 * @param lines empty for a refund by amount
 * @param overpaidPence the part that returns money which was never due, and so has no tax
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CreditNote(
    String number,
    String orderId,
    String refundId,
    Refund.State state,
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
  public record Line(int line, String name, int quantity) {}

  /** One note for each refund that is made or owed, the oldest first. */
  static List<CreditNote> of(OrderLedger ledger, Receipt receipt) {
    List<CreditNote> notes = new ArrayList<>();
    for (OrderLedger.EnteredRefund entered : ledger.refunds()) {
      if (entered.entry().refundId() == null) {
        notes.add(of(entered, null, ledger.found().order(), receipt));
      }
      receipt.refunds().stream()
          .filter(refund -> refund.id().equals(entered.entry().refundId()))
          .forEach(refund -> notes.add(of(entered, refund, ledger.found().order(), receipt)));
    }
    return notes;
  }

  /**
   * @param refund null for a correction
   */
  private static CreditNote of(
      OrderLedger.EnteredRefund entered,
      OrderPayment.Refunded refund,
      Order order,
      Receipt receipt) {
    SaleBalance.Credit credit = entered.credit();
    LedgerAmounts amounts = credit.amounts();
    return new CreditNote(
        receipt.number() + "-C" + entered.number(),
        order.id(),
        entered.entry().refundId(),
        refund == null ? null : refund.state(),
        entered.entry().at(),
        entered.entry().day(),
        refund == null ? null : refund.reason(),
        receipt.seller(),
        credit.lines().stream()
            .map(it -> new Line(it.line(), order.lines().get(it.line()).name(), it.quantity()))
            .toList(),
        credit.pence(),
        amounts.taxPence(),
        amounts.rates(),
        amounts.unratedPence(),
        amounts.tipPence(),
        credit.pence() - amounts.grossPence());
  }
}
