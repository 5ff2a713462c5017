package grapevine.ordering.orders;

import grapevine.ordering.books.Balance;
import grapevine.ordering.books.CashRounding;
import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.RefundAllocation;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.payments.ProviderStatus;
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
        sum(refunds, Refund.State.FAILED),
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
    return new Refundable(
        balance.refundablePence(),
        balance.overpaidPence(),
        lines,
        order.journal().items().size(),
        feePence > 0 ? feePence : null);
  }

  /**
   * What the online payment has kept beyond the dishes that are not refunded. An update that names
   * a surplus counts only for this version of the account. So it is 0 if the order's price says the
   * same whatever is refunded meanwhile. That is not so after a refund by line, or while money from
   * the door pays for a tip.
   */
  long onlineSurplusPence() {
    long refundedPence = rules.refundedPortionsPence();
    long worthPence = order.contents().totalPence() - order.keptAtDoorPence() - refundedPence;
    return refundedPence == 0 && order.keptAtDoorPence() == 0
        ? 0
        : Math.max(0, keptOnlinePence() - worthPence);
  }

  /** A capture counts once it is decided, although it is posted only when Stripe reports it. */
  private long keptOnlinePence() {
    PaymentState paying = order.paying();
    return paying.isDecided() && paying.book().stage() == ProviderStatus.Stage.HELD
        ? paying.book().coveredPence()
        : rules.account().leftOf(ReportedPaymentMethod.ONLINE);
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

  /** Until the payment record has followed the order, a surplus online is about to go back. */
  private long overpaidPence() {
    long tipPence = rules.isCancelled() ? 0 : order.tipAtDoorPence();
    return order.paying().isSettledFor(order.status())
        ? -rules.openPence()
        : Math.min(-rules.openPence(), rules.paidAtDoorPence() - tipPence);
  }

  private static long sum(List<Refund> refunds, Refund.State state) {
    long pence = 0;
    for (Refund refund : refunds) {
      pence += refund.state() == state ? refund.pence() : 0;
    }
    return pence;
  }
}
