package grapevine.menus;

import grapevine.common.region.Region;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Finds the rows that only repeat a dish in another language. A menu has one language. */
@NullMarked
final class TranslatedRows {
  /** Each language is compared with all kept rows, so their number is limited. */
  private static final int LANGUAGES_MAX = 40;

  private static final Pattern ID = Pattern.compile("(item|dish|product)?id|sku|plu|handle");

  private TranslatedRows() {}

  /**
   * The rows in the region's language, or else in the file's first one, those that name none, and
   * the dishes that exist only in another language.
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
    if (counts.size() < 2
        || counts.size() > LANGUAGES_MAX
        || counts.keySet().stream().anyMatch(it -> it.matches("\\P{L}*\\d.*"))) {
      return rows;
    }
    String kept =
        counts.keySet().stream()
            .filter(language -> isOwn(language, findings.region))
            .findFirst()
            .orElse(counts.keySet().iterator().next());
    Map<String, List<TableRow>> byLanguage =
        rows.stream().collect(Collectors.groupingBy(row -> languageOf(row, column)));
    List<TableRow> own = byLanguage.getOrDefault(kept, List.of());
    Set<TableRow> dropped = new HashSet<>();
    counts.remove(kept);
    counts.forEach(
        (language, count) -> {
          List<TableRow> repeated =
              translations(byLanguage.getOrDefault(language, List.of()), own, columns);
          if (!repeated.isEmpty()) {
            dropped.addAll(repeated);
            columns.take(column, ColumnRole.STRUCTURE);
            Map<String, ?> values =
                Map.of(
                    "column",
                    findings.label(columns, column),
                    "language",
                    language,
                    "rows",
                    repeated.size());
            findings.unused(
                ImportReport.Kind.VALUE,
                repeated.size() == count
                    ? findings.ownerTranslator.text(
                        "{{column}}: all rows with \"{{language}}\" ({{rows}})", values)
                    : findings.ownerTranslator.text(
                        "{{column}}: the rows with \"{{language}}\" that repeat a dish ({{rows}})",
                        values),
                null);
          }
        });
    return rows.stream().filter(row -> !dropped.contains(row)).toList();
  }

  /**
   * The rows that have the id of a kept row or, if the languages share no ids, its prices. If more
   * of them have a price than kept rows do, nothing tells which is new, so they all stay.
   */
  private static List<TableRow> translations(
      List<TableRow> rows, List<TableRow> kept, Columns columns) {
    int id = columns.first(column -> ID.matcher(columns.name(column).key()).matches());
    Set<String> ids =
        kept.stream().map(row -> row.text(id)).filter(Objects::nonNull).collect(Collectors.toSet());
    List<TableRow> sameId = rows.stream().filter(row -> ids.contains(row.text(id))).toList();
    if (!sameId.isEmpty()) {
      return sameId;
    }
    List<Integer> priceColumns =
        IntStream.range(0, columns.names().size())
            .filter(
                column ->
                    PriceColumnName.read(column, columns.name(column), columns.currencies) != null)
            .boxed()
            .toList();
    Function<TableRow, List<Integer>> prices =
        row ->
            priceColumns.stream()
                .map(
                    column ->
                        ParsedPrice.read(row.cell(column), columns.currencies)
                            .pence(PriceUnit.POUNDS))
                .filter(Objects::nonNull)
                .toList();
    Map<List<Integer>, Long> keptByPrices =
        kept.stream().collect(Collectors.groupingBy(prices, Collectors.counting()));
    return rows.stream().collect(Collectors.groupingBy(prices)).entrySet().stream()
        .filter(
            alike ->
                // A row that leaves its price out is no dish of its own.
                (alike.getKey().isEmpty() && !priceColumns.isEmpty())
                    || alike.getValue().size() <= keptByPrices.getOrDefault(alike.getKey(), 0L))
        .flatMap(alike -> alike.getValue().stream())
        .toList();
  }

  private static String languageOf(TableRow row, int column) {
    return row.cell(column).strip().toLowerCase(Locale.ROOT);
  }

  /** As in "el-GR", "Greek" or "GR". */
  private static boolean isOwn(String language, Region region) {
    String word = language.split("[-_]", 2)[0];
    return ColumnName.namesLanguage(word, region.language())
        || word.equalsIgnoreCase(region.country());
  }
}
