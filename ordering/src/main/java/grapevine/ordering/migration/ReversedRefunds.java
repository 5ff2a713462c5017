package grapevine.ordering.migration;

import grapevine.ordering.books.SaleParts;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets refunds replace those that the same update has reversed.
 *
 * <p>The update that records a report from Stripe can move money from one refund to another. For
 * example, a refund in Stripe's dashboard can pay what is owed for a failed one. The journal lists
 * the refunds that shrink first. Those that follow take off the sale what the reversals have
 * restored. Not thread-safe.
 */
final class ReversedRefunds {
  /**
   * The part of a refund that replaces reversed ones.
   *
   * @param offSale what that part takes off the sale. The rest of {@code pence} returns an
   *     overpayment
   */
  record Replacement(long pence, SaleParts offSale) {
    static final Replacement NONE = new Replacement(0, SaleParts.NONE);
  }

  /**
   * How much a refund that has shrunk takes off the sale if it grows again. The claim ends when the
   * refund is back at its full amount.
   *
   * @param fullAmountPence the largest amount that it had, without what went beyond the payments
   */
  private record Claim(long fullAmountPence, long offSalePence) {
    static final Claim NONE = new Claim(0, 0);
  }

  /** How much of this update's reversed refunds is not replaced yet. */
  private long unreplacedPence;

  /** What their reversals have restored to the sale, and no replacement has taken off yet. */
  private SaleParts restored = SaleParts.NONE;

  /**
   * By refund id. They are kept across updates, because a failed refund's debt can shrink in one
   * report and grow again in a later one.
   */
  private final Map<String, Claim> claims = new HashMap<>();

  /**
   * @param pence how much of the reversed refund others can replace
   * @param restoredSale what its reversal has added to the sale
   */
  void add(String refundId, long pence, SaleParts restoredSale) {
    unreplacedPence += pence;
    restored = restored.plus(restoredSale);
    Claim claim = claims.getOrDefault(refundId, Claim.NONE);
    claims.put(
        refundId,
        new Claim(
            Math.max(claim.fullAmountPence, pence),
            claim.offSalePence + restoredSale.totalPence()));
  }

  /**
   * Lets a refund replace as much as it can. It first takes off the sale what it had taken off
   * before, then returns overpayments, and then takes off what the others had.
   */
  Replacement replaceWith(String refundId, long refundPence) {
    long pence = Math.min(refundPence, unreplacedPence);
    Claim claim = claims.getOrDefault(refundId, Claim.NONE);
    SaleParts offSale =
        restored.share(
            Math.min(pence, Math.max(claim.offSalePence, pence - unreplacedOverpaymentsPence())));
    unreplacedPence -= pence;
    restored = restored.minus(offSale);
    long stillClaimedPence = Math.max(0, claim.offSalePence - offSale.totalPence());
    claims.put(
        refundId,
        refundPence >= claim.fullAmountPence
            ? Claim.NONE
            : new Claim(claim.fullAmountPence, stillClaimedPence));
    return new Replacement(pence, offSale);
  }

  /** An automatic refund leaves the sale alone, so it replaces only refunds of overpayments. */
  void replaceWithAutomatic(long refundPence) {
    unreplacedPence -= Math.min(refundPence, unreplacedOverpaymentsPence());
  }

  /** What is not replaced by now stays reversed. */
  void endUpdate() {
    unreplacedPence = 0;
    restored = SaleParts.NONE;
  }

  private long unreplacedOverpaymentsPence() {
    return Math.max(0, unreplacedPence - restored.totalPence());
  }
}
