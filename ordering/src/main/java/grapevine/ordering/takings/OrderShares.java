package grapevine.ordering.takings;

import grapevine.ordering.TaxAmount;
import grapevine.ordering.books.Credit;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.EntryKind;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Sale;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderContents;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.RefundedDishes;
import grapevine.ordering.payments.Refund;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies a marketplace's terms to one order's account. The shares are computed anew after each
 * entry, and the entry counts with the difference. So the commission is rounded once for the order,
 * and a full refund returns all of it, in whichever month that is made. Not thread-safe.
 */
@NullMarked
final class OrderShares {
  /** Whatever other entries move has gone back to the customer, or returned from such a try. */
  private static final Set<EntryKind> NO_REFUNDS =
      Set.of(EntryKind.PAYMENT, EntryKind.DISPUTE, EntryKind.DISPUTE_WON);

  private final OrderLedger ledger;
  private final MarketplaceTerms terms;
  private final boolean hasOldDelivery;
  private final boolean hasOperatorsVoucher;
  private final boolean hasFreeDish;
  private final KeptShares kept = new KeptShares();

  private long foodPence;
  private long serviceFeePence;
  private long deliveryFeePence;
  private long tipPence;
  private long paidPence;
  private long refundedPence;
  private long refundedInPersonPence;

  /**
   * @param terms those of the day of the sale
   * @param hasOldDelivery whether a public courier has delivered it without a promised pay. The fee
   *     and the tip then follow the sale. A promised pay is not part of these shares
   */
  OrderShares(
      OrderLedger ledger,
      MarketplaceTerms terms,
      boolean hasOldDelivery,
      boolean hasOperatorsVoucher) {
    this.ledger = ledger;
    this.terms = terms;
    this.hasOldDelivery = hasOldDelivery;
    this.hasOperatorsVoucher = hasOperatorsVoucher;
    hasFreeDish = RefundedDishes.hasFreeDish(ledger.order().contents());
  }

  /** The shares of the entries in a period. Call it once. */
  Shares sum(LongPredicate isInPeriod) {
    List<Entry> entries = ledger.booked();
    OrderAccount order = ledger.order();
    int lastRemoval = lastRemoval(entries);
    int freeFoodRefund = freeFoodRefund(entries);
    Shares before = Shares.ZERO;
    Shares sum = Shares.ZERO;
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      post(entry);
      // Removing dishes can lower a voucher's discount.
      OrderContents contents =
          i < lastRemoval ? OrderContents.of(order.placed()) : order.contents();
      Shares after = shares(contents, i >= freeFoodRefund);
      if (isInPeriod.test(ledger.millisOf(entry))) {
        sum = sum.plus(after.minus(before));
      }
      before = after;
    }
    return sum;
  }

  private void post(Entry entry) {
    postTransfers(entry);
    if (entry.kind() != EntryKind.CASH_ROUNDING) {
      postSales(entry);
    }
    kept.post(entry, isFailure(entry), new KeptShares.Amounts(foodPence, serviceFeePence));
  }

  /** A refund that was cancelled has the same kind of entry, but the owner can cause that. */
  private boolean isFailure(Entry entry) {
    return entry.kind() == EntryKind.REFUND_FAILED
        && ledger.order().paying().refunds().stream()
            .noneMatch(
                it ->
                    it.id().equals(entry.cause().refundId())
                        && it.state() == Refund.State.CANCELLED);
  }

  private void postTransfers(Entry entry) {
    boolean isRefund = !NO_REFUNDS.contains(entry.kind());
    for (Transfer transfer : entry.transfers()) {
      long pence = transfer.method() == ReportedPaymentMethod.UNPAID ? 0 : transfer.pence();
      paidPence += pence;
      if (isRefund) {
        refundedPence -= pence;
        refundedInPersonPence -= transfer.method() == ReportedPaymentMethod.ONLINE ? 0 : pence;
      }
    }
  }

  private void postSales(Entry entry) {
    for (Sale sale : entry.sales()) {
      long pence = sale.grossPence() - TaxAmount.totalPence(sale.taxes());
      Integer line = sale.line();
      if (sale.tip()) {
        tipPence += pence;
      } else if (line == null) {
        serviceFeePence += pence;
      } else if (line == SaleParts.DELIVERY_FEE) {
        deliveryFeePence += pence;
      } else {
        foodPence += pence;
      }
    }
  }

  private Shares shares(OrderContents contents, boolean isFreeFoodRefunded) {
    long sharedFoodPence = kept.shared().foodPence();
    long sharedServiceFeePence = kept.shared().serviceFeePence();
    boolean isSold =
        sharedFoodPence + sharedServiceFeePence + deliveryFeePence + tipPence > 0
            || (hasFreeDish && !isFreeFoodRefunded && !ledger.order().status().isLost());
    // A customer whose dishes are all refunded can use the voucher again.
    boolean isVoucherUsed =
        hasOperatorsVoucher
            && isSold
            && (foodPence > 0 || (!isFreeFoodRefunded && RefundedDishes.hasFreeDish(contents)));
    // Whoever has offered free delivery pays for it, and not the courier.
    long waivedPence = isSold ? AppliedOffer.deliveryPence(contents.offers()) : 0;
    Shares amounts =
        new Shares(
            isSold ? 1 : 0,
            hasOldDelivery ? 1 : 0,
            paidPence,
            new Shares.Line(sharedFoodPence, 0),
            0,
            new Shares.Line(sharedServiceFeePence, 0),
            new Shares.Line(isVoucherUsed ? voucherPence(contents) : 0, 0),
            new Shares.Line(hasOldDelivery ? deliveryFeePence + waivedPence : 0, 0),
            new Shares.Line(hasOldDelivery ? tipPence : 0, 0),
            0,
            new Shares.Refunds(refundedPence, refundedInPersonPence));
    return amounts.under(terms, false);
  }

  /**
   * An older order lists no offers, so its discount is its voucher's. A sale from a device can have
   * a discount that nothing explains, which is the restaurant's.
   */
  private long voucherPence(OrderContents contents) {
    PlaceOrder placed = ledger.order().placed();
    if (!placed.hasStoredBreakdown()) {
      return placed.voucher() == null ? 0 : contents.discountPence();
    }
    return AppliedOffer.totalPence(
        contents.offers().stream().filter(AppliedOffer::cameFromVoucher).toList());
  }

  /** The entry that has taken back the last of the free food. Beyond the last entry if none has. */
  private int freeFoodRefund(List<Entry> entries) {
    if (!hasFreeDish || !new RefundedDishes(ledger.order()).areAll()) {
      return entries.size();
    }
    int last = entries.size() - 1;
    while (last > lastRemoval(entries) && !namesDish(entries.get(last).credit())) {
      last--;
    }
    return last;
  }

  private static boolean namesDish(@Nullable Credit credit) {
    return credit != null
        && credit.lines().stream().anyMatch(it -> it.line() != SaleParts.DELIVERY_FEE);
  }

  /** -1 if no dish was removed. */
  private static int lastRemoval(List<Entry> entries) {
    int last = entries.size() - 1;
    while (last >= 0
        && entries.get(last).kind() != EntryKind.SHORTENING
        && entries.get(last).kind() != EntryKind.CORRECTION) {
      last--;
    }
    return last;
  }
}
