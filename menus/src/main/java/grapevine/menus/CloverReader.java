package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Reads a menu from a Clover inventory export. An item's further categories and modifier groups are
 * on rows without a name below it. Only the workbook has the {@link CloverModifiers}.
 */
final class CloverReader {
  private CloverReader() {}

  static boolean wrote(Columns columns) {
    return columns.have("name", "price", "price type");
  }

  static void read(MenuTable table) {
    CloverModifiers modifiers = new CloverModifiers(table.findings);
    List<ImportedDishBuilder> dishes = new ArrayList<>();
    for (List<TableRow> rows : items(table)) {
      TableRow row = rows.get(0);
      ImportedDishBuilder dish = dish(table, row);
      rows.forEach(each -> addCategory(table, dish, each));
      // The till asks for a variable price, so the number beside it is only a suggestion.
      String type = table.cell(row, ColumnRole.STRUCTURE, "price type").toLowerCase(Locale.ROOT);
      modifiers.addTo(
          dish,
          type.contains("variable") ? ParsedPrice.MISSING : table.price(row, "price"),
          modifiers.isEmpty() ? List.of() : groupNames(table, rows));
      dishes.add(dish);
    }
    SharedOptions.addTo(dishes, table.findings, PriceUnit.POUNDS);
  }

  /** The rows of each item. */
  private static List<List<TableRow>> items(MenuTable table) {
    List<List<TableRow>> items = new ArrayList<>();
    for (TableRow row : table.rows) {
      if (items.isEmpty()
          || table.text(row, ColumnRole.NAME, "name") != null
          || table.text(row, ColumnRole.PRICE, "price") != null
          || table.text(row, ColumnRole.STRUCTURE, "price type") != null) {
        items.add(new ArrayList<>());
      }
      items.get(items.size() - 1).add(row);
    }
    return items;
  }

  private static ImportedDishBuilder dish(MenuTable table, TableRow row) {
    ImportedDishBuilder dish = table.product(row);
    dish.name = table.text(row, ColumnRole.NAME, "name");
    dish.description = table.text(row, ColumnRole.DESCRIPTION, "description");
    dish.onMenu &= !AvailabilityParser.isYes(table.cell(row, ColumnRole.AVAILABLE, "hidden"));
    dish.isDish =
        !AvailabilityParser.isYes(table.cell(row, ColumnRole.STRUCTURE, "non-revenue item"));
    return dish;
  }

  /** A dish has one category, so it gets the first. */
  private static void addCategory(MenuTable table, ImportedDishBuilder dish, TableRow row) {
    String category = table.text(row, ColumnRole.HEADING, "categories", "category");
    if (dish.section == null) {
      dish.section = category;
    } else if (category != null && !category.equals(dish.section)) {
      table.findings.unusedCell(
          table.columns, table.columns.of(ColumnRole.HEADING), category, row.number());
    }
  }

  private static List<String> groupNames(MenuTable table, List<TableRow> rows) {
    return rows.stream()
        .map(row -> table.text(row, ColumnRole.OPTIONS, "modifier groups"))
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }
}
