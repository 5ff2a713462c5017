package grapevine.menus;

import grapevine.menus.ImportReport.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the columns of a menu table that say when, how and to whom a dish is sold. */
final class TermsReader {
  private static final String COLLECTION = "collection|collect|pickup";
  private static final Pattern HOURS =
      Pattern.compile(
          "(serving|service|available|availability|menu)?(hours|times)(available|served)?|served|whenserved");
  private static final Pattern SERVICES =
      Pattern.compile("services?|ordertypes?|availablefor|fulfill?ment");
  private static final Pattern ONE_SERVICE =
      Pattern.compile(
          "(?:available|price)?(?:for)?(delivery|" + COLLECTION + ")(?:enabled|available|price)?");
  private static final Pattern ADULTS =
      Pattern.compile(
          "adultsonly|(over)?18s?(only|plus)?|age(restricted|restriction|check|limit)|(contains|is)?alcohol(ic)?");
  private static final List<String> BOTH =
      List.of(ImportedTerms.DELIVERY, ImportedTerms.COLLECTION);

  private final Columns columns;
  private final List<TableRow> rows;
  private final ImportCollector findings;

  /** The service of each column that has a yes or no for one. */
  private final Map<Integer, String> serviceMarks = new TreeMap<>();

  TermsReader(Columns columns, List<TableRow> rows, ImportCollector findings) {
    this.columns = columns;
    this.rows = rows;
    this.findings = findings;
  }

  /** Takes the columns whose names say that they hold hours, services or an age limit. */
  void takeColumns() {
    for (int column = 0; column < columns.names().size(); column++) {
      String name = columns.name(column).bare();
      if (HOURS.matcher(name).matches() && columns.lack(ColumnRole.HOURS)) {
        columns.take(column, ColumnRole.HOURS);
      } else if (SERVICES.matcher(name).matches()) {
        columns.take(column, ColumnRole.SERVICES);
      } else if (ADULTS.matcher(name).matches() && !holdsMoney(column)) {
        columns.take(column, ColumnRole.ADULTS);
      } else if (service(column) != null && !holdsMoney(column) && !name.contains("price")) {
        serviceMarks.put(column, service(column));
      }
    }
    // Tills give every dish the same answer unless the owner has changed it.
    serviceMarks
        .keySet()
        .removeIf(
            column ->
                !holds(column, AvailabilityParser::isYes)
                    || !holds(column, AvailabilityParser::isNo));
    serviceMarks.keySet().forEach(column -> columns.take(column, ColumnRole.SERVICES));
  }

  /** A price for collection needs exactly one other price. Alone, it is the dish's price. */
  void takePrices() {
    int delivery = priceFor(ImportedTerms.DELIVERY);
    int collection = priceFor(ImportedTerms.COLLECTION);
    if (columns.lack(ColumnRole.PRICE)) {
      columns.take(delivery >= 0 ? delivery : collection, ColumnRole.PRICE);
    }
    if (columns.all(ColumnRole.PRICE).size() == 1) {
      columns.take(collection, ColumnRole.COLLECTION);
    }
  }

  private int priceFor(String service) {
    return columns.first(
        column ->
            service.equals(service(column))
                && (holdsMoney(column) || columns.name(column).key().contains("price")));
  }

  /** The service that the column is named after, or null. */
  private String service(int column) {
    Matcher name =
        ONE_SERVICE.matcher(columns.currencies.withoutOwnSigns(columns.name(column).bare()));
    return name.matches() ? named(name.group(1)) : null;
  }

  private boolean holdsMoney(int column) {
    return holds(column, cell -> ParsedPrice.read(cell, columns.currencies).isMoney());
  }

  private boolean holds(int column, Predicate<String> isSought) {
    return rows.stream().map(row -> row.cell(column)).anyMatch(isSought);
  }

  ImportedTerms of(TableRow row) {
    return new ImportedTerms(
        row.text(columns.of(ColumnRole.HOURS)), services(row), null, isForAdults(row), null, null);
  }

  private List<String> services(TableRow row) {
    List<String> services = new ArrayList<>(BOTH);
    boolean isStated = false;
    for (int column : columns.all(ColumnRole.SERVICES)) {
      String cell = row.cell(column);
      String marked = serviceMarks.get(column);
      if (marked == null) {
        List<String> listed =
            services(cell, findings, findings.label(columns, column), row.number());
        services.retainAll(listed == null ? BOTH : listed);
        isStated |= listed != null;
      } else if (AvailabilityParser.isNo(cell) || AvailabilityParser.isYes(cell)) {
        services.removeIf(service -> service.equals(marked) && AvailabilityParser.isNo(cell));
        isStated = true;
      } else {
        unread(row, column);
      }
    }
    if (services.isEmpty()) {
      findings.unused(
          Kind.VALUE,
          findings.ownerTranslator.text("Neither delivery nor collection"),
          row.number());
    }
    return isStated && !services.isEmpty() ? List.copyOf(services) : null;
  }

  /** Of a text like "Collection only". Null if it is empty, or names neither service. */
  static List<String> services(String text, ImportCollector findings, String where, Integer row) {
    Set<String> services = new HashSet<>();
    for (String entry : CellListSplitter.entries(text, ",;/&+|、・")) {
      String word = entry.replaceAll("\\b(only|for)\\b|[ -]", "");
      if (word.matches("both|all|any")) {
        services.addAll(BOTH);
      } else if (named(word) != null) {
        services.add(named(word));
      } else {
        findings.unused(Kind.VALUE, findings.labelled(where, entry), row);
      }
    }
    return services.isEmpty() ? null : BOTH.stream().filter(services::contains).toList();
  }

  private static String named(String written) {
    String word = Objects.requireNonNullElse(MenuWords.COLUMNS.meaning(written), written);
    return word.matches(COLLECTION)
        ? ImportedTerms.COLLECTION
        : word.equals("delivery") ? ImportedTerms.DELIVERY : null;
  }

  /** Null if the row does not say. */
  Boolean isForAdults(TableRow row) {
    Boolean isForAdults = null;
    for (int column : columns.all(ColumnRole.ADULTS)) {
      String cell = row.cell(column);
      if (AvailabilityParser.isYes(cell) || cell.strip().matches("(1[89]|2[01])\\+?")) {
        return true;
      } else if (AvailabilityParser.isNo(cell)) {
        isForAdults = false;
      } else {
        unread(row, column);
      }
    }
    return isForAdults;
  }

  private void unread(TableRow row, int column) {
    if (row.text(column) != null) {
      findings.unusedCell(columns, column, row.text(column), row.number());
    }
  }
}
