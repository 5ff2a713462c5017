package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a menu from a GloriaFood JSON export. A size's price is added to the dish's price, and a
 * category can define options for all its dishes. Toppings have a group for each size, such as
 * "Toppings (Small)"; see {@link SizeGroups} and {@link HalfGroups}.
 */
final class GloriaFoodReader {
  /** Order types that are no service of a dish here. */
  private static final Pattern AT_TABLE =
      Pattern.compile("(?i)dine[_ ]in|table[_ ]reservation|order[_ ]ahead");

  /** GloriaFood's own bookkeeping. A temporary "out of stock" ends by itself, usually overnight. */
  private static final List<String> NOT_FOR_CUSTOMERS =
      List.of(
          ("id menu_id menu_category_id menu_item_id option_group_id account_id restaurant_id"
                  + " major_group_id tax_category_id sort sku country_value country_condition"
                  + " hide_instructions out_of_stock_next_day out_of_stock_until created_at"
                  + " updated_at createdAt updatedAt languages default_language currency_config"
                  + " sim_menu_import_in_progress")
              .split(" "));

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
    passOver(menu, List.of("name", "description"));
    passOver(menu.path("currency_config"), List.of("decimals"));
    for (JsonNode category : LenientJson.list(menu.path("categories"))) {
      reader.reportLosses(category);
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

  /** Looks at fields that change nothing, so that the preview does not list them as unused. */
  private static void passOver(JsonNode node, List<String> more) {
    Stream.concat(NOT_FOR_CUSTOMERS.stream(), more.stream()).forEach(node::get);
    NOT_FOR_CUSTOMERS.forEach(node.path("extras")::get);
  }

  private void reportLosses(JsonNode category) {
    passOver(category, List.of());
    String name = LenientJson.text(category, "name");
    String description = LenientJson.text(category, "description");
    if (description != null) {
      findings.unused(
          Kind.VALUE,
          findings.text("The description of {{heading}}: {{text}}", name, description),
          null);
    }
    if (category.hasNonNull("picture_id")) {
      findings.unused(Kind.PART, findings.text("The photo of {{heading}}", name), null);
    }
  }

  private ImportedDishBuilder dish(JsonNode category, JsonNode item, List<ImportedOption> shared) {
    ImportedDishBuilder dish = new ImportedDishBuilder(null);
    passOver(item, List.of());
    dish.name = LenientJson.text(item, "name");
    dish.section = LenientJson.text(category, "name");
    dish.description = LenientJson.text(item, "description");
    dish.kitchenName = kitchenName(item, "menu_item_kitchen_internal_name");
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
    String others = AT_TABLE.matcher(orderTypes).replaceAll("");
    List<String> services =
        TermsReader.services(
            others, findings, findings.text("Order types of {{dish}}", dish.name), null);
    if (dish.onMenu && !orderTypes.isEmpty() && services == null) {
      dish.onMenu = false;
      findings.unused(
          Kind.VALUE,
          findings.text(
              "{{dish}} stays off the menu, because it is not for delivery or collection.",
              dish.name),
          null);
    }
    GloriaFoodHours own = GloriaFoodHours.of(item);
    GloriaFoodHours ofCategory = GloriaFoodHours.of(category);
    if (dish.onMenu && (own.isUnreadable() || ofCategory.isUnreadable())) {
      dish.onMenu = false;
      findings.unused(
          Kind.VALUE,
          findings.text(
              "{{dish}} stays off the menu, because its selling times cannot be read.", dish.name),
          null);
    }
    dish.terms =
        new ImportedTerms(
            own.line(),
            services,
            null,
            null,
            ofCategory.line(),
            null,
            isSoldOut(item) ? true : null);
    ParsedPrice price = LenientJson.amount(item.path("price"), findings.currencies);
    // Without this, a dish whose price is "n/a" would cost only the surcharge of its size.
    boolean hasText = item.path("price").isTextual() && !item.path("price").asText().isBlank();
    if (hasText && price.pence(PriceUnit.POUNDS) == null) {
      price = ParsedPrice.UNCLEAR;
    }
    List<JsonNode> sizes = LenientJson.list(item.path("sizes"));
    SizeGroups ofSizes = new SizeGroups(findings);
    for (JsonNode size : sizes) {
      passOver(size, List.of());
      String name = LenientJson.text(size, "name");
      dish.addSize(
          null, name, price.plus(LenientJson.amount(size.path("price"), findings.currencies)));
      if (size.path("default").asBoolean()) {
        dish.preselectedSize = name;
      }
      String variant = name == null ? findings.translator.text("Regular") : name;
      ofSizes.add(DietMarks.in(variant).name(), options(size.path("groups")));
    }
    if (sizes.isEmpty()) {
      dish.addSize(null, null, price);
    }
    List<ImportedOption> options = new ArrayList<>(ofSizes.merged(dish.name));
    options.addAll(options(item.path("groups")));
    options.addAll(shared);
    ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
    dish.options = options;
    return dish;
  }

  private List<ImportedOption> options(JsonNode groups) {
    List<ImportedOption> options = new ArrayList<>();
    for (JsonNode group : LenientJson.list(groups)) {
      passOver(group, List.of("force_min", "force_max"));
      String name = LenientJson.text(group, "name");
      List<ImportedChoice> choices = choices(group);
      if (choices.isEmpty()) {
        findings.unused(Kind.OPTION, name, null);
        continue;
      }
      // A group that is not required has both limits too, but GloriaFood does not apply them.
      boolean isRequired = group.path("required").asBoolean();
      int min = isRequired ? Math.max(1, group.path("force_min").asInt(1)) : 0;
      int max = isRequired ? group.path("force_max").asInt(0) : 0;
      boolean isRepeatable = group.path("allow_quantity").asBoolean();
      options.add(
          ImportedOptionFactory.of(name, min, max, isRepeatable, choices, findings.translator));
      ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
    }
    return HalfGroups.merged(options, findings.translator);
  }

  private List<ImportedChoice> choices(JsonNode group) {
    List<ImportedChoice> choices = new ArrayList<>();
    for (JsonNode choice : LenientJson.list(group.path("options"))) {
      passOver(choice, List.of());
      String name = LenientJson.text(choice, "name");
      Integer pence =
          ParsedPrice.of(BigDecimal.ZERO, findings.currencies)
              .plus(LenientJson.amount(choice.path("price"), findings.currencies))
              .pence(PriceUnit.POUNDS);
      if (name != null && pence != null) {
        choices.add(
            new ImportedChoice(name, pence)
                .preselectedIf(choice.path("default").asBoolean())
                .soldOutIf(isSoldOut(choice))
                .withKitchenName(kitchenName(choice, "menu_option_kitchen_internal_name")));
      } else {
        findings.unused(
            Kind.OPTION, findings.labelled(LenientJson.text(group, "name"), name), null);
      }
    }
    return choices;
  }

  /** A menu has it among the extras. The shorter name is the one that GloriaFood's orders use. */
  private static String kitchenName(JsonNode node, String extra) {
    String name = LenientJson.text(node.path("extras"), extra);
    return name == null ? LenientJson.text(node, "kitchen_internal_name") : name;
  }

  private static boolean isSoldOut(JsonNode node) {
    return node.path("is_out_of_stock").asBoolean() || node.path("out_of_stock").asBoolean();
  }
}
