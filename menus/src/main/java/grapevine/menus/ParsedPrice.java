package grapevine.menus;

import grapevine.menus.SkippedRow.Reason;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.Locale;

/**
 * A price as written in a menu file. A bare number has no unit yet: the file's other prices, or the
 * restaurant's owner, determine whether it is pounds or pence.
 *
 * @param value null if the price is unclear
 * @param saysPounds whether this price implies that the bare numbers next to it are also pounds
 * @param currency null unless the price is in a currency other than pounds, which makes it unclear
 */
record ParsedPrice(Kind kind, BigDecimal value, boolean saysPounds, String currency) {
  enum Kind {
    MISSING,
    UNCLEAR,
    BARE,
    POUNDS,
    PENCE
  }

  static final ParsedPrice MISSING = new ParsedPrice(Kind.MISSING, null, false);
  static final ParsedPrice UNCLEAR = new ParsedPrice(Kind.UNCLEAR, null, false);

  private static final BigDecimal HUNDRED = new BigDecimal(100);

  /** Longer cells are sentences, not prices. */
  private static final int LONGEST_PRICE = 60;

  /** As in "US dollars 5". With more letters, a cell is a text that mentions money. */
  private static final int MOST_LETTERS = 9;

  private ParsedPrice(Kind kind, BigDecimal value, boolean saysPounds) {
    this(kind, value, saysPounds, null);
  }

  /** A number that was stored as one, so that its point has one meaning. */
  static ParsedPrice of(BigDecimal number) {
    return new ParsedPrice(Kind.BARE, number, hasFraction(number));
  }

  static ParsedPrice read(String cell) {
    String text = MenuTextCleaner.plain(cell);
    if (text == null || !hasDigit(text)) {
      return MISSING;
    }
    if (text.length() > LONGEST_PRICE) {
      return UNCLEAR;
    }
    String lower = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    boolean hasPoundSign = lower.contains("£") || lower.contains("gbp");
    String other =
        hasPoundSign || lower.chars().filter(Character::isLetter).count() > MOST_LETTERS
            ? null
            : Currencies.named(lower);
    if (other != null) {
      return UNCLEAR.in(other);
    }
    String rest = lower.replace("£", " ").replace("gbp", " ").strip();
    rest = without(rest, " each");
    String inPence = without(without(without(rest, "pence"), "penny"), "p");
    boolean hasPenceSign = !inPence.equals(rest);
    BigDecimal number = PriceNumberParser.read(inPence);
    boolean hasPence = number != null && number.scale() > 0;
    if (number == null || (hasPenceSign && hasPence != hasPoundSign)) {
      // "4.20p" may be pounds or pence; "£4.20p" is a common slip for £4.20.
      return new ParsedPrice(
          Kind.UNCLEAR, null, hasPoundSign || PriceNumberParser.hasPence(inPence));
    }
    if (hasPoundSign) {
      return new ParsedPrice(Kind.POUNDS, number, true);
    }
    return new ParsedPrice(hasPenceSign ? Kind.PENCE : Kind.BARE, number, hasPence);
  }

  /** The same amount where the file says that it is in another currency; null says nothing. */
  ParsedPrice in(String other) {
    return other == null || kind == Kind.MISSING
        ? this
        : new ParsedPrice(Kind.UNCLEAR, null, false, other);
  }

  /** Whether it is one number, in whatever currency. */
  boolean isNumber() {
    return value != null || currency != null;
  }

  /** Whether a sign or its pence show that it is money, and no count. */
  boolean isMoney() {
    return currency != null || (value != null && (saysPounds || kind == Kind.PENCE));
  }

  /** Null when the amount is missing or unclear. */
  Integer pence(PriceUnit bareNumbers) {
    if (value == null) {
      return null;
    }
    boolean isPence = kind == Kind.PENCE || (kind == Kind.BARE && bareNumbers == PriceUnit.PENCE);
    if (isPence && hasFraction(value)) {
      return null;
    }
    BigDecimal pence = isPence ? value : value.multiply(HUNDRED);
    boolean isPrice =
        pence.signum() >= 0 && pence.compareTo(new BigDecimal(ImportLimits.PENCE)) <= 0;
    return isPrice ? pence.setScale(0, RoundingMode.HALF_UP).intValueExact() : null;
  }

  /** Why there are no {@link #pence}. */
  Reason reason() {
    return kind == Kind.MISSING ? Reason.PRICE_MISSING : Reason.PRICE_UNCLEAR;
  }

  /** Whether only its unit is missing. Nothing is nothing in pounds and in pence. */
  boolean needsUnit() {
    return kind == Kind.BARE && value.signum() != 0;
  }

  /** For forms that add a size's price to the dish's; what one of them lacks is nothing. */
  ParsedPrice plus(ParsedPrice other) {
    if (kind == Kind.MISSING || other.kind == Kind.UNCLEAR) {
      return other;
    }
    if (other.kind == Kind.MISSING || kind == Kind.UNCLEAR) {
      return this;
    }
    return new ParsedPrice(kind, value.add(other.value), saysPounds);
  }

  private static boolean hasFraction(BigDecimal number) {
    return number.signum() != 0 && number.stripTrailingZeros().scale() > 0;
  }

  private static boolean hasDigit(String text) {
    return text.chars().anyMatch(Character::isDigit);
  }

  private static String without(String text, String end) {
    return text.endsWith(end) ? text.substring(0, text.length() - end.length()).strip() : text;
  }
}
