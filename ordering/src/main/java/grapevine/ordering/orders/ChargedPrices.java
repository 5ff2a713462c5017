package grapevine.ordering.orders;

import grapevine.ordering.Bounds;
import grapevine.ordering.Money;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The prices that a device has charged for a basket, perhaps from an old menu.
 *
 * @param lines one for each line of the basket
 * @param cashStepPence to what the device has rounded cash; 1 if it has not
 */
@NullMarked
public record ChargedPrices(
    List<Line> lines,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    int cashStepPence) {

  /**
   * @param choices their labels. They and the name are kept only if the menu no longer has them
   */
  public record Line(String name, List<String> choices, long unitPricePence) {
    public Line {
      Bounds.required("name", name, Bounds.NOTE_CHARS);
      choices = Bounds.texts("choices", choices, Bounds.CHOICES, Bounds.TEXT_CHARS);
      Bounds.pence("unitPricePence", unitPricePence);
    }
  }

  public ChargedPrices {
    lines = Bounds.list("lines", lines, Bounds.LINES);
    Bounds.pence("discountPence", discountPence);
    Bounds.pence("deliveryFeePence", deliveryFeePence);
    Bounds.pence("serviceFeePence", serviceFeePence);
    Bounds.number("cashStepPence", cashStepPence, 1, Integer.MAX_VALUE);
  }

  /** Throws an {@link IllegalArgumentException} unless these can be the prices of the basket. */
  public void requireFor(QuoteRequest basket) {
    if (lines.isEmpty() || lines.size() != basket.lines().size()) {
      throw new IllegalArgumentException("charged must have one line for each line of the order");
    }
    basket.lines().forEach(line -> Bounds.number("quantity", line.quantity(), 1, Bounds.QUANTITY));
    if (discountPence > subtotalPence(basket) + deliveryFeePence) {
      throw new IllegalArgumentException(
          "discountPence must not exceed the dishes and the delivery fee");
    }
  }

  long subtotalPence(QuoteRequest basket) {
    return IntStream.range(0, lines.size())
        .mapToLong(i -> Money.times(lines.get(i).unitPricePence, basket.lines().get(i).quantity()))
        .sum();
  }

  public long totalPence(QuoteRequest basket) {
    return Money.sum(subtotalPence(basket), deliveryFeePence, serviceFeePence, basket.tipPence())
        - discountPence;
  }
}
