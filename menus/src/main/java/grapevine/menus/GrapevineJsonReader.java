package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import grapevine.menus.SkippedRow.Reason;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads Grapevine's own JSON format, as written by {@link MenuExport} or returned by an import.
 * Texts are imported unchanged.
 */
final class GrapevineJsonReader {
  private GrapevineJsonReader() {}

  static boolean wrote(JsonNode file) {
    JsonNode dishes = file.path("dishes");
    return dishes.isArray() && (dishes.isEmpty() || dishes.path(0).has("pricePence"));
  }

  static void read(JsonNode file, ImportCollector findings) {
    for (JsonNode dish : file.path("dishes")) {
      String name = text(dish, "name");
      Integer pence = pence(dish, findings);
      if (name == null) {
        findings.left(null, null, Reason.NAME_MISSING);
      } else if (pence == null) {
        findings.left(null, name, LenientJson.amount(dish.path("pricePence"), findings.currencies));
      } else {
        findings.dish(null, dish(dish, name, pence, findings));
      }
    }
  }

  private static ImportedDish dish(
      JsonNode dish, String name, int pence, ImportCollector findings) {
    List<String> diet = diet(dish, findings);
    List<ImportedOption> options = new ArrayList<>();
    for (JsonNode option : dish.path("options")) {
      options.add(option(option, findings));
    }
    ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
    return new ImportedDish(
        text(dish, "id"),
        text(dish, "section"),
        name,
        text(dish, "description"),
        pence,
        dish.path("onMenu").asBoolean(true),
        diet == null ? List.of() : diet,
        allergens(dish, findings),
        List.copyOf(options),
        terms(dish.path("terms"), name, findings),
        text(dish, "number"),
        text(dish, "kitchenName"),
        taxPercent(dish, findings));
  }

  private static BigDecimal taxPercent(JsonNode dish, ImportCollector findings) {
    String written = text(dish, "taxPercent");
    BigDecimal percent = written == null ? null : TaxColumn.percent(written + "%");
    if (written != null && percent == null) {
      findings.unused(Kind.VALUE, findings.labelled("taxPercent", written), null);
    }
    return percent;
  }

  private static ImportedTerms terms(JsonNode terms, String dish, ImportCollector findings) {
    String adults = LenientJson.raw(terms.path("adultsOnly"));
    return new ImportedTerms(
        text(terms, "hours"),
        services(terms.path("services"), dish, findings),
        collectionPence(terms, dish, findings),
        adults == null ? null : !AvailabilityParser.isNo(adults),
        text(terms, "sectionHours"),
        services(terms.path("sectionServices"), dish, findings),
        terms.path("soldOut").asBoolean() ? true : null);
  }

  private static List<String> services(JsonNode list, String dish, ImportCollector findings) {
    return TermsReader.services(
        LenientJson.joined(list), findings, findings.text("Services of {{dish}}", dish), null);
  }

  private static Integer collectionPence(JsonNode priced, String name, ImportCollector findings) {
    Integer pence =
        LenientJson.amount(priced.path("collectionPricePence"), findings.currencies)
            .pence(PriceUnit.PENCE);
    if (pence == null && priced.hasNonNull("collectionPricePence")) {
      findings.unused(
          Kind.VALUE, findings.text("{{dish}}: an unclear price for collection", name), null);
    }
    return pence;
  }

  /** An unclear price is null. */
  private static Map<String, Integer> pricesByVariant(JsonNode prices, ImportCollector findings) {
    Map<String, Integer> read = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> price : prices.properties()) {
      read.put(
          price.getKey(),
          LenientJson.amount(prices.path(price.getKey()), findings.currencies)
              .pence(PriceUnit.PENCE));
    }
    return read;
  }

  private static ImportedOption option(JsonNode option, ImportCollector findings) {
    List<ImportedChoice> choices = new ArrayList<>();
    for (JsonNode choice : option.path("choices")) {
      String name = text(choice, "name");
      Integer pence = pence(choice, findings);
      Map<String, Integer> byVariant = pricesByVariant(choice.path("pricesByVariant"), findings);
      ImportedChoice.Rules rules = rules(choice.path("rules"), findings);
      if ((pence == null && choice.hasNonNull("pricePence"))
          || byVariant.containsValue(null)
          || rules == null) {
        findings.unused(Kind.OPTION, findings.labelled(text(option, "name"), name), null);
        continue;
      }
      JsonNode onMenu = choice.path("onMenu");
      String part = text(choice.path("part"), "dish");
      choices.add(
          new ImportedChoice(
                  name == null ? "" : name,
                  pence == null ? 0 : pence,
                  onMenu.isBoolean() ? onMenu.asBoolean() : null,
                  diet(choice, findings),
                  allergens(choice, findings),
                  collectionPence(choice, name, findings),
                  byVariant.isEmpty() ? null : byVariant,
                  part == null
                      ? null
                      : new ImportedChoice.Part(part, text(choice.path("part"), "variant")),
                  rules,
                  null,
                  text(choice, "kitchenName"),
                  choice.path("max").asInt())
              .soldOutIf(choice.path("soldOut").asBoolean()));
    }
    ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, choices.size());
    String name = text(option, "name");
    return new ImportedOption(
        text(option, "id"),
        name == null ? "" : name,
        option.path("min").asInt(),
        option.path("max").asInt(choices.size()),
        List.copyOf(choices),
        ImportedOption.Kind.read(text(option, "kind"), findings, null),
        option.path("repeatable").asBoolean(),
        option.path("free").asInt());
  }

  /** Null if a price for a half is unclear. */
  private static ImportedChoice.Rules rules(JsonNode rules, ImportCollector findings) {
    JsonNode half = rules.path("halfPrice");
    Integer pence = pence(half, findings);
    Map<String, Integer> byVariant = pricesByVariant(half.path("pricesByVariant"), findings);
    if (half.isObject() && (pence == null || byVariant.containsValue(null))) {
      return null;
    }
    return new ImportedChoice.Rules(
        rules.path("preselected").asBoolean(),
        LenientJson.list(rules.path("notWith")).stream().map(JsonNode::asText).toList(),
        pence == null
            ? null
            : new ImportedChoice.HalfPrice(pence, byVariant.isEmpty() ? null : byVariant));
  }

  private static Integer pence(JsonNode priced, ImportCollector findings) {
    return LenientJson.amount(priced.path("pricePence"), findings.currencies)
        .pence(PriceUnit.PENCE);
  }

  static String text(JsonNode node, String name) {
    String text = LenientJson.raw(node.path(name));
    ImportLimits.atMost(ImportLimits.TEXT_CHARS, text == null ? 0 : text.length());
    return text == null || text.isEmpty() ? null : text;
  }

  private static List<String> diet(JsonNode owner, ImportCollector findings) {
    return owner.hasNonNull("diet")
        ? Diets.read(
            LenientJson.joined(owner.path("diet")),
            findings,
            findings.text("Diet of {{dish}}", text(owner, "name")),
            null)
        : null;
  }

  /** Our files have null for "not stated", so an empty list says that there are none. */
  private static List<String> allergens(JsonNode owner, ImportCollector findings) {
    JsonNode list = owner.path("allergens");
    return list.isArray() && list.isEmpty()
        ? List.of()
        : Allergens.read(list, findings, text(owner, "name"));
  }
}
