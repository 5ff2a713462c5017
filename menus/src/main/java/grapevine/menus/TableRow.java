package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A non-empty row of a menu table.
 *
 * @param number the spreadsheet row number, counting empty rows; null for an element of a JSON list
 * @param cells the original texts; trailing cells may be missing
 */
record TableRow(Integer number, List<String> cells) {
  String cell(int column) {
    return column >= 0 && column < cells.size() ? cells.get(column) : "";
  }

  /** Null when the cell is empty or missing. */
  String text(int column) {
    return MenuTextCleaner.plain(cell(column));
  }

  /** The same row with another text in a cell that it has. */
  TableRow with(int column, String text) {
    List<String> changed = new ArrayList<>(cells);
    changed.set(column, text);
    return new TableRow(number, changed);
  }

  /** The columns in which it has a text. */
  List<Integer> filled() {
    return IntStream.range(0, cells.size()).filter(column -> text(column) != null).boxed().toList();
  }

  static int width(List<TableRow> rows) {
    return rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
  }
}
