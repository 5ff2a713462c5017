package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.Money;
import grapevine.ordering.restaurants.DietaryInfo;
import java.util.List;

/**
 * A basket line with its price. An order keeps its priced lines, even if the menu changes later.
 * The unit price includes the chosen options, which are given by name.
 *
 * @param diet the diets that the dish suits with these choices; null from a cluster of feature
 *     level 1
 * @param allergens those of the dish and the choices; null if they are not all stated
 * @param note the customer's note for this dish; null, and then not written, if there is none
 * @param ordered how many were ordered, if the kitchen has taken some off; else null, and not
 *     written
 * @param heading the dish's heading, if another dish of the menu has the same name; else null, and
 *     not written
 * @param variant the name of the chosen variant, which is among the choices too; else null
 * @param knownAllergens what is known although {@code allergens} is null; null if nothing is known
 */
public record QuotedLine(
    String itemId,
    String name,
    int quantity,
    long unitPricePence,
    long linePence,
    List<String> choices,
    @JsonView(FeatureLevel.Fifth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        List<String> diet,
    @JsonView(FeatureLevel.Fifth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        List<String> allergens,
    @JsonView(FeatureLevel.Fifth.class) @JsonInclude(JsonInclude.Include.NON_NULL) String note,
    @JsonView(FeatureLevel.Fifth.class) @JsonInclude(JsonInclude.Include.NON_NULL) Integer ordered,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL) String heading,
    @JsonView(FeatureLevel.Seventh.class) @JsonInclude(JsonInclude.Include.NON_NULL) String variant,
    @JsonView(FeatureLevel.Seventh.class) @JsonInclude(JsonInclude.Include.NON_NULL) DietaryInfo.Allergens knownAllergens) {

  public QuotedLine {
    choices = Bounds.list("choices", choices, Bounds.CHOICES);
    diet = diet == null ? null : List.copyOf(diet);
    allergens = allergens == null ? null : List.copyOf(allergens);
  }

  /** A line with only the fields that feature level 6 has. */
  public QuotedLine(
      String itemId,
      String name,
      int quantity,
      long unitPricePence,
      long linePence,
      List<String> choices,
      List<String> diet,
      List<String> allergens,
      String note,
      Integer ordered,
      String heading) {
    this(itemId, name, quantity, unitPricePence, linePence, choices, diet, allergens, note, ordered,
        heading, null, null);
  }

  /** A line without diets and allergens. */
  public QuotedLine(
      String itemId,
      String name,
      int quantity,
      long unitPricePence,
      long linePence,
      List<String> choices) {
    this(itemId, name, quantity, unitPricePence, linePence, choices, null, null, null, null, null);
  }

  /** The line when only so many are left. The line that was ordered stays as it is. */
  QuotedLine withLeft(int left) {
    int first = ordered == null ? quantity : ordered;
    return left >= quantity ? this : with(left, Money.times(unitPricePence, left), note, first);
  }

  QuotedLine withoutNote() {
    return note == null ? this : with(quantity, linePence, null, ordered);
  }

  private QuotedLine with(int count, long pence, String text, Integer first) {
    return new QuotedLine(
        itemId, name, count, unitPricePence, pence, choices, diet, allergens, text, first, heading,
        variant, knownAllergens);
  }

  int level() {
    if (variant != null || knownAllergens != null) {
      return FeatureLevel.SEVENTH;
    }
    if (heading != null) {
      return FeatureLevel.SIXTH;
    }
    boolean isFirst = note == null && diet == null && allergens == null;
    return isFirst ? FeatureLevel.FIRST : FeatureLevel.ABOVE_FIRST;
  }
}
