package grapevine.menus;

import grapevine.menus.ImportReport.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The data rows of a menu table. Readers access all cells through this class, so that it can record
 * which columns were used and apply the owner's column choices.
 */
final class MenuTable {
  private static final Pattern MODIFIER_SET =
      Pattern.compile("(?i)modifiers?[ _-]*(?:sets?|groups?)?[ _:-]*\"?(.*?)\"?");

  final Columns columns;
  final List<TableRow> rows;
  final ImportCollector findings;
  final DietAndAllergenReader claims;
  private final TablePrices prices;

  MenuTable(
      Columns columns,
      List<TableRow> above,
      List<TableRow> rows,
      PriceUnit answer,
      ImportCollector findings) {
    this.columns = columns;
    this.rows = rows;
    this.findings = findings;
    this.claims = new DietAndAllergenReader(columns, above, rows, findings);
    this.prices = new TablePrices(columns, above, rows, answer);
    above.forEach(findings::unused);
  }

  /** What the row has under the first of these names that is filled, as written; or "". */
  String cell(TableRow row, ColumnRole use, String... names) {
    return cell(row, use, places(names));
  }

  String cell(TableRow row, ColumnRole use, List<Integer> candidates) {
    // Forms read these in their own sense, such as "Hidden". A chosen one is read by dish().
    boolean isReplaced = use == ColumnRole.AVAILABLE && columns.isChosen(use);
    return isReplaced ? "" : row.cell(filled(row, use, candidates));
  }

  String text(TableRow row, ColumnRole use, String... names) {
    return MenuTextCleaner.plain(cell(row, use, names));
  }

  ParsedPrice price(TableRow row, String... names) {
    return price(row, places(names));
  }

  /** Of the first of these columns that is filled. */
  ParsedPrice price(TableRow row, List<Integer> candidates) {
    return priceIn(row, filled(row, ColumnRole.PRICE, candidates));
  }

  ParsedPrice priceIn(TableRow row, int column) {
    return prices.read(row, column);
  }

  private List<Integer> places(String... names) {
    return Arrays.stream(names).map(columns::place).toList();
  }

  private int filled(TableRow row, ColumnRole use, List<Integer> candidates) {
    for (int column : columns.isChosen(use) ? columns.all(use) : candidates) {
      if (!row.cell(column).isBlank() && columns.isFreeFor(column, use)) {
        columns.take(column, use);
        return column;
      }
    }
    return -1;
  }

  /** A dish of a known form, with what any form may have a column for. */
  ImportedDishBuilder dish(TableRow row) {
    ImportedDishBuilder dish = new ImportedDishBuilder(row.number());
    dish.section = text(row, ColumnRole.HEADING);
    dish.isTakenOff = columns.isChosen(ColumnRole.AVAILABLE) && isOff(row);
    claims.first(dish, row);
    return dish;
  }

  /** A dish has one description, that of its first row. */
  void otherDescription(ImportedDishBuilder dish, String description, TableRow row) {
    if (description != null && !description.equals(dish.description)) {
      findings.unused(Kind.VALUE, "Description of one size: " + description, row.number());
    }
  }

  /** Whether one of the columns that were taken for it takes the row off the menu. */
  boolean isOff(TableRow row) {
    return columns.all(ColumnRole.AVAILABLE).stream()
        .anyMatch(
            column ->
                AvailabilityParser.isNameOfOff(columns.name(column))
                    ? AvailabilityParser.isYes(row.cell(column))
                    : AvailabilityParser.isOff(row.cell(column)));
  }

  /**
   * The end of the reading: tells the findings what each column was taken for, and which were not
   * used.
   */
  void account() {
    List<ImportReport.Column> described = new ArrayList<>();
    String[] examples = examples();
    for (int column = 0; column < examples.length; column++) {
      ImportReport.Column one = columns.described(column, examples[column]);
      if (one.name() == null && one.example() == null) {
        continue;
      }
      described.add(one);
      if (one.use() == null) {
        findings.unused(
            one.example() == null ? Kind.EMPTY_COLUMN : Kind.COLUMN, columns.label(column), null);
        modifierSets(column);
      }
    }
    findings.columns(List.copyOf(described));
  }

  private String[] examples() {
    String[] examples = new String[Math.max(columns.names().size(), TableRow.width(rows))];
    for (TableRow row : rows) {
      for (int column = 0; column < row.cells().size(); column++) {
        examples[column] = examples[column] == null ? row.text(column) : examples[column];
      }
    }
    return examples;
  }

  /**
   * Tills name their sets in a column each, or in the cells of one, and keep the choices in another
   * file.
   */
  private void modifierSets(int column) {
    Matcher set = MODIFIER_SET.matcher(MenuTextCleaner.shown(columns.label(column)));
    if (!set.matches()) {
      return;
    }
    if (!set.group(1).isEmpty()) {
      findings.unused(Kind.OPTION, set.group(1), null);
      return;
    }
    for (TableRow row : rows) {
      Arrays.stream(row.cell(column).split("[,;]", -1))
          .map(MenuTextCleaner::plain)
          .filter(Objects::nonNull)
          .forEach(name -> findings.unused(Kind.OPTION, name, null));
    }
  }
}
