package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * A dish as read from an imported menu file. {@code allergens} is null if the file does not declare
 * them.
 */
public record MenuFileDish(
    String section,
    String name,
    long pricePence,
    List<String> diet,
    @JsonSetter(nulls = Nulls.SET) List<String> allergens,
    List<Option> options,
    Terms terms,
    String number,
    String kitchenName,
    BigDecimal taxPercent) {

  /** {@code kind} is VARIANTS, SHARED or empty. {@code free} is 0 if no choice is free. */
  public record Option(String name, String kind, List<Choice> choices, int free) {}

  /**
   * {@code diet} and {@code allergens} are null if the file does not declare them. {@code max} is 0
   * if the choice has no limit of its own.
   */
  public record Choice(
      String name,
      long pricePence,
      @JsonSetter(nulls = Nulls.SET) List<String> diet,
      @JsonSetter(nulls = Nulls.SET) List<String> allergens,
      Long collectionPricePence,
      Map<String, Long> pricesByVariant,
      int max) {}

  /** When, how and to whom the dish is sold. */
  public record Terms(
      String hours,
      List<String> services,
      Long collectionPricePence,
      boolean adultsOnly,
      String sectionHours,
      List<String> sectionServices) {}
}
