package grapevine.menus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the columns of a menu table that hold the dishes' numbers and kitchen names. */
@NullMarked
final class KitchenColumns {
  private static final MenuWords WORDS = new MenuWords("kitchenColumns");
  private static final Pattern PUNCTUATION = Pattern.compile("(?<=.)[(\\[（].*|[._:*-]");

  /** Such as "18", "18a.", "No. 18" and "2.1". An article number has more digits. */
  private static final Pattern NUMBER =
      Pattern.compile("(?U)[^\\d\\p{Sc}]{0,4}\\d{1,4}([./-]\\d{1,2})?(\\p{L}?[.)]?| \\p{L})");

  /** A spreadsheet may format 18 as 18.00. */
  private static final Pattern ZERO_DECIMALS = Pattern.compile("(?<=^[0-9]{1,4})[.,]0+$");

  /** The code of each language, by its own name and by its names in the pages' languages. */
  private static final Map<String, String> LANGUAGES = languages();

  private static final int FEWEST_TO_COUNT = 3;

  private final Columns columns;
  private final List<TableRow> rows;
  private final ImportCollector findings;

  KitchenColumns(Columns columns, List<TableRow> rows, ImportCollector findings) {
    this.columns = columns;
    // A row with one text is a heading or a note.
    this.rows =
        rows.stream()
            .filter(row -> row.cells().stream().filter(cell -> !cell.isBlank()).count() > 1)
            .toList();
    this.findings = findings;
  }

  private static Map<String, String> languages() {
    Map<String, String> codes = new HashMap<>();
    for (String code :
        "am ar bg bn el fa gu he hi ja km ko lo ml ne pa ru si ta te th uk ur zh".split(" ", -1)) {
      for (String reader : List.of(code, "en", "de", "es", "fr", "nl")) {
        String name = Locale.forLanguageTag(code).getDisplayLanguage(Locale.forLanguageTag(reader));
        codes.put(name.toLowerCase(Locale.ROOT), code);
      }
    }
    return codes;
  }

  /** Whether the name is that of dish numbers, article numbers or ids, which are no prices. */
  static boolean namesNumbers(ColumnName name) {
    return means(name, "number") || means(name, "maybeNumber") || means(name, "id");
  }

  private static boolean means(ColumnName name, String meaning) {
    return !name.words().isEmpty()
        && WORDS.means(PUNCTUATION.matcher(name.written()).replaceAll(""), meaning);
  }

  static boolean isNumber(String cell) {
    return NUMBER.matcher(cell).matches();
  }

  void takeNumber() {
    if (!columns.lack(ColumnRole.NUMBER)) {
      return;
    }
    int named = numbersNamed("number");
    if (named >= 0) {
      columns.take(named, ColumnRole.NUMBER);
    } else {
      columns.guess(
          columns.name(0).written() == null && countsUp(0) ? 0 : numbersNamed("maybeNumber"),
          ColumnRole.NUMBER);
    }
  }

  private int numbersNamed(String meaning) {
    return columns.first(column -> means(columns.name(column), meaning) && holdsNumbers(column));
  }

  /** Numbers that start again under each heading only count rows. Sizes repeat their dish's. */
  private boolean holdsNumbers(int column) {
    List<String> cells = cells(column);
    List<String> runs = new ArrayList<>();
    for (String cell : cells) {
      if (runs.isEmpty() || !runs.get(runs.size() - 1).equals(cell)) {
        runs.add(cell);
      }
    }
    return 2 * cells.stream().filter(KitchenColumns::isNumber).count() > cells.size()
        && 4 * Set.copyOf(runs).size() >= 3 * runs.size();
  }

  /** Prices do not rise by one from row to row. */
  private boolean countsUp(int column) {
    List<String> cells = cells(column);
    List<Integer> numbers =
        cells.stream()
            .filter(cell -> cell.matches("[0-9]{1,3}[a-z]?\\.?"))
            .map(cell -> Integer.valueOf(cell.replaceAll("\\D", "")))
            .toList();
    long steps =
        IntStream.range(1, numbers.size())
            .filter(i -> numbers.get(i) == numbers.get(i - 1) + 1)
            .count();
    return numbers.size() >= FEWEST_TO_COUNT && 2 * steps > cells.size();
  }

  /** As written, or null. */
  @Nullable String number(TableRow row) {
    String cell = text(row, columns.of(ColumnRole.NUMBER));
    return cell == null ? null : ZERO_DECIMALS.matcher(cell).replaceFirst("");
  }

  @Nullable String name(TableRow row) {
    return text(row, columns.of(ColumnRole.KITCHEN));
  }

  /** Null for a dash too, which must not stand for the dish on a ticket. */
  private static @Nullable String text(TableRow row, int column) {
    return PriceGrid.isLeftEmpty(row.text(column)) ? null : row.text(column);
  }

  /** Call this after the column of the dishes' names is taken, which may be the only one. */
  void takeKitchenName() {
    if (!columns.lack(ColumnRole.KITCHEN)) {
      return;
    }
    columns.take(
        columns.first(
            column ->
                means(columns.name(column), "kitchenName")
                    && !columns.isTaken(column)
                    && !cells(column).isEmpty()),
        ColumnRole.KITCHEN);
    int foreign = columns.lack(ColumnRole.KITCHEN) ? inCooksLanguage() : -1;
    if (foreign >= 0) {
      columns.guess(foreign, ColumnRole.KITCHEN);
      findings.note(
          findings.text(
              "The column “{{column}}” was read as kitchen names. Your cooks see them, and customers do not.",
              MenuTextCleaner.shown(findings.label(columns, foreign))));
    }
  }

  /**
   * The one column of names in another script; or -1. Names in Latin letters, in several languages
   * or with a translated description are more likely meant for customers.
   */
  private int inCooksLanguage() {
    List<Integer> foreign =
        IntStream.range(0, columns.names().size())
            .filter(column -> column != columns.of(ColumnRole.NAME))
            .filter(
                column ->
                    columns.name(column).language() != null
                        ? columns.isForeign(column)
                        : mayNameForCooks(columns, column))
            .filter(column -> !cells(column).isEmpty())
            .boxed()
            .toList();
    return foreign.size() == 1
            && !columns.isTaken(foreign.get(0))
            && mayNameForCooks(columns, foreign.get(0))
            && isInOtherScript(foreign.get(0))
            && !isInOtherScript(columns.of(ColumnRole.NAME))
        ? foreign.get(0)
        : -1;
  }

  /** Whether the column is called like "Kitchen name", "Chinese name", "Nom chinois" or "中文". */
  static boolean mayNameForCooks(Columns columns, int column) {
    ColumnName name = columns.name(column);
    String own = columns.currencies.region.language();
    List<String> rest = name.words().stream().filter(word -> !WORDS.means(word, "ofName")).toList();
    boolean namesLanguage =
        rest.isEmpty()
            ? columns.isForeign(column)
            : rest.size() == 1
                && (WORDS.means(rest.get(0), "second") || isOtherLanguage(rest.get(0), own));
    return namesLanguage || means(name, "kitchenName");
  }

  /** The word may go on, as "chinesischer" and "中文菜名" do. */
  private static boolean isOtherLanguage(String word, String own) {
    return LANGUAGES.entrySet().stream()
        .filter(language -> !language.getValue().equals(own) && word.startsWith(language.getKey()))
        .map(language -> word.substring(language.getKey().length()))
        .anyMatch(end -> end.matches("|e|er") || WORDS.means(ColumnName.of(end).key(), "ofName"));
  }

  private boolean isInOtherScript(int column) {
    List<String> cells = cells(column);
    return 2
            * cells.stream()
                .filter(cell -> cell.codePoints().anyMatch(KitchenColumns::isOtherLetter))
                .count()
        > cells.size();
  }

  private static boolean isOtherLetter(int c) {
    return Character.isLetter(c) && Character.UnicodeScript.of(c) != Character.UnicodeScript.LATIN;
  }

  private List<String> cells(int column) {
    return rows.stream().map(row -> text(row, column)).filter(Objects::nonNull).toList();
  }
}
