package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.migration.MadeUpClaims;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A dish as its restaurant's staff see it. The dish may currently be hidden from the menu.
 *
 * @param options the dish's own options, without its shared option groups
 * @param description null if there is none
 * @param allergensStated as in {@link Menu.Item}
 * @param backAt until when a dish that is not in stock has run out; null if that is not known
 * @param number short text, such as "18a"; null if the dish has none
 * @param kitchenName what the cooks call the dish; null if they use its name
 */
public record StaffDishView(
    String id,
    String category,
    String name,
    long pricePence,
    List<String> diet,
    List<String> allergens,
    boolean onMenu,
    boolean inStock,
    List<Menu.Option> options,
    @JsonInclude(JsonInclude.Include.NON_NULL) String description,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean allergensStated,
    @JsonInclude(JsonInclude.Include.NON_NULL) String backAt,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> optionGroupIds,
    @JsonInclude(JsonInclude.Include.NON_NULL) DishRules rules,
    @JsonInclude(JsonInclude.Include.NON_NULL) String number,
    @JsonInclude(JsonInclude.Include.NON_NULL) String kitchenName) {
  public StaffDishView {
    diet = List.copyOf(diet);
    allergens = List.copyOf(allergens);
    options = MadeUpClaims.removeFrom(options);
    optionGroupIds = optionGroupIds == null ? List.of() : List.copyOf(optionGroupIds);
  }

  /** A dish that is on the menu. */
  public static StaffDishView of(String category, Menu.Item item) {
    return new StaffDishView(
        item.id(),
        category,
        item.name(),
        item.pricePence(),
        item.diet(),
        item.allergens(),
        true,
        item.inStock(),
        item.options(),
        item.description(),
        item.allergensStated(),
        item.backAt(),
        List.of(),
        item.rules(),
        item.number(),
        item.kitchenName());
  }

  /** A new dish. */
  public static StaffDishView of(String id, DishDetails details) {
    return of(id, details, true, null, List.of());
  }

  private static StaffDishView of(
      String id,
      DishDetails details,
      boolean inStock,
      String backAt,
      List<Menu.Option> optionsBefore) {
    return new StaffDishView(
        id,
        details.category(),
        details.name(),
        details.pricePence(),
        details.diet(),
        details.allergens(),
        details.onMenu(),
        inStock,
        details.options() == null ? optionsBefore : details.options(),
        details.description(),
        details.statesAllergens(),
        backAt,
        details.optionGroupIds(),
        details.rules(),
        details.number(),
        details.kitchenName());
  }

  /** The details without the options: an edit with them changes nothing. */
  public DishDetails details() {
    return details(null);
  }

  public DishDetails detailsWithOptions() {
    return details(options);
  }

  /** The dish as an edit of the whole menu repeats it. */
  public RestaurantEdit.MenuDish asMenuDish() {
    return new RestaurantEdit.MenuDish(id, detailsWithOptions());
  }

  private DishDetails details(List<Menu.Option> withOptions) {
    return new DishDetails(
        category,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        description,
        allergensStated,
        withOptions,
        optionGroupIds,
        rules,
        number,
        kitchenName);
  }

  public StaffDishView editedTo(DishDetails details) {
    return of(id, details, inStock, backAt, options);
  }

  /**
   * @param until when it is in stock again; null if that is not known
   */
  public StaffDishView switchedTo(boolean isInStock, String until) {
    return with(isInStock, until, options, optionGroupIds);
  }

  StaffDishView withOptions(List<Menu.Option> own, List<String> groupIds) {
    return with(inStock, backAt, own, groupIds);
  }

  private StaffDishView with(
      boolean isInStock, String until, List<Menu.Option> own, List<String> groupIds) {
    return new StaffDishView(
        id,
        category,
        name,
        pricePence,
        diet,
        allergens,
        onMenu,
        isInStock,
        own,
        description,
        allergensStated,
        until,
        groupIds,
        rules,
        number,
        kitchenName);
  }

  /**
   * The dish as customers see it, without choices that are off the menu.
   *
   * @param groups the restaurant's shared option groups by id, as customers see them
   */
  public Menu.Item item(Map<String, Menu.Option> groups) {
    List<Menu.Option> shown =
        Stream.concat(
                options.stream().map(Menu.Option::onMenu),
                optionGroupIds.stream().map(groups::get).filter(Objects::nonNull))
            .toList();
    // Nobody can order a dish whose required choices are off the menu.
    boolean hasChoices =
        shown.stream()
            .allMatch(
                option ->
                    option.choices().stream().mapToLong(option::mostOf).sum() >= option.min());
    shown = Variants.map(shown, variant -> DietaryInfo.inFull(this, variant));
    List<MenuChoice> variants = Variants.of(shown);
    long pence = Variants.lowest(variants, FulfilmentType.DELIVERY).orElse(pricePence);
    DietaryInfo.Common common = DietaryInfo.common(this, variants);
    return new Menu.Item(
        id,
        name,
        pence,
        common.diet(),
        common.allergens(),
        inStock && hasChoices,
        null,
        Variants.withSurcharges(shown, pence, FulfilmentType.DELIVERY),
        description,
        common.isStated(),
        hasChoices ? backAt : null,
        variants.isEmpty() ? rules : rulesWith(variants),
        common.inSome(),
        null,
        number,
        kitchenName);
  }

  private DishRules rulesWith(List<MenuChoice> variants) {
    boolean differs =
        variants.stream().anyMatch(it -> it.fullPrice().collectionPricePence() != null);
    return DishRules.orNone(rules)
        .withCollectionPrice(
            differs ? Variants.lowest(variants, FulfilmentType.COLLECTION).orElseThrow() : null);
  }

  /** The dish at this time: the dish or a choice that had run out can be back. */
  public StaffDishView at(long atMillis) {
    StaffDishView now =
        withOptions(options.stream().map(option -> option.at(atMillis)).toList(), optionGroupIds);
    return backAt == null || Rfc3339.toMillis(backAt) > atMillis ? now : now.switchedTo(true, null);
  }
}
