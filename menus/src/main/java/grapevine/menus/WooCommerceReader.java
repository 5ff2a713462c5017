package grapevine.menus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads a menu from a WooCommerce product export. In a WooCommerce export, a size's row refers to
 * its dish by SKU or as "id:44", and may come before the dish. A backslash escapes a comma in a
 * category name, or a line break.
 */
final class WooCommerceReader {
  private record Product(TableRow row, ImportedDishBuilder dish) {}

  private final MenuTable table;
  private final List<Integer> attributes;
  private final List<Product> products = new ArrayList<>();
  private final Map<String, ImportedDishBuilder> parents = new HashMap<>();

  private WooCommerceReader(MenuTable table) {
    this.table = table;
    this.attributes =
        table.columns.startingWith("attribute").stream()
            .filter(column -> table.columns.name(column).key().endsWith("values"))
            .toList();
  }

  static boolean wrote(Columns columns) {
    return columns.have("type", "name", "regular price");
  }

  static void read(MenuTable table) {
    WooCommerceReader shop = new WooCommerceReader(table);
    List<TableRow> sizes = new ArrayList<>();
    for (TableRow row : table.rows) {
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
      product.dish.addTo(table.findings, PriceUnit.POUNDS);
    }
  }

  private String type(TableRow row) {
    return table.cell(row, ColumnRole.STRUCTURE, "type").toLowerCase(Locale.ROOT);
  }

  private ParsedPrice price(TableRow row) {
    return table.price(row, "regular price", "sale price");
  }

  private void addDish(TableRow row) {
    ImportedDishBuilder dish = dish(row);
    products.add(new Product(row, dish));
    String id = table.text(row, ColumnRole.STRUCTURE, "id");
    String sku = table.text(row, ColumnRole.STRUCTURE, "sku");
    if (id != null) {
      parents.put("id:" + id, dish);
    }
    if (sku != null) {
      parents.put(sku, dish);
    }
  }

  private void addSize(TableRow row) {
    String parent = table.text(row, ColumnRole.STRUCTURE, "parent");
    ImportedDishBuilder dish = parent == null ? null : parents.get(parent);
    if (dish == null) {
      // Its dish is not in the file. The size has a name of its own.
      addDish(row);
      return;
    }
    VariantProperties properties = properties(row);
    if (dish.sizesName == null) {
      dish.sizesName = properties.names();
    }
    String name =
        properties.values() == null
            ? table.text(row, ColumnRole.NAME, "name")
            : properties.values();
    dish.addSize(row.number(), name, price(row), table.sizeOfProduct(dish, row));
  }

  private VariantProperties properties(TableRow row) {
    if (table.columns.isChosen(ColumnRole.SIZE)) {
      return new VariantProperties(null, table.text(row, ColumnRole.SIZE));
    }
    List<String> names = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (int column : attributes) {
      String value = line(table.cell(row, ColumnRole.SIZE, List.of(column)));
      String name =
          value == null
              ? null
              : table.text(
                  row, ColumnRole.SIZE, table.columns.name(column).key().replace("values", "name"));
      if (value != null) {
        values.add(value);
      }
      if (name != null) {
        names.add(name);
      }
    }
    return VariantProperties.of(names, values);
  }

  private ImportedDishBuilder dish(TableRow row) {
    ImportedDishBuilder dish = table.product(row);
    dish.name = table.text(row, ColumnRole.NAME, "name");
    dish.section = section(table.cell(row, ColumnRole.HEADING, "categories"));
    String description = line(table.cell(row, ColumnRole.DESCRIPTION, "short description"));
    dish.description =
        description == null
            ? line(table.cell(row, ColumnRole.DESCRIPTION, "description"))
            : description;
    String published = table.cell(row, ColumnRole.AVAILABLE, "published");
    dish.onMenu &=
        (published.isBlank() || AvailabilityParser.isYes(published)) // 0 is private, -1 a draft
            && !AvailabilityParser.isOff(
                table.cell(row, ColumnRole.AVAILABLE, "visibility in catalog"))
            && !AvailabilityParser.isOff(table.cell(row, ColumnRole.AVAILABLE, "in stock?"));
    dish.isDish = !type(row).contains("gift") && !type(row).contains("donation");
    return dish;
  }

  private static String line(String cell) {
    return MenuTextCleaner.plain(cell.replace("\\n", "\n").replace("\\,", ","));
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
