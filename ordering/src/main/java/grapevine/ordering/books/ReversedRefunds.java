package grapevine.ordering.books;

import java.util.HashMap;
import java.util.Map;

/**
 * Lets refunds replace those that the same report from Stripe has reversed.
 *
 * <p>A report can move money from one refund to another. For example, a refund in Stripe's
 * dashboard can pay what is owed for a failed one. The journal lists the refunds that shrink first.
 * Those that follow take off the sale what the reversals have restored. Not thread-safe.
 */
final class ReversedRefunds {
  /**
   * The part of a refund that replaces reversed ones.
   *
   * @param offSale what that part takes off the sale. Its rest returns an overpayment
   */
  record Replacement(long pence, SaleParts offSale) {
    static final Replacement NONE = new Replacement(0, SaleParts.NONE);
  }

  /** How much of this report's reversed refunds is not replaced yet. */
  private long unreplacedPence;

  /** What the reversal of that amount has restored to the sale. Its rest is an overpayment. */
  private SaleParts restored = SaleParts.NONE;

  /**
   * For each refund, what its reversals have restored and it has not taken off again. This outlasts
   * the report, so that a debt that returns later lowers the price as it did at first.
   */
  private final Map<String, Long> restoredPenceByRefund = new HashMap<>();

  /**
   * @param pence how much of the reversed refund others can replace
   * @param restoredSale what its reversal has added to the sale
   */
  void add(String refundId, long pence, SaleParts restoredSale) {
    unreplacedPence += pence;
    restored = restored.plus(restoredSale);
    restoredPenceByRefund.merge(refundId, restoredSale.totalPence(), Long::sum);
  }

  /**
   * Lets a refund replace as much as it can. It first takes off the sale what it had taken off
   * before, then returns overpayments, and then takes off what the others had.
   */
  Replacement replaceWith(String refundId, long refundPence) {
    long pence = Math.min(refundPence, unreplacedPence);
    long ownPence = restoredPenceByRefund.getOrDefault(refundId, 0L);
    SaleParts offSale =
        restored.share(Math.min(pence, Math.max(ownPence, pence - overpaidPence())));
    unreplacedPence -= pence;
    restored = restored.minus(offSale);
    restoredPenceByRefund.put(refundId, Math.max(0, ownPence - offSale.totalPence()));
    return new Replacement(pence, offSale);
  }

  /** An automatic refund leaves the sale alone, so it replaces only refunds of overpayments. */
  void replaceWithAutomatic(long refundPence) {
    unreplacedPence -= Math.min(refundPence, overpaidPence());
  }

  /** What is not replaced by now stays reversed. */
  void endReport() {
    unreplacedPence = 0;
    restored = SaleParts.NONE;
  }

  private long overpaidPence() {
    return Math.max(0, unreplacedPence - restored.totalPence());
  }
}
