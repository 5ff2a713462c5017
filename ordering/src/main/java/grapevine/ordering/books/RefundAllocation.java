package grapevine.ordering.books;

import static grapevine.ordering.books.ReportedPaymentMethod.CASH;
import static grapevine.ordering.books.ReportedPaymentMethod.ONLINE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Divides one refund between the payments that it returns. Not thread-safe. */
public final class RefundAllocation {
  private final List<Balance.Way> oldestFirst;
  private final long leftPence;
  private final @Nullable ReportedPaymentMethod method;
  private final CashRounding cash;
  // The online payment comes first, because the provider knows a refund by the id of its first
  // part.
  private final Map<ReportedPaymentMethod, Long> returned =
      new TreeMap<>(Comparator.reverseOrder());
  private long missingPence;

  /**
   * @param oldestFirst what can be returned of each payment
   * @param method how the money goes back; null for the way that it came
   * @param cash rounds the amounts. Pass no rounding for an amount that a person has named
   */
  public RefundAllocation(
      List<Balance.Way> oldestFirst, @Nullable ReportedPaymentMethod method, CashRounding cash) {
    this.oldestFirst =
        oldestFirst.stream().filter(it -> method != ONLINE || it.way() == ONLINE).toList();
    leftPence = oldestFirst.stream().mapToLong(Balance.Way::pence).sum();
    this.method = method;
    this.cash = cash;
  }

  /**
   * Takes one amount from the newest payments, and another from the oldest. The last refund returns
   * exactly what is left instead.
   *
   * @param roundingPence what the payments that are left exceed their price by
   */
  public RefundAllocation take(long fromNewest, long fromOldest, long roundingPence) {
    if (fromNewest + fromOldest == leftPence - roundingPence) {
      takeFrom(oldestFirst, leftPence, CashRounding.to(null));
    } else {
      List<Balance.Way> newestFirst = new ArrayList<>(oldestFirst);
      Collections.reverse(newestFirst);
      takeFrom(newestFirst, fromNewest, cash);
      takeFrom(oldestFirst, fromOldest, cash);
    }
    return this;
  }

  public List<Transfer> transfers() {
    List<Transfer> transfers = new ArrayList<>();
    returned.forEach(
        (payment, pence) -> transfers.add(Transfer.returning(payment, methodFor(payment), pence)));
    return transfers;
  }

  public long pence() {
    return -Transfer.sum(transfers());
  }

  /** The most that can go back by this method. */
  public long availablePence() {
    return oldestFirst.stream().mapToLong(Balance.Way::pence).sum();
  }

  /** Whether the payments have had enough left. */
  public boolean isComplete() {
    return missingPence == 0;
  }

  /** Begins with the payments that came in the way that the money goes back. */
  private void takeFrom(List<Balance.Way> ways, long pence, CashRounding coins) {
    long rest = pence;
    for (Balance.Way way :
        ways.stream().sorted(Comparator.comparing(it -> it.way() != method)).toList()) {
      long left = way.pence() - returned.getOrDefault(way.way(), 0L);
      long wanted = methodFor(way.way()) == CASH ? coins.inCoins(rest) : rest;
      long taken = Math.min(left, wanted);
      if (taken > 0) {
        returned.merge(way.way(), taken, Long::sum);
      }
      // What a payment in cash has lost by rounding is not taken from another payment.
      boolean isDone =
          taken == wanted || (way.way() == CASH && taken > 0 && coins.between(taken, rest) != 0);
      rest = isDone ? 0 : rest - taken;
    }
    missingPence += rest;
  }

  private ReportedPaymentMethod methodFor(ReportedPaymentMethod payment) {
    return method == null ? payment : method;
  }
}
