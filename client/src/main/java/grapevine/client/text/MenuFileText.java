package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.Problem;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says how a file with a menu was understood, and what was left out. */
public final class MenuFileText {
  private static final Map<String, String> REFUSALS =
      Map.of(
          "PRICES_AMBIGUOUS",
          "The file does not say if its prices are pounds or pence. Add --prices pounds or"
              + " --prices pence.",
          "NO_PRICE_COLUMN",
          "No column with prices was found. Give it the name Price, or choose it, like --column price=C.",
          "NOT_A_MENU",
          "No dishes were found in the file. Give a table with the columns Name and Price, or choose them, like --column name=A.",
          "OTHER_CURRENCY",
          "The prices are not in pounds, and nothing is converted. Write them in pounds, with £.",
          "NO_SUCH_SHEET",
          "The file has no such sheet. --dry-run lists its sheets.",
          "NO_SUCH_COLUMN",
          "The file lacks a column that was chosen, or one was chosen twice. --dry-run lists its columns.",
          "ENCODING_UNKNOWN",
          "Some letters in the file cannot be read. Save it again as UTF-8, or as an Excel file.",
          "TOO_LARGE",
          "The file is too large: 2 MiB are allowed.",
          "TOO_MANY_DISHES",
          "The file has too many dishes: 1,000 are allowed.");

  private static final Map<String, String> REASONS =
      Map.of(
          "NOT_A_DISH", "this is not a dish",
          "NAME_MISSING", "the name is missing",
          "PRICE_MISSING", "the price is missing",
          "PRICE_UNCLEAR", "it is not clear what it costs");

  private MenuFileText() {}

  /**
   * What to do about a refused file, with the options of this program. The API's text names query
   * parameters. Empty for a problem of another kind.
   */
  public static Optional<String> whatToDo(Problem problem) {
    return Optional.ofNullable(REFUSALS.get(problem.json().path("reason").asText()));
  }

  /** The dishes in a file that was only looked at. */
  public static List<String> understood(Screen screen, JsonNode file) {
    String refused = Printable.of(file, "refused");
    if (!refused.isEmpty()) {
      String why = REFUSALS.getOrDefault(refused, "The file cannot be understood.");
      List<String> lines =
          new ArrayList<>(
              screen.wrap(why + " (" + refused + ")").stream().map(screen::bad).toList());
      lines.addAll(FileReadingText.choices(screen, file.path("reading")));
      return lines;
    }
    Table table =
        new Table(
            Column.flexible("Heading").optional(),
            Column.flexible("Dish"),
            Column.right("Price"),
            Column.flexible("Sizes and options").optional(),
            Column.flexible("Diets and allergens").optional());
    for (JsonNode dish : file.path("dishes")) {
      table.row(
          Printable.of(dish, "section"),
          Printable.of(dish, "name"),
          screen.money(dish.path("pricePence").asLong()),
          choices(screen, dish),
          claims(dish));
    }
    List<String> lines = new ArrayList<>(table.lines(screen.width()));
    lines.set(0, screen.bold(lines.get(0)));
    addLeft(lines, screen, file);
    lines.addAll(FileReadingText.of(screen, file.path("reading")));
    lines.add("");
    lines.add("Dishes: " + file.path("dishes").size() + ". Nothing was changed.");
    return lines;
  }

  public static List<String> imported(Screen screen, JsonNode answer) {
    List<String> lines = new ArrayList<>();
    lines.add(
        screen.good(
            "Dishes added: %d, changed: %d, removed: %d, unchanged: %d"
                .formatted(
                    answer.path("added").asInt(),
                    answer.path("changed").asInt(),
                    answer.path("removed").asInt(),
                    answer.path("unchanged").asInt())));
    addLeft(lines, screen, answer);
    lines.addAll(FileReadingText.of(screen, answer.path("reading")));
    return lines;
  }

  private static String claims(JsonNode dish) {
    List<String> claims = new ArrayList<>();
    dish.path("diet").forEach(diet -> claims.add(diet.asText()));
    List<String> allergens = new ArrayList<>();
    dish.path("allergens").forEach(allergen -> allergens.add(allergen.asText()));
    if (dish.path("allergens").isArray()) {
      claims.add(allergens.isEmpty() ? "no allergens" : "contains " + String.join(", ", allergens));
    }
    return Printable.clean(String.join(", ", claims));
  }

  private static String choices(Screen screen, JsonNode dish) {
    List<String> choices = new ArrayList<>();
    for (JsonNode option : dish.path("options")) {
      for (JsonNode choice : option.path("choices")) {
        choices.add((Printable.of(choice, "name") + " " + MenuText.extra(screen, choice)).strip());
      }
    }
    return String.join(", ", choices);
  }

  private static void addLeft(List<String> lines, Screen screen, JsonNode answer) {
    if (answer.path("left").isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(screen.bold("Left out:"));
    for (JsonNode left : answer.path("left")) {
      String name = Printable.of(left, "name");
      String reason = Printable.of(left, "reason");
      String row = left.path("row").isInt() ? "Row " + left.path("row").asInt() + ", " : "";
      lines.addAll(
          screen.wrap(
              row
                  + (name.isEmpty() ? "no name" : name)
                  + ": "
                  + (left.has("currency")
                      ? "the price is in " + Printable.of(left, "currency") + ", not in pounds"
                      : REASONS.getOrDefault(reason, reason))));
    }
  }
}
