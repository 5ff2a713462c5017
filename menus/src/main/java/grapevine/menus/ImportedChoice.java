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
 * @param soldOut true if the choice has run out; else null
 * @param kitchenName what the cooks call the choice
 * @param max how often the choice can be taken at most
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
    Part part,
    Rules rules,
    Boolean soldOut,
    String kitchenName,
    Integer max) {

  /**
   * How the choice is offered.
   *
   * @param preselected true if it is selected at first; else null
   * @param notWith the names of the variants that lack it
   * @param halfPrice null unless it can go on one half
   */
  @JsonInclude(Include.NON_EMPTY)
  public record Rules(Boolean preselected, List<String> notWith, HalfPrice halfPrice) {
    public static final Rules NONE = new Rules(null, List.of(), null);

    public Rules {
      preselected = Boolean.TRUE.equals(preselected) ? true : null;
    }

    Rules with(HalfPrice price) {
      return new Rules(preselected, notWith, price);
    }
  }

  /** What the choice adds on one half. */
  @JsonInclude(Include.NON_NULL)
  public record HalfPrice(int pricePence, Map<String, Integer> pricesByVariant) {}

  /**
   * A dish in a meal deal.
   *
   * @param dish its id in the file, or else its name
   * @param variant the name of its variant, or null
   */
  @JsonInclude(Include.NON_NULL)
  public record Part(String dish, String variant) {}

  public ImportedChoice {
    rules = Rules.NONE.equals(rules) ? null : rules;
    max = max == null || max <= 0 || max > ImportedOption.LINE_CHOICES_MAX ? null : max;
  }

  public ImportedChoice(
      String name,
      int pricePence,
      Boolean onMenu,
      List<String> diet,
      List<String> allergens,
      Integer collectionPricePence,
      Map<String, Integer> pricesByVariant,
      Part part) {
    this(
        name,
        pricePence,
        onMenu,
        diet,
        allergens,
        collectionPricePence,
        pricesByVariant,
        part,
        null,
        null,
        null,
        null);
  }

  public ImportedChoice(
      String name, int pricePence, Boolean onMenu, List<String> diet, List<String> allergens) {
    this(name, pricePence, onMenu, diet, allergens, null, null, null);
  }

  public ImportedChoice(String name, int pricePence) {
    this(name, pricePence, null, null, null);
  }

  public Rules rulesOrNone() {
    return rules == null ? Rules.NONE : rules;
  }

  public ImportedChoice with(Rules others) {
    return with(others, soldOut, kitchenName, max);
  }

  ImportedChoice preselectedIf(boolean isDefault) {
    return with(new Rules(isDefault, rulesOrNone().notWith, rulesOrNone().halfPrice));
  }

  ImportedChoice soldOutIf(boolean isSoldOut) {
    return with(rules, isSoldOut ? true : null, kitchenName, max);
  }

  public ImportedChoice withKitchenName(String other) {
    return with(rules, soldOut, other, max);
  }

  public ImportedChoice withMax(Integer times) {
    return with(rules, soldOut, kitchenName, times);
  }

  private ImportedChoice with(
      Rules others, Boolean isSoldOut, String newKitchenName, Integer times) {
    return new ImportedChoice(
        name,
        pricePence,
        onMenu,
        diet,
        allergens,
        collectionPricePence,
        pricesByVariant,
        part,
        others,
        isSoldOut,
        newKitchenName,
        times);
  }
}
