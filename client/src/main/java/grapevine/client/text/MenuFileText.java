package grapevine.client.text;

import grapevine.api.GrapevineException;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.MenuFileDish;
import grapevine.client.text.Table.Column;
import grapevine.common.region.CurrencyWords;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Formats the result of a menu import: how the file was read, and which parts were skipped. */
public final class MenuFileText {
  private static final Map<String, String> REFUSALS =
      Map.ofEntries(
          Map.entry(
              "PRICES_AMBIGUOUS",
              "The file does not say whether its prices are in %1$s or in %2$s. Run the command again with --prices %3$s or --prices %4$s."),
          Map.entry(
              "NO_PRICE_COLUMN",
              "The file has no prices that could be found. Name their column Price, or select it, as in --column price=C."),
          Map.entry(
              "NAME_COLUMN_UNCLEAR",
              "It is unclear which column has the names of the dishes. Select it, as in --column name=B."),
          Map.entry(
              "PRICE_COLUMN_UNCLEAR",
              "It is unclear which column has the prices. Select it, as in --column price=C."),
          Map.entry(
              "NOT_A_MENU",
              "No dishes were found in the file. Use a table with the columns Name and Price, or select the columns, as in --column name=A."),
          Map.entry(
              "OTHER_CURRENCY",
              "The prices are not in %1$s, and Grapevine does not convert currencies. Write them in %1$s, with %5$s."),
          Map.entry(
              "PRICES_WITHOUT_TAX",
              "The prices are marked as without tax. Write the prices that customers pay, or select their column, as in --column price=C."),
          Map.entry(
              "PRICES_WITH_TAX",
              "The prices are marked as with tax, but this shop adds tax to its prices. Write the prices before tax, or select their column, as in --column price=C."),
          Map.entry("NO_SUCH_SHEET", "The file has no such sheet. --dry-run lists its sheets."),
          Map.entry(
              "NO_SUCH_COLUMN",
              "A selected column is not in the file, or was selected twice. --dry-run lists its columns."),
          Map.entry(
              "ENCODING_UNKNOWN",
              "Some letters in the file cannot be read. Save it again as UTF-8, or as an Excel file."),
          Map.entry("TOO_LARGE", "The file is too large: the limit is 20 MiB."),
          Map.entry("TOO_MANY_DISHES", "The file has too many dishes: the limit is 1,000."));

  private static final Map<String, String> REASONS =
      Map.of(
          "NOT_A_DISH", "this is not a dish",
          "NAME_MISSING", "the name is missing",
          "PRICE_MISSING", "the price is missing",
          "PRICE_UNCLEAR", "the price is unclear");

  /** The response to a menu import or its dry run. Each of the two sets only some of the fields. */
  private record MenuFile(
      String refused,
      ImportReport reading,
      List<MenuFileDish> dishes,
      List<SkippedRow> left,
      int added,
      int changed,
      int removed,
      int unchanged,
      List<ProposedHours> proposedHours,
      ImportPlanText.Plan plan,
      List<Spelling> spellings) {}

  /** How one encoding spells the doubtful words of a file. */
  public record Spelling(String encoding, List<String> words) {}

  private record ProposedHours(String section, String hours) {}

  private record SkippedRow(Integer row, String name, String reason, String currency) {}

  private static final Map<String, String> KINDS =
      Map.of(
          "SHEET",
          "Sheets",
          "COLUMN",
          "Columns",
          "EMPTY_COLUMN",
          "Empty columns",
          "OPTION",
          "Modifier sets and choices",
          "PART",
          "Parts");

  /** The format, sheet and columns that were used to read a menu file. */
  record ImportReport(
      String form,
      String sheet,
      List<String> sheets,
      List<FileColumn> columns,
      List<UnusedContent> unused,
      int moreUnused,
      List<String> notes) {}

  record FileColumn(String letter, String name, String example, String use, boolean guessed) {}

  record UnusedContent(String kind, String name, Integer row) {}

  private MenuFileText() {}

  public static boolean isRefused(ApiResponse answer) {
    MenuFile file = answer.as(MenuFile.class);
    return !file.refused().isEmpty() || (file.plan() != null && !file.plan().refusal().isEmpty());
  }

  /**
   * What to do about a refused file, with the options of this program. The API's text names query
   * parameters. Empty for a problem of another kind.
   */
  public static Optional<String> whatToDo(Screen screen, GrapevineException problem) {
    // Such a refusal has the reason TOO_LARGE, and its own text names the cause.
    return problem.getMessage().contains("A dish is not valid")
        ? Optional.empty()
        : refusal(screen, ProblemText.Details.of(problem).reason());
  }

  private static Optional<String> refusal(Screen screen, String reason) {
    CurrencyWords currency = CurrencyWords.of(screen.formats().region());
    return Optional.ofNullable(REFUSALS.get(reason))
        .map(
            text ->
                text.formatted(
                    currency.major(),
                    currency.minor(),
                    currency.majorChoice(),
                    currency.minorChoice(),
                    currency.sign()));
  }

  /** Empty unless the dry run had to guess the file's encoding. */
  public static List<Spelling> spellingsOf(ApiResponse dryRun) {
    return dryRun.as(MenuFile.class).spellings();
  }

  public static List<String> spellings(Screen screen, List<Spelling> spellings) {
    List<String> lines = new ArrayList<>();
    if (!spellings.isEmpty()) {
      lines.addAll(screen.wrap("The file does not name its encoding. Its words can be read as:"));
    }
    for (int i = 0; i < spellings.size(); i++) {
      Spelling each = spellings.get(i);
      String words = String.join(", ", each.words());
      lines.addAll(
          screen.indented(2, "%s. %s (--encoding %s)".formatted(i + 1, words, each.encoding())));
    }
    return lines;
  }

  /** The dishes in a file that was only looked at. */
  public static List<String> understood(Screen screen, ApiResponse answer) {
    MenuFile file = answer.as(MenuFile.class);
    String refused = file.refused();
    if (!refused.isEmpty()) {
      String why = refusal(screen, refused).orElse("The file cannot be read as a menu.");
      List<String> lines =
          new ArrayList<>(
              screen.wrap(why + " (" + refused + ")").stream().map(screen::bad).toList());
      lines.addAll(alternatives(screen, file.reading()));
      return lines;
    }
    Table table =
        new Table(
            Column.flexible("Heading").optional(),
            Column.flexible("Dish"),
            Column.right("Price"),
            Column.flexible("Sizes and options").optional());
    for (MenuFileDish dish : file.dishes()) {
      table.row(
          dish.section(), dish.name(), screen.money(dish.pricePence()), choices(screen, dish));
    }
    Iterator<String> rows = table.lines(screen).iterator();
    List<String> lines = new ArrayList<>(List.of(rows.next()));
    for (int i = 0; i < file.dishes().size(); i++) {
      MenuFileDish dish = file.dishes().get(i);
      lines.add(rows.next());
      // Not a column: a table cuts what does not fit, and the owner must check every allergen.
      claims(dish).forEach(claim -> lines.addAll(screen.indented(3, claim)));
      ImportPlanText.keptAllergens(file.plan(), i)
          .forEach(kept -> lines.addAll(screen.indented(3, kept)));
      terms(screen, dish).forEach(term -> lines.addAll(screen.indented(3, term)));
    }
    addProposals(lines, screen, file);
    addLeft(lines, screen, file);
    lines.addAll(reading(screen, file.reading()));
    lines.addAll(spellings(screen, file.spellings()));
    lines.addAll(ImportPlanText.lines(screen, file.plan()));
    lines.add("");
    lines.add("Dishes: " + file.dishes().size() + ". Nothing was changed.");
    return lines;
  }

  public static List<String> imported(Screen screen, ApiResponse given) {
    MenuFile answer = given.as(MenuFile.class);
    List<String> lines = new ArrayList<>();
    lines.add(
        screen.good(
            "Dishes added: %d, changed: %d, removed: %d, unchanged: %d"
                .formatted(
                    answer.added(), answer.changed(), answer.removed(), answer.unchanged())));
    lines.addAll(ImportPlanText.lines(screen, answer.plan()));
    addProposals(lines, screen, answer);
    addLeft(lines, screen, answer);
    lines.addAll(reading(screen, answer.reading()));
    return lines;
  }

  /** What the file states of the dish, and of each of its choices. */
  private static List<String> claims(MenuFileDish dish) {
    // "No allergens" in all variants together would mislead if one of them contains some.
    boolean isInVariants =
        dish.options().stream()
            .anyMatch(
                option ->
                    isVariants(option)
                        && option.choices().stream().allMatch(it -> it.allergens() != null));
    List<String> allergens = isInVariants ? null : dish.allergens();
    List<String> all = new ArrayList<>(List.of(claims(dish.diet(), allergens)));
    for (MenuFileDish.Option option : dish.options()) {
      for (MenuFileDish.Choice choice : option.choices()) {
        String stated =
            claims(
                choice.diet(),
                isVariants(option) ? allergensOfVariant(dish, choice) : choice.allergens());
        if (!stated.isEmpty()) {
          all.add(choice.name() + ": " + stated);
        }
      }
    }
    return all;
  }

  private static String claims(List<String> diet, List<String> allergens) {
    List<String> claims = new ArrayList<>(diet == null ? List.of() : diet);
    if (allergens != null) {
      claims.add(allergens.isEmpty() ? "no allergens" : "contains " + String.join(", ", allergens));
    }
    return String.join(", ", claims);
  }

  /** A variant contains the allergens of its dish too. Null if the variant states none. */
  private static List<String> allergensOfVariant(MenuFileDish dish, MenuFileDish.Choice variant) {
    return variant.allergens() == null || dish.allergens() == null
        ? variant.allergens()
        : Stream.concat(dish.allergens().stream(), variant.allergens().stream())
            .distinct()
            .sorted()
            .toList();
  }

  private static String choices(Screen screen, MenuFileDish dish) {
    List<String> choices = new ArrayList<>();
    for (MenuFileDish.Option option : dish.options()) {
      for (MenuFileDish.Choice choice : option.choices()) {
        String price =
            isVariants(option)
                ? screen.money(dish.pricePence() + choice.pricePence())
                : choice.pricePence() == 0 ? "" : "+" + screen.money(choice.pricePence());
        choices.add((choice.name() + " " + price).strip());
      }
    }
    return String.join(", ", choices);
  }

  private static boolean isVariants(MenuFileDish.Option option) {
    return option.kind().equals("VARIANTS");
  }

  /** A line for each limit and each further price of the dish. */
  private static List<String> terms(Screen screen, MenuFileDish dish) {
    List<String> lines = new ArrayList<>();
    if (!dish.number().isEmpty()) {
      lines.add("number: " + dish.number());
    }
    if (!dish.kitchenName().isEmpty()) {
      lines.add("kitchen name: " + dish.kitchenName());
    }
    if (dish.taxPercent() != null) {
      lines.add("tax rate: " + dish.taxPercent().toPlainString() + "%");
    }
    MenuFileDish.Terms terms = dish.terms();
    if (terms != null) {
      Stream.of(terms.sectionHours(), terms.hours())
          .filter(hours -> !hours.isEmpty())
          .forEach(hours -> lines.add("hours: " + hours));
      Stream.of(terms.sectionServices(), terms.services())
          .filter(services -> services.size() == 1)
          .forEach(services -> lines.add(services.get(0).toLowerCase(Locale.ROOT) + " only"));
      if (terms.adultsOnly()) {
        lines.add("adults only");
      }
      if (terms.collectionPricePence() != null) {
        lines.add(screen.money(terms.collectionPricePence()) + " for collection");
      }
    }
    for (MenuFileDish.Option option : dish.options()) {
      if (option.kind().equals("SHARED")) {
        lines.add("shared option: " + option.name());
      }
      if (option.free() > 0) {
        lines.add(option.name() + ": " + option.free() + " free");
      }
      for (MenuFileDish.Choice choice : option.choices()) {
        if (choice.max() > 0) {
          lines.add(choice.name() + ": at most " + choice.max());
        }
        if (choice.collectionPricePence() != null) {
          lines.add(
              choice.name()
                  + ": "
                  + screen.money(choice.collectionPricePence())
                  + " for collection");
        }
        if (!choice.pricesByVariant().isEmpty()) {
          StringJoiner prices = new StringJoiner(", ", choice.name() + ": ", "");
          choice
              .pricesByVariant()
              .forEach((variant, pence) -> prices.add(variant + " +" + screen.money(pence)));
          lines.add(prices.toString());
        }
      }
    }
    return lines;
  }

  private static void addProposals(List<String> lines, Screen screen, MenuFile answer) {
    if (answer.proposedHours().isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(screen.bold("Proposed hours:"));
    answer
        .proposedHours()
        .forEach(one -> lines.addAll(screen.wrap(one.section() + ": " + one.hours())));
    lines.addAll(screen.wrap("These hours apply only if you import with --accept-hours HEADING."));
  }

  private static void addLeft(List<String> lines, Screen screen, MenuFile answer) {
    if (answer.left().isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(screen.bold("Skipped:"));
    for (SkippedRow left : answer.left()) {
      String row = left.row() != null ? "Row " + left.row() + ", " : "";
      String name = left.name().isEmpty() ? "no name" : left.name();
      String reason =
          left.currency().isEmpty()
              ? REASONS.getOrDefault(left.reason(), left.reason())
              : "the price is in "
                  + left.currency()
                  + ", not in "
                  + CurrencyWords.of(screen.formats().region()).major();
      lines.addAll(screen.wrap(row + name + ": " + reason));
    }
  }

  private static List<String> reading(Screen screen, ImportReport reading) {
    List<String> lines = new ArrayList<>();
    if (!reading.form().isEmpty() || !reading.sheet().isEmpty()) {
      String sheet = reading.sheet().isEmpty() ? "" : " the sheet " + reading.sheet();
      String form = reading.form().isEmpty() ? "" : " in the format of " + reading.form();
      lines.add("");
      lines.addAll(screen.wrap("Read" + sheet + form + "."));
    }
    addColumns(lines, screen, reading, column -> !column.use().isEmpty());
    reading.notes().forEach(note -> lines.addAll(screen.wrap(note)));
    addUnused(lines, screen, reading);
    return lines;
  }

  /** All that the owner of a refused file can choose from. */
  private static List<String> alternatives(Screen screen, ImportReport reading) {
    List<String> lines = new ArrayList<>();
    if (reading == null) {
      return lines;
    }
    addColumns(lines, screen, reading, column -> true);
    if (!reading.sheets().isEmpty()) {
      lines.add("");
      lines.addAll(screen.wrap("Sheets for --sheet: " + String.join(", ", reading.sheets())));
    }
    return lines;
  }

  private static void addColumns(
      List<String> lines, Screen screen, ImportReport reading, Predicate<FileColumn> isShown) {
    Table table =
        new Table(
            Column.flexible("Column"),
            Column.flexible("Used as"),
            Column.flexible("Example").optional());
    List<FileColumn> shown = reading.columns().stream().filter(isShown).toList();
    for (FileColumn column : shown) {
      table.row(
          (column.letter() + " " + column.name()).strip(),
          column.use() + (column.guessed() ? " (a guess)" : ""),
          column.example());
    }
    if (!shown.isEmpty()) {
      lines.add("");
      lines.addAll(table.lines(screen));
    }
    if (shown.stream().anyMatch(FileColumn::guessed)) {
      lines.addAll(screen.wrap("Check the guessed columns. To correct one: --column name=B"));
    }
  }

  private static void addUnused(List<String> lines, Screen screen, ImportReport reading) {
    if (reading.unused().isEmpty()) {
      return;
    }
    Map<String, List<String>> byKind = new LinkedHashMap<>();
    List<String> single = new ArrayList<>();
    for (UnusedContent unused : reading.unused()) {
      String kind = KINDS.get(unused.kind());
      String name = unused.name();
      if (kind != null) {
        byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(name);
      } else {
        single.add(unused.row() != null ? "Row " + unused.row() + ", " + name : name);
      }
    }
    lines.add("");
    lines.add(screen.bold("Not used:"));
    byKind.forEach(
        (kind, names) -> lines.addAll(screen.wrap(kind + ": " + String.join("; ", names))));
    single.forEach(one -> lines.addAll(screen.wrap(one)));
    if (reading.moreUnused() > 0) {
      lines.add("And " + reading.moreUnused() + " more.");
    }
  }
}
