package grapevine.ordering.orders;

import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.offers.AppliedOffer;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads from an order's account whether refunds have taken back all of its food. Such an order
 * earns no stamp, and gives its voucher back.
 */
@NullMarked
record RefundedDishes(OrderAccount order) {
  /**
   * Whether refunds have taken every dish off the sale, whatever is left of fees and tip. A dish
   * that a discount has made free has no price to refund. It goes with the other dishes or the fees
   * if those are refunded by amount, which is for the whole order, but not if a refund names them.
   */
  boolean areAll() {
    OrderContents contents = order.contents();
    PostingRules rules = order.rules();
    List<Integer> dishes =
        IntStream.range(0, contents.lines().size())
            .filter(place -> contents.lines().get(place).linePence() > 0)
            .boxed()
            .toList();
    if (dishes.isEmpty()
        || dishes.stream().anyMatch(it -> rules.soldPence(order.numberOfLine(it)) > 0)) {
      return false;
    }
    List<Integer> unnamed =
        dishes.stream().filter(it -> rules.refundablePortions(order.numberOfLine(it)) > 0).toList();
    return unnamed.isEmpty()
        || areFeesRefundedByAmount()
        || contents.breakdown().lines().stream()
            .anyMatch(
                it -> it.grossPence() > 0 && it.line() != null && unnamed.contains(it.line()));
  }

  /**
   * Whether refunds give the customer's voucher, code or reward back. A voucher that has paid for
   * all dishes stays used, because the operator's statement still pays the restaurant for it.
   */
  boolean returnUses() {
    OrderContents contents = order.contents();
    boolean hasVoucher =
        contents.offers().isEmpty()
            ? order.placed().voucher() != null
            : contents.offers().stream().anyMatch(AppliedOffer::cameFromVoucher);
    boolean isFoodFree =
        contents.breakdown().lines().stream()
            .noneMatch(it -> it.line() != null && it.grossPence() > 0);
    return areAll() && !(hasVoucher && isFoodFree);
  }

  private boolean areFeesRefundedByAmount() {
    boolean hasUnnamedFee =
        order.contents().serviceFeePence() > 0
            || order.rules().refundablePortions(SaleParts.DELIVERY_FEE) > 0;
    return hasUnnamedFee && order.account().sold().totalPence() == 0;
  }
}
