package grapevine.menus;

/**
 * Reads a menu from a CoopCycle product export. Prices are in pence, and the tax class is not used as a menu heading.
 */
final class CoopCycle {
  private CoopCycle() {}

  static boolean wrote(Columns columns) {
    return columns.have("name", "price_tax_incl");
  }

  static void read(Table table) {
    for (Row row : table.rows) {
      FoundDish dish = table.dish(row);
      dish.name = table.text(row, Use.NAME, "name");
      dish.description = table.text(row, Use.DESCRIPTION, "description");
      dish.addSize(row.number(), null, table.price(row, "price_tax_incl"));
      dish.addTo(table.findings, Prices.PENCE);
    }
  }
}
