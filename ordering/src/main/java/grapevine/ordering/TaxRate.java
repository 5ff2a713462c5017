package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * An exact tax rate from 0 to 100 percent, with at most two decimals. In JSON a rate is a number of
 * percent, such as 13.5. A whole rate is written as an integer, which is all that level 6 reads.
 */
public record TaxRate(int basisPoints) implements Comparable<TaxRate> {
  private static final int PER_PERCENT = 100;
  private static final int WHOLE = 100 * PER_PERCENT;

  @JsonCreator(mode = JsonCreator.Mode.DISABLED)
  public TaxRate {
    Bounds.number("percent", basisPoints, 0, WHOLE);
  }

  public static TaxRate ofPercent(int percent) {
    return new TaxRate(Math.multiplyExact(percent, PER_PERCENT));
  }

  /** Empty if the number is out of range, or has more than two decimals. */
  public static Optional<TaxRate> ofPercent(BigDecimal percent) {
    boolean isRate =
        percent.signum() >= 0
            && percent.compareTo(BigDecimal.valueOf(100)) <= 0
            && percent.stripTrailingZeros().scale() <= 2;
    return isRate
        ? Optional.of(new TaxRate(percent.stripTrailingZeros().movePointRight(2).intValueExact()))
        : Optional.empty();
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static TaxRate ofJson(BigDecimal percent) {
    return ofPercent(percent)
        .orElseThrow(() -> new IllegalArgumentException("not a tax rate: " + percent));
  }

  /** The rate without trailing zeros, such as 20 or 13.5. */
  @JsonValue
  public Number percent() {
    if (isWhole()) {
      return basisPoints / PER_PERCENT;
    }
    return BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros();
  }

  public boolean isWhole() {
    return basisPoints % PER_PERCENT == 0;
  }

  /** The tax that a price includes, to the nearest penny. */
  public long taxIn(long grossPence) {
    return Money.share(grossPence, basisPoints, WHOLE + basisPoints);
  }

  @Override
  public int compareTo(TaxRate other) {
    return Integer.compare(basisPoints, other.basisPoints);
  }

  /** As people read it, such as 13.5%. */
  @Override
  public String toString() {
    return percent() + "%";
  }
}
