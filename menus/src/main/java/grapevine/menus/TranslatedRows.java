package grapevine.menus;

import grapevine.common.region.Region;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the rows that only repeat a dish in another language. A menu has one language. */
@NullMarked
final class TranslatedRows {
  private TranslatedRows() {}

  /**
   * The rows in the region's language, or else in the file's first one, and those that name none.
   * All rows stay if another language has more, because those cannot all be translations.
   */
  static List<TableRow> without(List<TableRow> rows, Columns columns, ImportCollector findings) {
    int column = columns.place("language");
    if (column < 0 || columns.isTaken(column)) {
      return rows;
    }
    Map<String, Long> counts =
        rows.stream()
            .map(row -> languageOf(row, column))
            .filter(language -> !language.isEmpty())
            .collect(Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()));
    // In German, "Lang" can be a size, with prices below it.
    if (counts.size() < 2 || counts.keySet().stream().anyMatch(it -> it.matches("\\P{L}*\\d.*"))) {
      return rows;
    }
    String kept =
        counts.keySet().stream()
            .filter(language -> isOwn(language, findings.region))
            .findFirst()
            .orElse(counts.keySet().iterator().next());
    if (counts.values().stream().anyMatch(count -> count > counts.getOrDefault(kept, 0L))) {
      return rows;
    }
    columns.take(column, ColumnRole.STRUCTURE);
    counts.remove(kept);
    counts.forEach(
        (language, count) ->
            findings.unused(
                ImportReport.Kind.VALUE,
                columns.label(column) + ": all rows with \"" + language + "\" (" + count + ")",
                null));
    return rows.stream().filter(row -> !counts.containsKey(languageOf(row, column))).toList();
  }

  private static String languageOf(TableRow row, int column) {
    return row.cell(column).strip().toLowerCase(Locale.ROOT);
  }

  /** As in "el", "el-GR", "ell", "GR", "Greek" or "Ελληνικά". */
  private static boolean isOwn(String language, Region region) {
    Locale own = Locale.forLanguageTag(region.language());
    return Stream.of(
            own.getLanguage(),
            own.getISO3Language(),
            region.country(),
            own.getDisplayLanguage(Locale.ENGLISH),
            own.getDisplayLanguage(own))
        .anyMatch(language.split("[-_]", 2)[0]::equalsIgnoreCase);
  }
}
