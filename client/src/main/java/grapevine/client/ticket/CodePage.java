package grapevine.client.ticket;

import grapevine.common.region.Region;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Encodes text in the printer's code page. Unprintable characters are dropped, so that text can
 * never act as a printer command. In every code page, a character is as many columns wide as it has
 * bytes.
 */
public enum CodePage {
  WESTERN("858", "IBM00858", table(19)),
  WINDOWS_WESTERN("1252", "windows-1252", table(16)),
  CENTRAL_EUROPEAN("852", "IBM852", table(18)),
  CYRILLIC("866", "IBM866", table(17)),

  /**
   * The table of katakana, Windows' Shift JIS for kanji, and the yen sign in the backslash's place.
   */
  JAPANESE("shift-jis", "windows-31j", table(1) + "\034C1\033R\010"),

  /** A Chinese printer has one of these two, and the same command turns on either. */
  TRADITIONAL_CHINESE("big5", "Big5", table(0) + "\034&"),
  SIMPLIFIED_CHINESE("gbk", "GBK", table(0) + "\034&");

  private final String label;
  private final String charset;
  private final String commands;

  CodePage(String label, String charset, String commands) {
    this.label = label;
    this.charset = charset;
    this.commands = commands;
  }

  /** Finds a code page by its label, also in spellings such as CP858 and Shift_JIS. */
  public static Optional<CodePage> find(String typed) {
    String label = typed.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("^(cp|w?pc)", "");
    return Arrays.stream(values()).filter(page -> page.label.equals(label)).findFirst();
  }

  /** The code page that the table of countries names, or else the western one. */
  static CodePage usualIn(Region region) {
    String label = region.conventions().printerCodePage();
    return label == null ? WESTERN : find(label).orElseThrow();
  }

  /** As people type it after {@code --code-page}. */
  public String label() {
    return label;
  }

  /** Whether only the models that are made for its country have it. */
  boolean needsSpecialModel() {
    return Charset.forName(charset).newEncoder().maxBytesPerChar() > 1;
  }

  /** The commands that choose this code page. */
  byte[] selection() {
    return commands.getBytes(StandardCharsets.US_ASCII);
  }

  byte[] encode(String text) {
    return text.getBytes(Charset.forName(charset));
  }

  /** Letters that the code page lacks lose their accents. Those of other scripts become "?". */
  String printable(String text) {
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
  boolean isLost(String text) {
    return printable(text.replace("?", "")).contains("?");
  }

  /** The command ESC t, which chooses the characters of the bytes from 128 on. */
  private static String table(int number) {
    return "\033t" + (char) number;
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

  private boolean isKnown(String one) {
    byte[] code = encode(one);
    // Some printers have commands in this range, and the page has pictures there.
    return (code[0] & 0xff) >= ' ' && code[0] != 0x7f && (code[0] != '?' || one.equals("?"));
  }

  private String plain(String one) {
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
