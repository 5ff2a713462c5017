package grapevine.menus;

import grapevine.menus.Left.Reason;
import grapevine.menus.Reading.Kind;
import grapevine.menus.Reading.Unused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the dishes that a reader finds in a menu file and the parts that it skips. It enforces the size limits and sorts the results into file order.
 */
final class Findings {
  private record DishAtRow(int row, ImportedDish dish) {}

  private final List<DishAtRow> dishes = new ArrayList<>();
  private final List<Left> left = new ArrayList<>();
  private final Set<Unused> unused = new LinkedHashSet<>();
  private int choices;
  private String form;
  private String sheet;
  private List<String> sheets = List.of();
  private List<Reading.Column> columns = List.of();

  void form(String name) {
    form = name;
  }

  void sheet(int read, List<String> all) {
    sheet = all.get(read);
    sheets = all;
    all.stream()
        .filter(other -> !other.equals(sheet))
        .forEach(other -> unused(Kind.SHEET, other, null));
  }

  void columns(List<Reading.Column> all) {
    columns = all;
  }

  /** JSON and web pages have no rows; their dishes come in order. */
  void dish(Integer row, ImportedDish dish) {
    for (ImportedOption option : dish.options()) {
      choices += option.choices().size();
    }
    Limits.atMost(Limits.CHOICES, choices);
    if (dishes.size() == Limits.DISHES) {
      throw new FileRefused(Refusal.TOO_MANY_DISHES);
    }
    dishes.add(new DishAtRow(row == null ? 0 : row, dish));
  }

  void left(Integer row, String name, Reason reason) {
    left(new Left(row, name, reason, null));
  }

  /** For a price that gives no pence. */
  void left(Integer row, String name, Amount price) {
    left(new Left(row, name, price.reason(), price.currency()));
  }

  private void left(Left one) {
    Limits.atMost(Limits.ROWS, left.size());
    left.add(one);
  }

  void unused(Kind kind, String name, Integer row) {
    Limits.atMost(Limits.CELLS, unused.size());
    unused.add(new Unused(kind, name == null ? "no name" : Texts.shown(name), row));
  }

  /** Only the file's own words are cut short, so that the reason and the advice stay whole. */
  void unreadAllergens(String where, String cell, String why, Integer row) {
    Limits.atMost(Limits.CELLS, unused.size());
    String text =
        "%s: \"%s\" was not imported as allergen information, because %s. Correct the file, or edit the dish after the import. Other warnings belong in its description."
            .formatted(Texts.shown(where), Texts.shown(cell), why);
    unused.add(new Unused(Kind.VALUE, text, row));
  }

  void unused(Row row) {
    unused(
        Kind.ROW, String.join(", ", row.filled().stream().map(row::text).toList()), row.number());
  }

  boolean isEmpty() {
    return dishes.isEmpty() && left.isEmpty();
  }

  MenuImport inOrder() {
    if (dishes.isEmpty() && left.stream().anyMatch(one -> one.currency() != null)) {
      return refused(Refusal.OTHER_CURRENCY);
    }
    dishes.sort(Comparator.comparingInt(DishAtRow::row));
    left.sort(Comparator.comparingInt(item -> item.row() == null ? 0 : item.row()));
    List<Unused> named =
        unused.stream()
            .sorted(
                Comparator.comparing(Unused::kind)
                    .thenComparingInt(one -> one.row() == null ? 0 : one.row()))
            .limit(Limits.UNUSED)
            .toList();
    return new MenuImport(
        dishes.stream().map(DishAtRow::dish).toList(),
        List.copyOf(left),
        null,
        new Reading(form, sheet, sheets, columns, named, unused.size() - named.size()));
  }

  /** With the columns and sheets, if there are any: another choice of them may help. */
  MenuImport refused(Refusal reason) {
    boolean hasChoice = columns.size() > 1 || sheets.size() > 1;
    return MenuImport.refused(reason)
        .with(hasChoice ? new Reading(form, sheet, sheets, columns, List.of(), 0) : null);
  }
}
