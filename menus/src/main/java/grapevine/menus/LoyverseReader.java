package grapevine.menus;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads a menu from a Loyverse item export. In a Loyverse export, rows with the same handle are
 * sizes of one dish, and only the first has a name. A set (a composite item) has one row for each
 * item in it.
 */
final class LoyverseReader {
  private LoyverseReader() {}

  static boolean wrote(Columns columns) {
    return columns.have("handle", "name")
        && (columns.have("option 1 value") || columns.have("sku of included item"));
  }

  static void read(MenuTable table) {
    List<Integer> price = firstOf(table.columns, "price", "default price");
    List<Integer> forSale = firstOf(table.columns, "available for sale");
    Map<String, ImportedDishBuilder> dishes = new LinkedHashMap<>();
    for (TableRow row : table.rows) {
      String handle = table.text(row, ColumnRole.STRUCTURE, "handle");
      String key =
          handle == null ? "row " + row.number() : "handle " + handle.toLowerCase(Locale.ROOT);
      ImportedDishBuilder dish = dishes.get(key);
      VariantProperties properties =
          VariantProperties.of(table, row, "option # name", "option # value");
      String cell = table.cell(row, ColumnRole.PRICE, price);
      if (dish == null) {
        dish = dish(table, row, properties);
        dishes.put(key, dish);
      } else if (cell.isBlank()
          && properties.values() == null
          && row.text(table.columns.place("sku of included item")) != null) {
        table.findings.unused(row); // one more item of the set
        continue;
      }
      boolean isOff = AvailabilityParser.isNo(table.cell(row, ColumnRole.AVAILABLE, forSale));
      dish.addSize(
          row.number(), properties.values(), table.price(row, price), table.size(dish, row, isOff));
    }
    dishes.values().forEach(dish -> dish.addTo(table.findings, PriceUnit.POUNDS));
  }

  private static ImportedDishBuilder dish(
      MenuTable table, TableRow row, VariantProperties properties) {
    ImportedDishBuilder dish = table.dish(row);
    dish.name = table.text(row, ColumnRole.NAME, "name");
    dish.section = table.text(row, ColumnRole.HEADING, "category");
    dish.description = table.text(row, ColumnRole.DESCRIPTION, "description");
    dish.sizesName = properties.names();
    return dish;
  }

  /** The column of the first shop, such as "Price [Corn Exchange]", or the only one. */
  private static List<Integer> firstOf(Columns columns, String... names) {
    Stream<Integer> ofShops =
        columns.startingWith(names[0]).stream()
            .filter(column -> !Currencies.isNameOfField(columns.name(column).key()));
    return Stream.concat(ofShops, Arrays.stream(names).map(columns::place))
        .filter(column -> column >= 0)
        .limit(1)
        .toList();
  }
}
