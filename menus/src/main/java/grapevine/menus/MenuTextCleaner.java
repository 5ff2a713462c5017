package grapevine.menus;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Cleans up text from an imported file for display on a menu. */
final class MenuTextCleaner {
  /** Colours and links, which come along when text is copied from a terminal (ECMA-48). */
  private static final Pattern TERMINAL_CODE =
      Pattern.compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]|\\][^\\a\\e]*+(?:\\a|\\e\\\\)|\\([0-~])");

  private MenuTextCleaner() {}

  /** One line without HTML; null when nothing is left. */
  static String plain(String raw) {
    if (raw == null || raw.isEmpty()) {
      return null;
    }
    ImportLimits.atMost(ImportLimits.TEXT_CHARS, raw.length());
    String folded = folded(HtmlText.read(withoutTerminalCodes(raw)));
    return folded.isEmpty() ? null : Normalizer.normalize(folded, Normalizer.Form.NFC);
  }

  /**
   * The same for all ways of typing one name, such as "Curries" and "CURRIES."; null stays null.
   */
  static String key(String name) {
    if (name == null) {
      return null;
    }
    String key = Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    return key.endsWith(".") ? key.substring(0, key.length() - 1) : key;
  }

  static String withoutTerminalCodes(String text) {
    return text.indexOf(0x1b) < 0 ? text : TERMINAL_CODE.matcher(text).replaceAll("");
  }

  /** Cut to a length that a preview can show; null stays null. */
  static String shown(String text) {
    if (text == null || text.codePointCount(0, text.length()) <= ImportLimits.SHOWN_CHARS) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(0, ImportLimits.SHOWN_CHARS - 1)) + "…";
  }

  /** Trimmed, with one space for each run of white space, line ends and no-break spaces. */
  private static String folded(String text) {
    StringBuilder folded = new StringBuilder(text.length());
    boolean isSpacePending = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isSpace(c)) {
        isSpacePending = folded.length() > 0;
      } else if (!isInvisible(c)) {
        if (isSpacePending) {
          folded.append(' ');
          isSpacePending = false;
        }
        folded.append(c);
      }
    }
    return folded.toString();
  }

  static boolean isSpace(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.isISOControl(c);
  }

  /** Zero-width spaces and byte order marks, which come along when text is copied. */
  private static boolean isInvisible(char c) {
    return c == '\u200B' || c == '\u2060' || c == '\uFEFF';
  }
}
