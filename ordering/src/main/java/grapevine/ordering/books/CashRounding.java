package grapevine.ordering.books;

import grapevine.ordering.Money;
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

  /** What cash exceeds a price by, if no coin could make up for that. Else 0. */
  public long between(long cashPence, long pricePence) {
    return Math.abs(cashPence - pricePence) < stepPence ? cashPence - pricePence : 0;
  }
}
