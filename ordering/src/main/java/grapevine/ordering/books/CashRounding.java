package grapevine.ordering.books;

import grapevine.ordering.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How an order's cash is rounded.
 *
 * @param stepPence the smallest coin
 */
public record CashRounding(int stepPence) {
  /**
   * @param stepPence null if cash is not rounded
   */
  public static CashRounding to(@Nullable Integer stepPence) {
    return new CashRounding(Objects.requireNonNullElse(stepPence, 1));
  }

  public long inCoins(long pence) {
    return stepPence == 1 ? pence : Money.share(pence, 1, stepPence) * stepPence;
  }

  /** The transfers of one refund, with all that goes back in cash rounded once. */
  public List<Transfer> inCoins(List<Transfer> refund) {
    List<Transfer> rounded = new ArrayList<>();
    long cashPence = 0;
    for (Transfer transfer : refund) {
      if (transfer.method() == ReportedPaymentMethod.CASH) {
        long beforePence = inCoins(cashPence);
        cashPence -= transfer.pence();
        rounded.add(transfer.roundedTo(beforePence - inCoins(cashPence)));
      } else {
        rounded.add(transfer);
      }
    }
    return rounded;
  }

  /** What cash exceeds a price by, if no coin could make up for that. Else 0. */
  public long between(long cashPence, long pricePence) {
    return Math.abs(cashPence - pricePence) < stepPence ? cashPence - pricePence : 0;
  }
}
