package grapevine.menus;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The sheet, columns and encoding that the owner has chosen for a menu import, which override
 * automatic detection.
 *
 * @param sheet the sheet's name or number; null for the first sheet with a menu
 * @param columns the columns for each role, by number, name or letter; an empty list means that no
 *     column has the role
 * @param encoding that of one of the file's {@link Spelling}s; null for the first
 */
public record ImportOverrides(
    String sheet, Map<ColumnRole, List<String>> columns, String encoding) {
  public static final ImportOverrides NONE = new ImportOverrides(null, Map.of(), null);

  /**
   * @param columns each like "name=Entry" or "diet=none"
   * @throws IllegalArgumentException if one is written otherwise; the message is for the owner
   */
  public static ImportOverrides of(String sheet, List<String> columns) {
    if (columns.size() > ImportLimits.COLUMNS_A_USE) {
      throw new IllegalArgumentException(
          "At most " + ImportLimits.COLUMNS_A_USE + " columns can be chosen.");
    }
    Map<ColumnRole, List<String>> chosen = new EnumMap<>(ColumnRole.class);
    for (String choice : columns) {
      String[] parts = choice.split("=", 2);
      ColumnRole use = use(parts[0].strip());
      String column = parts.length == 2 ? parts[1].strip() : "";
      if (use == null || column.isEmpty()) {
        throw new IllegalArgumentException(
            "Choose a column like name=B or diet=none. The word before = must be one of: "
                + String.join(", ", ColumnRole.CHOOSABLE.stream().map(ColumnRole::word).toList())
                + ".");
      }
      List<String> ofUse = chosen.computeIfAbsent(use, any -> new ArrayList<>());
      if (!column.equalsIgnoreCase("none")) {
        ofUse.add(column);
      } else if (use == ColumnRole.NAME || use == ColumnRole.PRICE) {
        throw new IllegalArgumentException(
            use == ColumnRole.NAME
                ? "A menu needs a column for the name."
                : "A menu needs a column for the price.");
      }
      if (ofUse.size() > 1
          && List.of(
                  ColumnRole.NAME,
                  ColumnRole.HEADING,
                  ColumnRole.DESCRIPTION,
                  ColumnRole.SIZE,
                  ColumnRole.HOURS,
                  ColumnRole.COLLECTION,
                  ColumnRole.NUMBER,
                  ColumnRole.KITCHEN,
                  ColumnRole.TAX)
              .contains(use)) {
        throw new IllegalArgumentException("Choose one column for the " + use.word() + ".");
      }
    }
    return new ImportOverrides(sheet, chosen, null);
  }

  public ImportOverrides withEncoding(String chosen) {
    return new ImportOverrides(sheet, columns, chosen);
  }

  /**
   * Front ends hash this text to recognise a retried import. It must be the same in every release,
   * so it keeps this record's former name.
   */
  @Override
  public String toString() {
    String text = "Corrections[sheet=" + sheet + ", columns=" + columns + "]";
    return encoding == null ? text : text + " " + encoding;
  }

  private static ColumnRole use(String word) {
    return ColumnRole.CHOOSABLE.stream()
        .filter(use -> use.word().equalsIgnoreCase(word))
        .findFirst()
        .orElse(null);
  }
}
