package grapevine.ordering.takings;

import grapevine.ordering.TaxAmount;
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
import grapevine.ordering.payments.Refund;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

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

  private long foodPence;
  private long serviceFeePence;
  private long deliveryFeePence;
  private long tipPence;
  private long paidPence;
  private long refundedPence;
  private long refundedInPersonPence;

  /**
   * What the books count as returned of the online payment, although Stripe has not returned it.
   * Negative while Stripe has returned more than a manager has explained.
   */
  private long unreturnedPence;

  /** The part of that whose refund has failed at Stripe, which staff cannot make up. */
  private long failedPence;

  /** The most that was ever sold. */
  private long mostFoodPence;

  private long mostServiceFeePence;

  /** What is no longer sold, but is shared as if it was. See {@link #keepSharing}. */
  private long keptFoodPence;

  private long keptServiceFeePence;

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
  }

  /** The shares of the entries in a period. Call it once. */
  Shares sum(LongPredicate isInPeriod) {
    List<Entry> entries = ledger.booked();
    OrderAccount order = ledger.order();
    int lastRemoval = lastRemoval(entries);
    Shares before = Shares.ZERO;
    Shares sum = Shares.ZERO;
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      post(entry);
      // Removing dishes can lower a voucher's discount.
      OrderContents contents =
          i < lastRemoval ? OrderContents.of(order.placed()) : order.contents();
      Shares after = shares(contents);
      if (isInPeriod.test(ledger.millisOf(entry))) {
        sum = sum.plus(after.minus(before));
      }
      before = after;
    }
    return sum;
  }

  private void post(Entry entry) {
    long foodBefore = foodPence + keptFoodPence;
    long serviceFeeBefore = serviceFeePence + keptServiceFeePence;
    long withheldBefore = withheldPence();
    long unreturnedBefore = unreturnedPence;
    postTransfers(entry);
    long changePence = unreturnedPence - unreturnedBefore;
    if (changePence < 0 || isFailure(entry)) {
      failedPence = Math.max(0, failedPence + changePence);
    }
    if (entry.kind() != EntryKind.CASH_ROUNDING) {
      postSales(entry);
    }
    mostFoodPence = Math.max(mostFoodPence, foodPence);
    mostServiceFeePence = Math.max(mostServiceFeePence, serviceFeePence);
    long withheldPence = withheldPence();
    // What is sold again is not shared twice, and neither is what Stripe has returned after all.
    keptServiceFeePence =
        Math.min(
            withheldPence, Math.min(keptServiceFeePence, mostServiceFeePence - serviceFeePence));
    keptFoodPence =
        Math.min(
            withheldPence - keptServiceFeePence,
            Math.min(keptFoodPence, mostFoodPence - foodPence));
    long morePence = withheldPence - withheldBefore;
    if (morePence <= 0) {
      return;
    }
    if (morePence > -entry.sales().stream().mapToLong(Sale::grossPence).sum()) {
      // It returns an overpayment, which an earlier entry has taken off the sale.
      keepSharing(morePence, mostFoodPence, mostServiceFeePence);
    } else {
      keepSharing(morePence, foodBefore, serviceFeeBefore);
    }
  }

  /** What only the restaurant's staff say that they have returned of the online payment. */
  private long withheldPence() {
    return Math.max(0, unreturnedPence - failedPence);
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
      if (transfer.payment() == ReportedPaymentMethod.ONLINE
          && transfer.method() != ReportedPaymentMethod.ONLINE) {
        unreturnedPence -= transfer.settledPence();
      }
      if (isRefund) {
        refundedPence -= pence;
        refundedInPersonPence -= transfer.method() == ReportedPaymentMethod.ONLINE ? 0 : pence;
      }
    }
  }

  /**
   * Stripe has paid the restaurant, and only its staff say that they have given the money back. So
   * the operator keeps its share of that much food and service fee, up to these amounts.
   */
  private void keepSharing(long pence, long foodMaxPence, long serviceFeeMaxPence) {
    long serviceFee =
        Math.min(pence, Math.max(0, serviceFeeMaxPence - serviceFeePence - keptServiceFeePence));
    keptServiceFeePence += serviceFee;
    keptFoodPence +=
        Math.min(pence - serviceFee, Math.max(0, foodMaxPence - foodPence - keptFoodPence));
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

  private Shares shares(OrderContents contents) {
    long sharedFoodPence = foodPence + keptFoodPence;
    long sharedServiceFeePence = serviceFeePence + keptServiceFeePence;
    boolean isFree = isFoodFree(contents);
    boolean isSold =
        sharedFoodPence + sharedServiceFeePence + deliveryFeePence + tipPence > 0
            || (isFoodFree(ledger.order().contents()) && !ledger.order().status().isLost());
    // A customer whose dishes are all refunded can use the voucher again.
    boolean isVoucherUsed = hasOperatorsVoucher && isSold && (foodPence > 0 || isFree);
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

  /** Food that discounts have paid in full has no postings that could show whether it is sold. */
  private static boolean isFoodFree(OrderContents contents) {
    long offFoodPence = contents.discountPence() - AppliedOffer.deliveryPence(contents.offers());
    return contents.subtotalPence() > 0 && offFoodPence == contents.subtotalPence();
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
