package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Map;

/**
 * One choice of an imported dish option. Every field after the price is null if the file does not
 * state it.
 *
 * @param pricePence what the choice adds to the dish's price
 * @param allergens all those of a variant; for another choice, those that it adds
 * @param collectionPricePence the full price of a variant when it is collected
 * @param pricesByVariant what the choice adds instead with the variants of these names
 * @param part the dish that this choice of a meal deal stands for
 */
@JsonInclude(Include.NON_NULL)
public record ImportedChoice(
    String name,
    int pricePence,
    Boolean onMenu,
    List<String> diet,
    List<String> allergens,
    Integer collectionPricePence,
    Map<String, Integer> pricesByVariant,
    Part part) {

  /**
   * A dish in a meal deal.
   *
   * @param dish its id in the file, or else its name
   * @param variant the name of its variant, or null
   */
  @JsonInclude(Include.NON_NULL)
  public record Part(String dish, String variant) {}

  public ImportedChoice(
      String name, int pricePence, Boolean onMenu, List<String> diet, List<String> allergens) {
    this(name, pricePence, onMenu, diet, allergens, null, null, null);
  }

  public ImportedChoice(String name, int pricePence) {
    this(name, pricePence, null, null, null);
  }
}
