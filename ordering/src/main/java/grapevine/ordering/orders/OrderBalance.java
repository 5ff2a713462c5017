package grapevine.ordering.orders;

import grapevine.ordering.books.Balance;
import grapevine.ordering.books.CashRounding;
import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.RefundAllocation;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.migration.ReleasedPaymentSync;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Adds up an order's account: what is due, overpaid and refundable. */
@NullMarked
record OrderBalance(OrderAccount order, PostingRules rules) {

  Balance balance() {
    long duePence =
        order.status() == OrderStatus.AWAITING_PAYMENT ? 0 : Math.max(0, rules.openPence());
    List<Balance.Way> ways = rules.refundableWays();
    CashRounding cash = order.placed().cashRounding();
    List<Refund> refunds = order.refunds();
    return new Balance(
        duePence,
        cash.inCoins(duePence),
        Transfer.sum(rules.account().paymentsAtDoor()),
        order.payablePence(),
        returning(overpaidPence(), ways),
        rules.refundablePence(),
        sum(refunds, Refund.State.DONE) + sum(refunds, Refund.State.BY_HAND),
        sum(refunds, Refund.State.WANTED) + sum(refunds, Refund.State.PENDING),
        owedPence(),
        ways);
  }

  Refundable refundable() {
    Balance balance = order.balance();
    List<RefundableLine> lines = new ArrayList<>();
    for (int place = 0; place < order.contents().lines().size(); place++) {
      int line = order.numberOfLine(place);
      if (balance.refundablePence() > 0
          && rules.refundablePortions(line) > 0
          && rules.soldPence(line) > 0) {
        lines.add(new RefundableLine(place, rules.refundablePortions(line), rules.soldPence(line)));
      }
    }
    long feePence = balance.refundablePence() > 0 ? rules.soldPence(SaleParts.DELIVERY_FEE) : 0;
    long tipPence = balance.refundablePence() > 0 ? rules.account().sold().tip().totalPence() : 0;
    return new Refundable(
        balance.refundablePence(),
        balance.overpaidPence(),
        lines,
        order.journal().items().size(),
        feePence > 0 ? feePence : null,
        tipPence > 0 ? tipPence : null,
        balance.refundablePence() > 0 ? new RefundedDishes(order).freeLinesLeft() : List.of());
  }

  /** After a surprise, what a bank has taken back counts towards the debt. */
  private long owedPence() {
    Payment payment = order.paying().book();
    long coveredPence = payment != null && payment.hasHadSurprise() ? payment.disputedPence() : 0;
    return Math.max(0, rules.account().owedPence() - coveredPence);
  }

  /** What goes back for an overpayment. */
  private long returning(long overpaidPence, List<Balance.Way> ways) {
    if (overpaidPence <= 0) {
      return 0;
    }
    RefundAllocation allocation =
        new RefundAllocation(ways, null, order.placed().cashRounding())
            .take(overpaidPence, 0, rules.account().roundingPence());
    return Math.min(rules.refundablePence(), allocation.pence());
  }

  /** What staff have to give back. */
  private long overpaidPence() {
    return order.paying().followsAccount()
        ? -rules.openPence() - new PaymentSync(order).overpaidOnlinePence()
        : new ReleasedPaymentSync(order).overpaidPence();
  }

  private static long sum(List<Refund> refunds, Refund.State state) {
    long pence = 0;
    for (Refund refund : refunds) {
      pence += refund.state() == state ? refund.pence() : 0;
    }
    return pence;
  }
}
