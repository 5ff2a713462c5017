package grapevine.menus;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A row of a table with something in it.
 *
 * @param number as a spreadsheet numbers it, with empty rows counted; null for a member of a list
 *     in JSON
 * @param cells as written; those at the end may be missing
 */
record Row(Integer number, List<String> cells) {
  String cell(int column) {
    return column >= 0 && column < cells.size() ? cells.get(column) : "";
  }

  /** Null when the cell is empty or missing. */
  String text(int column) {
    return Texts.plain(cell(column));
  }

  /** The columns in which it has a text. */
  List<Integer> filled() {
    return IntStream.range(0, cells.size()).filter(column -> text(column) != null).boxed().toList();
  }

  static int width(List<Row> rows) {
    return rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
  }
}
