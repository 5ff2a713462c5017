package grapevine.ordering.restaurants;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.text.FoldedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads dishes that are half one pizza and half another. Such a dish has an option for each half,
 * whose choices name other dishes. Its prices, diets and allergens come only from those.
 *
 * <p>Customers see the halves as ordinary choices. So a half asks for no options of its own, the
 * dish can be part of a meal deal, and programs that know nothing of halves can order it.
 */
@NullMarked
public final class HalfAndHalf {
  private HalfAndHalf() {}

  /** Null unless some of these options are halves. */
  public static @Nullable HalfPricing pricing(List<Menu.Option> options) {
    for (Menu.Option option : options) {
      if (option.half() != null) {
        return option.half();
      }
    }
    return null;
  }

  /**
   * The dish with this id in the size of this name. Empty if it does not have that size.
   *
   * @param size null for a dish without variants
   */
  public static Optional<MealDeals.Part> inSize(Menu menu, String itemId, @Nullable String size) {
    return menu.find(itemId)
        .flatMap(entry -> variant(entry.item(), size).map(it -> new MealDeals.Part(entry, it)));
  }

  /** The variant as {@link MealDeals.Part} has it. Case and accents in its name do not matter. */
  private static Optional<List<MenuChoice>> variant(Menu.Item dish, @Nullable String size) {
    List<MenuChoice> variants = Variants.of(dish.options());
    return size == null
        ? Optional.of(variants).filter(List::isEmpty)
        : variants.stream()
            .filter(it -> FoldedText.of(it.name()).equals(FoldedText.of(size)))
            .findFirst()
            .map(List::of);
  }

  /**
   * The dish with what it takes from the others. In each size, it costs as much as the cheapest of
   * them. A size is left out if one half would have nothing to choose.
   *
   * @param wholes the dishes on the menu that are not made of halves, by id
   */
  static StaffDishView resolved(StaffDishView dish, Map<String, Menu.Item> wholes) {
    List<String> sizes = Variants.of(dish.options()).stream().map(MenuChoice::name).toList();
    List<Menu.Option> options =
        dish.options().stream()
            .map(it -> it.half() == null ? it : withHalves(it.onMenu(), sizes, wholes))
            .toList();
    List<List<Menu.Item>> sides =
        options.stream()
            .filter(option -> option.half() != null)
            .map(option -> wholesOf(option, wholes))
            .toList();
    List<Menu.Item> all = sides.stream().flatMap(List::stream).toList();
    List<String> diet =
        DishDetails.DIETS.stream()
            .filter(it -> !all.isEmpty())
            .filter(it -> all.stream().allMatch(each -> DietaryInfo.suits(each.diet(), it)))
            .toList();
    List<String> allergens =
        all.stream()
            .limit(1)
            .flatMap(first -> first.allergens().stream())
            .filter(it -> all.stream().allMatch(each -> each.allergens().contains(it)))
            .toList();
    boolean isStated = !all.isEmpty() && all.stream().allMatch(it -> allergens(it) != null);
    List<Menu.Option> claimed =
        Variants.map(options, it -> it.withClaims(diet, isStated ? allergens : null));
    Menu.FullPrice price = lowest(sides, null).orElse(new Menu.FullPrice(dish.pricePence(), null));
    return new StaffDishView(
        dish.id(),
        dish.category(),
        dish.name(),
        price.pricePence(),
        diet,
        allergens,
        dish.onMenu(),
        dish.inStock(),
        claimed.stream().map(it -> it.hasVariants() ? withPrices(it, sides) : it).toList(),
        dish.description(),
        isStated,
        dish.backAt(),
        dish.optionGroupIds(),
        DishRules.orNone(dish.rules()).withCollectionPrice(price.collectionPricePence()),
        dish.number(),
        dish.kitchenName());
  }

  private static Menu.Option withHalves(
      Menu.Option option, List<String> sizes, Map<String, Menu.Item> wholes) {
    List<MenuChoice> halves = new ArrayList<>();
    for (MenuChoice choice : option.choices()) {
      Menu.Item whole = choice.dish() == null ? null : wholes.get(choice.dish().itemId());
      if (whole == null
          || MealDeals.isDeal(whole.options())
          || DishRules.orNone(whole.rules()).adultsOnly() != null) {
        continue;
      }
      List<String> lacking = sizes.stream().filter(it -> variant(whole, it).isEmpty()).toList();
      if (sizes.isEmpty() ? variant(whole, null).isPresent() : !lacking.equals(sizes)) {
        Boolean preselected = ChoiceRules.orNone(choice.rules()).preselected();
        halves.add(
            new MenuChoice(choice.id(), whole.name(), choice.pricePence())
                .withKitchenName(
                    choice.kitchenName() == null ? whole.kitchenName() : choice.kitchenName())
                .withClaims(whole.diet(), allergens(whole))
                .withSoldOut(whole.inStock() ? choice.soldOut() : new Menu.SoldOut(whole.backAt()))
                .withRules(new ChoiceRules(preselected, lacking, null, whole.id())));
      }
    }
    return option.withChoices(halves);
  }

  private static List<Menu.Item> wholesOf(Menu.Option option, Map<String, Menu.Item> wholes) {
    return option.choices().stream()
        .map(half -> Objects.requireNonNull(wholes.get(half.halfOf())))
        .toList();
  }

  /** What the dish contains in any of its sizes; null if that is not stated. */
  private static @Nullable List<String> allergens(Menu.Item whole) {
    return Boolean.TRUE.equals(whole.allergensStated())
        ? Stream.concat(whole.allergens().stream(), whole.someVariantsContain().stream()).toList()
        : null;
  }

  private static Menu.Option withPrices(Menu.Option sizes, List<List<Menu.Item>> sides) {
    return sizes.withChoices(
        sizes.choices().stream()
            .flatMap(size -> lowest(sides, size.name()).map(size::withFullPrice).stream())
            .toList());
  }

  /** Empty if a side has no dish in this size. */
  private static Optional<Menu.FullPrice> lowest(
      List<List<Menu.Item>> sides, @Nullable String size) {
    List<List<Menu.FullPrice>> prices =
        sides.stream()
            .map(side -> side.stream().flatMap(whole -> price(whole, size).stream()).toList())
            .toList();
    if (prices.stream().anyMatch(List::isEmpty)) {
      return Optional.empty();
    }
    long delivered = lowestPence(prices, FulfilmentType.DELIVERY);
    long collected = lowestPence(prices, FulfilmentType.COLLECTION);
    return Optional.of(new Menu.FullPrice(delivered, collected == delivered ? null : collected));
  }

  private static long lowestPence(List<List<Menu.FullPrice>> prices, FulfilmentType service) {
    return prices.stream()
        .flatMap(List::stream)
        .map(price -> price.pence(service))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static Optional<Menu.FullPrice> price(Menu.Item whole, @Nullable String size) {
    Long collected = DishRules.orNone(whole.rules()).collectionPricePence();
    return variant(whole, size)
        .map(
            it ->
                it.isEmpty()
                    ? new Menu.FullPrice(whole.pricePence(), collected)
                    : it.get(0).fullPrice());
  }

  /**
   * The ids of the dishes that the chosen halves are cut from. Each counts as one portion, even if
   * it is on both halves.
   */
  static List<String> dishesIn(Menu menu, String itemId, List<String> choiceIds, String prefix) {
    return menu.find(itemId).stream()
        .flatMap(entry -> entry.item().options().stream())
        .filter(option -> option.half() != null)
        .flatMap(option -> option.choices().stream())
        .filter(half -> choiceIds.contains(prefix + half.id()))
        .map(MenuChoice::halfOf)
        .distinct()
        .toList();
  }
}
