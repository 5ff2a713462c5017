package grapevine.ordering.books;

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

  /** How much of this update's reversed refunds is not replaced yet. */
  private long unreplacedPence;

  /** What their reversals have restored to the sale, and no replacement has taken off yet. */
  private SaleParts restored = SaleParts.NONE;

  /**
   * For each refund, what its reversals have restored beyond its new amount. This outlasts the
   * update, so that a debt that returns later lowers the price by as much as at first.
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
        restored.share(Math.min(pence, Math.max(ownPence, pence - unreplacedOverpaymentsPence())));
    unreplacedPence -= pence;
    restored = restored.minus(offSale);
    restoredPenceByRefund.put(refundId, Math.max(0, ownPence - refundPence));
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
