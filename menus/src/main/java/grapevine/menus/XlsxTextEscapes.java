package grapevine.menus;

/**
 * Escapes and unescapes the characters that XML cannot represent or would alter, as xlsx files do:
 * a carriage return is {@code _x000D_} (ECMA-376 part 1, 22.9.2.19, ST_Xstring).
 */
final class XlsxTextEscapes {
  private static final int LENGTH = "_x000D_".length();

  private XlsxTextEscapes() {}

  static String escaped(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean isLost = (c < ' ' && c != '\n' && c != '\t') || c == '\uFFFE' || c == '\uFFFF';
      if (isLost || code(text, i) >= 0) {
        escaped.append(String.format("_x%04X_", (int) c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  static String unescaped(String text) {
    if (text.indexOf("_x") < 0) {
      return text;
    }
    StringBuilder plain = new StringBuilder(text.length());
    int i = 0;
    while (i < text.length()) {
      int code = code(text, i);
      plain.append(code < 0 ? text.charAt(i) : (char) code);
      i += code < 0 ? 1 : LENGTH;
    }
    return plain.toString();
  }

  /** The character that is escaped at this place, or -1. */
  private static int code(String text, int start) {
    if (!text.startsWith("_x", start)
        || start + LENGTH > text.length()
        || text.charAt(start + LENGTH - 1) != '_') {
      return -1;
    }
    int code = 0;
    for (int i = start + 2; i < start + LENGTH - 1; i++) {
      int digit = Character.digit(text.charAt(i), 16);
      if (digit < 0) {
        return -1;
      }
      code = code * 16 + digit;
    }
    return code;
  }
}
