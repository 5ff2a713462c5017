package grapevine.menus;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a menu table's header row, and uses the column names to detect which program exported the
 * table. An unrecognised table is treated as hand-made.
 */
record TableFormatDetector(
    List<TableRow> rows, PriceUnit prices, ImportOverrides corrections, ImportCollector findings) {
  /** Some put a title, a date or instructions above the column names. */
  private static final int ROWS_ABOVE = 30;

  /**
   * The table format that one program exports.
   *
   * @param lacks the column roles that this format does not support. If the owner chooses a column
   *     for one, the table is read as hand-made. No format supports {@link ColumnRole#CHOICES}.
   */
  private record Format(
      String name, Predicate<Columns> wrote, Consumer<MenuTable> reader, Set<ColumnRole> lacks) {}

  private static final Format OWN =
      new Format(
          "Grapevine",
          GrapevineTableFormat::wrote,
          GrapevineTableFormat::read,
          Set.of(ColumnRole.SIZE));
  private static final List<Format> FORMS =
      List.of(
          OWN,
          new Format("Square", SquareReader::wrote, SquareReader::read, Set.of()),
          new Format("Loyverse", LoyverseReader::wrote, LoyverseReader::read, Set.of()),
          new Format("Shopify", ShopifyReader::wrote, ShopifyReader::read, Set.of()),
          new Format("WooCommerce", WooCommerceReader::wrote, WooCommerceReader::read, Set.of()),
          new Format("Clover", CloverReader::wrote, CloverReader::read, Set.of(ColumnRole.SIZE)),
          new Format(
              "CoopCycle", CoopCycleReader::wrote, CoopCycleReader::read, Set.of(ColumnRole.SIZE)));

  MenuImportResult read() {
    List<Columns> candidates =
        rows.stream().limit(ROWS_ABOVE).map(row -> new Columns(row, findings.currencies)).toList();
    for (int i = 0; i < candidates.size(); i++) {
      for (Format form : FORMS) {
        if (form.wrote.test(candidates.get(i))
            && Stream.concat(form.lacks.stream(), Stream.of(ColumnRole.CHOICES))
                .allMatch(use -> corrections.columns().getOrDefault(use, List.of()).isEmpty())) {
          return read(i, form);
        }
      }
    }
    return read(rowOfNames(candidates), null);
  }

  /** For a table whose first row is known to hold the names. */
  MenuImportResult readBelowNames() {
    return read(0, null);
  }

  /**
   * A title can look like names too, so of the rows above the first price the best is taken. Or -1.
   */
  private int rowOfNames(List<Columns> candidates) {
    int best = -1;
    int most = 0;
    int odd = -1;
    boolean isBelowPrice = false;
    for (int i = 0; i < candidates.size(); i++) {
      Columns columns = candidates.get(i);
      ColumnSynonyms headings = new ColumnSynonyms(columns);
      int known = isBelowPrice && !headings.hasName() ? 0 : headings.knownNames(rows.get(i));
      if (!isBelowPrice) {
        odd = odd < 0 && headings.areOddNames(rows.get(i)) ? i : odd;
        known +=
            (int)
                corrections.columns().values().stream()
                    .flatMap(List::stream)
                    .filter(chosen -> chosen.length() > 2 && columns.named(chosen) >= 0)
                    .count();
      }
      if (known > most) {
        best = i;
        most = known;
      }
      isBelowPrice |=
          rows.get(i).cells().stream()
              .map(cell -> ParsedPrice.read(cell, findings.currencies))
              .anyMatch(
                  best >= 0 && known == 0 && rows.get(i).filled().size() > 1
                      ? ParsedPrice::isNumber
                      : ParsedPrice::isMoney);
      if (isBelowPrice && best >= 0) {
        break;
      }
    }
    return best >= 0 ? best : odd >= 0 ? odd : rowAboveAmounts(candidates);
  }

  /** A grid, or a table of nutrition values, may have no column name that we know. Or -1. */
  private int rowAboveAmounts(List<Columns> candidates) {
    for (int i = 0; i < candidates.size(); i++) {
      TableRow row = rows.get(i);
      if (row.cells().stream()
          .map(cell -> ParsedPrice.read(cell, findings.currencies))
          .anyMatch(ParsedPrice::isNumber)) {
        break;
      }
      ColumnRoleGuesser cells =
          new ColumnRoleGuesser(rows.subList(i + 1, rows.size()), findings.currencies);
      if (PriceGrid.isForNutrition(candidates.get(i))
          || (row.filled().size() > 1
              && !ColumnRoleGuesser.isOtherList(row)
              && !PriceGrid.columns(candidates.get(i), cells).isEmpty())) {
        return i;
      }
    }
    return -1;
  }

  /**
   * @param names the place of the row of column names, or -1
   * @param form null for a list made by hand
   */
  private MenuImportResult read(int names, Format form) {
    ImportLimits.atMost(ImportLimits.TABLE_CELLS, (long) rows.size() * TableRow.width(rows));
    TableRow namesRow = names < 0 ? null : rows.get(names);
    Columns columns = new Columns(namesRow, findings.currencies);
    boolean areChosenThere = columns.choose(corrections, TableRow.width(rows));
    MenuTable table =
        new MenuTable(
            columns,
            rows.subList(0, Math.max(0, names)),
            TranslatedRows.without(rows.subList(names + 1, rows.size()), columns, findings),
            prices,
            findings);
    FileRejectionReason refusal;
    if (!areChosenThere) {
      refusal = FileRejectionReason.NO_SUCH_COLUMN;
    } else if (form == null) {
      refusal = HandMadeTableReader.read(table, namesRow, prices);
    } else {
      findings.form(form.name);
      if (!form.equals(OWN)) {
        table.claims.takeColumns();
        table.terms.takeColumns();
        table.takeColumnsOfAnyForm();
      }
      form.reader.accept(table);
      // Our own export of an empty menu has no dishes.
      refusal = findings.isEmpty() && !form.equals(OWN) ? FileRejectionReason.NOT_A_MENU : null;
    }
    table.account(OWN.equals(form));
    return refusal == null ? findings.inOrder() : findings.refused(refusal);
  }
}
