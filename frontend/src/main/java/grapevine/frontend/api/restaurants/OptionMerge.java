package grapevine.frontend.api.restaurants;

import grapevine.common.region.Phrase;
import grapevine.menus.ImportedChoice;
import grapevine.menus.ImportedDish;
import grapevine.menus.ImportedOption;
import grapevine.ordering.Bounds;
import grapevine.ordering.migration.MadeUpClaims;
import grapevine.ordering.restaurants.ChoiceRules;
import grapevine.ordering.restaurants.DishSizeDetector;
import grapevine.ordering.restaurants.HalfPricing;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.OptionGroupIds;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.Slug;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.text.FoldedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Merges the options from an imported file into a restaurant's options and shared groups. Options
 * and choices with the same name keep their ids, which baskets and past orders refer to. A file
 * exported by Grapevine replaces every field that it has; other formats leave unchanged the fields
 * that they cannot express.
 */
final class OptionMerge {
  /** All shared groups after the import, by id. */
  private final Map<String, Menu.Option> groups = new LinkedHashMap<>();

  private final List<Menu.Option> unnamedGroups;
  private final Map<ImportedOption, Optional<String>> groupIds = new HashMap<>();
  private final boolean fileHasSizes;
  private final BiFunction<ImportedDish, ImportedChoice.Part, Menu.DishReference> parts;

  /** A dish's own options and the ids of its shared groups. */
  record Options(List<Menu.Option> own, List<String> groupIds) {}

  /**
   * @param parts finds the dish that a meal deal names
   */
  OptionMerge(
      RestaurantConfiguration kitchen,
      List<ImportedDish> file,
      BiFunction<ImportedDish, ImportedChoice.Part, Menu.DishReference> parts) {
    this.parts = parts;
    kitchen.optionGroups().forEach(group -> groups.put(group.id(), group.asStored()));
    unnamedGroups = new ArrayList<>(groups.values());
    // If so, a dish without sizes has lost them. A plain list of prices says nothing about them.
    fileHasSizes =
        file.stream()
            .flatMap(dish -> dish.options().stream())
            .anyMatch(option -> option.min() == 1 && option.max() == 1);
  }

  List<Menu.Option> groups() {
    return List.copyOf(groups.values());
  }

  Options of(ImportedDish dish, Optional<StaffDishView> before) {
    List<String> shared = new ArrayList<>();
    List<ImportedOption> own = new ArrayList<>();
    for (ImportedOption option : dish.options()) {
      Optional<String> id =
          option.kind() == ImportedOption.Kind.SHARED
              ? groupIds.computeIfAbsent(option, any -> group(dish, option))
              : Optional.empty();
      id.ifPresentOrElse(shared::add, () -> own.add(option));
    }
    List<String> kept =
        before.map(StaffDishView::optionGroupIds).orElse(List.of()).stream()
            .filter(groups::containsKey)
            .filter(
                id ->
                    shared.contains(id)
                        || !(MenuMerge.isWhole(dish) || names(dish, groups.get(id))))
            .toList();
    return new Options(
        own(dish, own, before.map(StaffDishView::options).orElse(List.of())),
        List.copyOf(MenuSorting.woven(kept, shared.stream().distinct().toList())));
  }

  private static boolean names(ImportedDish dish, Menu.Option option) {
    return dish.options().stream().anyMatch(each -> isSameName(each.name(), option.name()));
  }

  /**
   * Empty if the restaurant has no room for another group, so that each dish keeps its own copy.
   */
  private Optional<String> group(ImportedDish dish, ImportedOption option) {
    Optional<Menu.Option> before =
        take(unnamedGroups, each -> each.id().equals(option.id()))
            .or(() -> take(unnamedGroups, each -> isSameName(each.name(), option.name())));
    if (option.choices().isEmpty()) {
      return Optional.of(
          before
              .orElseThrow(
                  () ->
                      new Phrase.Refusal(
                          "the shared option {{option}} has no choices",
                          Map.of("option", String.valueOf(option.name()))))
              .id());
    }
    if (before.isEmpty() && groups.size() >= Bounds.OPTION_GROUPS) {
      return Optional.empty();
    }
    String id =
        before
            .map(Menu.Option::id)
            .orElseGet(() -> OptionGroupIds.group(option.name(), groups.keySet()));
    Set<String> taken = choiceIds(before.stream().toList());
    UnaryOperator<String> newId =
        name -> {
          String fresh = OptionGroupIds.choice(id, name, taken);
          taken.add(fresh);
          return fresh;
        };
    groups.put(
        id,
        new Menu.Option(
            id,
            option.name(),
            option.min(),
            option.max(),
            choices(dish, option, before, false, newId),
            null,
            isRepeatable(dish, option, before),
            null,
            free(dish, option, before)));
    return Optional.of(id);
  }

  private List<Menu.Option> own(
      ImportedDish dish, List<ImportedOption> options, List<Menu.Option> old) {
    List<Menu.Option> unnamed = new ArrayList<>(old);
    Slug optionIds = new Slug(old.stream().map(Menu.Option::id).collect(Collectors.toSet()));
    Slug choiceIds = new Slug(choiceIds(old));
    boolean saysVariants =
        MenuMerge.isWhole(dish) || options.stream().anyMatch(OptionMerge::isVariants);
    Map<String, Menu.Option> all = new LinkedHashMap<>();
    for (ImportedOption option : options) {
      Optional<Menu.Option> before =
          take(unnamed, each -> each.id().equals(option.id()))
              .or(() -> take(unnamed, each -> isSameName(each.name(), option.name())))
              .or(() -> take(unnamed, each -> each.hasVariants() && isVariants(option)));
      String id =
          before
              .map(Menu.Option::id)
              .orElseGet(() -> optionIds.unique(option.id() == null ? option.name() : option.id()));
      boolean isVariants =
          saysVariants
              ? isVariants(option)
              : option.min() == 1
                  && option.max() == 1
                  && before.filter(Menu.Option::hasVariants).isPresent();
      List<MenuChoice> choices =
          choices(dish, option, before, isVariants, name -> choiceIds.unique(id + "-" + name));
      Menu.Option merged =
          new Menu.Option(
              id,
              option.name(),
              option.min(),
              option.max(),
              choices,
              isVariants,
              !isVariants && isRepeatable(dish, option, before),
              half(option),
              free(dish, option, before));
      all.put(id, saysVariants ? merged : MadeUpClaims.removeAlsoFromVariants(merged));
    }
    List<String> named = List.copyOf(all.keySet());
    for (Menu.Option option : unnamed) {
      boolean leaves =
          dish.id() != null
              || (options.size() < dish.options().size() && names(dish, option))
              || (saysVariants && option.hasVariants())
              || (fileHasSizes && DishSizeDetector.isSizeOf(dish.name(), option));
      if (!leaves) {
        all.put(option.id(), option.map(choice -> repriced(choice, dish)));
      }
    }
    List<String> staying = old.stream().map(Menu.Option::id).filter(all::containsKey).toList();
    return MadeUpClaims.removeFrom(
        MenuSorting.woven(staying, named).stream().map(all::get).toList());
  }

  private static HalfPricing half(ImportedOption option) {
    if (!option.isHalf()) {
      return null;
    }
    return option.kind() == ImportedOption.Kind.HALF_HIGHER
        ? HalfPricing.HIGHER
        : HalfPricing.AVERAGE;
  }

  private static boolean isRepeatable(
      ImportedDish dish, ImportedOption option, Optional<Menu.Option> before) {
    return option.repeatable() != null
        || (!MenuMerge.isWhole(dish) && before.map(Menu.Option::repeatable).isPresent());
  }

  private static Integer free(
      ImportedDish dish, ImportedOption option, Optional<Menu.Option> before) {
    return option.free() != null || MenuMerge.isWhole(dish)
        ? option.free()
        : before.map(Menu.Option::free).orElse(null);
  }

  /** Toppings and orders name a variant, so sizes of one name stay ordinary choices. */
  private static boolean isVariants(ImportedOption option) {
    return option.kind() == ImportedOption.Kind.VARIANTS
        && option.choices().stream().map(choice -> FoldedText.of(choice.name())).distinct().count()
            == option.choices().size();
  }

  /** A variant that the file does not list keeps its surcharge on the dish's new price. */
  private static MenuChoice repriced(MenuChoice choice, ImportedDish dish) {
    return choice.fullPrice() == null
        ? choice
        : choice.withFullPrice(
            new Menu.FullPrice(
                dish.pricePence() + choice.pricePence(),
                choice.fullPrice().collectionPricePence()));
  }

  private List<MenuChoice> choices(
      ImportedDish dish,
      ImportedOption option,
      Optional<Menu.Option> before,
      boolean isVariants,
      UnaryOperator<String> newId) {
    List<MenuChoice> old = new ArrayList<>(before.map(Menu.Option::choices).orElse(List.of()));
    List<MenuChoice> choices = new ArrayList<>();
    for (ImportedChoice choice : option.choices()) {
      Optional<MenuChoice> was = take(old, each -> isSameName(each.name(), choice.name()));
      String id = was.map(MenuChoice::id).orElseGet(() -> newId.apply(choice.name()));
      MenuChoice plain = choice(id, choice, dish.id() != null ? Optional.empty() : was);
      Optional<MenuChoice> kept = MenuMerge.isWhole(dish) ? Optional.empty() : was;
      MenuChoice merged =
          isVariants ? variant(plain, dish, choice, kept) : extra(plain, dish, choice, kept);
      boolean mayHalve = !isVariants && merged.dish() == null;
      String kitchenName =
          choice.kitchenName() == null
              ? kept.map(MenuChoice::kitchenName).orElse(null)
              : choice.kitchenName();
      choices.add(
          merged
              .withKitchenName(kitchenName)
              .withMax(choice.max() == null ? kept.map(MenuChoice::max).orElse(null) : choice.max())
              .withRules(
                  choice.rules() == null
                      ? kept.map(MenuChoice::rules).orElse(null)
                      : rules(choice.rules(), mayHalve)));
    }
    return choices;
  }

  private static ChoiceRules rules(ImportedChoice.Rules rules, boolean mayHalve) {
    ImportedChoice.HalfPrice half = mayHalve ? rules.halfPrice() : null;
    return new ChoiceRules(
        rules.preselected(),
        rules.notWith(),
        half == null
            ? null
            : new ChoiceRules.HalfPrice(half.pricePence(), prices(half.pricesByVariant())));
  }

  private static Map<String, Long> prices(Map<String, Integer> byVariant) {
    Map<String, Long> prices = new TreeMap<>();
    if (byVariant != null) {
      byVariant.forEach((variant, pence) -> prices.put(variant, pence.longValue()));
    }
    return prices;
  }

  private static MenuChoice choice(String id, ImportedChoice choice, Optional<MenuChoice> kept) {
    return new MenuChoice(
        id,
        choice.name(),
        choice.pricePence(),
        choice.diet() == null ? kept.map(MenuChoice::diet).orElse(null) : choice.diet(),
        choice.allergens() == null
            ? kept.map(MenuChoice::allergens).orElse(null)
            : choice.allergens(),
        choice.onMenu() == null ? kept.map(MenuChoice::onMenu).orElse(null) : choice.onMenu());
  }

  private static MenuChoice variant(
      MenuChoice plain, ImportedDish dish, ImportedChoice choice, Optional<MenuChoice> kept) {
    long pence = dish.pricePence() + plain.pricePence();
    Long collection =
        MenuMerge.collectionPence(
            dish,
            choice.collectionPricePence(),
            pence,
            kept.map(MenuChoice::fullPrice).map(Menu.FullPrice::collectionPricePence));
    // A size takes its claims from its dish, so that a later edit of the dish holds for it too.
    boolean repeatsDish =
        dish.id() == null
            && DishSizeDetector.isAmount(choice.name())
            && Objects.requireNonNullElse(choice.diet(), List.of()).equals(dish.diet())
            && Objects.equals(choice.allergens(), dish.allergens());
    return plain
        .withClaims(
            repeatsDish && choice.diet() != null ? null : plain.diet(),
            repeatsDish && choice.allergens() != null ? null : plain.allergens())
        .withFullPrice(new Menu.FullPrice(pence, collection));
  }

  private MenuChoice extra(
      MenuChoice plain, ImportedDish dish, ImportedChoice choice, Optional<MenuChoice> kept) {
    Map<String, Long> prices = prices(choice.pricesByVariant());
    if (choice.pricesByVariant() == null) {
      // They would hide a price that the file changes.
      kept.filter(was -> was.pricePence() == plain.pricePence())
          .ifPresent(was -> prices.putAll(was.pricesByVariant()));
    }
    return plain
        .withPricesByVariant(prices)
        .withDish(
            choice.part() == null
                ? kept.map(MenuChoice::dish).orElse(null)
                : parts.apply(dish, choice.part()));
  }

  private static Set<String> choiceIds(List<Menu.Option> options) {
    return options.stream()
        .flatMap(option -> option.choices().stream())
        .map(MenuChoice::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static <T> Optional<T> take(List<T> from, Predicate<T> isSought) {
    Optional<T> found = from.stream().filter(isSought).findFirst();
    found.ifPresent(from::remove);
    return found;
  }

  static boolean isSameName(String one, String other) {
    return one.equals(other) || MenuMerge.key(one).equals(MenuMerge.key(other));
  }
}
