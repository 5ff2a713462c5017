package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import grapevine.ordering.Bounds;
import grapevine.ordering.Money;
import grapevine.ordering.Tax;
import grapevine.ordering.TaxRate;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The prices that a device has charged for a basket, perhaps from an old menu.
 *
 * @param lines one for each line of the basket
 * @param cashStepPence to what the device has rounded cash; 1 if it has not
 * @param taxAdded true if the device has added the taxes that are listed here. Otherwise the prices
 *     include the menu's rates
 * @param deliveryTaxes empty if the fee follows the food, like {@code serviceTaxes}
 */
@NullMarked
public record ChargedPrices(
    List<Line> lines,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    int cashStepPence,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean taxAdded,
    List<Tax> deliveryTaxes,
    List<Tax> serviceTaxes) {

  /**
   * @param choices their labels. They and the name are kept only if the menu no longer has them
   * @param taxes those on what the parts leave of the price
   */
  public record Line(
      String name, List<String> choices, long unitPricePence, List<Tax> taxes, List<Part> parts) {
    public Line {
      Bounds.required("name", name, Bounds.NOTE_CHARS);
      choices = Bounds.texts("choices", choices, Bounds.CHOICES, Bounds.TEXT_CHARS);
      Bounds.pence("unitPricePence", unitPricePence);
      taxes = checked(taxes);
      parts = Bounds.list("parts", parts, Bounds.CHOICES);
      if (parts.stream().mapToLong(Part::unitPence).sum() > unitPricePence) {
        throw new IllegalArgumentException("parts must not exceed unitPricePence");
      }
    }
  }

  /**
   * A share of a portion's price that has taxes of its own.
   *
   * @param itemId that of a dish in a meal deal; null for an option
   */
  public record Part(String name, @Nullable String itemId, long unitPence, List<Tax> taxes) {
    public Part {
      Bounds.required("name", name, Bounds.TEXT_CHARS);
      Bounds.optional("itemId", itemId, Bounds.ID_CHARS);
      Bounds.pence("unitPence", unitPence);
      taxes = checked(taxes);
    }
  }

  public ChargedPrices {
    lines = Bounds.list("lines", lines, Bounds.LINES);
    Bounds.pence("discountPence", discountPence);
    Bounds.pence("deliveryFeePence", deliveryFeePence);
    Bounds.pence("serviceFeePence", serviceFeePence);
    Bounds.number("cashStepPence", cashStepPence, 1, Integer.MAX_VALUE);
    deliveryTaxes = checked(deliveryTaxes);
    serviceTaxes = checked(serviceTaxes);
    boolean hasTaxes =
        !deliveryTaxes.isEmpty()
            || !serviceTaxes.isEmpty()
            || lines.stream().anyMatch(line -> !line.taxes.isEmpty() || !line.parts.isEmpty());
    if (hasTaxes && !taxAdded) {
      throw new IllegalArgumentException("taxes and parts need taxAdded");
    }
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

  /** Without added tax. */
  public long totalPence(QuoteRequest basket) {
    return Money.sum(subtotalPence(basket), deliveryFeePence, serviceFeePence, basket.tipPence())
        - discountPence;
  }

  private static List<Tax> checked(List<Tax> taxes) {
    TaxRate rate = TaxRate.of(taxes);
    return rate == null ? List.of() : rate.taxes();
  }
}
