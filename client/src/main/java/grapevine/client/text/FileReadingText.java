package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Says which columns of a menu's file were taken for what, and what was not used. */
final class FileReadingText {
  private static final Map<String, String> KINDS =
      Map.of(
          "SHEET",
          "Sheets",
          "COLUMN",
          "Columns",
          "EMPTY_COLUMN",
          "Empty columns",
          "OPTION",
          "Modifier sets and choices",
          "PART",
          "Parts");

  private FileReadingText() {}

  /** Nothing for the answer of an earlier release, which has no reading. */
  static List<String> of(Screen screen, JsonNode reading) {
    List<String> lines = new ArrayList<>();
    if (reading.hasNonNull("form") || reading.hasNonNull("sheet")) {
      String sheet =
          reading.hasNonNull("sheet") ? " the sheet " + Printable.of(reading, "sheet") : "";
      String form =
          reading.hasNonNull("form") ? " in the form of " + Printable.of(reading, "form") : "";
      lines.add("");
      lines.addAll(screen.wrap("Read" + sheet + form + "."));
    }
    addColumns(lines, screen, reading, column -> column.hasNonNull("use"));
    addUnused(lines, screen, reading);
    return lines;
  }

  /** All that the owner of a refused file can choose from. */
  static List<String> choices(Screen screen, JsonNode reading) {
    List<String> lines = new ArrayList<>();
    addColumns(lines, screen, reading, column -> true);
    if (!reading.path("sheets").isEmpty()) {
      List<String> sheets = new ArrayList<>();
      reading.path("sheets").forEach(sheet -> sheets.add(Printable.clean(sheet.asText())));
      lines.add("");
      lines.addAll(screen.wrap("Sheets for --sheet: " + String.join(", ", sheets)));
    }
    return lines;
  }

  private static void addColumns(
      List<String> lines, Screen screen, JsonNode reading, Predicate<JsonNode> isShown) {
    Table table =
        new Table(
            Column.flexible("Column"),
            Column.flexible("Taken for"),
            Column.flexible("Example").optional());
    boolean hasAny = false;
    boolean hasGuess = false;
    for (JsonNode column : reading.path("columns")) {
      if (isShown.test(column)) {
        boolean isGuess = column.path("guessed").asBoolean();
        table.row(
            (Printable.of(column, "letter") + " " + Printable.of(column, "name")).strip(),
            Printable.of(column, "use") + (isGuess ? " (a guess)" : ""),
            Printable.of(column, "example"));
        hasAny = true;
        hasGuess |= isGuess;
      }
    }
    if (hasAny) {
      List<String> rows = table.lines(screen.width());
      lines.add("");
      lines.add(screen.bold(rows.get(0)));
      lines.addAll(rows.subList(1, rows.size()));
    }
    if (hasGuess) {
      lines.addAll(screen.wrap("Check the guesses. Correct one like this: --column name=B"));
    }
  }

  private static void addUnused(List<String> lines, Screen screen, JsonNode reading) {
    if (reading.path("unused").isEmpty()) {
      return;
    }
    Map<String, List<String>> byKind = new LinkedHashMap<>();
    List<String> single = new ArrayList<>();
    for (JsonNode unused : reading.path("unused")) {
      String kind = KINDS.get(unused.path("kind").asText());
      String name = Printable.of(unused, "name");
      if (kind != null) {
        byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(name);
      } else {
        single.add(
            unused.path("row").isInt() ? "Row " + unused.path("row").asInt() + ", " + name : name);
      }
    }
    lines.add("");
    lines.add(screen.bold("Not used:"));
    byKind.forEach(
        (kind, names) -> lines.addAll(screen.wrap(kind + ": " + String.join("; ", names))));
    single.forEach(one -> lines.addAll(screen.wrap(one)));
    if (reading.path("moreUnused").asInt() > 0) {
      lines.add("And " + reading.path("moreUnused").asInt() + " more.");
    }
  }
}
