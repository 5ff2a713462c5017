package grapevine.menus;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the prices of a menu table and determines their currency: from the cell, a currency column,
 * the column's name, a note, or the other prices.
 */
final class TablePrices {
  /** The currency of all bare numbers in a price column; null unless it is a foreign currency. */
  private record ColumnCurrency(String currency) {}

  private final Columns columns;
  private final List<TableRow> rows;
  private final PriceUnit answer;

  private final Map<Integer, ColumnCurrency> ofColumns = new HashMap<>();
  private String noted;
  private boolean isPoundNoted;

  TablePrices(Columns columns, List<TableRow> above, List<TableRow> rows, PriceUnit answer) {
    this.columns = columns;
    this.rows = rows;
    this.answer = answer;
    for (int column = 0, width = TableRow.width(rows); column < width; column++) {
      if (Currencies.isNameOfField(columns.name(column).bare())) {
        columns.take(column, ColumnRole.CURRENCY);
      } else if (holdsCurrencies(column)) {
        columns.guess(column, ColumnRole.CURRENCY);
      }
    }
    above.forEach(row -> note(String.join(" ", row.cells())));
    for (TableRow row : rows) {
      String text = String.join(" ", row.cells()).toLowerCase(Locale.ROOT);
      if ((text.contains("price") || text.contains("currency")) && row.filled().size() == 1) {
        note(text);
      }
    }
  }

  private boolean holdsCurrencies(int column) {
    List<String> cells =
        rows.stream().map(row -> row.cell(column).strip()).filter(cell -> !cell.isEmpty()).toList();
    return !cells.isEmpty()
        && cells.stream().allMatch(Currencies::isSignOrCode)
        && !columns.name(column).words().contains("price");
  }

  private void note(String text) {
    noted = noted == null ? Currencies.inNote(text) : noted;
    isPoundNoted |= Currencies.showsPounds(text);
  }

  ParsedPrice read(TableRow row, int column) {
    ParsedPrice amount = ParsedPrice.read(row.cell(column));
    if (amount.kind() == ParsedPrice.Kind.MISSING || amount.currency() != null) {
      return amount;
    }
    if (column == columns.names().size() - 1
        && amount.needsUnit()
        && !amount.saysPounds()
        && row.cell(column + 1).matches("[0-9]{1,2}")) {
      return ParsedPrice.UNCLEAR; // "4,50" without quotes, cut in two at its comma
    }
    for (int stated : columns.all(ColumnRole.CURRENCY)) {
      if (row.text(stated) != null) {

        String other = Currencies.stated(row.cell(stated));
        return amount.in(other == null ? columns.name(column).currency() : other);
      }
    }
    return amount.kind() == ParsedPrice.Kind.POUNDS
        ? amount
        : amount.in(ofColumns.computeIfAbsent(column, this::ofColumn).currency());
  }

  private ColumnCurrency ofColumn(int column) {
    ColumnName name = columns.name(column);
    if (name.currency() != null || name.words().contains("£") || name.words().contains("gbp")) {
      return new ColumnCurrency(name.currency());
    }
    // The prices beside a bare number are only a hint, so the owner's answer outweighs them.
    return new ColumnCurrency(
        noted != null || answer != PriceUnit.UNKNOWN ? noted : beside(column));
  }

  private String beside(int column) {
    String other = null;
    for (TableRow row : rows) {
      if (isPoundNoted || Currencies.showsPounds(row.cell(column))) {
        return null;
      }
      ParsedPrice amount = ParsedPrice.read(row.cell(column));
      other = other == null ? amount.currency() : other;
      if (other == null && amount.kind() == ParsedPrice.Kind.MISSING) {
        other = Currencies.named(row.cell(column)); // a column's name that we do not know
      }
      for (int stated : columns.all(ColumnRole.CURRENCY)) {
        other = other == null ? Currencies.stated(row.cell(stated)) : other;
      }
    }
    return other;
  }
}
