package grapevine.menus;

import java.util.Locale;

/**
 * Reads a menu from a Clover inventory export. Clover exports categories and modifiers in separate files, so they are not read.
 */
final class Clover {
  private Clover() {}

  static boolean wrote(Columns columns) {
    return columns.have("name", "price", "price type");
  }

  static void read(Table table) {
    for (Row row : table.rows) {
      FoundDish dish = table.dish(row);
      dish.name = table.text(row, Use.NAME, "name");
      dish.description = table.text(row, Use.DESCRIPTION, "description");
      dish.onMenu = !Availability.isYes(table.cell(row, Use.AVAILABLE, "hidden"));
      dish.isDish = !Availability.isYes(table.cell(row, Use.STRUCTURE, "non-revenue item"));
      // The till asks for a variable price, so the number beside it is only a suggestion.
      String type = table.cell(row, Use.STRUCTURE, "price type").toLowerCase(Locale.ROOT);
      dish.addSize(
          row.number(),
          null,
          type.contains("variable") ? Amount.MISSING : table.price(row, "price"));
      dish.addTo(table.findings, Prices.POUNDS);
    }
  }
}
