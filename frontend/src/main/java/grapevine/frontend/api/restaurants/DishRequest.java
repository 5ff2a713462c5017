package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Region;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.TaxRate;
import grapevine.ordering.restaurants.AssignRates.Assignment;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.DishRules;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.TaxedItem;
import grapevine.ordering.restaurants.Variants;
import grapevine.ordering.text.DishNumberParser;
import grapevine.ordering.text.TextCleaner;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The body of a request that adds or edits a dish. Fields that the request omits keep their value.
 * A new dish needs a category, a name and a price.
 *
 * @param allergensStated true with an empty list declares that the dish contains none of the
 *     region's allergens. Otherwise an empty list means that the allergens are unknown
 * @param optionGroupIds not written if it is null, like the fields after it, because stored request
 *     hashes depend on that
 * @param taxesLike the id of a dish whose tax rates this one gets. An empty one keeps a dish
 *     without a rate off sale until somebody chooses
 * @param taxPercent the dish's rate from now on. With neither, a new dish gets the rates that its
 *     category or the whole menu shares
 */
public record DishRequest(
    String category,
    String name,
    String description,
    Long pricePence,
    List<String> diet,
    List<String> allergens,
    Boolean allergensStated,
    Boolean onMenu,
    List<OptionRequest> options,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<String> optionGroupIds,
    @JsonInclude(JsonInclude.Include.NON_NULL) Rules rules,
    @JsonInclude(JsonInclude.Include.NON_NULL) String number,
    @JsonInclude(JsonInclude.Include.NON_NULL) String kitchenName,
    @JsonInclude(JsonInclude.Include.NON_NULL) String taxesLike,
    @JsonInclude(JsonInclude.Include.NON_NULL) BigDecimal taxPercent) {

  /** The conditions on which a dish is sold; see {@link DishRules}. */
  record Rules(AvailabilityRequest availability, Long collectionPricePence, Boolean adultsOnly) {
    DishRules parsed() {
      return new DishRules(
          AvailabilityRequest.parse("/rules/availability", availability),
          collectionPricePence == null
              ? null
              : RestaurantEditErrors.pence("/rules/collectionPricePence", collectionPricePence),
          adultsOnly);
    }
  }

  /**
   * @param now empty for a new dish
   */
  public DishDetails onto(Optional<StaffDishView> now, Region region) {
    List<String> kept = now.map(StaffDishView::allergens).orElse(List.of());
    // Only the newest edit of a dish counts, so it has to repeat the options of an earlier one.
    List<Menu.Option> offered =
        options == null
            ? now.map(StaffDishView::options).orElse(null)
            : OptionRequest.ofDish(
                options, now.map(StaffDishView::options).orElse(List.of()), region);
    List<MenuChoice> variants = offered == null ? List.of() : Variants.of(offered);
    boolean isPricedByVariants =
        options != null && options.stream().anyMatch(OptionRequest::statesAllFullPrices);
    Optional<Long> priceNow =
        isPricedByVariants ? Optional.of(0L) : now.map(StaffDishView::pricePence);
    long pence = price("/pricePence", pricePence, priceNow);
    if (!variants.isEmpty()) {
      offered = OptionRequest.withFullPrices(offered, options, pence);
    }
    return new DishDetails(
        text("/category", category, now.map(StaffDishView::category)),
        text("/name", name, now.map(StaffDishView::name)),
        pence,
        words("/diet", diet, DishDetails.DIETS, now.map(StaffDishView::diet).orElse(List.of())),
        words("/allergens", allergens, region.conventions().allergens(), kept),
        onMenu == null ? now.map(StaffDishView::onMenu).orElse(true) : onMenu,
        RestaurantEditErrors.text(
            "/description", description, now.map(StaffDishView::description), Bounds.TEXT_CHARS),
        isNoneStated(now),
        offered,
        optionGroupIds == null
            ? now.map(StaffDishView::optionGroupIds).orElse(List.of())
            : checkedGroupIds(),
        rules(now, !variants.isEmpty()),
        number == null ? now.map(StaffDishView::number).orElse(null) : parsedNumber(),
        RestaurantEditErrors.text(
            "/kitchenName",
            TextCleaner.line(kitchenName),
            now.map(StaffDishView::kitchenName),
            Bounds.NAME_CHARS));
  }

  /** Null if the request removes the number. */
  private String parsedNumber() {
    Optional<String> parsed = DishNumberParser.parse(number);
    RestaurantEditErrors.unless(
        parsed.isPresent() || number.isBlank(),
        "/number",
        "A dish number has up to {{max}} digits and letters, such as 18, 18a or S1.",
        Map.of("max", Bounds.DISH_NUMBER_CHARS));
    return parsed.orElse(null);
  }

  /** An import can give two dishes one number. That must not block other edits of them. */
  private void requireFreeNumber(RestaurantConfiguration kitchen, String itemId) {
    String wanted = number == null ? null : parsedNumber();
    if (wanted == null
        || wanted.equalsIgnoreCase(kitchen.dish(itemId).map(StaffDishView::number).orElse(null))) {
      return;
    }
    for (StaffDishView other : kitchen.dishes()) {
      if (other.onMenu() && wanted.equalsIgnoreCase(other.number())) {
        throw ProblemCode.EDIT_INVALID.refusedAt(
            "/number", "{{dish}} already has this number.", Map.of("dish", other.name()));
      }
    }
  }

  private List<String> checkedGroupIds() {
    RestaurantEditErrors.unless(
        optionGroupIds.size() <= Bounds.DISH_OPTIONS
            && optionGroupIds.stream().allMatch(Objects::nonNull),
        "/optionGroupIds",
        "A dish can have the ids of at most {{max}} shared option groups.",
        Map.of("max", Bounds.DISH_OPTIONS));
    return optionGroupIds.stream().distinct().toList();
  }

  private DishRules rules(Optional<StaffDishView> now, boolean hasVariants) {
    DishRules all = rules == null ? now.map(StaffDishView::rules).orElse(null) : rules.parsed();
    RestaurantEditErrors.unless(
        !hasVariants || DishRules.orNone(all).collectionPricePence() == null,
        "/rules/collectionPricePence",
        "A dish with variants has no collection price of its own. Give each variant one instead.");
    return all;
  }

  /**
   * The same request with its heading as another dish of the menu spells it. Refuses option groups
   * and dishes that the menu does not have, and the number of another dish.
   */
  DishRequest within(RestaurantConfiguration kitchen, String itemId) {
    requireFreeNumber(kitchen, itemId);
    RestaurantEditErrors.unless(
        taxesLike == null || taxesLike.isEmpty() || kitchen.dish(taxesLike).isPresent(),
        "/taxesLike",
        "The menu has no dish with this id.");
    for (int i = 0; optionGroupIds != null && i < optionGroupIds.size(); i++) {
      RestaurantEditErrors.unless(
          kitchen.optionGroup(optionGroupIds.get(i)).isPresent(),
          "/optionGroupIds/" + i,
          "The menu has no option group with this id.");
    }
    List<Menu.Option> saved = kitchen.dish(itemId).map(StaffDishView::options).orElse(List.of());
    for (int i = 0; options != null && i < options.size(); i++) {
      if (options.get(i) != null) {
        options.get(i).requireDishes("/options/" + i, kitchen, itemId, saved);
      }
    }
    if (category == null) {
      return this;
    }
    String key = MenuSorting.key(category);
    String heading =
        kitchen.dishes().stream()
            .filter(dish -> dish.onMenu() && !dish.id().equals(itemId))
            .map(StaffDishView::category)
            .filter(other -> MenuSorting.key(other).equals(key))
            .findFirst()
            .orElse(category);
    return new DishRequest(
        heading,
        name,
        description,
        pricePence,
        diet,
        allergens,
        allergensStated,
        onMenu,
        options,
        optionGroupIds,
        rules,
        number,
        kitchenName,
        taxesLike,
        taxPercent);
  }

  List<Assignment> statedRates(String itemId) {
    TaxedItem dish = TaxedItem.dish(itemId);
    if (taxPercent == null) {
      return taxesLike == null
          ? List.of()
          : List.of(
              new Assignment(dish, taxesLike.isEmpty() ? null : TaxedItem.dish(taxesLike), null));
    }
    RestaurantEditErrors.unless(
        taxesLike == null, "/taxPercent", "Give either taxPercent or taxesLike.");
    Optional<TaxRate> rate = TaxRate.ofPercent(taxPercent);
    RestaurantEditErrors.unless(
        rate.isPresent(),
        "/taxPercent",
        "The rate must be from 0 to 100, with at most four decimals, such as 20 or 8.875.");
    return List.of(new Assignment(dish, null, rate.orElseThrow()));
  }

  /** An owner who edits only the price of a dish says nothing about allergens. */
  private Boolean isNoneStated(Optional<StaffDishView> now) {
    boolean isLeftOut = allergensStated == null && allergens == null;
    return isLeftOut ? now.map(StaffDishView::allergensStated).orElse(null) : allergensStated;
  }

  static String text(String pointer, String sent, Optional<String> now) {
    if (sent == null && now.isPresent()) {
      return now.get();
    }
    String text = sent == null ? "" : sent.strip();
    RestaurantEditErrors.unless(
        !text.isEmpty() && TextCleaner.length(text) <= Bounds.NAME_CHARS,
        pointer,
        "This field is required, and can have at most {{max}} characters.",
        Map.of("max", Bounds.NAME_CHARS));
    return text;
  }

  static long price(String pointer, Long sent, Optional<Long> now) {
    if (sent == null && now.isPresent()) {
      return now.get();
    }
    return RestaurantEditErrors.pence(pointer, sent);
  }

  static List<String> words(
      String pointer, List<String> sent, List<String> known, List<String> now) {
    if (sent == null) {
      return now;
    }
    for (int i = 0; i < sent.size(); i++) {
      RestaurantEditErrors.unless(
          sent.get(i) != null && known.contains(sent.get(i)),
          pointer + "/" + i,
          "The allowed values are: " + String.join(", ", known) + ".");
    }
    return sent.stream().distinct().sorted().toList();
  }
}
