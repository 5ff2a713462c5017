package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.ImportReport.Kind;
import grapevine.menus.SkippedRow.Reason;
import java.util.ArrayList;
import java.util.List;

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
      Integer pence = pence(dish);
      if (name == null) {
        findings.left(null, null, Reason.NAME_MISSING);
      } else if (pence == null) {
        findings.left(null, name, LenientJson.amount(dish.path("pricePence")));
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
        List.copyOf(options));
  }

  private static ImportedOption option(JsonNode option, ImportCollector findings) {
    List<ImportedChoice> choices = new ArrayList<>();
    for (JsonNode choice : option.path("choices")) {
      String name = text(choice, "name");
      Integer pence = pence(choice);
      if (pence == null && choice.hasNonNull("pricePence")) {
        findings.unused(Kind.OPTION, text(option, "name") + ": " + name, null);
        continue;
      }
      JsonNode onMenu = choice.path("onMenu");
      choices.add(
          new ImportedChoice(
              name == null ? "" : name,
              pence == null ? 0 : pence,
              onMenu.isBoolean() ? onMenu.asBoolean() : null,
              diet(choice, findings),
              allergens(choice, findings)));
    }
    ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, choices.size());
    String name = text(option, "name");
    return new ImportedOption(
        text(option, "id"),
        name == null ? "" : name,
        option.path("min").asInt(),
        option.path("max").asInt(choices.size()),
        List.copyOf(choices));
  }

  private static Integer pence(JsonNode priced) {
    return LenientJson.amount(priced.path("pricePence")).pence(PriceUnit.PENCE);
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
            "Diet of " + text(owner, "name"),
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
