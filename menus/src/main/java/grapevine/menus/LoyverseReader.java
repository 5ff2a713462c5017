package grapevine.menus;

import grapevine.menus.VariantProperties.Pair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a menu from a Loyverse item export. In a Loyverse export, rows with the same handle are
 * sizes of one dish, and only the first has a name. A set (a composite item) has one row for each
 * item in it. The columns are named in the owner's language.
 */
final class LoyverseReader {
  private static final String[] NAME = {"name", "item"};
  private static final Pattern OPTION =
      Pattern.compile("op[ctzç]|vari|опци|вариант|オプション|选项|選項|옵션");
  private static final Pattern VALUE = Pattern.compile("val(u|or|eur)|wert|waarde");

  private LoyverseReader() {}

  static boolean wrote(Columns columns) {
    return columns.have("handle")
        && Arrays.stream(NAME).anyMatch(columns::have)
        && (!properties(columns).isEmpty() || columns.have("sku of included item"));
  }

  static void read(MenuTable table) {
    List<Integer> price = firstOf(table.columns, "price", "default price");
    List<Integer> forSale = forSale(table.columns, price);
    List<Pair> pairs = properties(table.columns);
    Map<String, ImportedDishBuilder> dishes = new LinkedHashMap<>();
    for (TableRow row : table.rows) {
      String handle = table.text(row, ColumnRole.STRUCTURE, "handle");
      String key =
          handle == null ? "row " + row.number() : "handle " + handle.toLowerCase(Locale.ROOT);
      ImportedDishBuilder dish = dishes.get(key);
      VariantProperties properties = VariantProperties.of(table, row, pairs);
      String cell = table.cell(row, ColumnRole.PRICE, price);
      if (dish == null) {
        dish = dish(table, row, properties);
        dishes.put(key, dish);
      } else if (cell.isBlank() && properties.values() == null) {
        table.findings.unused(row); // one more item of the set
        continue;
      }
      boolean isOff = AvailabilityParser.isNo(table.cell(row, ColumnRole.AVAILABLE, forSale));
      dish.addSize(
          row.number(), properties.values(), table.price(row, price), table.size(dish, row, isOff));
    }
    dishes.values().forEach(dish -> dish.addTo(table.findings, PriceUnit.POUNDS));
  }

  /**
   * In any language, an option's columns have its number. If neither is known as the value, the
   * last one is.
   */
  private static List<Pair> properties(Columns columns) {
    List<Pair> pairs = new ArrayList<>();
    for (String number : List.of("1", "2", "3")) {
      List<Integer> numbered =
          IntStream.range(0, columns.names().size())
              .filter(column -> columns.name(column).bare().replaceAll("[^0-9]", "").equals(number))
              .filter(column -> OPTION.matcher(columns.name(column).bare()).find())
              .boxed()
              .toList();
      if (!numbered.isEmpty()) {
        int last =
            numbered.stream()
                .filter(column -> VALUE.matcher(columns.name(column).bare()).find())
                .findFirst()
                .orElse(numbered.get(numbered.size() - 1));
        pairs.add(
            new Pair(numbered.stream().filter(one -> one != last).findFirst().orElse(-1), last));
      }
    }
    return pairs;
  }

  /** In any language, the column before a shop's price says whether that shop sells the dish. */
  private static List<Integer> forSale(Columns columns, List<Integer> price) {
    List<Integer> named = firstOf(columns, "available", "available for sale");
    return named.isEmpty()
        ? price.stream()
            .filter(column -> isOfShop(columns, column) && isOfShop(columns, column - 1))
            .map(column -> column - 1)
            .toList()
        : named;
  }

  private static boolean isOfShop(Columns columns, int column) {
    return String.valueOf(columns.name(column).written()).endsWith("]");
  }

  private static ImportedDishBuilder dish(
      MenuTable table, TableRow row, VariantProperties properties) {
    ImportedDishBuilder dish = table.dish(row);
    dish.name = table.text(row, ColumnRole.NAME, NAME);
    dish.section = table.text(row, ColumnRole.HEADING, "category");
    dish.description = table.text(row, ColumnRole.DESCRIPTION, "description");
    dish.sizesName = properties.names();
    return dish;
  }

  /** The column of the first shop, such as "Price [Corn Exchange]", or the only one. */
  private static List<Integer> firstOf(Columns columns, String... names) {
    Stream<Integer> ofShops =
        columns.startingWith(names[0]).stream()
            .filter(column -> !Currencies.isNameOfField(columns.name(column).key()))
            .sorted(Comparator.comparing(column -> !isOfShop(columns, column)));
    return Stream.concat(ofShops, Arrays.stream(names).map(columns::place))
        .filter(column -> column >= 0)
        .limit(1)
        .toList();
  }
}
