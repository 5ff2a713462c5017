package grapevine.ordering.migration;

import grapevine.ordering.books.CashRounding;
import grapevine.ordering.books.Entry.Cause;
import grapevine.ordering.books.Transfer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * {@link ReleasedRefundRules} for a payment record that was opened below feature level 12. These
 * rules must not change either.
 */
@NullMarked
final class ReleasedPostingRules extends ReleasedRefundRules {
  ReleasedPostingRules(
      Cause cause, Goods placed, CashRounding cash, long heldPence, boolean netsTax) {
    super(cause, placed, cash, heldPence, netsTax);
  }

  /** Also after a switch to the door, a refund first returns only what is overpaid. */
  @Override
  protected long returnedFirstPence(long overpaidPence, long uncountedPence) {
    return Math.max(overpaidPence, 0);
  }

  /** No refund replaces a reversed one, and a refund by line always sells its dishes again. */
  @Override
  protected void reverseChangedRefund(Cause cause, Transfer reversal, boolean isOwed) {
    long restoredSalePence =
        Math.min(reversal.pence(), offSalePence(cause)) - beyondPaymentsPence();
    reverse(cause, reversal, restoredSalePence, false);
  }

  /** Only an automatic refund keeps its purpose, unless it has grown and may exceed the surplus. */
  @Override
  protected void repostChangedRefund(
      Cause cause, Transfer before, Transfer now, boolean isAutomatic) {
    // A refund's amount is negative.
    boolean hasGrown = now.pence() < before.pence();
    postRefund(cause, List.of(now), List.of(), isAutomatic && !hasGrown);
  }
}
