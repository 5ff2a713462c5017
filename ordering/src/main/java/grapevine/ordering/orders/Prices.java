package grapevine.ordering.orders;

import java.util.List;

/** The amounts that a quote and an order have in common. They are before any {@link AddedTax}. */
public interface Prices {
  List<QuotedLine> lines();

  long discountPence();

  long deliveryFeePence();

  long serviceFeePence();

  long tipPence();

  /** How many lines were there from the start. Only they have a share in the discount. */
  default int placedLineCount() {
    return lines().size();
  }

  /** Whether anything that is left is for adults only. */
  default boolean hasAdultsOnly() {
    for (QuotedLine line : lines()) {
      if (line.adultsOnly() != null && line.quantity() > 0) {
        return true;
      }
    }
    return false;
  }
}
