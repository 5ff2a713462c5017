package grapevine.menus;

import grapevine.common.region.Translator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The names and roles of a menu table's columns. A column role that the restaurant's owner has
 * chosen always overrides a detected one.
 */
final class Columns {
  final Currencies currencies;
  private final String language;
  private final List<ColumnName> names = new ArrayList<>();

  /** Of the names that were asked for, because each row asks again; -1 for missing ones. */
  private final Map<String, Integer> places = new HashMap<>();

  private final Map<Integer, ColumnRole> uses = new HashMap<>();
  private final Map<ColumnRole, List<Integer>> byUse = new EnumMap<>(ColumnRole.class);
  private final Set<ColumnRole> chosen = new HashSet<>();
  private final Set<Integer> guessed = new HashSet<>();

  /**
   * @param row null for a table without column names
   */
  Columns(TableRow row, Currencies currencies) {
    this.currencies = currencies;
    this.language = currencies.region.language();
    for (int column = 0; row != null && column < row.cells().size(); column++) {
      names.add(ColumnName.of(row.text(column)));
    }
  }

  List<ColumnName> names() {
    return names;
  }

  ColumnName name(int column) {
    return column >= 0 && column < names.size() ? names.get(column) : ColumnName.NONE;
  }

  boolean isForeign(int column) {
    return name(column).isForeign(language);
  }

  /** The column of this name, in the region's language if there are several; or -1. */
  int place(String name) {
    return places.computeIfAbsent(
        name,
        any -> {
          String key = ColumnName.of(name).key();
          return first(column -> names.get(column).key().equals(key));
        });
  }

  /** The first column that fits, in the region's language if there is one; or -1. */
  int first(IntPredicate fits) {
    return IntStream.range(0, names.size())
        .filter(fits)
        .boxed()
        .min(
            Comparator.<Integer, Boolean>comparing(this::isForeign).thenComparing(column -> column))
        .orElse(-1);
  }

  boolean have(String... wanted) {
    return Arrays.stream(wanted).allMatch(name -> place(name) >= 0);
  }

  /** The columns whose names go on after this start, such as "Price" and a shop's name. */
  List<Integer> startingWith(String start) {
    String key = start.replace(" ", "");
    return IntStream.range(0, names.size())
        .filter(
            column ->
                names.get(column).key().startsWith(key) && !names.get(column).key().equals(key))
        .boxed()
        .toList();
  }

  /** False if a column is not there, or is chosen twice. */
  boolean choose(ImportOverrides corrections, int width) {
    for (Map.Entry<ColumnRole, List<String>> choice : corrections.columns().entrySet()) {
      for (String wanted : choice.getValue()) {
        int column = find(wanted, width);
        if (column < 0 || isTaken(column)) {
          return false;
        }
        take(column, choice.getKey());
      }
      chosen.add(choice.getKey());
    }
    return true;
  }

  private int find(String wanted, int width) {
    if (wanted.matches("[1-9][0-9]{0,3}") && Integer.parseInt(wanted) <= width) {
      return Integer.parseInt(wanted) - 1;
    }
    int named = named(wanted);
    return named >= 0
        ? named
        : IntStream.range(0, width)
            .filter(column -> letter(column).equalsIgnoreCase(wanted))
            .findFirst()
            .orElse(-1);
  }

  /** The column that the owner means by this name, or -1. */
  int named(String wanted) {
    int exact = first(column -> wanted.equalsIgnoreCase(names.get(column).written()));
    ColumnName name = ColumnName.of(wanted);
    return exact >= 0 || name.key().isEmpty()
        ? exact
        : first(
            column ->
                names.get(column).key().equals(name.key())
                    && isForeign(column) == name.isForeign(language));
  }

  /** As a spreadsheet calls it: A for 0, AA for 26. */
  static String letter(int column) {
    return (column < 26 ? "" : letter(column / 26 - 1)) + (char) ('A' + column % 26);
  }

  /** Does nothing for -1, for a column that is taken, or where the owner has chosen. */
  void take(int column, ColumnRole use) {
    if (column >= 0
        && !isTaken(column)
        && !isChosen(use)
        && all(use).size() < ImportLimits.COLUMNS_A_USE) {
      uses.put(column, use);
      byUse.computeIfAbsent(use, any -> new ArrayList<>()).add(column);
    }
  }

  /** Like {@link #take}, where the column's name leaves a doubt. */
  void guess(int column, ColumnRole use) {
    if (column >= 0 && !isTaken(column) && !isChosen(use)) {
      take(column, use);
      guessed.add(column);
    }
  }

  /** Leaves this use without a column, if its column was only guessed. */
  void withdrawGuess(ColumnRole use) {
    if (all(use).stream().anyMatch(this::isGuessed)) {
      withdraw(use);
    }
  }

  /** Leaves this use without a column, for the owner to choose one. */
  void withdraw(ColumnRole use) {
    for (int column : all(use)) {
      uses.remove(column);
      guessed.remove(column);
    }
    byUse.remove(use);
  }

  boolean isGuessed(int column) {
    return guessed.contains(column);
  }

  boolean isTaken(int column) {
    return uses.containsKey(column);
  }

  boolean isChosen(ColumnRole use) {
    return chosen.contains(use);
  }

  /** Whether the column may serve this use: the owner has not chosen it for another. */
  boolean isFreeFor(int column, ColumnRole use) {
    return uses.get(column) == use || !chosen.contains(uses.get(column));
  }

  /**
   * Whether there is still no column for this use, and the owner has not said that there is none.
   */
  boolean lack(ColumnRole use) {
    return !isChosen(use) && all(use).isEmpty();
  }

  List<Integer> all(ColumnRole use) {
    return byUse.getOrDefault(use, List.of());
  }

  /** The first column of this use, or -1. */
  int of(ColumnRole use) {
    return all(use).isEmpty() ? -1 : all(use).get(0);
  }

  /** Its name, or else its letter. */
  String label(int column, Translator translator) {
    return name(column).written() == null
        ? translator.text("Column {{letter}}", Map.of("letter", letter(column)))
        : name(column).written();
  }

  ImportReport.Column described(int column, String example) {
    return new ImportReport.Column(
        column + 1,
        letter(column),
        MenuTextCleaner.shown(name(column).written()),
        MenuTextCleaner.shown(example),
        uses.get(column),
        isTaken(column) && guessed.contains(column));
  }
}
