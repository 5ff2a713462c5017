package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.menus.ImportReport.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads the JSON menus of Uber Eats and Deliveroo, which differ only in field names. Uber Eats and
 * Deliveroo menus are flat lists linked by ids, with prices in the minor unit. A dish's choices are
 * also listed as items, so an item counts as a dish only if a category lists it.
 */
final class MarketplaceReader {

  /** Deliveroo counts from 0 for Monday. */
  private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

  private final Map<String, JsonNode> items;
  private final Map<String, JsonNode> groups;

  /** Groups without price changes for a single dish are the same for all dishes. */
  private final Map<String, ImportedOption> common = new HashMap<>();

  /** Each group as its first dish has it. */
  private final Map<String, ImportedOption> options = new HashMap<>();

  /** The items that are a dish or a choice. */
  private final Set<String> placed = new HashSet<>();

  /** The items that a category lists, and that can therefore be part of a meal deal. */
  private final Set<String> dishIds = new HashSet<>();

  /** The ids of the dishes and groups in which some price or quantity is another. */
  private final Set<String> contexts = new HashSet<>();

  private final ImportCollector findings;
  private int choicesOfOneDish;

  private MarketplaceReader(JsonNode menu, ImportCollector findings) {
    this.findings = findings;
    items = byId(menu.path("items"));
    groups = byId(either(menu, "modifier_groups", "modifiers"));
    for (JsonNode overrides : menu.findValues("overrides")) {
      overrides.forEach(override -> contexts.add(context(override)));
    }
    LenientJson.list(menu.path("categories"))
        .forEach(category -> dishIds.addAll(ids(either(category, "entities", "item_ids"))));
  }

  static boolean wrote(JsonNode file) {
    JsonNode menu = menu(file);
    return menu.path("items").isArray() && menu.path("categories").isArray();
  }

  static void read(JsonNode file, ImportCollector findings) {
    JsonNode menu = menu(file);
    MarketplaceReader reader = new MarketplaceReader(menu, findings);
    Map<String, JsonNode> categories = byId(menu.path("categories"));
    Set<String> listed = new LinkedHashSet<>();
    for (JsonNode one : LenientJson.list(either(menu, "menus", "mealtimes"))) {
      listed.addAll(ids(one.path("category_ids")));
    }
    boolean hasOrder = !listed.isEmpty();
    Set<String> order = new LinkedHashSet<>(listed);
    order.addAll(categories.keySet());
    Set<String> seen = new HashSet<>();
    Map<String, String> hours = hoursOfCategories(either(menu, "menus", "mealtimes"));
    List<ImportedDishBuilder> dishes = new ArrayList<>();
    for (String id : order) {
      JsonNode category = categories.get(id);
      if (category == null) {
        continue;
      }
      boolean isShown = LenientJson.isOnMenu(category) && (!hasOrder || listed.contains(id));
      for (String itemId : ids(either(category, "entities", "item_ids"))) {
        JsonNode item = reader.items.get(itemId);
        if (item != null && seen.add(itemId)) {
          dishes.add(reader.dish(category, item, isShown, hours.get(id)));
          ImportLimits.atMost(ImportLimits.ROWS, dishes.size());
        } else {
          findings.unused(
              Kind.PART,
              findings.text(
                  "{{dish}} under {{heading}}",
                  item == null ? findings.text("Item {{id}}", itemId) : reader.name(item),
                  reader.name(category)),
              null);
        }
      }
    }
    SharedOptions.addTo(dishes, findings, PriceUnit.PENCE);
    reader.placed.addAll(seen);
    reader.nameUnplaced();
  }

  /**
   * The hours of each category that is missing from some mealtime. A category of all mealtimes
   * follows the restaurant's opening hours.
   */
  private static Map<String, String> hoursOfCategories(JsonNode list) {
    List<JsonNode> mealtimes = LenientJson.list(list);
    ImportLimits.atMost(ImportLimits.MEALTIMES, mealtimes.size());
    Map<String, List<JsonNode>> served = new HashMap<>();
    for (JsonNode mealtime : mealtimes) {
      for (String id : Set.copyOf(ids(mealtime.path("category_ids")))) {
        served.computeIfAbsent(id, any -> new ArrayList<>()).add(mealtime);
      }
    }
    ImportLimits.atMost(ImportLimits.DISHES, served.size());
    Map<String, String> hours = new HashMap<>();
    served.forEach(
        (id, times) -> {
          if (times.size() < mealtimes.size()) {
            hours.put(
                id,
                hours(
                    times.stream()
                        .map(one -> either(one, "service_availability", "schedule"))
                        .toList()));
          }
        });
    return hours;
  }

  /** Null if one of the schedules is empty, and so lasts all day. */
  private static String hours(List<JsonNode> schedules) {
    Map<String, Set<String>> byDay = new LinkedHashMap<>();
    int periods = 0;
    for (JsonNode schedule : schedules) {
      if (schedule.isEmpty()) {
        return null;
      }
      for (JsonNode day : LenientJson.list(schedule)) {
        JsonNode stated = day.path("day_of_week");
        String name =
            stated.isInt() ? DAYS.get(Math.floorMod(stated.asInt(), DAYS.size())) : stated.asText();
        periods += 1 + day.path("time_periods").size();
        ImportLimits.atMost(ImportLimits.PERIODS, periods);
        for (JsonNode period : day.path("time_periods")) {
          byDay
              .computeIfAbsent(MenuTextCleaner.shown(name), any -> new TreeSet<>())
              .add(
                  clock(either(period, "start_time", "start"))
                      + "-"
                      + clock(either(period, "end_time", "end")));
        }
      }
    }
    StringJoiner hours = new StringJoiner("; ");
    byDay.forEach((day, spans) -> hours.add(day + " " + String.join(", ", spans)));
    return byDay.isEmpty() ? null : hours.toString();
  }

  /** Without seconds. */
  private static String clock(JsonNode time) {
    return time.asText().substring(0, Math.min("12:00".length(), time.asText().length()));
  }

  private void nameUnplaced() {
    groups.forEach(
        (id, group) -> {
          if (!options.containsKey(id) || options.get(id).choices().isEmpty()) {
            findings.unused(Kind.OPTION, name(group), null);
          }
        });
    items.forEach(
        (id, item) -> {
          if (!placed.contains(id)) {
            findings.unused(
                Kind.PART,
                findings.text("{{dish}}, which is not listed under any heading", name(item)),
                null);
          }
        });
  }

  /** Deliveroo puts the menu of a site into a field. */
  private static JsonNode menu(JsonNode file) {
    return file.path("menu").isObject() ? file.path("menu") : file;
  }

  private ImportedDishBuilder dish(
      JsonNode category, JsonNode item, boolean isShown, String hours) {
    ImportedDishBuilder dish = new ImportedDishBuilder(null);
    dish.name = name(item);
    dish.section = name(category);
    dish.description = LenientJson.translated(item.path("description"), findings.region);
    dish.onMenu = isShown && LenientJson.isOnMenu(item) && !isSuspended(item);
    JsonNode info = item.path("dish_info");
    JsonNode labels = info.path("classifications").path("dietary_label_info").path("labels");
    dish.diet =
        Diets.read(
            LenientJson.joined(item.has("diets") ? item.path("diets") : labels),
            findings,
            findings.text("Diet of {{dish}}", dish.name),
            null);
    dish.allergens = Allergens.read(allergens(item), findings, dish.name);
    dish.addSize(null, null, amount(item, item.path("price_info")));
    for (JsonNode override : LenientJson.list(item.path("price_info").path("overrides"))) {
      if (override.path("context_type").asText().equals("MENU")) {
        findings.unused(
            Kind.VALUE,
            findings.text("{{dish}}: another price at some times of day", dish.name),
            null);
      }
    }
    JsonNode alcohol =
        item.has("contains_alcohol")
            ? item.path("contains_alcohol")
            : info.path("classifications").path("alcoholic_items");
    dish.terms =
        new ImportedTerms(
            ownHours(item, dish), null, null, alcohol.asBoolean() ? true : null, hours, null);
    dish.options = options(item);
    return dish;
  }

  /** Takes the dish off the menu if it has a limit that weekly hours cannot express. */
  private String ownHours(JsonNode item, ImportedDishBuilder dish) {
    JsonNode visibility = item.path("visibility_info");
    List<JsonNode> periods = LenientJson.list(visibility.path("hours"));
    String hours = hours(periods.stream().map(one -> one.path("hours_of_week")).toList());
    boolean hasDates =
        periods.stream()
            .anyMatch(
                one ->
                    LenientJson.text(one, "start_date") != null
                        || LenientJson.text(one, "end_date") != null);
    if (dish.onMenu && (hasDates || (hours == null && !periods.isEmpty()))) {
      dish.onMenu = false;
      findings.unused(
          Kind.VALUE,
          findings.text(
              "{{dish}} stays off the menu, because its selling times cannot be read.", dish.name),
          null);
    }
    return hours;
  }

  private static JsonNode allergens(JsonNode item) {
    JsonNode own = either(item, "allergies", "allergens");
    return own.isMissingNode() ? item.path("nutritional_info").path("allergens") : own;
  }

  /** Only the items of Uber Eats have a title. */
  private ParsedPrice amount(JsonNode item, JsonNode priced) {
    return item.has("title")
        ? LenientJson.hundredths(priced.path("price"), findings.currencies)
        : LenientJson.amount(priced.path("price"), findings.currencies);
  }

  private List<ImportedOption> options(JsonNode item) {
    List<ImportedOption> found = new ArrayList<>();
    for (String id : ids(either(item, "modifier_group_ids", "modifier_ids"))) {
      JsonNode group = groups.get(id);
      ImportedOption option = null;
      if (group != null && (isBundle(item) || contexts.contains(idOf(item)))) {
        option = option(id, group, item);
        options.putIfAbsent(id, option);
        choicesOfOneDish += 1 + either(group, "modifier_options", "item_ids").size();
        ImportLimits.atMost(ImportLimits.CHOICES, choicesOfOneDish);
      } else if (group != null) {
        option = common.computeIfAbsent(id, key -> option(key, group, MissingNode.getInstance()));
        options.putIfAbsent(id, option);
      }
      if (option != null && !option.choices().isEmpty()) {
        found.add(option);
        ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, found.size());
      } else if (group == null) {
        findings.unused(Kind.OPTION, id, null);
      }
    }
    return HalfGroups.merged(found, findings.translator);
  }

  /**
   * @param dish a missing node if the group is the same for all dishes
   */
  private ImportedOption option(String id, JsonNode group, JsonNode dish) {
    List<ImportedChoice> choices = new ArrayList<>();
    boolean isRepeatable = group.path("repeatable").asBoolean();
    JsonNode quantity = quantityInside(id, dish, group);
    int free = quantity.path("charge_above").asInt();
    reportUnkept(
        quantity, name(group), "refund_under", "min_permitted_unique", "max_permitted_unique");
    List<String> choiceIds = ids(either(group, "modifier_options", "item_ids"));
    for (String choiceId : choiceIds) {
      JsonNode choice = items.get(choiceId);
      String name = choice == null ? null : name(choice);
      Integer pence = name == null ? null : priceInside(id, dish, choice).pence(PriceUnit.PENCE);
      placed.add(choiceId);
      if (pence == null) {
        findings.unused(
            Kind.OPTION, findings.labelled(name(group), name == null ? choiceId : name), null);
        continue;
      }
      if (isBundle(dish) && dishIds.contains(choiceId)) {
        ImportedChoice.Part part = new ImportedChoice.Part(name, null);
        choices.add(new ImportedChoice(name, pence, null, null, null, null, null, part));
        continue;
      }
      JsonNode amounts = quantityInside(id, dish, choice);
      String label = findings.labelled(name(group), name);
      reportUnkept(amounts, label, "refund_under", "min_permitted");
      if (choiceIds.size() == 1) {
        free = Math.max(free, amounts.path("charge_above").asInt());
      } else {
        reportUnkept(amounts, label, "charge_above");
      }
      isRepeatable |= amounts.path("max_permitted").asInt() > 1;
      choices.add(
          new ImportedChoice(name, pence)
              .withMax(amounts.path("max_permitted").asInt())
              .preselectedIf(amounts.path("default_quantity").asInt() > 0)
              .soldOutIf(isSuspended(choice)));
      if (!choice.path("visibility_info").isEmpty()) {
        findings.unused(
            Kind.VALUE, findings.text("The hours of the choice {{choice}}", name), null);
      }
      if (!(Allergens.joined(allergens(choice)) + LenientJson.joined(choice.path("diets")))
              .isEmpty()
          || choice.has("dish_info")) {
        findings.unused(
            Kind.VALUE, findings.text("Diets and allergens of the choice {{choice}}", name), null);
      }
    }
    int min =
        either(group, "min_selection", "min_permitted")
            .asInt(quantity.path("min_permitted").asInt(0));
    int max =
        either(group, "max_selection", "max_permitted")
            .asInt(quantity.path("max_permitted").asInt(0));
    ImportedOption option =
        ImportedOptionFactory.of(name(group), min, max, isRepeatable, choices, findings.translator);
    // A limit that the option has anyway is none of the choice's own.
    int most = option.repeatable() == null ? 1 : option.max();
    return option
        .withFree(free)
        .mapChoices(it -> it.max() != null && it.max() >= most ? it.withMax(null) : it);
  }

  /** Rules that change what can be ordered or what it costs, and that a menu here cannot have. */
  private void reportUnkept(JsonNode quantity, String where, String... rules) {
    for (String rule : rules) {
      if (quantity.path(rule).asInt() > 0) {
        findings.explain(
            Kind.VALUE,
            findings.text(
                "{{where}}: the rule on quantities \"{{rule}}\" was not imported.",
                MenuTextCleaner.shown(where),
                rule + " " + quantity.path(rule).asInt()),
            null);
      }
    }
  }

  /** Uber Eats states for each group and each choice how often it can be taken. */
  private static JsonNode quantityInside(String groupId, JsonNode dish, JsonNode owner) {
    JsonNode info = owner.path("quantity_info");
    return overrideIn(info, groupId, dish).orElse(info).path("quantity");
  }

  /** That for the dish, or else that for the group. */
  private static Optional<JsonNode> overrideIn(JsonNode info, String groupId, JsonNode dish) {
    List<JsonNode> overrides = LenientJson.list(info.path("overrides"));
    return Stream.of(idOf(dish), groupId)
        .filter(Objects::nonNull)
        .flatMap(id -> overrides.stream().filter(one -> id.equals(context(one))))
        .findFirst();
  }

  private static String context(JsonNode override) {
    return LenientJson.raw(either(override, "context_value", "id"));
  }

  private static String idOf(JsonNode item) {
    return LenientJson.raw(item.path("id"));
  }

  private static boolean isBundle(JsonNode item) {
    return item.path("type").asText().equals("BUNDLE");
  }

  private ParsedPrice priceInside(String groupId, JsonNode dish, JsonNode choice) {
    JsonNode info = choice.path("price_info");
    Optional<JsonNode> override = overrideIn(info, groupId, dish);
    if (override.isPresent()) {
      return amount(choice, override.get());
    }
    return ParsedPrice.of(BigDecimal.ZERO, findings.currencies).plus(amount(choice, info));
  }

  private static boolean isSuspended(JsonNode item) {
    JsonNode suspension = item.path("suspension_info").path("suspension");
    return suspension.path("suspend_until").asLong(0) > 0;
  }

  private String name(JsonNode node) {
    return LenientJson.translated(either(node, "title", "name"), findings.region);
  }

  private static JsonNode either(JsonNode node, String name, String otherName) {
    return node.has(name) ? node.path(name) : node.path(otherName);
  }

  private static Map<String, JsonNode> byId(JsonNode list) {
    Map<String, JsonNode> byId = new LinkedHashMap<>();
    for (JsonNode member : LenientJson.list(list)) {
      String id = LenientJson.raw(member.path("id"));
      if (id != null) {
        byId.putIfAbsent(id, member);
      }
    }
    return byId;
  }

  /** Ids stand alone, in objects with an id, or in an object with a list of ids. */
  private static List<String> ids(JsonNode list) {
    List<String> ids = new ArrayList<>();
    for (JsonNode member : LenientJson.list(list.has("ids") ? list.path("ids") : list)) {
      String id = LenientJson.raw(member.isObject() ? member.path("id") : member);
      if (id != null) {
        ids.add(id);
      }
    }
    return ids;
  }
}
