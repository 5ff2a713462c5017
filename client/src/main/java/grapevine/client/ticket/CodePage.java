package grapevine.client.ticket;

import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.Locale;

/**
 * Encodes text in the printer's code page. Unprintable characters are dropped, so that text can
 * never act as a printer command.
 */
final class CodePage {
  static final Charset PAGE_858 = Charset.forName("IBM00858");

  private CodePage() {}

  /** Letters that the code page lacks lose their accents. Those of other scripts become "?". */
  static String printable(String text) {
    StringBuilder kept = new StringBuilder();
    Normalizer.normalize(text, Normalizer.Form.NFC)
        .codePoints()
        .forEach(
            c -> {
              String one = Character.toString(c);
              if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
                kept.append(' ');
              } else if (isPrintable(c)) {
                kept.append(isKnown(one) ? one : plain(one));
              }
            });
    return kept.toString().strip();
  }

  /** Whether some letter of the text becomes "?". */
  static boolean isLost(String text) {
    return printable(text.replace("?", "")).contains("?");
  }

  private static boolean isPrintable(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.NON_SPACING_MARK ->
          false;
      default -> true;
    };
  }

  private static boolean isKnown(String one) {
    byte[] code = one.getBytes(PAGE_858);
    // Some printers have commands in this range, and the page has pictures there.
    return code.length == 1
        && (code[0] & 0xff) >= ' '
        && code[0] != 0x7f
        && (code[0] != '?' || one.equals("?"));
  }

  private static String plain(String one) {
    StringBuilder plain = new StringBuilder();
    Normalizer.normalize(one, Normalizer.Form.NFKD)
        .replaceAll("\\p{M}+", "")
        .codePoints()
        .forEach(c -> plain.append(similar(Character.toString(c))));
    return plain.codePoints().allMatch(c -> isKnown(Character.toString(c)))
        ? plain.toString()
        : "?";
  }

  /** For the Latin letters and the signs that Unicode does not take apart. */
  private static String similar(String one) {
    String small = one.toLowerCase(Locale.ROOT);
    String similar =
        switch (small) {
          case "\u0142", "\u026b" -> "l";
          case "\u0153" -> "oe";
          case "\u0111", "\u0256", "\u0257" -> "d";
          case "\u0127" -> "h";
          case "\u0131", "\u0268" -> "i";
          case "\u0167" -> "t";
          case "\u014b" -> "ng";
          case "\u0259", "\u01dd", "\u025b" -> "e";
          case "\u0254" -> "o";
          case "\u0253" -> "b";
          case "\u0199", "\u0138" -> "k";
          case "\u00df" -> "ss";
          case "\u2018",
              "\u2019",
              "\u201a",
              "\u201b",
              "\u2032",
              "\u02bb",
              "\u02bc",
              "\u02be",
              "\u02bf" ->
              "'";
          case "\u201c", "\u201d", "\u201e" -> "\"";
          case "\u2010", "\u2012", "\u2013", "\u2014", "\u2015", "\u2212", "\u2022" -> "-";
          case "\u2044" -> "/";
          default -> one;
        };
    return small.equals(one) || similar.equals(one)
        ? similar
        : similar.substring(0, 1).toUpperCase(Locale.ROOT) + similar.substring(1);
  }
}
