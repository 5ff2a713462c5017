package grapevine.menus;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads choices that are typed into one cell, such as "Boiled rice / Fried rice +0.50 / Chips". It
 * reads the whole list or nothing. "Fried rice 3.20" may be a surcharge or a full price, so an
 * amount needs a plus or a word like "extra".
 */
@NullMarked
final class ChoiceListParser {
  private static final MenuWords WORDS = new MenuWords("choiceColumns");
  private static final String OUTSIDE_BRACKETS = "(?![^()]{0,60}+\\))";

  /** "1/2 chips" and "w/ egg" are one choice each. */
  private static final Pattern BAR =
      Pattern.compile("(?i)(?:[\\r\\n|;]|(?<!\\bw)(?:(?<![0-9])/|/(?![0-9])))" + OUTSIDE_BRACKETS);

  /** In other languages, these words mean something else: "Bowl of rice". */
  private static final Map<String, String> LOCAL_OR = Map.of("nl", "|of", "es", "|o", "it", "|o");

  private static final String AMOUNT = "[^\\s()+\\d-]{0,3} ?\\d[\\d.,]* ?[^\\s()+\\d]{0,6}?";
  private static final String EXTRA = WORDS.pattern("extra").pattern();
  private static final List<Pattern> PRICED =
      List.of(
          Pattern.compile("(.+?)[ :(]*\\+ ?(%s)(?: %s)?\\)?".formatted(AMOUNT, EXTRA)),
          Pattern.compile("(.+?)[ :(]+%s:? (%s)\\)?".formatted(EXTRA, AMOUNT)),
          Pattern.compile(
              "(.+)[ :(]+(?<!\\p{Sc} )(%s) %s\\)?"
                  .formatted(AMOUNT.replace("[^\\s()+\\d-]{0,3}", "\\p{Sc}?"), EXTRA)));
  private static final Pattern FREE = Pattern.compile(" ?\\(" + WORDS.pattern("free") + "\\)$");

  /** What is left of a price that was not understood, or of a list that is not complete. */
  private static final Pattern UNCLEAR =
      Pattern.compile(
          "\\p{Sc}|\\+ ?\\d|\\d[.,]\\d++(?! ?l\\b)|\\d ?[pc]?\\)?$|\\d ?[pc]\\b|[?…]|\\.\\.|[+-]$|(?<=.)%s\\)?$|%s"
              .formatted(EXTRA, WORDS.pattern("vague")));

  private static final int LONGEST_LIST = 1_000;
  private static final int LONGEST_CHOICE = 60;

  /** Beside prices like 8.50, "+1" is in their unit, but "+50" is not. */
  private static final BigDecimal LEAST_MINOR = BigDecimal.TEN;

  private final Currencies currencies;
  private final PriceUnit unit;
  private final Pattern commaOrWord;
  private long entriesRead;

  /**
   * @param unit that of the file's bare prices
   */
  ChoiceListParser(Currencies currencies, PriceUnit unit) {
    this.currencies = currencies;
    this.unit = unit;
    this.commaOrWord =
        Pattern.compile(
            "(?i)(?:(?<![0-9]),|,(?![0-9])|[、或]| (?:or|oder|ou%s) )%s"
                .formatted(
                    LOCAL_OR.getOrDefault(currencies.region.language(), ""), OUTSIDE_BRACKETS));
  }

  /** Null unless the cell has two or more different choices, all of them clear. */
  @Nullable List<ImportedChoice> read(String cell) {
    if (cell.length() > LONGEST_LIST) {
      return null;
    }
    String text =
        cell.replace('／', '/')
            .replace('，', ',')
            .replace('＋', '+')
            .replace('（', '(')
            .replace('）', ')')
            .strip();
    List<String> entries =
        (BAR.matcher(text).find() ? BAR : commaOrWord)
            .splitAsStream(text)
            .map(MenuTextCleaner::plain)
            .filter(Objects::nonNull)
            .toList();
    entriesRead += entries.size();
    ImportLimits.atMost(ImportLimits.CHOICES, entriesRead);
    List<ImportedChoice> choices = new ArrayList<>();
    for (String entry : entries) {
      // In "Rice / Chips or noodles +0.50", nobody knows what costs more.
      ImportedChoice choice =
          entry.length() > LONGEST_CHOICE || commaOrWord.matcher(entry).find()
              ? null
              : choice(entry);
      if (choice == null) {
        return null;
      }
      choices.add(choice);
    }
    long different =
        choices.stream().map(choice -> MenuTextCleaner.key(choice.name())).distinct().count();
    return different > 1 && different == choices.size() ? List.copyOf(choices) : null;
  }

  private @Nullable ImportedChoice choice(String entry) {
    for (Pattern form : PRICED) {
      Matcher priced = form.matcher(entry);
      Integer pence = priced.matches() ? pence(priced.group(2)) : null;
      if (pence != null) {
        return named(priced.group(1), pence);
      }
    }
    return named(FREE.matcher(entry).replaceFirst(""), 0);
  }

  private static @Nullable ImportedChoice named(String written, int pence) {
    String name = ImportedOptionFactory.tidied(written);
    boolean isClear =
        name.codePoints().anyMatch(Character::isLetter)
            && !UNCLEAR.matcher(name).find()
            && !AvailabilityParser.isYes(name)
            && !AvailabilityParser.isNo(name);
    return isClear ? new ImportedChoice(name, pence) : null;
  }

  private @Nullable Integer pence(String amount) {
    ParsedPrice price = ParsedPrice.read(amount, currencies);
    if (price.saysMajor() || !price.needsUnit()) {
      return price.pence(PriceUnit.POUNDS);
    }
    boolean looksMinor = price.value().compareTo(LEAST_MINOR) >= 0;
    return looksMinor == (unit == PriceUnit.PENCE) || Currencies.hasWholePrices(currencies.region)
        ? price.pence(unit)
        : null;
  }
}
