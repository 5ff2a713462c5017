package grapevine.ordering.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.TaxRate;
import org.jspecify.annotations.Nullable;

/**
 * A posting that says what was sold. Negative amounts take something off the sale.
 *
 * @param line as in {@link SaleParts.Part}
 * @param rate null if none is stated
 * @param grossPence what the customer pays for it, with its tax
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Sale(
    @Nullable Integer line, @Nullable TaxRate rate, boolean tip, long grossPence, long taxPence) {}
