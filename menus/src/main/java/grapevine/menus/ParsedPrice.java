package grapevine.menus;

import grapevine.common.region.Phrase;
import grapevine.menus.SkippedRow.Reason;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A price as written in a menu file. A bare number has no unit yet: the file's other prices, or the
 * restaurant's owner, determine whether it is in the major unit (euros) or the minor unit (cents).
 *
 * @param value null if the price is unclear
 * @param digits the decimals of the region's currency
 * @param saysMajor whether this price implies that the bare numbers next to it are in the major
 *     unit
 * @param currency null unless the price is in a foreign currency, which makes it unclear
 * @param doubt why the price cannot be used, for the owner; null if nothing more can be said
 */
record ParsedPrice(
    Kind kind,
    BigDecimal value,
    int digits,
    long maxPence,
    boolean saysMajor,
    String currency,
    Phrase doubt) {

  enum Kind {
    MISSING,
    UNCLEAR,
    /** Without tax where prices include it, or with tax where it is added. */
    WRONG_TAX,
    BARE,
    MAJOR,
    MINOR
  }

  static final ParsedPrice MISSING = new ParsedPrice(Kind.MISSING, null, 0, 0, false, null, null);
  static final ParsedPrice UNCLEAR = unclear(false, null);

  private static final MenuWords TAX = new MenuWords("tax");
  private static final Pattern TAX_INCLUDED =
      Pattern.compile("\\(?" + TAX.pattern("included") + "\\)?");
  private static final Pattern TAX_EXCLUDED = TAX.pattern("excluded");

  /** Without decimals, only its size tells a price from a count. */
  private static final BigDecimal LEAST_WHOLE_PRICE = new BigDecimal(100);

  /** Longer cells are sentences, not prices. */
  private static final int LONGEST_PRICE = 60;

  /** As in "US dollars 5". With more letters, a cell is a text that mentions money. */
  private static final int MOST_LETTERS = 9;

  /** A number that was stored as one, so that its point has one meaning. */
  static ParsedPrice of(BigDecimal number, Currencies currencies) {
    return of(Kind.BARE, number, hasFraction(number), currencies);
  }

  static ParsedPrice ofPence(long pence, Currencies currencies) {
    return of(Kind.MINOR, BigDecimal.valueOf(pence), false, currencies);
  }

  private static ParsedPrice of(
      Kind kind, BigDecimal number, boolean saysMajor, Currencies currencies) {
    if (currencies.digits() > 0) {
      return new ParsedPrice(
          kind, number, currencies.digits(), currencies.maxPence(), saysMajor, null, null);
    }
    Phrase doubt =
        hasFraction(number) && hasFraction(number.round(MathContext.DECIMAL32))
            ? Phrase.of(
                "{{number}} has decimals, but {{currency}} have none. Write a whole number",
                Map.of("number", number, "currency", currencies.words.major()))
            : null;
    return new ParsedPrice(
        kind,
        number,
        0,
        currencies.maxPence(),
        saysMajor || number.compareTo(LEAST_WHOLE_PRICE) >= 0,
        null,
        doubt);
  }

  static ParsedPrice wrongTax(Currencies currencies) {
    Phrase doubt =
        currencies.isTaxAdded
            ? Phrase.of("the price is marked as with tax. Write the price before tax")
            : Phrase.of("the price is marked as without tax. Write the price that customers pay");
    return new ParsedPrice(Kind.WRONG_TAX, null, 0, 0, true, null, doubt);
  }

  private static ParsedPrice unclear(boolean saysMajor, Phrase doubt) {
    return new ParsedPrice(Kind.UNCLEAR, null, 0, 0, saysMajor, null, doubt);
  }

  static ParsedPrice read(String cell, Currencies currencies) {
    String text = MenuTextCleaner.plain(cell);
    if (text == null || !hasDigit(text)) {
      return MISSING;
    }
    if (text.length() > LONGEST_PRICE) {
      return UNCLEAR;
    }
    String lower = PriceNumberParser.plain(MenuWords.narrow(text));
    String bare =
        saysWithoutTax(lower)
            ? TAX_EXCLUDED.matcher(lower).replaceAll(" ").replaceAll("[()]", " ")
            : TAX_INCLUDED.matcher(lower).replaceAll(" ");
    ParsedPrice amount = readAmount(bare, currencies);
    if (!bare.equals(lower) && saysWrongTax(lower, currencies)) {
      return amount.isNumber() ? wrongTax(currencies) : UNCLEAR;
    }
    return amount;
  }

  private static ParsedPrice readAmount(String text, Currencies currencies) {
    boolean hasSign = currencies.ownIn(text).find();
    String other =
        hasSign || text.chars().filter(Character::isLetter).count() > MOST_LETTERS
            ? null
            : currencies.named(text);
    if (other != null) {
      return UNCLEAR.in(other);
    }
    // The French write 8€50, and Cape Verde 850$00.
    String rest =
        currencies
            .ownIn(text)
            .replaceAll(text.matches("[0-9]+(?: [0-9]{3})?\\p{Sc}[0-9]{2}") ? "." : " ")
            .strip();
    rest = without(rest, " each");
    // Where prices are large, "25k" is 25,000.
    BigDecimal thousands =
        PriceNumberParser.readThousands(
            Currencies.hasWholePrices(currencies.region) ? rest.replaceFirst("k$", " 000") : rest,
            currencies.thousandsMarks);
    if (thousands != null) {
      return of(hasSign ? Kind.MAJOR : Kind.BARE, thousands, true, currencies);
    }
    Matcher minorUnit = currencies.minorUnitIn(rest);
    boolean isMinor = minorUnit.find() && minorUnit.end() == rest.length();
    String digits = isMinor ? rest.substring(0, minorUnit.start()) : rest;
    BigDecimal number = PriceNumberParser.read(digits, currencies.digits());
    boolean hasDecimals = number != null && number.scale() > 0;
    if (number == null || (isMinor && hasDecimals != hasSign)) {
      // "4.20c" may be euros or cents; "€4.20c" is a common slip for €4.20.
      return unclear(
          hasSign || PriceNumberParser.hasDecimals(digits), PriceNumberParser.doubt(digits));
    }
    Kind kind = hasSign ? Kind.MAJOR : isMinor ? Kind.MINOR : Kind.BARE;
    return of(kind, number, hasSign || hasDecimals, currencies);
  }

  /** Of a price, a column's name or a note. */
  static boolean saysWithoutTax(String text) {
    return text != null && TAX_EXCLUDED.matcher(MenuWords.narrow(text)).find();
  }

  /** Whether a price or a note treats tax otherwise than the shop's prices do. */
  static boolean saysWrongTax(String text, Currencies currencies) {
    return currencies.isTaxAdded ? saysWithTax(text) : saysWithoutTax(text);
  }

  static boolean saysWithTax(String name) {
    return TAX_INCLUDED.matcher(MenuWords.narrow(name)).find() && !saysWithoutTax(name);
  }

  /** A column's name without "excl. VAT". A name that is one word, as in Japanese, stays whole. */
  static String withoutTaxMark(String name) {
    String rest = TAX_EXCLUDED.matcher(MenuWords.narrow(name)).replaceAll(" ");
    return rest.chars().anyMatch(Character::isLetter) ? rest : name;
  }

  /** The same amount where the file says that it is in another currency; null says nothing. */
  ParsedPrice in(String other) {
    return other == null || kind == Kind.MISSING
        ? this
        : new ParsedPrice(Kind.UNCLEAR, null, 0, 0, false, other, null);
  }

  /** Whether it is one number, in whatever currency. */
  boolean isNumber() {
    return value != null || currency != null || kind == Kind.WRONG_TAX;
  }

  /** Whether a sign or its decimals show that it is money, and no count. */
  boolean isMoney() {
    return currency != null || (isNumber() && (saysMajor || kind == Kind.MINOR));
  }

  /** In the minor unit; null when the amount is missing or unclear. */
  Integer pence(PriceUnit bareNumbers) {
    if (value == null || doubt != null) {
      return null;
    }
    boolean isPence = kind == Kind.MINOR || (kind == Kind.BARE && bareNumbers == PriceUnit.PENCE);
    if (isPence && hasFraction(value)) {
      return null;
    }
    BigDecimal pence = isPence ? value : value.scaleByPowerOfTen(digits);
    boolean isPrice = pence.signum() >= 0 && pence.compareTo(new BigDecimal(maxPence)) <= 0;
    return isPrice ? pence.setScale(0, RoundingMode.HALF_UP).intValueExact() : null;
  }

  /** Why there are no {@link #pence}. */
  Reason reason() {
    return kind == Kind.MISSING ? Reason.PRICE_MISSING : Reason.PRICE_UNCLEAR;
  }

  /** Whether only its unit is missing. Nothing is nothing in either unit. */
  boolean needsUnit() {
    return kind == Kind.BARE && digits > 0 && value.signum() != 0;
  }

  /** For forms that add a size's price to the dish's; what one of them lacks is nothing. */
  ParsedPrice plus(ParsedPrice other) {
    if (kind == Kind.MISSING || other.kind == Kind.UNCLEAR || other.doubt != null) {
      return other;
    }
    if (other.kind == Kind.MISSING || kind == Kind.UNCLEAR || doubt != null) {
      return this;
    }
    return new ParsedPrice(kind, value.add(other.value), digits, maxPence, saysMajor, null, null);
  }

  private static boolean hasFraction(BigDecimal number) {
    return number.signum() != 0 && number.stripTrailingZeros().scale() > 0;
  }

  private static boolean hasDigit(String text) {
    return text.codePoints().anyMatch(Character::isDigit);
  }

  private static String without(String text, String end) {
    return text.endsWith(end) ? text.substring(0, text.length() - end.length()).strip() : text;
  }
}
