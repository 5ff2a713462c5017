package grapevine.frontend.api.restaurants;

import grapevine.common.region.Phrase;
import grapevine.menus.DietMarks;
import grapevine.menus.ImportedChoice;
import grapevine.menus.ImportedDish;
import grapevine.menus.ImportedOption;
import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.RestaurantEdit.MenuDish;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.Variants;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the dishes that the meal deals of a menu file name: in the file first, then on the menu.
 */
final class DealParts {
  private final Map<String, MenuDish> byId = new HashMap<>();
  private final Map<String, MenuDish> byName = new HashMap<>();

  /** The ids of the file's meal deals, which do not name their dishes yet. */
  private final Set<String> deals = new HashSet<>();

  private final Set<Phrase> warnings = new LinkedHashSet<>();

  /**
   * @param named the dishes of the file after the import, in the same order
   * @param others the dishes that the file does not have
   */
  DealParts(List<ImportedDish> file, List<MenuDish> named, Collection<StaffDishView> others) {
    for (int i = 0; i < file.size(); i++) {
      add(file.get(i).id(), named.get(i));
      if (file.get(i).options().stream()
          .anyMatch(it -> it.min() > 0 && !it.isHalf() && namesDishes(it))) {
        deals.add(named.get(i).itemId());
      }
    }
    others.forEach(dish -> add(dish.id(), dish.asMenuDish()));
  }

  static boolean areIn(List<ImportedDish> file) {
    return file.stream().flatMap(dish -> dish.options().stream()).anyMatch(DealParts::namesDishes);
  }

  private static boolean namesDishes(ImportedOption option) {
    return option.choices().stream().anyMatch(choice -> choice.part() != null);
  }

  /** What the owner must mend in the deals. Other services allow it, so no file is refused. */
  List<Phrase> warnings() {
    return List.copyOf(warnings);
  }

  private void add(String id, MenuDish dish) {
    byId.putIfAbsent(id, dish);
    byName.putIfAbsent(MenuMerge.key(dish.dish().name()), dish);
  }

  /**
   * @throws IllegalArgumentException if there is no such dish or variant
   */
  Menu.DishReference find(ImportedDish deal, ImportedChoice.Part part) {
    MenuDish unmarked = byName.get(MenuMerge.key(DietMarks.in(part.dish()).name()));
    MenuDish dish =
        byId.getOrDefault(part.dish(), byName.getOrDefault(MenuMerge.key(part.dish()), unmarked));
    if (dish == null) {
      throw new Phrase.Refusal(
          "the meal deal {{deal}} names the dish {{dish}}, which is neither in the file nor on the menu",
          Map.of("deal", deal.name(), "dish", part.dish()));
    }
    List<Menu.Option> options = dish.dish().options();
    if (deals.contains(dish.itemId()) || MealDeals.isDeal(options)) {
      warnings.add(
          Phrase.of(
              "The meal deal {{deal}} cannot contain the meal deal {{other}}, so customers do not see that choice.",
              Map.of("deal", deal.name(), "other", dish.dish().name())));
    } else if (part.variant() == null
        && !Variants.of(options).isEmpty()
        && deal.options().stream().noneMatch(ImportedOption::isHalf)) {
      warnings.add(
          Phrase.of(
              "The meal deal {{deal}} names no variant of {{dish}}, so the kitchen is not told which one to make.",
              Map.of("deal", deal.name(), "dish", dish.dish().name())));
    }
    if (part.variant() == null) {
      return new Menu.DishReference(dish.itemId(), null);
    }
    return Variants.of(options).stream()
        .filter(variant -> OptionMerge.isSameName(variant.name(), part.variant()))
        .findFirst()
        .map(variant -> new Menu.DishReference(dish.itemId(), variant.id()))
        .orElseThrow(
            () ->
                new Phrase.Refusal(
                    "the meal deal {{deal}} names the variant {{variant}}, which {{dish}} does not have",
                    Map.of(
                        "deal",
                        deal.name(),
                        "variant",
                        part.variant(),
                        "dish",
                        dish.dish().name())));
  }
}
