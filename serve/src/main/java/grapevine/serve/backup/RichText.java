package grapevine.serve.backup;

import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes the text out of an RTF file, which is what TextEdit and WordPad save by default. The JDK's
 * reader needs Swing, and ignores the file's code page.
 */
final class RichText {
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\\\\(?:(?<word>[a-zA-Z]+)(?<number>-?\\d{1,9})? ?|'(?<hex>\\p{XDigit}{2})|(?<symbol>.))|[^\\r\\n]");

  /** The groups that begin with one of these are not part of the text. */
  private static final Set<String> HIDDEN =
      Set.of("*", "fonttbl", "colortbl", "stylesheet", "info", "pict", "fldinst", "listtext");

  private static final Map<String, String> CHARACTERS =
      Map.ofEntries(
          Map.entry("par", "\n"),
          Map.entry("line", "\n"),
          Map.entry("row", "\n"),
          Map.entry("page", "\n"),
          Map.entry("tab", " "),
          Map.entry("cell", " "),
          Map.entry("~", " "),
          Map.entry("_", "-"),
          Map.entry("-", ""),
          Map.entry("endash", "\u2013"),
          Map.entry("emdash", "\u2014"),
          Map.entry("lquote", "\u2018"),
          Map.entry("rquote", "\u2019"),
          Map.entry("ldblquote", "\u201c"),
          Map.entry("rdblquote", "\u201d"));

  private final StringBuilder text = new StringBuilder();
  private Charset codePage = Charset.forName("windows-1252");
  private int depth;
  private int hiddenFromDepth = Integer.MAX_VALUE;

  // Each Unicode character is followed by substitutes for older readers.
  private int substitutes = 1;
  private int substitutesLeft;

  private RichText() {}

  static String plain(String rtf) {
    RichText reader = new RichText();
    for (Matcher token = TOKEN.matcher(rtf); token.find(); ) {
      reader.read(token);
    }
    return reader.text.toString();
  }

  private void read(Matcher token) {
    String word = token.group("word");
    String symbol = token.group("symbol");
    String hex = token.group("hex");
    if (token.group().equals("{")) {
      depth++;
    } else if (token.group().equals("}")) {
      depth--;
      hiddenFromDepth = depth < hiddenFromDepth ? Integer.MAX_VALUE : hiddenFromDepth;
      substitutesLeft = 0;
    } else if (HIDDEN.contains(Objects.toString(word == null ? symbol : word))) {
      hiddenFromDepth = Math.min(hiddenFromDepth, depth);
    } else if (word != null) {
      obey(word, Integer.parseInt(Objects.requireNonNullElse(token.group("number"), "0")));
    } else if (hex != null) {
      add(new String(HexFormat.of().parseHex(hex), codePage));
    } else {
      add(symbol == null ? token.group() : CHARACTERS.getOrDefault(symbol, symbol));
    }
  }

  private void obey(String word, int number) {
    if (word.equals("u")) {
      add(String.valueOf((char) number));
      substitutesLeft = substitutes;
    } else if (word.equals("uc")) {
      substitutes = number;
    } else if (word.equals("mac")) {
      codePage = Charset.forName("x-MacRoman");
    } else if (word.equals("ansicpg") && Charset.isSupported("windows-" + number)) {
      codePage = Charset.forName("windows-" + number);
    } else if (CHARACTERS.containsKey(word)) {
      add(CHARACTERS.get(word));
    }
  }

  private void add(String character) {
    if (substitutesLeft > 0) {
      substitutesLeft--;
    } else if (depth < hiddenFromDepth) {
      text.append(character);
    }
  }
}
