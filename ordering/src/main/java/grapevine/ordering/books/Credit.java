package grapevine.ordering.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a credit note says. Its amounts are positive, unless it reverses or moves an earlier one.
 *
 * @param number counts the order's credit notes from 1
 * @param pence what the customer gets back
 * @param lines empty for a refund by amount
 * @param sales what it takes off the receipt, by rate
 * @param reverses the number of the note that it reverses, in full or in part; else null
 * @param tipPence the part that was refunded as a tip, and not as the tip's share of an amount. It
 *     is negative if such a refund is withdrawn, and null if there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Credit(
    int number,
    long pence,
    List<Line> lines,
    List<Sale> sales,
    @Nullable Integer reverses,
    @Nullable Long tipPence) {

  /**
   * @param line as in {@link SaleParts.Part}
   */
  public record Line(int line, int quantity) {}

  public Credit {
    lines = List.copyOf(lines);
    sales = List.copyOf(sales);
  }

  /** A note that names no tip. */
  public Credit(
      int number, long pence, List<Line> lines, List<Sale> sales, @Nullable Integer reverses) {
    this(number, pence, lines, sales, reverses, null);
  }

  Credit withTip(long namedPence) {
    return new Credit(number, pence, lines, sales, reverses, namedPence == 0 ? null : namedPence);
  }

  long namedTipPence() {
    return tipPence == null ? 0 : tipPence;
  }
}
