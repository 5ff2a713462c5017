package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The properties that distinguish the variants of a dish. Two properties are merged into one
 * option: "Size / Milk" with the choice "Small / Oat". The option's name and choice are null if the
 * dish has no variant properties.
 */
record VariantProperties(String names, String values) {
  private static final String BETWEEN = " / ";

  /** The columns of one property; -1 for one that is missing. */
  record Pair(int name, int value) {}

  /** Reads up to three pairs of columns, in whose names # stands for the pair's number. */
  static VariantProperties of(
      MenuTable table, TableRow row, String nameColumn, String valueColumn) {
    Columns columns = table.columns;
    return of(
        table,
        row,
        Stream.of("1", "2", "3")
            .map(
                number ->
                    new Pair(
                        columns.place(nameColumn.replace("#", number)),
                        columns.place(valueColumn.replace("#", number))))
            .toList());
  }

  static VariantProperties of(MenuTable table, TableRow row, List<Pair> pairs) {
    if (table.columns.isChosen(ColumnRole.SIZE)) {
      return new VariantProperties(null, table.text(row, ColumnRole.SIZE));
    }
    List<String> names = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (Pair pair : pairs) {
      String value = MenuTextCleaner.plain(table.cell(row, ColumnRole.SIZE, List.of(pair.value)));
      String name = MenuTextCleaner.plain(table.cell(row, ColumnRole.SIZE, List.of(pair.name)));
      if (value != null) {
        values.add(value);
        if (name != null) {
          names.add(name);
        }
      }
    }
    return of(names, values);
  }

  static VariantProperties of(List<String> names, List<String> values) {
    return new VariantProperties(
        names.isEmpty() ? null : String.join(BETWEEN, names),
        values.isEmpty() ? null : String.join(BETWEEN, values));
  }
}
