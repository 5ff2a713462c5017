package grapevine.menus;

import java.util.Locale;

/**
 * Reads a menu from a Clover inventory export. Clover exports categories and modifiers in separate
 * files, so they are not read.
 */
final class CloverReader {
  private CloverReader() {}

  static boolean wrote(Columns columns) {
    return columns.have("name", "price", "price type");
  }

  static void read(MenuTable table) {
    for (TableRow row : table.rows) {
      ImportedDishBuilder dish = table.product(row);
      dish.name = table.text(row, ColumnRole.NAME, "name");
      dish.description = table.text(row, ColumnRole.DESCRIPTION, "description");
      dish.onMenu &= !AvailabilityParser.isYes(table.cell(row, ColumnRole.AVAILABLE, "hidden"));
      dish.isDish =
          !AvailabilityParser.isYes(table.cell(row, ColumnRole.STRUCTURE, "non-revenue item"));
      // The till asks for a variable price, so the number beside it is only a suggestion.
      String type = table.cell(row, ColumnRole.STRUCTURE, "price type").toLowerCase(Locale.ROOT);
      dish.addSize(
          row.number(),
          null,
          type.contains("variable") ? ParsedPrice.MISSING : table.price(row, "price"));
      dish.addTo(table.findings, PriceUnit.POUNDS);
    }
  }
}
