package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a menu from a GloriaFood JSON export. A size's price is added to the dish's price, and a
 * category can define options for all its dishes. Toppings have a group for each size, such as
 * "Toppings (Small)", and these become one option that is priced by size.
 */
final class GloriaFoodReader {
  private static final int EVERY_DAY = 0b111_1111;

  private final ImportCollector findings;
  private final Set<String> seen = new HashSet<>();

  private GloriaFoodReader(ImportCollector findings) {
    this.findings = findings;
  }

  /** Web sites have categories with items too, but their whole numbers may be cents. */
  static boolean wrote(JsonNode menu) {
    JsonNode category = menu.path("categories").path(0);
    JsonNode item = category.path("items").path(0);
    boolean hasOwnFields =
        menu.has("restaurant_id")
            || category.has("active")
            || item.has("groups")
            || (item.has("sizes") && item.has("price"));
    return category.has("groups") || (category.has("items") && hasOwnFields);
  }

  static void read(JsonNode menu, ImportCollector findings) {
    GloriaFoodReader reader = new GloriaFoodReader(findings);
    List<ImportedDishBuilder> dishes = new ArrayList<>();
    for (JsonNode category : LenientJson.list(menu.path("categories"))) {
      reader.reportHours(category);
      List<ImportedOption> shared = reader.options(category.path("groups"));
      for (JsonNode item : LenientJson.list(category.path("items"))) {
        String id = LenientJson.raw(item.path("id"));
        if (id == null || reader.seen.add(id)) {
          dishes.add(reader.dish(category, item, shared));
          ImportLimits.atMost(ImportLimits.ROWS, dishes.size());
        } else {
          findings.unused(
              Kind.PART,
              findings.text(
                  "{{dish}} under {{heading}}",
                  LenientJson.text(item, "name"),
                  LenientJson.text(category, "name")),
              null);
        }
      }
    }
    SharedOptions.addTo(dishes, findings, PriceUnit.POUNDS);
  }

  /** GloriaFood does not document these fields, and wrong hours would hide dishes. */
  private void reportHours(JsonNode owner) {
    boolean isLimited =
        owner.path("active_days").asInt(EVERY_DAY) != EVERY_DAY
            || owner.hasNonNull("active_begin")
            || owner.hasNonNull("active_end");
    if (isLimited) {
      findings.unused(
          Kind.VALUE,
          findings.text(
              "Set these hours after the import: {{name}}", LenientJson.text(owner, "name")),
          null);
    }
  }

  private ImportedDishBuilder dish(JsonNode category, JsonNode item, List<ImportedOption> shared) {
    ImportedDishBuilder dish = new ImportedDishBuilder(null);
    dish.name = LenientJson.text(item, "name");
    dish.section = LenientJson.text(category, "name");
    dish.description = LenientJson.text(item, "description");
    dish.onMenu = LenientJson.isOnMenu(category) && LenientJson.isOnMenu(item);
    dish.diet =
        Diets.read(
            LenientJson.joined(item.path("tags")),
            Map.of(),
            findings,
            findings.text("Tags of {{dish}}", dish.name),
            null);
    dish.allergens =
        Allergens.read(item.path("extras").path("menu_item_allergens_values"), findings, dish.name);
    String orderTypes = LenientJson.joined(item.path("extras").path("menu_item_order_types"));
    List<String> services =
        TermsReader.services(
            orderTypes, findings, findings.text("Order types of {{dish}}", dish.name), null);
    // Such a dish is only for guests at a table.
    dish.onMenu &= orderTypes.isEmpty() || services != null;
    dish.terms = new ImportedTerms(null, services, null, null, null, null);
    reportHours(item);
    ParsedPrice price = LenientJson.amount(item.path("price"), findings.currencies);
    List<JsonNode> sizes = LenientJson.list(item.path("sizes"));
    for (JsonNode size : sizes) {
      dish.addSize(
          null,
          LenientJson.text(size, "name"),
          price.plus(LenientJson.amount(size.path("price"), findings.currencies)));
    }
    if (sizes.isEmpty()) {
      dish.addSize(null, null, price);
    }
    List<ImportedOption> options = optionsOfSizes(sizes, dish.name);
    options.addAll(options(item.path("groups")));
    options.addAll(shared);
    ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
    dish.options = options;
    return dish;
  }

  /** A dish offers the same choices with every size, so what only some sizes have is reported. */
  private List<ImportedOption> optionsOfSizes(List<JsonNode> sizes, String dish) {
    Map<String, List<ImportedOption>> bySize = new LinkedHashMap<>();
    for (JsonNode size : sizes) {
      String name =
          Objects.requireNonNullElse(
              LenientJson.text(size, "name"), findings.translator.text("Regular"));
      bySize.put(DietMarks.in(name).name(), options(size.path("groups")));
    }
    List<ImportedOption> merged = new ArrayList<>();
    String firstSize = bySize.keySet().stream().findFirst().orElse("");
    for (ImportedOption option : List.copyOf(bySize.getOrDefault(firstSize, List.of()))) {
      Map<String, ImportedOption> twins = new LinkedHashMap<>();
      bySize.forEach(
          (size, options) ->
              Stream.concat(
                      options.stream()
                          .filter(
                              other ->
                                  nameWithout(size, other)
                                      .equalsIgnoreCase(nameWithout(firstSize, option))),
                      options.stream()
                          .filter(other -> prices(other).keySet().equals(prices(option).keySet())))
                  .findFirst()
                  .ifPresent(twin -> twins.put(size, twin)));
      if (twins.size() == bySize.size()) {
        twins.forEach((size, twin) -> bySize.get(size).remove(twin));
        merged.add(pricedBySize(twins, firstSize, dish));
      }
    }
    bySize.values().stream()
        .flatMap(List::stream)
        .forEach(
            option ->
                findings.unused(
                    Kind.OPTION,
                    findings.text("{{option}} of {{dish}}", option.name(), dish),
                    null));
    merged.removeIf(option -> option.choices().isEmpty());
    return merged;
  }

  private ImportedOption pricedBySize(
      Map<String, ImportedOption> twins, String firstSize, String dish) {
    ImportedOption first = twins.get(firstSize);
    boolean hasOneName = twins.values().stream().allMatch(twin -> twin.name().equals(first.name()));
    String name = hasOneName ? first.name() : nameWithout(firstSize, first);
    Map<String, Map<String, Integer>> byChoice = new LinkedHashMap<>();
    twins.forEach(
        (size, twin) ->
            prices(twin)
                .forEach(
                    (choice, pence) ->
                        byChoice
                            .computeIfAbsent(choice, any -> new LinkedHashMap<>())
                            .put(size, pence)));
    Map<String, String> written = new HashMap<>();
    twins.values().stream()
        .flatMap(twin -> twin.choices().stream())
        .forEach(choice -> written.putIfAbsent(MenuTextCleaner.key(choice.name()), choice.name()));
    List<ImportedChoice> choices = new ArrayList<>();
    byChoice.forEach(
        (key, prices) -> {
          String choice = written.get(key);
          if (prices.size() < twins.size()) {
            findings.unused(
                Kind.OPTION,
                findings.text(
                    "{{option}} of {{dish}}: {{choice}}, which some sizes lack",
                    name,
                    dish,
                    choice),
                null);
          } else {
            boolean differ = Set.copyOf(prices.values()).size() > 1;
            choices.add(
                new ImportedChoice(
                    choice,
                    prices.get(firstSize),
                    null,
                    null,
                    null,
                    null,
                    differ ? prices : null,
                    null));
          }
        });
    if (twins.values().stream()
        .anyMatch(twin -> twin.min() != first.min() || most(twin) != most(first))) {
      findings.unused(
          Kind.VALUE,
          findings.text(
              "{{option}} of {{dish}}: another number of choices for some sizes", name, dish),
          null);
    }
    return ImportedOptionFactory.of(
        name, Math.min(first.min(), choices.size()), most(first), choices, findings.translator);
  }

  /** 0 if a customer may take every choice. */
  private static int most(ImportedOption option) {
    return option.max() >= option.choices().size() ? 0 : option.max();
  }

  /** By the {@link MenuTextCleaner#key} of each choice. */
  private static Map<String, Integer> prices(ImportedOption option) {
    Map<String, Integer> prices = new LinkedHashMap<>();
    option
        .choices()
        .forEach(
            choice -> prices.putIfAbsent(MenuTextCleaner.key(choice.name()), choice.pricePence()));
    return prices;
  }

  /** "Toppings" for "Toppings (Small)", "Small toppings" and "Toppings - 10 inch". */
  private static String nameWithout(String size, ImportedOption option) {
    String name =
        MenuTextCleaner.shown(option.name())
            .replaceAll(
                "(?iu)(?<!\\p{L})" + Pattern.quote(MenuTextCleaner.shown(size)) + "(?!\\p{L})", "")
            .replaceAll("(?i)\\(\\s*\\)|\\(?\\d+ ?(\"|”|inch|cm)\\)?", "")
            .replaceAll("^[\\s:–-]+|(\\s+for)?[\\s:–-]*$", "");
    String plain = MenuTextCleaner.plain(name);
    return plain == null ? option.name() : plain;
  }

  private List<ImportedOption> options(JsonNode groups) {
    List<ImportedOption> options = new ArrayList<>();
    for (JsonNode group : LenientJson.list(groups)) {
      List<ImportedChoice> choices = new ArrayList<>();
      for (JsonNode choice : LenientJson.list(group.path("options"))) {
        String name = LenientJson.text(choice, "name");
        Integer pence =
            ParsedPrice.of(BigDecimal.ZERO, findings.currencies)
                .plus(LenientJson.amount(choice.path("price"), findings.currencies))
                .pence(PriceUnit.POUNDS);
        if (name != null && pence != null) {
          choices.add(new ImportedChoice(name, pence));
        } else {
          findings.unused(
              Kind.OPTION, findings.labelled(LenientJson.text(group, "name"), name), null);
        }
      }
      String name = LenientJson.text(group, "name");
      if (!choices.isEmpty()) {
        boolean isRequired = group.path("required").asBoolean();
        int min = isRequired ? Math.max(1, group.path("force_min").asInt(1)) : 0;
        int max = group.path("force_max").asInt(0);
        options.add(ImportedOptionFactory.of(name, min, max, choices, findings.translator));
        ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
      } else {
        findings.unused(Kind.OPTION, name, null);
      }
    }
    return options;
  }
}
