package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.payments.RefundedLine;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What can still be refunded of an order.
 *
 * @param overpaidPence the part that is owed because of a correction. A refund pays this first
 * @param journalItems the length of the order's {@link MoneyJournal}
 * @param deliveryPence what is left of the delivery fee; null if nothing is
 * @param tipPence what is left of the tip; null if nothing is
 * @param freeLines the dishes that discounts have paid in full, which a refund can still name
 */
@NullMarked
public record Refundable(
    long pence,
    long overpaidPence,
    List<RefundableLine> lines,
    int journalItems,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long deliveryPence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
        @Nullable Long tipPence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonView(FeatureLevel.Level13.class)
        List<RefundableLine> freeLines) {

  public Refundable {
    freeLines = Objects.requireNonNullElse(freeLines, List.of());
  }

  boolean isFree(RefundedLine asked) {
    return freeLines.stream().anyMatch(it -> it.line() == asked.line());
  }

  /** The price of the dishes and the delivery fee that are left. */
  long pricePence() {
    return lines.stream().mapToLong(it -> it.priceOf(it.quantity())).sum()
        + Objects.requireNonNullElse(deliveryPence, 0L);
  }

  /**
   * @param line as in {@link RefundedLine}
   */
  RefundableLine of(int line) {
    if (line == RefundedLine.DELIVERY_FEE.line() && deliveryPence != null) {
      return new RefundableLine(line, 1, deliveryPence);
    }
    return Stream.concat(lines.stream(), freeLines.stream())
        .filter(it -> it.line() == line)
        .findFirst()
        .orElse(new RefundableLine(line, 0, 0));
  }
}
