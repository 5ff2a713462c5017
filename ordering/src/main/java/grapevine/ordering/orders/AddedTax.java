package grapevine.ordering.orders;

import grapevine.ordering.TaxAmount;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The taxes that are added to the prices of an order, as API v1 shows them. */
@NullMarked
public record AddedTax(long pence, List<TaxAmount> taxes) {
  public AddedTax {
    taxes = List.copyOf(taxes);
  }

  /** Null if the prices include tax. */
  public static @Nullable AddedTax of(@Nullable PriceBreakdown breakdown) {
    if (breakdown == null || !breakdown.taxAdded()) {
      return null;
    }
    return new AddedTax(
        breakdown.taxPence(),
        TaxAmount.sums(breakdown.lines().stream().flatMap(line -> line.taxes().stream())));
  }
}
