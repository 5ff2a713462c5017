package grapevine.menus;

import grapevine.menus.ImportReport.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The sheet "Modifier Groups" of a Clover workbook. It has a row for each modifier, and a group's
 * name and limits may stand in its first row only.
 */
@NullMarked
final class CloverModifiers {
  private static final String SHEET = "Modifier Groups";
  private static final String GROUP = "modifier group name";

  /**
   * @param max 0 if there is no limit
   */
  private record Group(String name, int min, int max, List<ImportedChoice> choices) {}

  private final ImportCollector findings;
  private final Map<String, Group> groups = new HashMap<>();

  CloverModifiers(ImportCollector findings) {
    this.findings = findings;
    List<TableRow> rows = findings.rowsOfSheet(SHEET);
    Columns columns = new Columns(rows.isEmpty() ? null : rows.get(0), findings.currencies);
    int modifier = Math.max(columns.place("modifier"), columns.place("modifier name"));
    if (modifier >= 0 && columns.have(GROUP, "price")) {
      findings.usedSheet(SHEET);
      read(rows.subList(1, rows.size()), columns, modifier);
    }
  }

  boolean isEmpty() {
    return groups.isEmpty();
  }

  /** Gives an item its price and its groups. Its first group of sizes becomes its variants. */
  void addTo(ImportedDishBuilder dish, ParsedPrice price, List<String> groupNames) {
    List<ImportedOption> options = new ArrayList<>();
    for (String name : groupNames) {
      Group group = groups.get(MenuTextCleaner.key(name));
      if (group == null || group.choices.isEmpty()) {
        findings.unused(Kind.OPTION, name, null);
      } else if (!dish.hasSizes() && price.pence(PriceUnit.POUNDS) != null && isOfSizes(group)) {
        addSizes(dish, price.pence(PriceUnit.POUNDS), group);
      } else {
        options.add(
            ImportedOptionFactory.of(
                group.name, group.min, group.max, group.choices, findings.translator));
        ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, options.size());
      }
    }
    if (!dish.hasSizes()) {
      dish.addSize(dish.row, null, price);
    }
    dish.options = options;
  }

  private void read(List<TableRow> rows, Columns columns, int modifier) {
    Group group = null;
    for (TableRow row : rows) {
      String name = row.text(columns.place(GROUP));
      if (name != null) {
        int min = count(row.text(columns.place("required quantity")));
        int max = count(row.text(columns.place("max quantity")));
        group =
            groups.computeIfAbsent(
                MenuTextCleaner.key(name), any -> new Group(name, min, max, new ArrayList<>()));
      }
      if (group != null && row.text(modifier) != null) {
        addChoice(group, row.text(modifier), row.cell(columns.place("price")));
      }
    }
  }

  private static int count(@Nullable String cell) {
    return cell != null && cell.matches("[0-9]{1,4}(\\.0+)?") ? (int) Double.parseDouble(cell) : 0;
  }

  private void addChoice(Group group, String name, String price) {
    Integer pence =
        price.isBlank()
            ? Integer.valueOf(0)
            : ParsedPrice.read(price, findings.currencies).pence(PriceUnit.POUNDS);
    if (pence == null) {
      findings.unused(Kind.OPTION, findings.labelled(group.name, name), null);
    } else {
      ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, group.choices.size() + 1L);
      group.choices.add(new ImportedChoice(name, pence, null, null, null));
    }
  }

  /** "Double" alone may be a shot of espresso, and a "Cup" an extra, so the name must agree. */
  private boolean isOfSizes(Group group) {
    return group.min <= 1
        && group.max <= 1
        && ColumnName.of(group.name).words().stream().anyMatch(word -> word.matches("(up)?sizes?"));
  }

  /** If a size is optional and each costs more, the item as it comes is a size too. */
  private void addSizes(ImportedDishBuilder dish, int basePence, Group group) {
    if (group.min == 0 && group.choices.stream().allMatch(size -> size.pricePence() > 0)) {
      dish.addSize(dish.row, null, ParsedPrice.ofPence(basePence, findings.currencies));
    }
    for (ImportedChoice size : group.choices) {
      long pence = (long) basePence + size.pricePence();
      dish.addSize(dish.row, size.name(), ParsedPrice.ofPence(pence, findings.currencies));
    }
    dish.namesOnlySize = true;
  }
}
