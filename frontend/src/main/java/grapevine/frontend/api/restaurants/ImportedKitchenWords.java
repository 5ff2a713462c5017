package grapevine.frontend.api.restaurants;

import grapevine.common.region.Language;
import grapevine.menus.ImportedDish;
import grapevine.menus.MenuImportResult;
import grapevine.ordering.Bounds;
import grapevine.ordering.text.DishNumberParser;
import grapevine.ordering.text.TextCleaner;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the numbers and kitchen names of a menu file fit to be stored. One that does not fit is
 * reported and left out, so that it does not keep the rest of the file from being saved.
 */
@NullMarked
final class ImportedKitchenWords {
  private final Language language;
  private final Set<String> unused = new LinkedHashSet<>();

  private ImportedKitchenWords(Language language) {
    this.language = language;
  }

  static MenuImportResult checked(MenuImportResult file, Language language) {
    ImportedKitchenWords words = new ImportedKitchenWords(language);
    List<ImportedDish> checked = file.dishes().stream().map(words::checked).toList();
    List<ImportedDish> dishes = NumberedName.split(checked);
    MenuImportResult result = file.with(dishes, words.unused);
    for (int i = 0; i < dishes.size(); i++) {
      ImportedDish dish = dishes.get(i);
      if (!dish.name().equals(checked.get(i).name())) {
        result =
            result.withNote(
                language.text(
                    "The numbers in front of the names became dish numbers: “{{written}}” is now number {{number}}, “{{name}}”.",
                    Map.of(
                        "written",
                        checked.get(i).name(),
                        "number",
                        dish.number(),
                        "name",
                        dish.name())));
        break;
      }
    }
    Set<String> repeated = repeatedNumbers(dishes);
    return repeated.isEmpty()
        ? result
        : result.withNote(
            language.text(
                "Several dishes have the same number: {{numbers}}.",
                Map.of("numbers", String.join(", ", repeated))));
  }

  private ImportedDish checked(ImportedDish dish) {
    return dish.withKitchenWords(number(dish), kitchenName(dish.kitchenName(), dish.name()))
        .mapChoices(
            choice -> choice.withKitchenName(kitchenName(choice.kitchenName(), choice.name())));
  }

  private @Nullable String number(ImportedDish dish) {
    String number =
        dish.number() == null ? null : DishNumberParser.parse(dish.number()).orElse(null);
    if (number == null && dish.number() != null) {
      unused.add(
          language.text(
              "The number of {{dish}} was left out. A number has up to {{max}} digits and letters, such as 18, 18a or S1.",
              Map.of("dish", dish.name(), "max", Bounds.DISH_NUMBER_CHARS)));
    }
    return number;
  }

  private @Nullable String kitchenName(@Nullable String written, String of) {
    String name = Objects.requireNonNullElse(TextCleaner.line(written), "");
    if (TextCleaner.length(name) > Bounds.NAME_CHARS) {
      unused.add(
          language.text(
              "The kitchen name of {{name}} was left out, because it has more than {{max}} characters.",
              Map.of("name", of, "max", Bounds.NAME_CHARS)));
      return null;
    }
    return name.isBlank() ? null : name;
  }

  private static Set<String> repeatedNumbers(List<ImportedDish> dishes) {
    Set<String> seen = new HashSet<>();
    Set<String> repeated = new LinkedHashSet<>();
    for (ImportedDish dish : dishes) {
      if (dish.onMenu()
          && dish.number() != null
          && !seen.add(dish.number().toLowerCase(Locale.ROOT))) {
        repeated.add(dish.number());
      }
    }
    return repeated;
  }
}
