package grapevine.ordering.books;

import java.util.List;

/**
 * The sums of an order's account, as API v1 shows them. None is negative.
 *
 * @param duePence what the customer still has to pay, before cash is rounded
 * @param collectedPence what was paid at the door or the counter, before refunds
 * @param payablePence what those payments should have been, before cash is rounded
 * @param overpaidPence what staff have to give back, in whole coins if that is cash
 * @param refundablePence what the customer has paid and not got back
 * @param refundingPence what the provider has yet to send back
 * @param owedPence what the restaurant has to repay because refunds were not paid
 * @param ways the payments, the oldest first, with what a refund can return of each
 */
public record Balance(
    long duePence,
    long dueInCashPence,
    long collectedPence,
    long payablePence,
    long overpaidPence,
    long refundablePence,
    long refundedPence,
    long refundingPence,
    long owedPence,
    List<Way> ways) {

  public static final Balance ZERO = new Balance(0, 0, 0, 0, 0, 0, 0, 0, 0, List.of());

  /** An amount that belongs to one method. */
  public record Way(ReportedPaymentMethod way, long pence) {}

  public Balance {
    ways = List.copyOf(ways);
  }

  /** What the customer has paid, less the refunds that have not failed. */
  public long netPaidPence() {
    return refundablePence + owedPence;
  }

  /** What a refund can return of the online payment. */
  public long refundableOnlinePence() {
    return ways.stream()
        .filter(it -> it.way == ReportedPaymentMethod.ONLINE)
        .mapToLong(Way::pence)
        .sum();
  }

  /** What a refund can return of the payments at the door or the counter. */
  public long refundableAtDoorPence() {
    return ways.stream().mapToLong(Way::pence).sum() - refundableOnlinePence();
  }

  /** The same without all that tells of refunds. */
  public Balance withoutRefunds() {
    return new Balance(
        duePence, dueInCashPence, collectedPence, collectedPence, 0, 0, 0, 0, 0, List.of());
  }
}
