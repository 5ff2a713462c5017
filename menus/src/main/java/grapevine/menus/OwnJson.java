package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.menus.Left.Reason;
import grapevine.menus.Reading.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads Grapevine's own JSON format, as written by {@link MenuExport} or returned by an import. Texts are imported unchanged.
 */
final class OwnJson {
  private OwnJson() {}

  static boolean wrote(JsonNode file) {
    JsonNode dishes = file.path("dishes");
    return dishes.isArray() && (dishes.isEmpty() || dishes.path(0).has("pricePence"));
  }

  static void read(JsonNode file, Findings findings) {
    for (JsonNode dish : file.path("dishes")) {
      String name = text(dish, "name");
      Integer pence = pence(dish);
      if (name == null) {
        findings.left(null, null, Reason.NAME_MISSING);
      } else if (pence == null) {
        findings.left(null, name, Fields.amount(dish.path("pricePence")));
      } else {
        findings.dish(null, dish(dish, name, pence, findings));
      }
    }
  }

  private static ImportedDish dish(JsonNode dish, String name, int pence, Findings findings) {
    List<String> diet = diet(dish, findings);
    List<ImportedOption> options = new ArrayList<>();
    for (JsonNode option : dish.path("options")) {
      options.add(option(option, findings));
    }
    Limits.atMost(Limits.OPTIONS_A_DISH, options.size());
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

  private static ImportedOption option(JsonNode option, Findings findings) {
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
    Limits.atMost(Limits.CHOICES_AN_OPTION, choices.size());
    String name = text(option, "name");
    return new ImportedOption(
        text(option, "id"),
        name == null ? "" : name,
        option.path("min").asInt(),
        option.path("max").asInt(choices.size()),
        List.copyOf(choices));
  }

  private static Integer pence(JsonNode priced) {
    return Fields.amount(priced.path("pricePence")).pence(Prices.PENCE);
  }

  static String text(JsonNode node, String name) {
    String text = Fields.raw(node.path(name));
    Limits.atMost(Limits.TEXT_CHARS, text == null ? 0 : text.length());
    return text == null || text.isEmpty() ? null : text;
  }

  private static List<String> diet(JsonNode owner, Findings findings) {
    return owner.hasNonNull("diet")
        ? Diets.read(
            Fields.joined(owner.path("diet")), findings, "Diet of " + text(owner, "name"), null)
        : null;
  }

  /** Our files have null for "not stated", so an empty list says that there are none. */
  private static List<String> allergens(JsonNode owner, Findings findings) {
    JsonNode list = owner.path("allergens");
    return list.isArray() && list.isEmpty()
        ? List.of()
        : Allergens.read(list, findings, text(owner, "name"));
  }
}
