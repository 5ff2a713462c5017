package grapevine.menus;

import java.util.Locale;
import java.util.regex.Pattern;

/** Reads the columns and fields that take a dish off the menu, such as "Hidden" and "Status". */
final class AvailabilityParser {
  private static final MenuWords STATES = new MenuWords("states");

  private static final Pattern ZERO_DECIMALS = Pattern.compile("[.,]00?$");

  private AvailabilityParser() {}

  /** For a column that is true of dishes on the menu, or that names their state. */
  static boolean isOff(String value) {
    return isNo(value) || STATES.means(word(value), "off");
  }

  /** For a column such as "Archived", or any other that asks a question. */
  static boolean isYes(String value) {
    return STATES.means(word(value), "yes");
  }

  static boolean isNo(String value) {
    return STATES.means(word(value), "no");
  }

  /** Any other value leaves the dish on the menu, and the owner must be told. */
  static boolean isKnown(String value) {
    return word(value).isEmpty() || STATES.meaning(word(value)) != null;
  }

  /** Whether a column of this name is true of dishes that are off the menu. */
  static boolean isNameOfOff(ColumnName name) {
    return name.is("offthemenu")
        || STATES.words("off").stream()
            .map(off -> off.replace(" ", ""))
            .anyMatch(off -> name.is(off) || name.is("is" + off));
  }

  private static String word(String value) {
    String plain = MenuTextCleaner.plain(value);
    String word = plain == null ? "" : plain.toLowerCase(Locale.ROOT).replace('_', ' ');
    return ZERO_DECIMALS.matcher(word).replaceFirst("");
  }
}
