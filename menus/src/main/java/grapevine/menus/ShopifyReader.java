package grapevine.menus;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Reads a menu from a Shopify product export. In a Shopify export, rows with the same handle are
 * sizes or extra images of one dish, and only the first has the title. Shopify changed the column
 * names in 2024; both versions are supported.
 */
final class ShopifyReader {
  private static final String[] HANDLE = {"handle", "url handle"};
  private static final String[] PRICE = {"variant price", "price"};

  private ShopifyReader() {}

  static boolean wrote(Columns columns) {
    return columns.have("title")
        && (columns.have("handle") || columns.have("url handle"))
        && (columns.have("variant price") || columns.have("option1 value", "price"));
  }

  static void read(MenuTable table) {
    Map<String, ImportedDishBuilder> dishes = new LinkedHashMap<>();
    for (TableRow row : table.rows) {
      String handle = table.text(row, ColumnRole.STRUCTURE, HANDLE);
      String key =
          handle == null ? "row " + row.number() : "handle " + handle.toLowerCase(Locale.ROOT);
      ImportedDishBuilder dish = dishes.get(key);
      VariantProperties properties =
          VariantProperties.of(table, row, "option# name", "option# value");
      if ("Default Title".equals(properties.values())) {
        properties =
            new VariantProperties(null, null); // Shopify's name for a product without sizes
      }
      String price = table.cell(row, ColumnRole.PRICE, PRICE);
      if (dish == null) {
        dish = dish(table, row, properties);
        dishes.put(key, dish);
      } else if (price.isBlank() && properties.values() == null) {
        table.findings.unused(row); // one more picture
        continue;
      }
      dish.addSize(
          row.number(),
          properties.values(),
          table.price(row, PRICE),
          table.sizeOfProduct(dish, row));
    }
    dishes.values().forEach(dish -> dish.addTo(table.findings, PriceUnit.POUNDS));
  }

  private static ImportedDishBuilder dish(
      MenuTable table, TableRow row, VariantProperties properties) {
    ImportedDishBuilder dish = table.product(row);
    dish.name = table.text(row, ColumnRole.NAME, "title");
    dish.section = table.text(row, ColumnRole.HEADING, "type", "custom product type");
    dish.description = table.text(row, ColumnRole.DESCRIPTION, "body (html)", "description");
    dish.onMenu &=
        !AvailabilityParser.isOff(
                table.cell(row, ColumnRole.AVAILABLE, "published", "published on online store"))
            && !AvailabilityParser.isOff(table.cell(row, ColumnRole.AVAILABLE, "status"));
    dish.isDish = !AvailabilityParser.isYes(table.cell(row, ColumnRole.STRUCTURE, "gift card"));
    dish.sizesName = properties.names();
    return dish;
  }
}
