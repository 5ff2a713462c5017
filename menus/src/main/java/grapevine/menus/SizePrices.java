package grapevine.menus;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the prices of a table with a row for each size, whose column of prices is only the base.
 * Another column has what the size adds to it, or the sum.
 */
@NullMarked
final class SizePrices {
  private static final MenuWords WORDS = new MenuWords("sizePrices");
  private static final String UNKNOWN = "unknown";

  private final MenuTable table;
  private final Columns columns;
  private final int added;
  private final int whole;

  /** The base may stand in a dish's first row only. */
  private final IdentityHashMap<ImportedDishBuilder, ParsedPrice> bases = new IdentityHashMap<>();

  SizePrices(MenuTable table) {
    this.table = table;
    this.columns = table.columns;
    int supplement = free(SizePrices::isAdded);
    int sum = free(words -> words.contains("whole") && (words.contains("size") || supplement >= 0));
    // An owner who chooses among the base and the sum gets that column alone.
    boolean isLeft =
        columns.isChosen(ColumnRole.PRICE)
            && (sum >= 0 || meanings(columns.of(ColumnRole.PRICE)).contains("whole"));
    added = isLeft ? -1 : supplement;
    whole = isLeft ? -1 : sum;
    List.of(added, whole).forEach(column -> columns.take(column, ColumnRole.OPTIONS));
  }

  private static boolean isAdded(Set<String> words) {
    return !words.contains("whole")
        && (words.contains("added") || words.containsAll(Set.of("maybeAdded", "size")));
  }

  /** The unused column with amounts whose name has only words that we know; or -1. */
  private int free(Predicate<Set<String>> isMeant) {
    if (columns.of(ColumnRole.SIZE) < 0 || columns.all(ColumnRole.PRICE).size() != 1) {
      return -1;
    }
    return columns.first(
        column ->
            !columns.isTaken(column)
                && !meanings(column).contains(UNKNOWN)
                && isMeant.test(meanings(column))
                && table.rows.stream().anyMatch(row -> amount(row, column).isNumber()));
  }

  private Set<String> meanings(int column) {
    return columns.name(column).words().stream()
        .filter(word -> !columns.currencies.isOwn(word))
        .map(word -> Objects.requireNonNullElse(WORDS.meaning(word), UNKNOWN))
        .collect(Collectors.toSet());
  }

  /** Beside "Price", a "Size price" may be what the size adds, or what it costs. */
  boolean areInDoubt() {
    return added < 0
        && whole < 0
        && !columns.isChosen(ColumnRole.PRICE)
        && free(words -> words.equals(Set.of("size", "filler"))) >= 0;
  }

  /** Unclear if the file states a sum that is not the base and the supplement together. */
  ParsedPrice of(ImportedDishBuilder dish, TableRow row, ParsedPrice stated, PriceUnit unit) {
    if (added < 0 && whole < 0) {
      return stated;
    }
    boolean isBlank = row.text(columns.of(ColumnRole.PRICE)) == null;
    ParsedPrice base = bases.merge(dish, stated, (before, now) -> isBlank ? before : now);
    boolean hasSupplement = !PriceGrid.isLeftEmpty(row.text(added));
    ParsedPrice sum = hasSupplement ? sum(base, amount(row, added), unit) : base;
    if (PriceGrid.isLeftEmpty(row.text(whole))) {
      return sum;
    }
    ParsedPrice total = table.priceIn(row, whole);
    Integer expected = hasSupplement ? sum.pence(unit) : null;
    return expected == null || expected.equals(total.pence(unit)) ? total : ParsedPrice.UNCLEAR;
  }

  private ParsedPrice sum(ParsedPrice base, ParsedPrice supplement, PriceUnit unit) {
    Integer pence = base.pence(unit);
    Integer more = supplement.pence(unit);
    if (pence == null) {
      return base;
    }
    return more == null
        ? ParsedPrice.UNCLEAR
        : ParsedPrice.ofPence((long) pence + more, columns.currencies);
  }

  private ParsedPrice amount(TableRow row, int column) {
    return ParsedPrice.read(row.cell(column).replaceFirst("^[ ']*\\+", ""), columns.currencies);
  }
}
