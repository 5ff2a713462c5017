package grapevine.ordering.takings;

import grapevine.ordering.books.Entry;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Sale;
import grapevine.ordering.books.Transfer;
import org.jspecify.annotations.NullMarked;

/**
 * The food and the service fee of one order that are no longer sold, but are shared as if they
 * were. Stripe has paid the restaurant for them, and only its staff say that they have given the
 * money back, so the operator keeps its share. Not thread-safe.
 */
@NullMarked
final class KeptShares {
  /** The two parts of a sale of which the operator can have a share. */
  record Amounts(long foodPence, long serviceFeePence) {
    static final Amounts ZERO = new Amounts(0, 0);

    Amounts plus(Amounts other) {
      return new Amounts(foodPence + other.foodPence, serviceFeePence + other.serviceFeePence);
    }
  }

  /**
   * What the books count as returned of the online payment, although Stripe has not returned it.
   * Negative while Stripe has returned more than a manager has explained.
   */
  private long unreturnedPence;

  /** The part of that whose refund has failed at Stripe, which staff cannot make up. */
  private long failedPence;

  private Amounts sold = Amounts.ZERO;
  private Amounts mostSold = Amounts.ZERO;
  private Amounts kept = Amounts.ZERO;

  /** What is sold, and what is shared as if it was. */
  Amounts shared() {
    return sold.plus(kept);
  }

  /**
   * @param isFailure whether the entry is about a refund that has failed at Stripe
   * @param soldAfter what is sold after the entry
   */
  void post(Entry entry, boolean isFailure, Amounts soldAfter) {
    Amounts sharedBefore = shared();
    long withheldBefore = withheldPence();
    postTransfers(entry, isFailure);
    sold = soldAfter;
    mostSold =
        new Amounts(
            Math.max(mostSold.foodPence, sold.foodPence),
            Math.max(mostSold.serviceFeePence, sold.serviceFeePence));
    dropWhatIsSettled();
    long morePence = withheldPence() - withheldBefore;
    if (morePence > 0) {
      // More than the entry takes off the sale is an overpayment, which an earlier one has caused.
      long offSalePence = -entry.sales().stream().mapToLong(Sale::grossPence).sum();
      keep(morePence, morePence > offSalePence ? mostSold : sharedBefore);
    }
  }

  private void postTransfers(Entry entry, boolean isFailure) {
    long changePence = 0;
    for (Transfer transfer : entry.transfers()) {
      if (transfer.payment() == ReportedPaymentMethod.ONLINE
          && transfer.method() != ReportedPaymentMethod.ONLINE) {
        changePence -= transfer.settledPence();
      }
    }
    unreturnedPence += changePence;
    if (changePence < 0 || isFailure) {
      failedPence = Math.max(0, failedPence + changePence);
    }
  }

  /** What only the restaurant's staff say that they have returned of the online payment. */
  private long withheldPence() {
    return Math.max(0, unreturnedPence - failedPence);
  }

  /** What is sold again is not shared twice, and neither is what Stripe has returned after all. */
  private void dropWhatIsSettled() {
    long feePence = Math.min(kept.serviceFeePence, mostSold.serviceFeePence - sold.serviceFeePence);
    long foodPence = Math.min(kept.foodPence, mostSold.foodPence - sold.foodPence);
    kept = feeFirst(withheldPence(), foodPence, feePence);
  }

  /** Keeps this much more, but shares no more than {@code limit} in all. */
  private void keep(long pence, Amounts limit) {
    Amounts shared = shared();
    long feePence = Math.max(0, limit.serviceFeePence - shared.serviceFeePence);
    kept = kept.plus(feeFirst(pence, Math.max(0, limit.foodPence - shared.foodPence), feePence));
  }

  private static Amounts feeFirst(long pence, long foodMaxPence, long feeMaxPence) {
    long feePence = Math.min(pence, feeMaxPence);
    return new Amounts(Math.min(pence - feePence, foodMaxPence), feePence);
  }
}
