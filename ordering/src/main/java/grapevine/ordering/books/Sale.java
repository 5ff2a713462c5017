package grapevine.ordering.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.TaxRate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A posting that says what was sold. Negative amounts take something off the sale.
 *
 * @param line as in {@link SaleParts.Part}
 * @param rate null if none is stated
 * @param grossPence what the customer pays for it, with its tax
 * @param taxes those that were added to its price; {@code rate} and {@code taxPence} are their sums
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Sale(
    @Nullable Integer line,
    @Nullable TaxRate rate,
    boolean tip,
    long grossPence,
    long taxPence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaxAmount> taxes) {
  public Sale {
    taxes = taxes == null ? List.of() : List.copyOf(taxes);
  }

  Sale negated() {
    List<TaxAmount> back = taxes.stream().map(tax -> tax.times(-1)).toList();
    return new Sale(line, rate, tip, -grossPence, -taxPence, back);
  }
}
