package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One choice within an option. Its id is unique within the dish, so a basket can name choices
 * without their options. Its price is added to the dish's price.
 *
 * @param diet the diets that the choice suits; null if not stated
 * @param allergens what the choice adds to the dish's allergens; null if not stated
 * @param onMenu false if the choice cannot be had at the moment; else null, and not written
 * @param fullPrice what the dish costs as this variant; null if the choice is not a variant
 * @param pricesByVariant the prices that replace {@code pricePence}, by the variant's name
 * @param dish the dish of the menu that this choice of a meal deal stands for; else null
 * @param soldOut null while the choice is in stock. It is read from a register of its own, so edits
 *     of dishes and groups do not store it
 * @param rules null if there are none
 * @param kitchenName what the cooks call the choice; null if they use its name
 * @param max how often the choice can be taken at most; null if only its option limits that
 */
@NullMarked
public record MenuChoice(
    String id,
    String name,
    long pricePence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> diet,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> allergens,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean onMenu,
    @JsonInclude(JsonInclude.Include.NON_NULL) Menu.@Nullable FullPrice fullPrice,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> pricesByVariant,
    @JsonInclude(JsonInclude.Include.NON_NULL) Menu.@Nullable DishReference dish,
    @JsonInclude(JsonInclude.Include.NON_NULL) Menu.@Nullable SoldOut soldOut,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ChoiceRules rules,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String kitchenName,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer max) {
  public MenuChoice {
    Bounds.required("id", id, Bounds.ID_CHARS);
    Bounds.required("name", name, Bounds.NAME_CHARS);
    Bounds.pence("pricePence", pricePence);
    diet = diet == null ? null : Bounds.list("diet", diet, Bounds.DISH_WORDS);
    allergens = allergens == null ? null : Bounds.list("allergens", allergens, Bounds.DISH_WORDS);
    onMenu = Boolean.FALSE.equals(onMenu) ? false : null;
    pricesByVariant = Variants.checkedPrices(pricesByVariant);
    rules = ChoiceRules.NONE.equals(rules) ? null : rules;
    Bounds.optional("kitchenName", kitchenName, Bounds.NAME_CHARS);
    max = countOrNull("max", max);
  }

  /** A choice without rules, a kitchen name and a limit. */
  public MenuChoice(
      String id,
      String name,
      long pricePence,
      @Nullable List<String> diet,
      @Nullable List<String> allergens,
      @Nullable Boolean onMenu,
      Menu.@Nullable FullPrice fullPrice,
      Map<String, Long> pricesByVariant,
      Menu.@Nullable DishReference dish,
      Menu.@Nullable SoldOut soldOut) {
    this(
        id,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        fullPrice,
        pricesByVariant,
        dish,
        soldOut,
        null,
        null,
        null);
  }

  /** A choice that has one price and stands for no other dish. */
  public MenuChoice(
      String id,
      String name,
      long pricePence,
      @Nullable List<String> diet,
      @Nullable List<String> allergens,
      @Nullable Boolean onMenu) {
    this(id, name, pricePence, diet, allergens, onMenu, null, Map.of(), null, null);
  }

  /** A choice of which only the price is known. */
  public MenuChoice(String id, String name, long pricePence) {
    this(id, name, pricePence, null, null, null);
  }

  /** What the choice costs with this variant. Case and accents in the name do not matter. */
  public long priceWith(@Nullable String variantName) {
    return Variants.price(pricesByVariant, variantName, pricePence);
  }

  MenuChoice pricedFor(String variantName) {
    MenuChoice priced = withPrice(priceWith(variantName));
    return rules == null ? priced : priced.withRules(rules.pricedFor(variantName));
  }

  /** The id of the dish that customers get half of; null for any other choice. */
  public @Nullable String halfOf() {
    return rules == null ? null : rules.halfOf();
  }

  boolean isForAllVariants() {
    return rules == null || rules.notWith().isEmpty();
  }

  /** Whether the choice adds to the price of its dish, at least with some variant. */
  public boolean hasPrice() {
    return pricePence > 0
        || pricesByVariant.values().stream().anyMatch(pence -> pence > 0)
        || (rules != null && rules.halfPrice() != null);
  }

  MenuChoice backOnMenu() {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diet,
        allergens,
        null,
        fullPrice,
        pricesByVariant,
        dish,
        soldOut,
        rules,
        kitchenName,
        max);
  }

  MenuChoice withName(String other) {
    return new MenuChoice(
        id,
        other,
        pricePence,
        diet,
        allergens,
        onMenu,
        fullPrice,
        pricesByVariant,
        dish,
        soldOut,
        rules,
        kitchenName,
        max);
  }

  public MenuChoice withPrice(long pence) {
    return pence == pricePence
        ? this
        : new MenuChoice(
            id,
            name,
            pence,
            diet,
            allergens,
            onMenu,
            fullPrice,
            pricesByVariant,
            dish,
            soldOut,
            rules,
            kitchenName,
            max);
  }

  public MenuChoice withClaims(@Nullable List<String> diets, @Nullable List<String> contained) {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diets,
        contained,
        onMenu,
        fullPrice,
        pricesByVariant,
        dish,
        soldOut,
        rules,
        kitchenName,
        max);
  }

  public MenuChoice withFullPrice(Menu.@Nullable FullPrice price) {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        price,
        pricesByVariant,
        dish,
        soldOut,
        rules,
        kitchenName,
        max);
  }

  public MenuChoice withPricesByVariant(Map<String, Long> prices) {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        fullPrice,
        prices,
        dish,
        soldOut,
        rules,
        kitchenName,
        max);
  }

  public MenuChoice withDish(Menu.@Nullable DishReference named) {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        fullPrice,
        pricesByVariant,
        named,
        soldOut,
        rules,
        kitchenName,
        max);
  }

  public MenuChoice withSoldOut(Menu.@Nullable SoldOut state) {
    return Objects.equals(state, soldOut)
        ? this
        : new MenuChoice(
            id,
            name,
            pricePence,
            diet,
            allergens,
            onMenu,
            fullPrice,
            pricesByVariant,
            dish,
            state,
            rules,
            kitchenName,
            max);
  }

  public MenuChoice withRules(@Nullable ChoiceRules others) {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        fullPrice,
        pricesByVariant,
        dish,
        soldOut,
        others,
        kitchenName,
        max);
  }

  public MenuChoice withKitchenName(@Nullable String other) {
    return Objects.equals(other, kitchenName)
        ? this
        : new MenuChoice(
            id,
            name,
            pricePence,
            diet,
            allergens,
            onMenu,
            fullPrice,
            pricesByVariant,
            dish,
            soldOut,
            rules,
            other,
            max);
  }

  public MenuChoice withMax(@Nullable Integer times) {
    return new MenuChoice(
        id,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        fullPrice,
        pricesByVariant,
        dish,
        soldOut,
        rules,
        kitchenName,
        times);
  }

  /** A number of choices that fits into a basket line. 0 is not stored. */
  static @Nullable Integer countOrNull(String field, @Nullable Integer count) {
    if (count != null && (count < 0 || count > Bounds.CHOICES)) {
      throw new IllegalArgumentException(field + " must be from 0 to " + Bounds.CHOICES);
    }
    return count == null || count == 0 ? null : count;
  }

  boolean isOnMenu() {
    return onMenu == null;
  }
}
