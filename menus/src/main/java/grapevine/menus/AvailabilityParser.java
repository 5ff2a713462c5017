package grapevine.menus;

import java.util.Locale;
import java.util.Set;

/** Reads the columns and fields that take a dish off the menu, such as "Hidden" and "Status". */
final class AvailabilityParser {
  private static final Set<String> YES = Set.of("y", "yes", "t", "true", "1", "x", "✓", "✔");
  private static final Set<String> NO = Set.of("n", "no", "f", "false", "0", "-1", "✗", "✘");
  private static final Set<String> ON =
      Set.of(
          "",
          "on",
          "on menu",
          "on sale",
          "for sale",
          "available",
          "in stock",
          "active",
          "live",
          "published",
          "visible",
          "enabled");
  private static final Set<String> OFF =
      Set.of(
          "hidden",
          "unavailable",
          "not available",
          "archived",
          "draft",
          "unpublished",
          "inactive",
          "not for sale",
          "not on sale",
          "sold out",
          "out of stock",
          "discontinued",
          "disabled",
          "private",
          "off",
          "off menu");

  private AvailabilityParser() {}

  /** For a column that is true of dishes on the menu, or that names their state. */
  static boolean isOff(String value) {
    String word = word(value);
    return NO.contains(word) || OFF.contains(word);
  }

  /** For a column such as "Archived", or any other that asks a question. */
  static boolean isYes(String value) {
    return YES.contains(word(value));
  }

  static boolean isNo(String value) {
    return NO.contains(word(value));
  }

  /** Any other value leaves the dish on the menu, and the owner must be told. */
  static boolean isKnown(String value) {
    return isYes(value) || isOff(value) || ON.contains(word(value));
  }

  /** Whether a column of this name is true of dishes that are off the menu. */
  static boolean isNameOfOff(ColumnName name) {
    return name.is("offthemenu")
        || OFF.stream()
            .map(off -> off.replace(" ", ""))
            .anyMatch(off -> name.is(off) || name.is("is" + off));
  }

  private static String word(String value) {
    String plain = MenuTextCleaner.plain(value);
    String word = plain == null ? "" : plain.toLowerCase(Locale.ROOT).replace('_', ' ');
    return word.endsWith(".0") ? word.substring(0, word.length() - 2) : word;
  }
}
