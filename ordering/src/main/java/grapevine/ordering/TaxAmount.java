package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one {@link Tax} adds to prices.
 *
 * @param netPence the prices on which it is calculated, after discounts
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaxAmount(@Nullable String name, TaxRate percent, long netPence, long taxPence) {
  public static TaxAmount of(Tax tax, long netPence, long taxPence) {
    return new TaxAmount(tax.name(), tax.percent(), netPence, taxPence);
  }

  /** One sum for each tax, sorted by name, without those that are zero. */
  public static List<TaxAmount> sums(Stream<TaxAmount> amounts) {
    Map<Tax, TaxAmount> sums = new TreeMap<>();
    amounts.forEach(amount -> sums.merge(amount.tax(), amount, TaxAmount::plus));
    return sums.values().stream().filter(it -> it.netPence != 0 || it.taxPence != 0).toList();
  }

  public static long totalPence(List<TaxAmount> amounts) {
    long total = 0;
    for (TaxAmount amount : amounts) {
      total += amount.taxPence;
    }
    return total;
  }

  /** The rate of a price to which these taxes were added; {@code included} if there are none. */
  public static @Nullable TaxRate rateOf(List<TaxAmount> added, @Nullable TaxRate included) {
    return added.isEmpty() ? included : TaxRate.of(added.stream().map(TaxAmount::tax).toList());
  }

  public Tax tax() {
    return new Tax(name, percent);
  }

  public TaxAmount times(int sign) {
    return new TaxAmount(name, percent, sign * netPence, sign * taxPence);
  }

  private TaxAmount plus(TaxAmount other) {
    return new TaxAmount(name, percent, netPence + other.netPence, taxPence + other.taxPence);
  }
}
