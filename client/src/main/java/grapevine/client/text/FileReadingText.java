package grapevine.client.text;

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

  /** How a file was read. */
  record Reading(
      String form,
      String sheet,
      List<String> sheets,
      List<FileColumn> columns,
      List<Unused> unused,
      int moreUnused) {}

  record FileColumn(String letter, String name, String example, String use, boolean guessed) {}

  record Unused(String kind, String name, Integer row) {}

  private FileReadingText() {}

  /** Nothing for the answer of an earlier release, which has no reading. */
  static List<String> of(Screen screen, Reading reading) {
    List<String> lines = new ArrayList<>();
    if (reading == null) {
      return lines;
    }
    if (!reading.form().isEmpty() || !reading.sheet().isEmpty()) {
      String sheet = reading.sheet().isEmpty() ? "" : " the sheet " + reading.sheet();
      String form = reading.form().isEmpty() ? "" : " in the form of " + reading.form();
      lines.add("");
      lines.addAll(screen.wrap("Read" + sheet + form + "."));
    }
    addColumns(lines, screen, reading, column -> !column.use().isEmpty());
    addUnused(lines, screen, reading);
    return lines;
  }

  /** All that the owner of a refused file can choose from. */
  static List<String> choices(Screen screen, Reading reading) {
    List<String> lines = new ArrayList<>();
    if (reading == null) {
      return lines;
    }
    addColumns(lines, screen, reading, column -> true);
    if (!reading.sheets().isEmpty()) {
      lines.add("");
      lines.addAll(screen.wrap("Sheets for --sheet: " + String.join(", ", reading.sheets())));
    }
    return lines;
  }

  private static void addColumns(
      List<String> lines, Screen screen, Reading reading, Predicate<FileColumn> isShown) {
    Table table =
        new Table(
            Column.flexible("Column"),
            Column.flexible("Taken for"),
            Column.flexible("Example").optional());
    boolean hasAny = false;
    boolean hasGuess = false;
    for (FileColumn column : reading.columns()) {
      if (isShown.test(column)) {
        boolean isGuess = column.guessed();
        table.row(
            (column.letter() + " " + column.name()).strip(),
            column.use() + (isGuess ? " (a guess)" : ""),
            column.example());
        hasAny = true;
        hasGuess |= isGuess;
      }
    }
    if (hasAny) {
      lines.add("");
      lines.addAll(table.lines(screen));
    }
    if (hasGuess) {
      lines.addAll(screen.wrap("Check the guesses. Correct one like this: --column name=B"));
    }
  }

  private static void addUnused(List<String> lines, Screen screen, Reading reading) {
    if (reading.unused().isEmpty()) {
      return;
    }
    Map<String, List<String>> byKind = new LinkedHashMap<>();
    List<String> single = new ArrayList<>();
    for (Unused unused : reading.unused()) {
      String kind = KINDS.get(unused.kind());
      String name = unused.name();
      if (kind != null) {
        byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(name);
      } else {
        single.add(unused.row() != null ? "Row " + unused.row() + ", " + name : name);
      }
    }
    lines.add("");
    lines.add(screen.bold("Not used:"));
    byKind.forEach(
        (kind, names) -> lines.addAll(screen.wrap(kind + ": " + String.join("; ", names))));
    single.forEach(one -> lines.addAll(screen.wrap(one)));
    if (reading.moreUnused() > 0) {
      lines.add("And " + reading.moreUnused() + " more.");
    }
  }
}
