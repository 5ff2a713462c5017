package grapevine.menus;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the prices of a menu table and determines their currency: from the cell, a currency column,
 * the column's name, a note, or the other prices.
 */
final class TablePrices {
  /** The currency of all bare numbers in a price column; null unless it is a foreign currency. */
  private record ColumnCurrency(String currency) {}

  private static final Pattern ABOUT_PRICES =
      Pattern.compile("price|currency|" + MenuWords.COLUMNS.pattern("price"));

  private final Columns columns;
  private final Currencies currencies;
  private final List<TableRow> rows;
  private final PriceUnit answer;

  private final Map<Integer, ColumnCurrency> ofColumns = new HashMap<>();
  private final Set<Integer> wrongTax = new HashSet<>();
  private String noted;
  private boolean isOwnNoted;
  private boolean isWrongTaxNoted;

  TablePrices(Columns columns, List<TableRow> above, List<TableRow> rows, PriceUnit answer) {
    this.columns = columns;
    this.currencies = columns.currencies;
    this.rows = rows;
    this.answer = answer;
    for (int column = 0, width = TableRow.width(rows); column < width; column++) {
      if (columns.name(column).hasWrongTax(currencies)) {
        wrongTax.add(column);
      }
      if (Currencies.isNameOfField(columns.name(column).bare())) {
        columns.take(column, ColumnRole.CURRENCY);
      } else if (holdsCurrencies(column)) {
        columns.guess(column, ColumnRole.CURRENCY);
      }
    }
    above.forEach(row -> note(String.join(" ", row.cells())));
    for (TableRow row : rows) {
      String text = String.join(" ", row.cells()).toLowerCase(Locale.ROOT);
      if (row.filled().size() == 1 && ABOUT_PRICES.matcher(text).find()) {
        note(text);
      }
    }
  }

  private boolean holdsCurrencies(int column) {
    List<String> cells =
        rows.stream().map(row -> row.cell(column).strip()).filter(cell -> !cell.isEmpty()).toList();
    return !cells.isEmpty()
        && cells.stream().allMatch(cell -> Currencies.isSignOrCode(cell) || isOwnAbbreviation(cell))
        && !columns.name(column).words().contains("price");
  }

  /** One letter, such as the lek's L, may be a size. */
  private boolean isOwnAbbreviation(String cell) {
    return cell.length() > 1 && currencies.isOwn(MenuWords.narrow(cell));
  }

  private void note(String text) {
    noted = noted == null ? currencies.inNote(text) : noted;
    isOwnNoted |= currencies.showsOwn(text);
    isWrongTaxNoted |=
        ParsedPrice.saysWrongTax(text, currencies)
            && ABOUT_PRICES.matcher(MenuWords.narrow(text)).find();
  }

  ParsedPrice read(TableRow row, int column) {
    ParsedPrice amount = ParsedPrice.read(row.cell(column), currencies);
    if (amount.kind() == ParsedPrice.Kind.MISSING || amount.currency() != null) {
      return amount;
    }
    if (isCutInTwo(amount, row, column)) {
      return ParsedPrice.UNCLEAR;
    }
    // An owner who chooses the column has seen what it holds.
    if ((isWrongTaxNoted || wrongTax.contains(column)) && !columns.isChosen(ColumnRole.PRICE)) {
      return ParsedPrice.wrongTax(currencies);
    }
    for (int stated : columns.all(ColumnRole.CURRENCY)) {
      if (row.text(stated) != null) {

        String other = currencies.stated(row.cell(stated));
        return amount.in(other == null ? columns.name(column).currency(currencies) : other);
      }
    }
    return amount.kind() == ParsedPrice.Kind.MAJOR
        ? amount
        : amount.in(ofColumns.computeIfAbsent(column, this::ofColumn).currency());
  }

  /** Without quotes, "4,50" and "1,200" are two cells, and the row is longer than the names. */
  private boolean isCutInTwo(ParsedPrice amount, TableRow row, int column) {
    int names = columns.names().size();
    if (currencies.thousandsMarks.contains(",")
        && names > 0
        && row.cells().size() > names
        && row.cell(column).matches("\\D*[0-9]{1,2}")
        && row.cell(column + 1).matches("[0-9]{3}\\D*")) {
      return true;
    }
    return currencies.digits() > 0
        && column == names - 1
        && amount.value() != null
        && amount.value().scale() == 0
        && (amount.needsUnit() || amount.kind() == ParsedPrice.Kind.MAJOR)
        && row.cell(column + 1).matches("[0-9]{1,2}( ?\\p{Sc})?");
  }

  private ColumnCurrency ofColumn(int column) {
    ColumnName name = columns.name(column);
    if (name.currency(currencies) != null
        || name.words().stream().anyMatch(currencies::hasOwnSign)) {
      return new ColumnCurrency(name.currency(currencies));
    }
    // The prices beside a bare number are only a hint, so the owner's answer outweighs them.
    return new ColumnCurrency(
        noted != null || answer != PriceUnit.UNKNOWN ? noted : beside(column));
  }

  private String beside(int column) {
    String other = null;
    for (TableRow row : rows) {
      if (isOwnNoted || currencies.showsOwn(row.cell(column))) {
        return null;
      }
      ParsedPrice amount = ParsedPrice.read(row.cell(column), currencies);
      other = other == null ? amount.currency() : other;
      if (other == null && amount.kind() == ParsedPrice.Kind.MISSING) {
        other = currencies.named(row.cell(column)); // a column's name that we do not know
      }
      for (int stated : columns.all(ColumnRole.CURRENCY)) {
        other = other == null ? currencies.stated(row.cell(stated)) : other;
      }
    }
    return other;
  }
}
