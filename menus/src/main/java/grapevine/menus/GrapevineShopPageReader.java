package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import grapevine.menus.SkippedRow.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Reads the schema.org menu embedded in a Grapevine shop page. A shop page's menu adds allergens
 * and options, for which schema.org has no properties. Texts are imported unchanged.
 */
public final class GrapevineShopPageReader {
  /** The {@code additionalType} of such a menu. */
  public static final String TYPE = "urn:grapevine:menu";

  /** The name of the {@code additionalProperty} that lists allergens, or says "none". */
  public static final String ALLERGENS = "Allergens";

  private GrapevineShopPageReader() {}

  static boolean wrote(JsonNode menu) {
    return menu.path("additionalType").asText().equals(TYPE);
  }

  static void read(JsonNode menu, ImportCollector findings) {
    for (JsonNode section : menu.path("hasMenuSection")) {
      for (JsonNode item : section.path("hasMenuItem")) {
        String name = GrapevineJsonReader.text(item, "name");
        ParsedPrice price = price(item, findings);
        if (name == null) {
          findings.left(null, null, Reason.NAME_MISSING);
        } else if (price.pence(PriceUnit.POUNDS) == null) {
          findings.left(null, name, price);
        } else {
          findings.dish(
              null, dish(GrapevineJsonReader.text(section, "name"), name, item, findings));
        }
      }
    }
  }

  private static ImportedDish dish(
      String section, String name, JsonNode item, ImportCollector findings) {
    List<ImportedOption> options = new ArrayList<>();
    for (JsonNode option : item.path("menuAddOn")) {
      options.add(option(option, findings));
    }
    ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
    return new ImportedDish(
        null,
        section,
        name,
        GrapevineJsonReader.text(item, "description"),
        price(item, findings).pence(PriceUnit.POUNDS),
        true,
        SchemaOrgReader.diet(item.path("suitableForDiet"), name, findings),
        allergens(item, name, findings),
        List.copyOf(options));
  }

  private static ImportedOption option(JsonNode option, ImportCollector findings) {
    String optionName = Objects.requireNonNullElse(GrapevineJsonReader.text(option, "name"), "");
    List<ImportedChoice> choices = new ArrayList<>();
    for (JsonNode choice : option.path("hasMenuItem")) {
      String name = GrapevineJsonReader.text(choice, "name");
      Integer pence = price(choice, findings).pence(PriceUnit.POUNDS);
      if (name == null || pence == null) {
        findings.unused(
            Kind.OPTION,
            findings.labelled(
                optionName,
                Objects.requireNonNullElse(name, findings.ownerTranslator.text("a choice"))),
            null);
        continue;
      }
      JsonNode diet = choice.path("suitableForDiet");
      choices.add(
          new ImportedChoice(
              name,
              pence,
              null,
              diet.isMissingNode() ? null : SchemaOrgReader.diet(diet, name, findings),
              allergens(choice, name, findings)));
    }
    ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, choices.size());
    JsonNode count = option.path("eligibleQuantity");
    return new ImportedOption(
        optionName,
        count.path("minValue").asInt(),
        count.path("maxValue").asInt(choices.size()),
        List.copyOf(choices));
  }

  private static ParsedPrice price(JsonNode item, ImportCollector findings) {
    JsonNode offer = item.path("offers");
    return LenientJson.amount(offer.path("price"), findings.currencies)
        .in(findings.currencies.stated(LenientJson.text(offer, "priceCurrency")));
  }

  /** Null when they are not stated. */
  private static List<String> allergens(JsonNode item, String name, ImportCollector findings) {
    for (JsonNode property : item.path("additionalProperty")) {
      if (property.path("name").asText().equals(ALLERGENS)) {
        return Allergens.read(property.path("value"), findings, name);
      }
    }
    return null;
  }
}
