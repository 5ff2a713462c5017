package grapevine.menus;

import java.math.BigDecimal;

/**
 * Parses the number in a price, with a decimal point or comma and any common thousands separator.
 * An ambiguous number is rejected.
 */
final class PriceNumberParser {
  private static final int MOST_DIGITS = 12;

  private PriceNumberParser() {}

  /** Its scale is 2 when the text has pence. Null unless all of it is one clear number. */
  static BigDecimal read(String text) {
    StringBuilder digits = new StringBuilder();
    StringBuilder marks = new StringBuilder();
    int group = 0; // digits since the last mark
    boolean isGrouped = true; // whether all marks but the last part thousands
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= '0' && c <= '9') {
        digits.append(c);
        group++;
      } else if (c == '.' || c == ',' || c == ' ' || c == '\'' || c == '’') {
        isGrouped &= marks.length() == 0 ? group <= 3 : group == 3;
        marks.append(c);
        group = 0;
      } else {
        return null;
      }
    }
    if (digits.length() == 0 || digits.length() > MOST_DIGITS) {
      return null;
    }
    BigDecimal number = new BigDecimal(digits.toString());
    if (marks.length() == 0) {
      return number;
    }
    char last = marks.charAt(marks.length() - 1);
    String before = marks.substring(0, marks.length() - 1);
    boolean isOneMark = before.isEmpty();
    boolean isThousands =
        isGrouped && before.indexOf(last) < 0 && before.chars().distinct().count() == 1;
    if ((last != '.' && last != ',') || !(isOneMark || isThousands)) {
      return null;
    }
    return withPence(number, group, digits.length() == group || digits.charAt(0) == '0');
  }

  /** Whether one of several numbers has pence, as in "5.50 / 7.50". */
  static boolean hasPence(String text) {
    int places = -1; // digits since the last mark, or -1 without one
    for (int i = 0; i <= text.length(); i++) {
      char c = i < text.length() ? text.charAt(i) : ' ';
      if (c >= '0' && c <= '9') {
        places += places < 0 ? 0 : 1;
      } else {
        boolean isMark = c == '.' || c == ',';
        if (places == 2 && !isMark) {
          return true;
        }
        places = isMark && i > 0 && Character.isDigit(text.charAt(i - 1)) ? 0 : -1;
      }
    }
    return false;
  }

  /** Three digits behind a mark may be a thousand or a fraction, unless nothing stands before. */
  private static BigDecimal withPence(BigDecimal digits, int places, boolean isBelowOne) {
    if (places == 0) {
      return digits;
    }
    BigDecimal number = digits.movePointLeft(places);
    if (places <= 2) {
      return number.setScale(2);
    }
    boolean isFraction = places > 3 || isBelowOne;
    boolean hasPartsOfPence = number.stripTrailingZeros().scale() > 2;
    return isFraction && !hasPartsOfPence ? number.setScale(2) : null;
  }
}
