package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import java.util.List;

/**
 * The details of a dish that are always edited together, so its name and price never come from two
 * different edits. A dish's availability is changed by a separate update.
 *
 * <p>The fields from {@code description} on are missing in old data.
 *
 * <p>The price of a dish with {@link Variants} is derived from their full prices. Its allergens are
 * contained in every variant, and its diets apply to the sizes that state none.
 *
 * @param description null if there is none
 * @param allergensStated true if somebody has stated that the dish has no allergens. Allergens in
 *     the list are always stated, so then this is null
 * @param options null if they stay as they are
 * @param optionGroupIds the shared option groups, which customers see after the dish's own options
 * @param rules null if there are none
 * @param number short text, such as "18a"; null if the dish has none
 * @param kitchenName what the cooks call the dish; null if they use its name
 */
public record DishDetails(
    String category,
    String name,
    long pricePence,
    List<String> diet,
    List<String> allergens,
    boolean onMenu,
    @JsonInclude(JsonInclude.Include.NON_NULL) String description,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean allergensStated,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<Menu.Option> options,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> optionGroupIds,
    @JsonInclude(JsonInclude.Include.NON_NULL) DishRules rules,
    @JsonInclude(JsonInclude.Include.NON_NULL) String number,
    @JsonInclude(JsonInclude.Include.NON_NULL) String kitchenName) {
  public static final List<String> DIETS = List.of("vegetarian", "vegan", "halal", "kosher");

  public DishDetails {
    Bounds.required("category", category, Bounds.NAME_CHARS);
    Bounds.required("name", name, Bounds.NAME_CHARS);
    Bounds.pence("pricePence", pricePence);
    diet = Bounds.list("diet", diet, Bounds.DISH_WORDS);
    allergens = Bounds.list("allergens", allergens, Bounds.DISH_WORDS);
    Bounds.optional("description", description, Bounds.TEXT_CHARS);
    boolean isNoneStated = allergens.isEmpty() && Boolean.TRUE.equals(allergensStated);
    allergensStated = isNoneStated ? true : null;
    options = options == null ? null : Bounds.list("options", options, Bounds.DISH_OPTIONS);
    optionGroupIds =
        Bounds.texts("optionGroupIds", optionGroupIds, Bounds.DISH_OPTIONS, Bounds.ID_CHARS);
    rules = DishRules.orNull(rules);
    Bounds.optional("number", number, Bounds.DISH_NUMBER_CHARS);
    Bounds.optional("kitchenName", kitchenName, Bounds.NAME_CHARS);
    if (options != null) {
      if (options.stream().filter(Menu.Option::hasVariants).count() > 1) {
        throw new IllegalArgumentException("only one option of a dish can hold its variants");
      }
      options = options.stream().map(Menu.Option::asStored).toList();
      options = Variants.withFullPrices(options, pricePence);
      pricePence =
          Variants.lowest(Variants.of(options), FulfilmentType.DELIVERY).orElse(pricePence);
      options = Variants.withSurcharges(options, pricePence, FulfilmentType.DELIVERY);
    }
  }

  /** A dish without shared option groups, rules, a number and a kitchen name. */
  public DishDetails(
      String category,
      String name,
      long pricePence,
      List<String> diet,
      List<String> allergens,
      boolean onMenu,
      String description,
      Boolean allergensStated,
      List<Menu.Option> options) {
    this(
        category,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        description,
        allergensStated,
        options,
        List.of(),
        null,
        null,
        null);
  }

  /** The same dish with these shared option groups and rules. */
  public DishDetails with(List<String> groupIds, DishRules newRules) {
    return new DishDetails(
        category,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        description,
        allergensStated,
        options,
        groupIds,
        newRules,
        number,
        kitchenName);
  }

  /** The same dish with this number and kitchen name. Each can be null. */
  public DishDetails withKitchenWords(String newNumber, String newKitchenName) {
    return new DishDetails(
        category,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        description,
        allergensStated,
        options,
        optionGroupIds,
        rules,
        newNumber,
        newKitchenName);
  }

  /** The same dish with its diets and allergens in alphabetical order, to be compared. */
  public DishDetails sorted() {
    return with(
        category, diet.stream().sorted().toList(), allergens.stream().sorted().toList(), onMenu);
  }

  /** The same dish under another heading. */
  public DishDetails under(String heading) {
    return with(heading, diet, allergens, onMenu);
  }

  /** The same dish when it cannot be ordered at the moment. */
  public DishDetails offMenu() {
    return with(category, diet, allergens, false);
  }

  DishDetails backOnMenu() {
    return with(category, diet, allergens, true);
  }

  private DishDetails with(
      String heading, List<String> newDiet, List<String> newAllergens, boolean newOnMenu) {
    return new DishDetails(
        heading,
        name,
        pricePence,
        newDiet,
        newAllergens,
        newOnMenu,
        description,
        allergensStated,
        options,
        optionGroupIds,
        rules,
        number,
        kitchenName);
  }

  /** Whether an empty list of allergens means that the dish has none. */
  boolean statesAllergens() {
    return !allergens.isEmpty() || allergensStated != null;
  }
}
