package grapevine.frontend.api.restaurants;

import grapevine.common.region.Language;
import grapevine.menus.ImportedChoice;
import grapevine.menus.ImportedDish;
import grapevine.menus.ImportedOption;
import grapevine.menus.ImportedTerms;
import grapevine.menus.MenuImportResult;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reduces a menu file to what a cluster at an older feature level can store, and reports the loss.
 */
final class PlainDishes {
  private static final String LOST =
      "Hours, services, collection prices, age limits, meal deals, toppings priced by size and the claims of single sizes need an upgrade of all servers. Import the file again afterwards.";

  private static final String RULES_LOST =
      "Quantities, halves, defaults and choices that only some sizes have need an upgrade of all servers. Import the file again afterwards.";

  private static final String KITCHEN_WORDS_LOST =
      "Numbers and kitchen names have to wait until the upgrade of all servers is finished. Import the file again afterwards.";

  private static final String LIMITS_LOST =
      "{{option}}: free choices and the limits of single choices have to wait until the upgrade of all servers is finished. Import the file again afterwards.";

  private PlainDishes() {}

  /** For a level below 10. */
  static MenuImportResult withoutKitchenWords(MenuImportResult file, Language language) {
    List<ImportedDish> dishes =
        file.dishes().stream()
            .map(
                dish ->
                    dish.withKitchenWords(null, null).mapChoices(it -> it.withKitchenName(null)))
            .toList();
    return dishes.equals(file.dishes())
        ? file
        : file.with(dishes, List.of(language.text(KITCHEN_WORDS_LOST, Map.of())));
  }

  /** For a level below 10. */
  static MenuImportResult withoutFreeChoicesAndLimits(MenuImportResult file, Language language) {
    List<String> lost =
        file.dishes().stream()
            .flatMap(dish -> dish.options().stream())
            .filter(
                option ->
                    option.free() != null
                        || option.choices().stream().anyMatch(it -> it.max() != null))
            .map(ImportedOption::name)
            .distinct()
            .map(name -> language.text(LIMITS_LOST, Map.of("option", name)))
            .toList();
    List<ImportedDish> dishes =
        file.dishes().stream()
            .map(
                dish ->
                    dish.with(
                            dish.options().stream().map(it -> it.withFree(null)).toList(),
                            dish.terms())
                        .mapChoices(it -> it.withMax(null)))
            .toList();
    return file.with(dishes, lost);
  }

  /** For a level below 9. A choice that some variants lack is left out for all of them. */
  static MenuImportResult withoutRules(MenuImportResult file, Language language) {
    List<ImportedDish> dishes =
        file.dishes().stream()
            .filter(dish -> dish.options().stream().noneMatch(ImportedOption::isHalf))
            .map(
                dish ->
                    dish.with(
                        dish.options().stream().flatMap(PlainDishes::withoutRules).toList(),
                        dish.terms()))
            .toList();
    return file.with(
        dishes,
        dishes.equals(file.dishes()) ? List.of() : List.of(language.text(RULES_LOST, Map.of())));
  }

  private static Stream<ImportedOption> withoutRules(ImportedOption option) {
    List<ImportedChoice> choices =
        option.choices().stream()
            .filter(choice -> choice.rulesOrNone().notWith().isEmpty())
            .map(choice -> choice.with(ImportedChoice.Rules.NONE))
            .toList();
    int min = option.repeatable() == null ? option.min() : Math.min(option.min(), choices.size());
    return choices.isEmpty() && !option.choices().isEmpty()
        ? Stream.empty()
        : Stream.of(
            new ImportedOption(
                option.id(), option.name(), min, option.max(), choices, option.kind()));
  }

  /** For a level below 7. */
  static MenuImportResult of(MenuImportResult file, Language language) {
    boolean losesAny = file.dishes().stream().anyMatch(PlainDishes::losesAny);
    return file.with(
        file.dishes().stream().map(PlainDishes::of).toList(),
        losesAny ? List.of(language.text(LOST, Map.of())) : List.of());
  }

  private static boolean losesAny(ImportedDish dish) {
    ImportedTerms terms = dish.termsOrNone();
    return !(terms.equals(ImportedTerms.NONE)
            || terms.equals(new ImportedTerms(null, null, null, false, null, null)))
        || dish.taxPercent() != null
        || dish.options().stream()
            .flatMap(option -> option.choices().stream())
            .anyMatch(
                it ->
                    it.collectionPricePence() != null
                        || it.pricesByVariant() != null
                        || it.part() != null)
        || variants(dish).map(it -> Arrays.asList(it.diet(), it.allergens())).distinct().count()
            > 1;
  }

  /** The dish gets the allergens of all its variants. */
  private static ImportedDish of(ImportedDish dish) {
    List<String> allergens =
        dish.allergens() == null
            ? null
            : Stream.concat(
                    Stream.of(dish.allergens()), variants(dish).map(ImportedChoice::allergens))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .distinct()
                .toList();
    List<ImportedOption> options =
        dish.options().stream()
            .filter(
                option -> option.choices().stream().allMatch(it -> it.pricesByVariant() == null))
            .map(PlainDishes::of)
            .toList();
    return new ImportedDish(
        dish.id(),
        dish.section(),
        dish.name(),
        dish.description(),
        dish.pricePence(),
        dish.onMenu(),
        dish.diet(),
        allergens,
        options);
  }

  private static ImportedOption of(ImportedOption option) {
    boolean isVariants = option.kind() == ImportedOption.Kind.VARIANTS;
    List<ImportedChoice> choices =
        option.choices().stream()
            .map(
                it ->
                    new ImportedChoice(
                        it.name(),
                        it.pricePence(),
                        it.onMenu(),
                        isVariants ? null : it.diet(),
                        isVariants ? null : it.allergens()))
            .toList();
    return new ImportedOption(option.id(), option.name(), option.min(), option.max(), choices);
  }

  private static Stream<ImportedChoice> variants(ImportedDish dish) {
    return dish.options().stream()
        .filter(option -> option.kind() == ImportedOption.Kind.VARIANTS)
        .flatMap(option -> option.choices().stream());
  }
}
