package grapevine.ordering.orders;

import java.util.List;

/** The amounts that a quote and an order have in common. All amounts include tax. */
public interface Prices {
  List<QuotedLine> lines();

  long discountPence();

  long deliveryFeePence();

  long serviceFeePence();

  long tipPence();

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
