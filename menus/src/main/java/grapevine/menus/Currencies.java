package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import com.ibm.icu.text.DecimalFormatSymbols;
import com.ibm.icu.text.NumberingSystem;
import com.ibm.icu.text.PluralRules;
import com.ibm.icu.util.Currency;
import com.ibm.icu.util.ULocale;
import grapevine.common.region.CurrencyWords;
import grapevine.common.region.Region;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a region's own currency from all others in a menu file, by symbols, codes and names. Prices
 * are never converted between currencies.
 */
final class Currencies {
  private static final MenuWords NAMES = new MenuWords("currencies");

  /** Signs that CLDR lacks. Shift_JIS stores the yen sign as a backslash. */
  private static final MenuWords SIGNS = new MenuWords("currencySigns");

  private static final MenuWords MINOR_UNITS = new MenuWords("minorUnits");

  /** Codes that are words on menus too. They count only where nothing else is written. */
  private static final Set<String> WORDS =
      Set.of("all", "top", "try", "pen", "gel", "mad", "bob", "sos", "rub", "mop", "ron", "cop");

  private static final Set<String> CODES = codes();
  private static final Pattern NO_LETTERS = Pattern.compile("\\P{L}+");
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?i)(?:\\bin |currency\\W{0,3}|prices?\\W{1,3}|\\()(?=((?:us |swiss )?\\S{1,12}))");

  private static final Pattern FIELD =
      Pattern.compile(".*currency(code|symbol|iso|isocode|name|unit)?|ccy|curr?");

  final Region region;
  final CurrencyWords words;
  private final List<String> minorUnits;

  /** The signs and names of the region's currency, in lower case. */
  private final Set<String> own = new HashSet<>();

  private final Pattern ownSign;
  private final Pattern ownSignOrName;
  private final Pattern onlyOwn;
  private final Pattern minorSuffix;

  /** The marks that can only separate thousands here, if three digits follow them. */
  final String thousandsMarks;

  /** Whether the shop adds tax to its prices, so that a price with tax is of no use to it. */
  final boolean isTaxAdded;

  Currencies(Region region) {
    this(region, false);
  }

  Currencies(Region region, boolean isTaxAdded) {
    this.isTaxAdded = isTaxAdded;
    this.region = region;
    Currency currency = Currency.getInstance(region.currency());
    words = CurrencyWords.of(region);
    String name = englishName(currency, "one");
    minorUnits = listed(MINOR_UNITS, name);

    ULocale local = new ULocale(region.language(), region.country());
    Stream.of(
            region.currency(),
            words.sign(),
            currency.getSymbol(local),
            currency.getName(local, Currency.NARROW_SYMBOL_NAME, null))
        .forEach(each -> own.add(MenuWords.narrow(each)));
    own.addAll(listed(SIGNS, name));
    ownSign = MenuWords.anyOf(own);
    own.addAll(List.of(name, englishName(currency, "other"), lastWord(name), words.major()));
    own.addAll(listed(NAMES, name));
    List<ULocale> locales =
        Stream.concat(
                Stream.of(local),
                Stream.of(ULocale.getAvailableLocales())
                    .filter(locale -> locale.getCountry().equals(region.country())))
            .toList();
    own.addAll(localNames(currency, locales));
    // The point of "Rs.50" is no decimal point.
    ownSignOrName =
        MenuWords.anyOf(
            own.stream()
                .flatMap(
                    word ->
                        word.matches(".*\\p{L}") ? Stream.of(word, word + ".") : Stream.of(word))
                .toList());
    thousandsMarks = thousandsMarks(region, locales);
    onlyOwn =
        Pattern.compile(
            own.stream()
                .map(word -> Pattern.quote(bare(word)))
                .collect(
                    Collectors.joining("|", "0*" + currency.getNumericCode() + "|(?:", "){1,3}")));
    List<String> suffixes = new ArrayList<>(minorUnits);
    suffixes.addAll(Objects.requireNonNullElse(region.conventions().minorUnitNames(), List.of()));
    minorSuffix = Pattern.compile("(?<=[0-9]) ?" + MenuWords.anyOf(suffixes));
  }

  /** The signs and names in each of the country's languages, without the point of "kr.". */
  private static List<String> localNames(Currency currency, List<ULocale> locales) {
    List<String> names = new ArrayList<>(List.of(currency.getSymbol(ULocale.ENGLISH)));
    for (ULocale locale : locales) {
      names.add(currency.getSymbol(locale));
      names.add(currency.getName(locale, Currency.NARROW_SYMBOL_NAME, null));
      for (String plural : PluralRules.forLocale(locale).getKeywords()) {
        names.add(currency.getName(locale, Currency.PLURAL_LONG_NAME, plural, null));
      }
    }
    return names.stream()
        .map(name -> PriceNumberParser.plain(MenuWords.narrow(name)).replaceFirst("\\.$", ""))
        .filter(name -> !name.isBlank())
        .toList();
  }

  /**
   * Few dishes cost a thousand pounds, euros or dollars, so there "2.500" may well be two and a
   * half. With other currencies, only the country's decimal mark leaves that doubt.
   *
   * @param locales the main one first
   */
  private static String thousandsMarks(Region region, List<ULocale> locales) {
    DecimalFormatSymbols main =
        DecimalFormatSymbols.forNumberingSystem(locales.get(0), NumberingSystem.LATIN);
    String otherMark = main.getMonetaryDecimalSeparator() == ',' ? "." : ",";
    if (region.currencyDigits() > 2) {
      return region.priceStep() > 1 ? " " + otherMark : " ";
    }
    if (hasWholePrices(region)) {
      return " '’.,";
    }
    if (region.scaled(1) > 1 && !List.of("EUR", "USD").contains(region.currency())) {
      return " '’" + otherMark;
    }
    return locales.stream()
        .map(
            locale -> DecimalFormatSymbols.getInstance(locale).getMonetaryGroupingSeparatorString())
        .map(MenuWords::narrow)
        .collect(Collectors.joining())
        .replaceAll("[.,]", "");
  }

  /** Whether the currency has no minor unit, or one that is out of use. */
  static boolean hasWholePrices(Region region) {
    return region.currencyDigits() == 0 || region.priceStep() > 1;
  }

  private static String englishName(Currency currency, String plural) {
    return MenuWords.narrow(
        currency.getName(ULocale.ENGLISH, Currency.PLURAL_LONG_NAME, plural, null));
  }

  /** The words are listed under a currency's whole name, or under "dollar" for all dollars. */
  private static List<String> listed(MenuWords section, String name) {
    return section.words(section.has(name) ? name : lastWord(name));
  }

  private static String lastWord(String name) {
    return name.substring(name.lastIndexOf(' ') + 1);
  }

  private static String bare(String text) {
    return MenuWords.narrow(text).replaceAll("[\\s().]", "");
  }

  private static Set<String> codes() {
    Set<String> codes = new HashSet<>();
    for (String country : Locale.getISOCountries()) {
      var currency =
          java.util.Currency.getInstance(new Locale.Builder().setRegion(country).build());
      if (currency != null) {
        codes.add(currency.getCurrencyCode().toLowerCase(Locale.ROOT));
      }
    }
    codes.remove("cup"); // A cup is a size.
    return codes;
  }

  int digits() {
    return region.currencyDigits();
  }

  long maxPence() {
    return Math.max(ImportLimits.PENCE, region.scaled(ImportLimits.SCALED_PENCE));
  }

  /** The decimals that a calculated number is rounded to. Half a yen must stay visible. */
  int places() {
    return Math.max(2, digits());
  }

  /** An amount in the minor unit as a plain number; null stays null. */
  String written(Integer amount) {
    return amount == null ? null : BigDecimal.valueOf(amount, digits()).toPlainString();
  }

  /** Whether a word in lower case is a sign or a name of the region's currency. */
  boolean isOwn(String word) {
    return own.contains(word);
  }

  boolean isMinorUnit(String word) {
    return minorUnits.contains(word);
  }

  boolean hasOwnSign(String text) {
    return ownSign.matcher(MenuWords.narrow(text)).find();
  }

  String withoutOwnSigns(String text) {
    return ownSign.matcher(text).replaceAll(" ").strip();
  }

  /** Finds the signs and names of the region's currency. */
  Matcher ownIn(String text) {
    return ownSignOrName.matcher(text);
  }

  /** Finds the minor unit after a number, as in "85p" and "50 cent". */
  Matcher minorUnitIn(String text) {
    return minorSuffix.matcher(text);
  }

  /** The other currency in a price, a column's name or a cell's format; or null. */
  String named(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.getType(c) == Character.CURRENCY_SYMBOL
          && !isOwn(MenuWords.narrow(String.valueOf(c)))) {
        return String.valueOf(c);
      }
    }
    List<String> words =
        NO_LETTERS
            .splitAsStream(text.toLowerCase(Locale.ROOT))
            .filter(word -> !word.isEmpty() && !word.equals("price"))
            .toList();
    for (String word : words) {
      if (isOwn(word)) {
        continue;
      }
      if (NAMES.words("any").contains(word)) {
        return word;
      }
      if (CODES.contains(word) && (words.size() == 1 || !WORDS.contains(word))) {
        return word.toUpperCase(Locale.ROOT);
      }
    }
    return null;
  }

  /** Whether it has the region's currency and no other, be it no clear price: "€2 / €3". */
  boolean showsOwn(String text) {
    return (hasOwnSign(text) || minorUnitIn(text).find()) && named(text) == null;
  }

  /** Whether a cell has nothing but a currency, be it the region's. */
  static boolean isSignOrCode(String cell) {
    String lower = cell.toLowerCase(Locale.ROOT);
    boolean isSign =
        cell.length() == 1 && Character.getType(cell.charAt(0)) == Character.CURRENCY_SYMBOL;
    return isSign || lower.matches("euros?|円") || (CODES.contains(lower) && !WORDS.contains(lower));
  }

  /** Of a cell or field that is there for the currency. Null if it states the region's, or none. */
  String stated(String value) {
    String text = MenuTextCleaner.plain(value);
    return text == null || onlyOwn.matcher(bare(text)).matches()
        ? null
        : MenuTextCleaner.shown(text);
  }

  /** Of a title or a note such as "All prices in euros". "Euro Café" states nothing. */
  String inNote(String note) {
    if (hasOwnSign(note)) {
      return null;
    }
    Matcher statement = STATEMENT.matcher(note);
    while (statement.find()) {
      String currency = named(statement.group(1));
      if (currency != null && !WORDS.contains(currency.toLowerCase(Locale.ROOT))) {
        return currency;
      }
    }
    return null;
  }

  /** The first other currency that a field of this JSON states, however deep; or null. */
  String inFields(JsonNode node) {
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      String currency = inField(field.getKey(), field.getValue());
      if (currency != null) {
        return currency;
      }
    }
    for (JsonNode part : node) {
      String currency = inFields(part);
      if (currency != null) {
        return currency;
      }
    }
    return null;
  }

  /** Null unless the field is there for the currency, and states another. */
  String inField(String name, JsonNode value) {
    if (!isNameOfField(name)) {
      return null;
    }
    return value.isObject() ? named(value.toString()) : stated(LenientJson.raw(value));
  }

  static boolean isNameOfField(String name) {
    String letters = NO_LETTERS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    return FIELD.matcher(letters).matches() || MenuWords.COLUMNS.means(letters, "currency");
  }
}
