package grapevine.menus;

import grapevine.menus.ImportedDishBuilder.Claims;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads diets and allergens from a menu table, either from lists in a cell or from one tick column
 * for each. Customers may rely on diet and allergen information, so a doubtful value counts as
 * undeclared, and the import preview reports it.
 */
final class DietAndAllergenReader {
  private static final Pattern DIET_LIST =
      Pattern.compile(
          "(special)?(diets?|dietary)(info|information|requirements?|preferences?|labels?|tags?|types?|codes?|notes?|needs?|suitability|restrictions?|options?|flags?)?(en)?|suitablefor(diets?)?|suitability");
  private static final Pattern ALLERGEN_LIST =
      Pattern.compile(
          "contains|(contains)?(allerg[eé]ns?|allergy|allergies)(info|information|list|advice|notes?|warnings?|present|contained|details)?(en)?\\d*");
  private static final Pattern TURNED_ROUND =
      Pattern.compile("free|maycontain|traces?|without|request|exclu|unsuitable|notsuit");

  /** Words beside a diet or an allergen in a column's name that change nothing. */
  private static final Set<String> FILLERS =
      Set.of(
          "is",
          "suitable",
          "for",
          "contains",
          "has",
          "diet",
          "dietary",
          "allergen",
          "allergens",
          "y",
          "n",
          "yes",
          "no",
          "x",
          "optional");

  private static final Pattern KEY_TO_LETTERS =
      Pattern.compile(
          "\\b(v|vg|ve)\\b\\)? ?(?:[=:–-]|is|means)? ?(?:suitable for )?(vegan|vegetarian)|(vegan|vegetarian) ?[(=] ?(v|vg|ve)\\b");

  private static final MenuWords OTHER_MARKS = new MenuWords("besideAllergens");

  /** Fewer columns that are named like allergens may be anything, such as kinds of fish. */
  private static final int FEWEST_ALLERGEN_COLUMNS = 3;

  private final Columns columns;
  private final ImportCollector findings;
  private final Map<String, String> letters = new HashMap<>(Diets.LETTERS);

  /** The diet or allergen of each column that is named after one. */
  private final Map<Integer, String> dietMarks = new TreeMap<>();

  private final Map<Integer, List<String>> allergenMarks = new TreeMap<>();
  private final int mayContain;
  private final List<TableRow> rows;

  /** Found at the first dish, when the other columns have their uses. */
  private Set<Integer> unknownAmongMarks;

  /** Beside ticks under the diets, an x is a cross. */
  private final boolean hasTicks;

  /** Beside ticks under the allergens, an x may mean either. */
  private final boolean hasAllergenTicks;

  DietAndAllergenReader(
      Columns columns, List<TableRow> above, List<TableRow> rows, ImportCollector findings) {
    this.columns = columns;
    this.rows = rows;
    this.findings = findings;
    above.forEach(row -> readKey(String.join(" ", row.cells())));
    columns.names().stream()
        .map(ColumnName::written)
        .filter(Objects::nonNull)
        .forEach(this::readKey);
    rows.stream()
        .filter(row -> row.filled().size() == 1)
        .forEach(row -> readKey(String.join(" ", row.cells())));
    for (int column = 0; column < columns.names().size(); column++) {
      findMark(column);
    }
    mayContain =
        columns.first(column -> columns.name(column).key().matches(".*(maycontain|traces).*"));
    hasAllergenTicks =
        rows.stream()
            .anyMatch(
                row ->
                    allergenMarks.keySet().stream()
                        .map(row::cell)
                        .anyMatch(cell -> cell.contains("✓") || cell.contains("✔")));
    hasTicks =
        rows.stream()
            .anyMatch(
                row ->
                    dietMarks.keySet().stream()
                        .map(row::cell)
                        .anyMatch(cell -> AvailabilityParser.isYes(cell) && !isX(cell)));
  }

  /** Some menus have V for vegan, and say so. */
  private void readKey(String note) {
    Matcher key = KEY_TO_LETTERS.matcher(note.toLowerCase(Locale.ROOT));
    while (key.find()) {
      boolean isLetterFirst = key.group(1) != null;
      letters.put(key.group(isLetterFirst ? 1 : 4), key.group(isLetterFirst ? 2 : 3));
    }
  }

  private void findMark(int column) {
    List<String> words =
        columns.name(column).words().stream().filter(word -> !FILLERS.contains(word)).toList();
    String name = String.join(" ", words);
    List<String> diets = Diets.read(name.replaceFirst("^(is|suitablefor)", ""), letters).diets();
    if (diets.size() == 1
        && words.stream()
            .allMatch(word -> words.size() == 1 || Diets.named(word, letters) != null)) {
      dietMarks.put(column, diets.get(0));
    } else if (!Allergens.named(name.replaceFirst("^contains", ""), findings.region).isEmpty()) {
      allergenMarks.put(
          column, Allergens.named(name.replaceFirst("^contains", ""), findings.region));
    }
  }

  static boolean isNameOfList(ColumnName name) {
    return isList(name, DIET_LIST) || isList(name, ALLERGEN_LIST);
  }

  static boolean isNameOfAllergens(ColumnName name) {
    return isList(name, ALLERGEN_LIST);
  }

  /** "Allergens (free from)" and "Contains alcohol" list something else. */
  private static boolean isList(ColumnName name, Pattern kind) {
    return kind.matcher(name.bare()).matches() && !TURNED_ROUND.matcher(name.key()).find();
  }

  /** Takes the columns whose names say that they hold diets or allergens. */
  void takeColumns() {
    boolean hasOwnLanguage =
        columns.first(column -> isNameOfList(columns.name(column)) && !columns.isForeign(column))
            >= 0;
    for (int column = 0; column < columns.names().size(); column++) {
      ColumnName name = columns.name(column);
      if (name.language() != null && columns.isForeign(column) && hasOwnLanguage) {
        continue;
      }
      if (name.key().matches("diet(ary)?(options?|restrictions?|(and)?allerg.*)|vvg|vve")
          || (dietMarks.containsKey(column) && letters.containsKey(name.key()))) {
        columns.guess(column, ColumnRole.DIET);
      } else if (isList(name, DIET_LIST) || isTags(column) || dietMarks.containsKey(column)) {
        columns.take(column, ColumnRole.DIET);
      } else if (isList(name, ALLERGEN_LIST)
          || (allergenMarks.containsKey(column)
              && allergenMarks.size() >= FEWEST_ALLERGEN_COLUMNS)) {
        columns.take(column, ColumnRole.ALLERGENS);
      }
    }
  }

  private boolean isTags(int column) {
    return columns.name(column).is("tags");
  }

  /** What the row states, of its dish or of its size. */
  Claims of(ImportedDishBuilder dish, TableRow row) {
    dish.letters = letters;
    return new Claims(diet(row), allergens(dish, row));
  }

  boolean isFilled(TableRow row) {
    return Stream.of(ColumnRole.DIET, ColumnRole.ALLERGENS)
        .flatMap(use -> columns.all(use).stream())
        .anyMatch(column -> row.text(column) != null);
  }

  private List<String> diet(TableRow row) {
    Set<String> diet = new LinkedHashSet<>();
    Set<String> denied = new HashSet<>();
    for (int column : columns.all(ColumnRole.DIET)) {
      String cell = row.cell(column);
      if (cell.isBlank()) {
        continue;
      }
      String marked = dietMarks.get(column);
      Diets.ParsedDiets stated = Diets.read(cell, isTags(column) ? Map.of() : letters);
      if (marked == null) {
        diet.addAll(stated.diets());
        unread(row, column, String.join(", ", stated.unread()));
      } else if (AvailabilityParser.isNo(cell) || (hasTicks && isX(cell))) {
        denied.add(marked);
      } else if (AvailabilityParser.isYes(cell) || stated.diets().contains(marked)) {
        diet.add(marked);
      } else {
        unread(row, column, cell);
      }
    }
    diet.removeAll(denied);
    return List.copyOf(diet);
  }

  private static boolean isX(String cell) {
    return cell.strip().equalsIgnoreCase("x");
  }

  /**
   * Only a list can say that there are none: empty columns of marks may not have been filled in
   * yet.
   */
  private List<String> allergens(ImportedDishBuilder dish, TableRow row) {
    Set<String> allergens = new LinkedHashSet<>();
    boolean saysNone = false;
    for (int column : columns.all(ColumnRole.ALLERGENS)) {
      List<String> marked = allergenMarks.get(column);
      String cell = marked == null ? wholeList(row, column) : row.cell(column);
      if (row.text(column) == null || (marked != null && AvailabilityParser.isNo(cell))) {
        continue;
      }
      List<String> stated =
          marked == null
              ? Allergens.read(cell, findings.region)
              : AvailabilityParser.isYes(cell) && !(hasAllergenTicks && isX(cell)) ? marked : null;
      if (stated == null) {
        unreadAllergens(dish, row, column, cell);
        return null;
      }
      allergens.addAll(stated);
      // In a column without a name, "none" may be said of the sauce.
      saysNone |=
          stated.isEmpty()
              && (columns.name(column).written() != null || columns.isChosen(ColumnRole.ALLERGENS));
    }
    for (int column : unknownAmongMarks()) {
      if (!allergens.isEmpty() && AvailabilityParser.isYes(row.cell(column))) {
        unreadAllergens(dish, row, column, columns.name(column).written());
        return null;
      }
    }
    String traces = row.text(mayContain);
    boolean isFree =
        saysNone
            && (traces == null
                || AvailabilityParser.isNo(traces)
                || MenuWords.PHRASES.means(traces, "none"));
    return allergens.isEmpty() && !isFree ? null : List.copyOf(allergens);
  }

  /**
   * The unused columns in one block with the allergens' marks. A tick under "Crustations" must not
   * leave a list that says that there are none.
   */
  private Set<Integer> unknownAmongMarks() {
    if (unknownAmongMarks == null) {
      unknownAmongMarks = new TreeSet<>();
      for (int marked : columns.all(ColumnRole.ALLERGENS)) {
        for (int step : allergenMarks.containsKey(marked) ? List.of(-1, 1) : List.<Integer>of()) {
          for (int column = marked + step; holdsOtherMarks(column); column += step) {
            unknownAmongMarks.add(column);
          }
        }
      }
      unknownAmongMarks.removeIf(
          column ->
              OTHER_MARKS.means(columns.name(column).key(), "other")
                  || TURNED_ROUND.matcher(columns.name(column).key()).find());
    }
    return unknownAmongMarks;
  }

  private boolean holdsOtherMarks(int column) {
    return columns.name(column).written() != null
        && !columns.isTaken(column)
        && !allergenMarks.containsKey(column)
        && rows.stream().noneMatch(row -> row.cell(column).matches("[0-9.,]{2,}|[2-9]"));
  }

  /**
   * Commas without quotes carry the rest of a list past the last column, and half a list is a false
   * one.
   */
  private String wholeList(TableRow row, int column) {
    boolean goesOn = column == columns.names().size() - 1 && row.text(column + 1) != null;
    return goesOn
        ? String.join(",", row.cells().subList(column, row.cells().size()))
        : row.cell(column);
  }

  private void unreadAllergens(ImportedDishBuilder dish, TableRow row, int column, String cell) {
    String text = MenuTextCleaner.plain(MenuTextCleaner.shown(cell));
    if (text != null && !text.matches("[-–]")) {
      String name = dish.name == null ? row.text(columns.of(ColumnRole.NAME)) : dish.name;
      findings.unreadAllergens(
          (name == null ? "" : name + ", ") + findings.label(columns, column),
          text,
          allergenMarks.containsKey(column)
              ? findings.ownerTranslator.text("it is not a clear yes or no")
              : Allergens.whyUnread(cell, findings.ownerTranslator),
          row.number());
    }
  }

  private void unread(TableRow row, int column, String cell) {
    String text = MenuTextCleaner.plain(MenuTextCleaner.shown(cell));
    if (text != null && !text.matches("[-–]") && !MenuWords.PHRASES.means(text, "none")) {
      findings.unusedCell(columns, column, text, row.number());
    }
  }
}
