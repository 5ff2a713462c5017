package grapevine.menus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads a menu from a WooCommerce product export. A size refers to its dish by SKU or as "id:44", and may come before the dish. A backslash escapes a comma in a category name, or a line break.
 */
final class WooCommerce {
  private record Product(Row row, FoundDish dish) {}

  private final Table table;
  private final List<Integer> attributes;
  private final List<Product> products = new ArrayList<>();
  private final Map<String, FoundDish> parents = new HashMap<>();

  private WooCommerce(Table table) {
    this.table = table;
    this.attributes =
        table.columns.startingWith("attribute").stream()
            .filter(column -> table.columns.name(column).key().endsWith("values"))
            .toList();
  }

  static boolean wrote(Columns columns) {
    return columns.have("type", "name", "regular price");
  }

  static void read(Table table) {
    WooCommerce shop = new WooCommerce(table);
    List<Row> sizes = new ArrayList<>();
    for (Row row : table.rows) {
      if (shop.type(row).contains("variation")) {
        sizes.add(row);
      } else {
        shop.addDish(row);
      }
    }
    sizes.forEach(shop::addSize);
    for (Product product : shop.products) {
      if (!product.dish.hasSizes()) {
        product.dish.addSize(product.row.number(), null, shop.price(product.row));
      }
      product.dish.addTo(table.findings, Prices.POUNDS);
    }
  }

  private String type(Row row) {
    return table.cell(row, Use.STRUCTURE, "type").toLowerCase(Locale.ROOT);
  }

  private Amount price(Row row) {
    return table.price(row, "regular price", "sale price");
  }

  private void addDish(Row row) {
    FoundDish dish = dish(row);
    products.add(new Product(row, dish));
    String id = table.text(row, Use.STRUCTURE, "id");
    String sku = table.text(row, Use.STRUCTURE, "sku");
    if (id != null) {
      parents.put("id:" + id, dish);
    }
    if (sku != null) {
      parents.put(sku, dish);
    }
  }

  private void addSize(Row row) {
    String parent = table.text(row, Use.STRUCTURE, "parent");
    FoundDish dish = parent == null ? null : parents.get(parent);
    if (dish == null) {
      // Its dish is not in the file. The size has a name of its own.
      addDish(row);
      return;
    }
    table.claims.nextIfFilled(dish, row);
    Properties properties = properties(row);
    if (dish.sizesName == null) {
      dish.sizesName = properties.names();
    }
    String name =
        properties.values() == null ? table.text(row, Use.NAME, "name") : properties.values();
    dish.addSize(row.number(), name, price(row));
  }

  private Properties properties(Row row) {
    if (table.columns.isChosen(Use.SIZE)) {
      return new Properties(null, table.text(row, Use.SIZE));
    }
    List<String> names = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (int column : attributes) {
      String value = line(table.cell(row, Use.SIZE, List.of(column)));
      String name =
          value == null
              ? null
              : table.text(
                  row, Use.SIZE, table.columns.name(column).key().replace("values", "name"));
      if (value != null) {
        values.add(value);
      }
      if (name != null) {
        names.add(name);
      }
    }
    return Properties.of(names, values);
  }

  private FoundDish dish(Row row) {
    FoundDish dish = table.dish(row);
    dish.name = table.text(row, Use.NAME, "name");
    dish.section = section(table.cell(row, Use.HEADING, "categories"));
    String description = line(table.cell(row, Use.DESCRIPTION, "short description"));
    dish.description =
        description == null ? line(table.cell(row, Use.DESCRIPTION, "description")) : description;
    String published = table.cell(row, Use.AVAILABLE, "published");
    dish.onMenu =
        (published.isBlank() || Availability.isYes(published)) // 0 is private, -1 a draft
            && !Availability.isOff(table.cell(row, Use.AVAILABLE, "visibility in catalog"))
            && !Availability.isOff(table.cell(row, Use.AVAILABLE, "in stock?"));
    dish.isDish = !type(row).contains("gift") && !type(row).contains("donation");
    return dish;
  }

  private static String line(String cell) {
    return Texts.plain(cell.replace("\\n", "\n").replace("\\,", ","));
  }

  /** The last part of the first path: "Food > Pizza, Offers" is Pizza. */
  private static String section(String categories) {
    int start = 0;
    int end = 0;
    while (end < categories.length() && categories.charAt(end) != ',') {
      if (categories.charAt(end) == '>') {
        start = end + 1;
      }
      end += categories.charAt(end) == '\\' ? 2 : 1;
    }
    return line(categories.substring(start, Math.min(end, categories.length())));
  }
}
