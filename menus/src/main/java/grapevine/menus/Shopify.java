package grapevine.menus;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Reads a menu from a Shopify product export. Rows with the same handle are sizes or extra images of one dish, and only the first has the title. Shopify changed the column names in 2024; both versions are supported.
 */
final class Shopify {
  private static final String[] HANDLE = {"handle", "url handle"};
  private static final String[] PRICE = {"variant price", "price"};

  private Shopify() {}

  static boolean wrote(Columns columns) {
    return columns.have("title")
        && (columns.have("handle") || columns.have("url handle"))
        && (columns.have("variant price") || columns.have("option1 value", "price"));
  }

  static void read(Table table) {
    Map<String, FoundDish> dishes = new LinkedHashMap<>();
    for (Row row : table.rows) {
      String handle = table.text(row, Use.STRUCTURE, HANDLE);
      String key =
          handle == null ? "row " + row.number() : "handle " + handle.toLowerCase(Locale.ROOT);
      FoundDish dish = dishes.get(key);
      Properties properties = Properties.of(table, row, "option# name", "option# value");
      if ("Default Title".equals(properties.values())) {
        properties = new Properties(null, null); // Shopify's name for a product without sizes
      }
      String price = table.cell(row, Use.PRICE, PRICE);
      if (dish == null) {
        dish = dish(table, row, properties);
        dishes.put(key, dish);
      } else if (price.isBlank() && properties.values() == null) {
        table.findings.unused(row); // one more picture
        continue;
      } else {
        table.claims.nextIfFilled(dish, row);
      }
      dish.addSize(row.number(), properties.values(), table.price(row, PRICE));
    }
    dishes.values().forEach(dish -> dish.addTo(table.findings, Prices.POUNDS));
  }

  private static FoundDish dish(Table table, Row row, Properties properties) {
    FoundDish dish = table.dish(row);
    dish.name = table.text(row, Use.NAME, "title");
    dish.section = table.text(row, Use.HEADING, "type", "custom product type");
    dish.description = table.text(row, Use.DESCRIPTION, "body (html)", "description");
    dish.onMenu =
        !Availability.isOff(
                table.cell(row, Use.AVAILABLE, "published", "published on online store"))
            && !Availability.isOff(table.cell(row, Use.AVAILABLE, "status"));
    dish.isDish = !Availability.isYes(table.cell(row, Use.STRUCTURE, "gift card"));
    dish.sizesName = properties.names();
    return dish;
  }
}
