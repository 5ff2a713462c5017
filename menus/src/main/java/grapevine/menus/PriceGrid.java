package grapevine.menus;

import grapevine.menus.PriceColumnName.PriceColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognises a table with a price for each dish and variant, whose columns have names like
 * "Chicken" and "Lamb". Any word can name a variant, so this class lists the words that cannot.
 */
final class PriceGrid {
  private static final Pattern NUTRITION =
      Pattern.compile(
          "k?cals?|calories?|kj|energy|fats?|saturate[sd]|carbs?|carbohydrates?|sugars?|proteins?|salt|sodium|fibre|fiber|cholesterol");

  /** Words above the amounts of accounts, stock lists and rotas. */
  private static final Pattern OTHER_AMOUNT =
      Pattern.compile(
          "costs?|profit|margin|markup|gp|vat|tax|sales?|sold|revenue|stock|count|weight|rating|score|rate|fee|discount|offer|trade|wholesale|rrp|old|new|was|now|min|max|average|opening|closing|id|no|number|code|sku|%|#"
              + "|in|out|takeaway|delivery|collection|pickup|online|week|year|q[1-4]|(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?"
              + "|jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(tember)?|oct(ober)?|nov(ember)?|dec(ember)?");

  private static final Pattern PRICE_WORDS =
      Pattern.compile("(?i)\\bprices?\\b|" + MenuWords.COLUMNS.pattern("price"));

  /** What people write in place of a price. */
  private static final Pattern NO_PRICE =
      Pattern.compile(
          "(?i)\\P{L}*|n/?a|x|no|none|tbc|poa|mp|free|sold out|.*\\b(ask|market|price|available)\\b.*");

  private PriceGrid() {}

  /** A table of nutrition values has numbers for each dish too. */
  static boolean isForNutrition(Columns columns) {
    return columns.names().stream().filter(name -> has(name, NUTRITION)).count() > 1;
  }

  /**
   * The columns of a grid's prices; empty if the table is no grid. Beside a dish's own price, other
   * amounts may be anything, so a grid's amounts must stand in the rows that have no such price.
   */
  static List<Integer> columns(Columns columns, ColumnRoleGuesser cells) {
    List<Integer> ownPrices = new ArrayList<>();
    boolean arePricesNamed = false;
    for (int column = 0; column < columns.names().size(); column++) {
      PriceColumn known = PriceColumnName.read(column, columns.name(column), columns.currencies);
      arePricesNamed |= known != null && known.size() != null && known.saysPrice();
      if (known != null && known.size() == null && ownPrices.size() < ImportLimits.COLUMNS_A_USE) {
        ownPrices.add(column);
      }
    }
    List<Integer> grid = new ArrayList<>();
    for (int column = 0; column < columns.names().size(); column++) {
      ColumnName name = columns.name(column);
      if (!name.words().isEmpty()
          && !ownPrices.contains(column)
          && !KitchenColumns.namesNumbers(name)
          && !has(name, NUTRITION)
          && !has(name, OTHER_AMOUNT)
          && name.words().stream().noneMatch(ColumnRoleGuesser::isOfOtherList)
          && !ParsedPrice.read(name.written(), columns.currencies).isNumber()
          && cells.holdsAmounts(column)
          && cells.holdsAmountsInsteadOf(column, ownPrices)
          && mayHoldPrices(column, columns, cells, arePricesNamed)) {
        grid.add(column);
      }
    }
    return grid.size() > 1 && grid.stream().anyMatch(cells::holdsMoney) && !isForNutrition(columns)
        ? grid
        : List.of();
  }

  /** Whole numbers under an unknown name, such as "Popular" or "Position", may be anything. */
  private static boolean mayHoldPrices(
      int column, Columns columns, ColumnRoleGuesser cells, boolean arePricesNamed) {
    ColumnName name = columns.name(column);
    return PriceColumnName.read(column, name, columns.currencies) != null
        || name.words().contains("price")
        || !(arePricesNamed ? cells.holdsWholeNumbers(column) : cells.holdsCounts(column));
  }

  /** "Chicken" for the column "Chicken (€)". */
  static String variant(String columnName, Currencies currencies) {
    String rest = currencies.withoutOwnSigns(PRICE_WORDS.matcher(columnName).replaceAll(" "));
    String name = MenuTextCleaner.plain(rest.replaceAll("\\( *\\)", " "));
    return name == null ? columnName : name;
  }

  /** Whether a cell without a price only says that the dish has no such variant. */
  static boolean isLeftEmpty(String cell) {
    return cell == null || cell.matches("(?i)[-–—/x]{1,3}|n/?a");
  }

  /** Whether the row gives the price columns other names, as a menu does for its next heading. */
  static boolean renames(TableRow row, Columns columns) {
    List<String> cells =
        columns.all(ColumnRole.PRICE).stream().map(row::text).filter(Objects::nonNull).toList();
    return cells.size() > 1
        && Set.copyOf(cells).size() == cells.size()
        && cells.stream().allMatch(cell -> isVariant(cell, columns.currencies));
  }

  private static boolean isVariant(String cell, Currencies currencies) {
    return ParsedPrice.read(cell, currencies).kind() == ParsedPrice.Kind.MISSING
        ? !standsForPrice(cell)
        : PriceColumnName.isSize(cell, currencies);
  }

  /** Whether it is what people write in place of a price, such as "ask us". */
  static boolean standsForPrice(String cell) {
    return NO_PRICE.matcher(MenuTextCleaner.shown(cell)).matches();
  }

  private static boolean has(ColumnName name, Pattern word) {
    return name.words().stream().anyMatch(one -> word.matcher(one).matches());
  }
}
