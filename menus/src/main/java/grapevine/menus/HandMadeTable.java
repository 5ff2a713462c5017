package grapevine.menus;

import grapevine.menus.Left.Reason;
import grapevine.menus.PriceHeading.PriceColumn;
import grapevine.menus.Reading.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a menu from a table that someone typed into a spreadsheet. Menu headings may be in a column or in separate rows. A row with a single text is a heading if dishes follow it, and a closing note otherwise.
 */
final class HandMadeTable {
  private final Table table;
  private final Columns columns;
  private final Findings findings;
  private final Row names;
  private final List<PriceColumn> prices;
  private final Prices unit;
  private final boolean isSectionInFirstRows;

  /** Rows with one text, until the next row tells what they are. */
  private final List<Row> alone = new ArrayList<>();

  private String section;
  private FoundDish dish;
  private final Set<String> sizes = new HashSet<>();

  private HandMadeTable(Table table, Row names, Prices answer) {
    this.table = table;
    this.columns = table.columns;
    this.findings = table.findings;
    this.names = names;
    this.prices = columns.all(Use.PRICE).stream().map(this::priceColumn).toList();
    this.unit = unit(answer);
    this.isSectionInFirstRows = !hasSameSectionTwice(table.rows);
  }

  /**
   * @param names the row of column names, or null
   * @return why the table is refused, or null
   */
  static Refusal read(Table table, Row names, Prices answer) {
    Columns columns = table.columns;
    LayoutGuess cells = new LayoutGuess(table.rows);
    Headings headings = new Headings(columns);
    boolean isForDishes =
        (headings.isForDishes() || columns.isChosen(Use.NAME)) && !table.rows.isEmpty();
    if (names == null) {
      cells.takeAll(columns);
    } else {
      table.claims.takeColumns();
      headings.take(cells);
      if (new Headings(new Columns(names)).areOddNames(names)) {
        cells.takeAll(columns);
      }
      if (columns.lack(Use.PRICE)) {
        columns.guess(
            cells.price(column -> !columns.isTaken(column) && names.text(column) == null),
            Use.PRICE);
      }
    }
    if (columns.lack(Use.PRICE) || columns.lack(Use.NAME)) {
      return isForDishes && columns.lack(Use.PRICE) ? Refusal.NO_PRICE_COLUMN : Refusal.NOT_A_MENU;
    }
    HandMadeTable reader = new HandMadeTable(table, names, answer);
    if (reader.unit == Prices.UNKNOWN) {
      return Refusal.PRICES_AMBIGUOUS;
    }
    table.rows.forEach(reader::row);
    reader.end();
    return table.findings.isEmpty() ? Refusal.NOT_A_MENU : null;
  }

  /** Of several columns that the owner chose, each is a size, whatever its name. */
  private PriceColumn priceColumn(int column) {
    ColumnName name = columns.name(column);
    PriceColumn known = PriceHeading.read(column, name);
    Prices unit =
        known != null ? known.unit() : name.words().contains("£") ? Prices.POUNDS : Prices.UNKNOWN;
    String size = known == null ? null : known.size();
    boolean isSize =
        size == null && columns.isChosen(Use.PRICE) && columns.all(Use.PRICE).size() > 1;
    return new PriceColumn(column, isSize ? columns.label(column) : size, unit, true);
  }

  /** What bare numbers are: told by a column's name, by another price, or by the restaurant. */
  private Prices unit(Prices answer) {
    boolean needsUnit = false;
    for (PriceColumn price : prices) {
      if (price.unit() != Prices.UNKNOWN) {
        return price.unit();
      }
    }
    for (PriceColumn price : prices) {
      for (Row row : table.rows) {
        Amount amount = table.priceIn(row, price.column());
        if (amount.saysPounds()) {
          return Prices.POUNDS;
        }
        needsUnit |= amount.needsUnit();
      }
    }
    return needsUnit ? answer : Prices.POUNDS;
  }

  private void row(Row row) {
    List<Integer> filled = filled(row);
    if (row.number() == null) {
      // A member of a list in JSON is never a heading, and takes none from the member before.
      section = row.text(columns.of(Use.HEADING));
      dishRow(row);
    } else if (filled.size() == 1 && isHeadingOrNote(row, filled.get(0))) {
      alone.add(row);
    } else if (!filled.isEmpty()) {
      headings(row);
      dishRow(row);
    }
  }

  /** Long lists repeat the column names on each page. */
  private List<Integer> filled(Row row) {
    return row.filled().stream()
        .filter(column -> names == null || !row.text(column).equals(names.text(column)))
        .toList();
  }

  /** A price alone has lost its name. A text is a heading, even in the first column of prices. */
  private boolean isHeadingOrNote(Row row, int column) {
    boolean isWordAbovePrices =
        column < columns.of(Use.NAME)
            && Amount.read(row.cell(column)).kind() == Amount.Kind.MISSING;
    return column != columns.of(Use.SIZE)
        && (!columns.all(Use.PRICE).contains(column) || isWordAbovePrices);
  }

  /** Decides what the rows with one text above this dish are. */
  private void headings(Row next) {
    String own = next.text(columns.of(Use.HEADING));
    Row heading = null;
    for (Row row : alone) {
      String name = row.text(columns.of(Use.NAME));
      boolean isSizeNext =
          next.text(columns.of(Use.NAME)) == null && next.text(columns.of(Use.SIZE)) != null;
      if (name != null && isSizeNext && row.equals(alone.get(alone.size() - 1))) {
        startDish(row);
      } else if (name != null && own != null) {
        // The dish below has a heading of its own, so this is a dish without a price.
        findings.left(row.number(), name, Reason.PRICE_MISSING);
      } else if (isRestOfDish(row)) {
        findings.unused(row);
      } else {
        if (heading != null) {
          findings.unused(heading);
        }
        heading = row;
        section = onlyText(row);
      }
    }
    alone.clear();
    if (own != null || (columns.of(Use.HEADING) >= 0 && !isSectionInFirstRows)) {
      section = own;
    }
    if (heading != null && !onlyText(heading).equals(section)) {
      findings.unused(heading);
    }
  }

  /** A second line of a description, or of a list of allergens, is no heading. */
  private boolean isRestOfDish(Row row) {
    int column = filled(row).get(0);
    return column > columns.of(Use.NAME)
        && Stream.of(Use.DESCRIPTION, Use.DIET, Use.ALLERGENS)
            .anyMatch(use -> columns.all(use).contains(column));
  }

  private void dishRow(Row row) {
    String name = row.text(columns.of(Use.NAME));
    String size = row.text(columns.of(Use.SIZE));
    boolean isNextSize =
        dish != null
            && size != null
            && (name == null || name.equals(dish.name))
            && !sizes.contains(size)
            && (name == null || Objects.equals(section, dish.section));
    if (isNextSize) {
      nextSize(row);
    } else {
      startDish(row);
    }
    sizes.add(size);
    int priced = 0;
    for (PriceColumn price : prices) {
      Amount amount = table.priceIn(row, price.column());
      // A dash among several prices only says that the dish does not come in this size.
      if (prices.size() == 1 || amount.kind() != Amount.Kind.MISSING) {
        dish.addSize(row.number(), sizeName(size, price.size()), amount);
        priced++;
      }
    }
    if (priced == 0) {
      dish.addSize(row.number(), size, Amount.MISSING);
    }
  }

  private static String sizeName(String ofRow, String ofColumn) {
    return ofRow == null || ofColumn == null
        ? (ofRow == null ? ofColumn : ofRow)
        : ofRow + " / " + ofColumn;
  }

  private void startDish(Row row) {
    endDish();
    dish = new FoundDish(row.number());
    dish.name = row.text(columns.of(Use.NAME));
    dish.section = section;
    dish.description = row.text(columns.of(Use.DESCRIPTION));
    dish.onMenu = !table.isOff(row);
    table.claims.first(dish, row);
  }

  private void nextSize(Row row) {
    if (dish.hasSizes()) {
      table.claims.next(dish, row);
    } else {
      table.claims.first(dish, row); // The row above had only the name.
    }
    table.otherDescription(dish, row.text(columns.of(Use.DESCRIPTION)), row);
    if (table.isOff(row) == dish.onMenu
        && columns.all(Use.AVAILABLE).stream().anyMatch(column -> row.text(column) != null)) {
      findings.unused(Kind.VALUE, dish.name + ": whether one size is available", row.number());
    }
  }

  private void endDish() {
    if (dish != null) {
      dish.addTo(findings, unit);
    }
    dish = null;
    sizes.clear();
  }

  private void end() {
    endDish();
    for (Row note : alone) {
      findings.left(note.number(), onlyText(note), Reason.NOT_A_DISH);
    }
  }

  private String onlyText(Row row) {
    return row.text(filled(row).get(0));
  }

  /** Who writes a heading twice in a row writes it always, and an empty cell means none. */
  private boolean hasSameSectionTwice(List<Row> rows) {
    String last = null;
    for (Row row : rows) {
      String here = row.text(columns.of(Use.HEADING));
      if (here != null && here.equals(last)) {
        return true;
      }
      last = here;
    }
    return false;
  }
}
