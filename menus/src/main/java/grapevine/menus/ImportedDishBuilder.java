package grapevine.menus;

import grapevine.menus.SkippedRow.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A dish that is being assembled from the rows of a menu file. Most formats have one row for each
 * size, so the price is known only after the dish's last row.
 */
final class ImportedDishBuilder {
  private record Size(Integer row, String name, ParsedPrice price) {}

  /** A spreadsheet's last row may add up the prices. */
  private static final Pattern SUM = Pattern.compile("(?i)(grand |sub[ -]?)?totals?:?");

  private final List<Size> sizes = new ArrayList<>();

  /** Where the dish stands: its first row, or null in files without rows. */
  Integer row;

  String section;
  String name;
  String description;
  boolean onMenu = true;

  /** By a column that the owner chose, whatever else the form says. */
  boolean isTakenOff;

  /** False for what the file marks as something else. */
  boolean isDish = true;

  List<String> diet = List.of();
  List<String> allergens;

  /** What the file calls the choice between the sizes. */
  String sizesName;

  /** Besides the sizes. */
  List<ImportedOption> options = List.of();

  ImportedDishBuilder(Integer row) {
    this.row = row;
  }

  /** A dish without sizes has one, whose name does not matter. */
  void addSize(Integer sizeRow, String sizeName, ParsedPrice price) {
    ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, sizes.size() + 1L);
    sizes.add(new Size(sizeRow, sizeName, price));
    if (row != null && sizeRow != null && sizeRow < row) {
      row = sizeRow;
    }
  }

  boolean hasSizes() {
    return !sizes.isEmpty();
  }

  /** The end of the dish. Each size without a price is left by its own row. */
  void addTo(ImportCollector findings, PriceUnit unit) {
    List<Size> priced = new ArrayList<>();
    for (Size size : sizes) {
      if (!isDish || (name != null && SUM.matcher(name).matches())) {
        findings.left(size.row, name, Reason.NOT_A_DISH);
      } else if (name == null) {
        findings.left(size.row, null, Reason.NAME_MISSING);
      } else if (size.price.pence(unit) == null) {
        findings.left(size.row, name, size.price);
      } else {
        priced.add(size);
      }
    }
    if (!priced.isEmpty()) {
      findings.dish(row, finished(priced, unit));
    }
  }

  private ImportedDish finished(List<Size> priced, PriceUnit unit) {
    int cheapest = priced.stream().mapToInt(size -> size.price.pence(unit)).min().orElseThrow();
    List<ImportedOption> all = new ArrayList<>();
    if (priced.size() > 1) {
      List<ImportedChoice> choices = new ArrayList<>();
      for (Size size : priced) {
        String choice = size.name == null ? "Regular" : size.name;
        choices.add(new ImportedChoice(choice, size.price.pence(unit) - cheapest));
      }
      all.add(new ImportedOption(sizesName == null ? "Size" : sizesName, 1, 1, choices));
    }
    all.addAll(options);
    ImportLimits.atMost(ImportLimits.OPTIONS_A_DISH, all.size());
    return new ImportedDish(
        null,
        section,
        name,
        description,
        cheapest,
        onMenu && !isTakenOff,
        diet,
        allergens,
        List.copyOf(all));
  }
}
