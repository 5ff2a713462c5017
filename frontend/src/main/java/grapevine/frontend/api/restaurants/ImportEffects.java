package grapevine.frontend.api.restaurants;

import grapevine.frontend.api.restaurants.ImportPlan.Effect;
import grapevine.menus.ImportedChoice;
import grapevine.menus.ImportedDish;
import grapevine.ordering.TaxRate;
import grapevine.ordering.restaurants.Availability;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.HeadingRules;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantEdit.MenuDish;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.Variants;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds what an import does by comparing the menu with the one that the import saves. It knows no
 * rule of the merge, so it cannot disagree with it.
 */
@NullMarked
final class ImportEffects {
  private final MenuState before;
  private final MenuState after;
  private final Set<String> reordered = new HashSet<>();

  /** The dishes are by id, in the order in which customers see them. */
  private static final class MenuState {
    final Map<String, DishDetails> dishes = new LinkedHashMap<>();
    final List<Menu.Option> groups;
    final Map<String, Availability> headings = new HashMap<>();
    final Map<String, TaxRate> rates;

    MenuState(
        List<MenuDish> menu,
        List<Menu.Option> shared,
        List<HeadingRules> rules,
        Map<String, TaxRate> rates) {
      MenuSorting.byHeading(menu, dish -> dish.dish().category()).values().stream()
          .flatMap(List::stream)
          .forEach(dish -> dishes.put(dish.itemId(), dish.dish()));
      groups = shared.stream().map(Menu.Option::asStored).toList();
      rules.forEach(it -> headings.put(MenuSorting.key(it.name()), it.availability()));
      this.rates = rates;
    }

    List<Menu.Option> optionsOf(DishDetails dish) {
      return RestaurantConfiguration.optionsOf(dish.options(), dish.optionGroupIds(), groups);
    }

    @Nullable Number percentOf(String itemId) {
      TaxRate rate = rates.get(itemId);
      return rate == null ? null : rate.percent();
    }
  }

  private ImportEffects(MenuState before, MenuState after) {
    this.before = before;
    this.after = after;
  }

  /** The dishes of an {@link ImportPlan}. */
  static List<ImportPlan.Dish> of(
      RestaurantConfiguration kitchen,
      List<ImportedDish> file,
      MenuMerge.Merged merged,
      RatesOfEdit rates) {
    List<MenuDish> old = kitchen.dishes().stream().map(StaffDishView::asMenuDish).toList();
    ImportEffects effects =
        new ImportEffects(
            new MenuState(
                old, kitchen.optionGroups(), kitchen.headings(), rates.before().vat().percents()),
            new MenuState(
                merged.dishes(),
                merged.groups(),
                merged.headings(),
                rates.result().vat().percents()));
    Set<String> inFile = new HashSet<>(merged.ofFile().stream().map(MenuDish::itemId).toList());
    effects.findReordered(inFile);
    List<ImportPlan.Dish> all = new ArrayList<>();
    for (int i = 0; i < file.size(); i++) {
      all.add(effects.on(merged.ofFile().get(i).itemId(), file.get(i)));
    }
    kitchen.dishes().stream()
        .map(StaffDishView::id)
        .filter(id -> !inFile.contains(id))
        .map(id -> effects.on(id, null))
        .filter(dish -> !dish.effects().isEmpty())
        .forEach(all::add);
    return all;
  }

  /** Only dishes that stay under their headings count, so that one new dish does not shift all. */
  private void findReordered(Set<String> inFile) {
    Set<String> staying = new HashSet<>(inFile);
    staying.removeIf(id -> !isUnderSameHeading(before.dishes.get(id), after.dishes.get(id)));
    List<String> was = before.dishes.keySet().stream().filter(staying::contains).toList();
    List<String> is = after.dishes.keySet().stream().filter(staying::contains).toList();
    for (int i = 0; i < was.size(); i++) {
      if (!was.get(i).equals(is.get(i))) {
        reordered.add(was.get(i));
      }
    }
  }

  private static boolean isUnderSameHeading(@Nullable DishDetails was, @Nullable DishDetails is) {
    return was != null
        && is != null
        && MenuSorting.key(was.category()).equals(MenuSorting.key(is.category()));
  }

  /**
   * @param stated null if the file does not have the dish
   */
  private ImportPlan.Dish on(String id, @Nullable ImportedDish stated) {
    DishDetails was = before.dishes.get(id);
    DishDetails is = after.dishes.get(id);
    Set<Effect> effects = EnumSet.noneOf(Effect.class);
    if (was == null || is == null) {
      DishDetails only = Objects.requireNonNull(was == null ? is : was);
      effects.add(was == null ? Effect.NEW : Effect.DELETED);
      if (was != null && was.onMenu()) {
        effects.add(Effect.WITHDRAWN);
      }
      return new ImportPlan.Dish(
          id, only.name(), only.category(), effects, List.of(), null, Map.of());
    }
    // A shared group can change under a dish that the file lacks, but nobody sees a withdrawn one.
    List<DishDifferences.Difference> differences =
        stated != null || is.onMenu() ? differences(id, was, is) : List.of();
    boolean isMoved = !isUnderSameHeading(was, is);
    if (differences.size() > (isMoved ? 1 : 0)) {
      effects.add(Effect.CHANGED);
    }
    if (isMoved || reordered.contains(id)) {
      effects.add(isMoved ? Effect.MOVED : Effect.REORDERED);
    }
    if (was.onMenu() != is.onMenu()) {
      effects.add(is.onMenu() ? Effect.BACK_ON_SALE : Effect.WITHDRAWN);
    }
    return new ImportPlan.Dish(
        id,
        is.name(),
        is.category(),
        effects,
        differences,
        stated != null && stated.allergens() == null ? DishDifferences.statedAllergens(is) : null,
        stated == null ? Map.of() : keptVariantAllergens(stated, is));
  }

  private List<DishDifferences.Difference> differences(String id, DishDetails was, DishDetails is) {
    DishDifferences differences = new DishDifferences();
    differences.addDetails(was, is);
    differences.add("taxPercent", before.percentOf(id), after.percentOf(id));
    differences.addAvailability(
        is.category(),
        before.headings.get(MenuSorting.key(was.category())),
        after.headings.get(MenuSorting.key(is.category())));
    differences.addOptions(before.optionsOf(was), after.optionsOf(is));
    return differences.list();
  }

  private static Map<String, List<String>> keptVariantAllergens(
      ImportedDish stated, DishDetails saved) {
    Set<String> statedNames = new HashSet<>();
    stated.options().stream()
        .flatMap(option -> option.choices().stream())
        .filter(choice -> choice.allergens() != null)
        .map(ImportedChoice::name)
        .forEach(statedNames::add);
    Map<String, List<String>> kept = new LinkedHashMap<>();
    for (MenuChoice variant : Variants.of(saved.options())) {
      List<String> allergens = variant.allergens();
      if (allergens != null && !statedNames.contains(variant.name())) {
        kept.put(variant.name(), allergens);
      }
    }
    return kept;
  }
}
