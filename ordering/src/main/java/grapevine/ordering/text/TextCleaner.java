package grapevine.ordering.text;

import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * Removes unintended characters from typed and pasted text. Control characters and unpaired
 * surrogates are dropped, because they cannot be shown, logged or forwarded unchanged.
 */
public final class TextCleaner {
  private static final Pattern OUTER_BREAKS = Pattern.compile("^\n+|\n+$");

  private TextCleaner() {}

  /** A text of several lines, such as a note or a message. Every line break becomes LF. */
  public static String lines(String typed) {
    if (typed == null || isClean(typed)) {
      return typed;
    }
    StringBuilder kept = new StringBuilder(typed.length());
    String text = typed.replace("\r\n", "\n");
    text.codePoints().forEach(c -> append(kept, c));
    return kept.toString();
  }

  /**
   * A text of one line, such as a name. A line break becomes a space, except at the ends, where it
   * comes from copying a whole line.
   */
  public static String line(String typed) {
    String text = lines(typed);
    return text == null || text.indexOf('\n') < 0
        ? text
        : OUTER_BREAKS.matcher(text).replaceAll("").replace('\n', ' ');
  }

  /** The number of characters that a person counts: an emoji of two Java characters is one. */
  public static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  /**
   * The same text as a keyboard would write it: any dash is {@code -}, any apostrophe {@code '} and
   * any white space a single space. Invisible characters, which come along with copied text,
   * disappear.
   */
  public static String plain(String typed) {
    if (isPlainAscii(typed)) {
      return typed;
    }
    StringBuilder kept = new StringBuilder(typed.length());
    line(typed)
        .codePoints()
        .map(TextCleaner::plain)
        .filter(c -> c != 0)
        .forEach(kept::appendCodePoint);
    return kept.toString().strip().replaceAll(" +", " ");
  }

  /** Like {@link #plain}, and full-width letters and digits, as of Asian keyboards, are ASCII. */
  static String narrow(String typed) {
    return isPlainAscii(typed) ? typed : plain(Normalizer.normalize(typed, Normalizer.Form.NFKC));
  }

  /** Whether the text is words of ASCII with single spaces, which {@link #narrow} leaves alone. */
  static boolean isPlainAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean isOneSpace = c == ' ' && i > 0 && i + 1 < text.length() && text.charAt(i - 1) != ' ';
      if (!isOneSpace && (c < '!' || c > '~' || c == '`')) {
        return false;
      }
    }
    return true;
  }

  private static int plain(int c) {
    if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
      return ' ';
    }
    return switch (c) {
      case '\u2018', '\u2019', '\u201b', '\u2032', '\u00b4', '`', '\uff07' -> '\'';
      case '\u2212' -> '-'; // the minus sign, which is no dash to Unicode
      default ->
          switch (Character.getType(c)) {
            case Character.DASH_PUNCTUATION -> '-';
            case Character.FORMAT -> 0;
            default -> c;
          };
    };
  }

  private static void append(StringBuilder kept, int c) {
    switch (c) {
      // CR, NEL and the separators of lines and paragraphs are line breaks too.
      case '\n', '\r', '\u0085', '\u2028', '\u2029' -> kept.append('\n');
      case '\t' -> kept.append(' ');
      default -> {
        if (!isDropped(c)) {
          kept.appendCodePoint(c);
        }
      }
    }
  }

  /** Whether the text has nothing to mend, as nearly all texts. */
  private static boolean isClean(String text) {
    return text.codePoints()
        .noneMatch(c -> (c != '\n' && isDropped(c)) || c == '\u2028' || c == '\u2029');
  }

  private static boolean isDropped(int c) {
    return Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE;
  }
}
