package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads a menu from a GloriaFood JSON export. A size's price is added to the dish's price, and a
 * category can define options for all its dishes.
 */
final class GloriaFoodReader {
  private final ImportCollector findings;
  private final Set<String> seen = new HashSet<>();

  private GloriaFoodReader(ImportCollector findings) {
    this.findings = findings;
  }

  /** Web sites have categories with items too, but their whole numbers may be pence. */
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
    for (JsonNode category : LenientJson.list(menu.path("categories"))) {
      List<ImportedOption> shared = reader.options(category.path("groups"));
      for (JsonNode item : LenientJson.list(category.path("items"))) {
        String id = LenientJson.raw(item.path("id"));
        if (id == null || reader.seen.add(id)) {
          reader.dish(category, item, shared).addTo(findings, PriceUnit.POUNDS);
        } else {
          findings.unused(
              Kind.PART,
              LenientJson.text(item, "name") + " under " + LenientJson.text(category, "name"),
              null);
        }
      }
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
            "Tags of " + dish.name,
            null);
    dish.allergens =
        Allergens.read(item.path("extras").path("menu_item_allergens_values"), findings, dish.name);
    ParsedPrice price = LenientJson.amount(item.path("price"));
    List<JsonNode> sizes = LenientJson.list(item.path("sizes"));
    for (JsonNode size : sizes) {
      dish.addSize(
          null, LenientJson.text(size, "name"), price.plus(LenientJson.amount(size.path("price"))));
    }
    if (sizes.isEmpty()) {
      dish.addSize(null, null, price);
    }
    List<ImportedOption> options = new ArrayList<>();
    // Options that only some sizes have cannot be told apart later, so they are left out.
    if (sizes.stream().map(size -> size.path("groups")).distinct().count() == 1) {
      options.addAll(options(sizes.get(0).path("groups")));
    } else {
      sizes.stream()
          .flatMap(size -> LenientJson.list(size.path("groups")).stream())
          .forEach(
              group ->
                  findings.unused(
                      Kind.OPTION, LenientJson.text(group, "name") + " of " + dish.name, null));
    }
    options.addAll(options(item.path("groups")));
    options.addAll(shared);
    dish.options = options;
    return dish;
  }

  private List<ImportedOption> options(JsonNode groups) {
    List<ImportedOption> options = new ArrayList<>();
    for (JsonNode group : LenientJson.list(groups)) {
      List<ImportedChoice> choices = new ArrayList<>();
      for (JsonNode choice : LenientJson.list(group.path("options"))) {
        String name = LenientJson.text(choice, "name");
        Integer pence =
            ParsedPrice.of(BigDecimal.ZERO)
                .plus(LenientJson.amount(choice.path("price")))
                .pence(PriceUnit.POUNDS);
        if (name != null && pence != null) {
          choices.add(new ImportedChoice(name, pence));
        } else {
          findings.unused(Kind.OPTION, LenientJson.text(group, "name") + ": " + name, null);
        }
      }
      String name = LenientJson.text(group, "name");
      if (!choices.isEmpty()) {
        boolean isRequired = group.path("required").asBoolean();
        int min = isRequired ? Math.max(1, group.path("force_min").asInt(1)) : 0;
        int max = group.path("force_max").asInt(0);
        options.add(ImportedOptionFactory.of(name, min, max, choices));
      } else {
        findings.unused(Kind.OPTION, name, null);
      }
    }
    return options;
  }
}
