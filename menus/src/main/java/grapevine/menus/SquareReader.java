package grapevine.menus;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Reads a menu from a Square item library export, which has one row for each size. Adjacent rows
 * with the same name belong to one dish, until a size repeats.
 */
final class SquareReader {
  private static final int TOKEN_CHARS = 24;
  private static final List<String> OTHER_ITEMS =
      List.of("donation", "gift", "event", "digital", "membership", "appointment", "class");

  private SquareReader() {}

  static boolean wrote(Columns columns) {
    return columns.have("item name", "variation name");
  }

  static void read(MenuTable table) {
    List<Integer> prices = new ArrayList<>(table.columns.startingWith("price"));
    prices.removeIf(column -> Currencies.isNameOfField(table.columns.name(column).key()));
    prices.add(table.columns.place("price"));
    List<Integer> shops = table.columns.startingWith("enabled");
    ImportedDishBuilder dish = null;
    Set<String> sizes = new HashSet<>();
    for (TableRow row : table.rows) {
      String name = table.text(row, ColumnRole.NAME, "item name");
      String size = table.text(row, ColumnRole.SIZE, "variation name");
      boolean isSameName = dish != null && name != null && name.equals(dish.name);
      if (!isSameName || sizes.contains(size)) {
        if (dish != null) {
          dish.addTo(table.findings, PriceUnit.POUNDS);
        }
        dish = dish(table, row, name);
        sizes.clear();
      } else {
        table.otherDescription(dish, table.text(row, ColumnRole.DESCRIPTION, "description"), row);
      }
      sizes.add(size);
      VariantProperties properties =
          VariantProperties.of(table, row, "option name #", "option value #");
      if (dish.sizesName == null) {
        dish.sizesName = properties.names();
      }

      dish.addSize(
          row.number(),
          properties.values() == null ? size : properties.values(),
          table.price(row, prices),
          table.size(dish, row, !isOnMenu(table, row, shops)));
    }
    if (dish != null) {
      dish.addTo(table.findings, PriceUnit.POUNDS);
    }
  }

  private static ImportedDishBuilder dish(MenuTable table, TableRow row, String name) {
    ImportedDishBuilder dish = table.dish(row);
    dish.name = name;
    dish.section = section(table, row);
    dish.description = table.text(row, ColumnRole.DESCRIPTION, "description");
    String type = table.cell(row, ColumnRole.STRUCTURE, "item type").toLowerCase(Locale.ROOT);
    dish.isDish = OTHER_ITEMS.stream().noneMatch(type::contains);
    return dish;
  }

  private static boolean isOnMenu(MenuTable table, TableRow row, List<Integer> shops) {
    boolean isSoldNowhere = !shops.isEmpty();
    for (int shop : shops) {
      isSoldNowhere &=
          AvailabilityParser.isNo(table.cell(row, ColumnRole.AVAILABLE, List.of(shop)));
    }
    return !isSoldNowhere
        && !AvailabilityParser.isOff(
            table.cell(row, ColumnRole.AVAILABLE, "square online item visibility"))
        && !AvailabilityParser.isYes(table.cell(row, ColumnRole.AVAILABLE, "archived"))
        && !AvailabilityParser.isNo(table.cell(row, ColumnRole.AVAILABLE, "sellable"));
  }

  /** Of "MAINS > FISH" the last part, without the token that parts headings of one name. */
  private static String section(MenuTable table, TableRow row) {
    String one = table.text(row, ColumnRole.HEADING, "reporting category");
    if (one == null) {
      String all =
          table.text(row, ColumnRole.HEADING, "categories", "category", "additional categories");
      one = all == null ? null : all.substring(0, endOfFirst(all));
    }
    if (one == null) {
      return null;
    }
    String last = one.substring(one.lastIndexOf(" > ") < 0 ? 0 : one.lastIndexOf(" > ") + 3);
    int token = last.length() - TOKEN_CHARS - 2;
    return MenuTextCleaner.plain(
        token > 0 && isToken(last, token) ? last.substring(0, token) : last);
  }

  private static int endOfFirst(String categories) {
    int comma = categories.indexOf(", ");
    return comma < 0 ? categories.length() : comma;
  }

  private static boolean isToken(String text, int start) {
    return text.charAt(start) == '('
        && text.endsWith(")")
        && text.substring(start + 1, text.length() - 1)
            .chars()
            .allMatch(Character::isLetterOrDigit);
  }
}
