package grapevine.ordering.text;

import grapevine.common.region.PostcodeFormat;
import grapevine.common.region.Region;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a postcode in any spelling, by the country's {@link PostcodeFormat}. Where postcodes are
 * optional or absent, it also reads the name of an area. A letter O in the place of a zero is never
 * corrected silently, because the order could go to a different street; the correction is only
 * suggested.
 */
public final class PostcodeParser {
  private static final int CHARS_MAX = 100;

  /** Japanese keyboards add the postal mark, and type the long vowel for a hyphen. */
  private static final Pattern BETWEEN = Pattern.compile("[ \u3012\u30fc-]|[.,;]+$");

  /** As in D-10115. */
  private static final Pattern COUNTRY = Pattern.compile("^[A-Z]{1,2}-(?=[0-9])");

  private static final Pattern ANY = Pattern.compile("[A-Z0-9]{1,10}(?:[ -][A-Z0-9]{1,5})?");
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} '.&/()\u30fb-]{1,59}");

  /** Tells "Zone 1" from a mistyped postcode. */
  private static final Pattern WORD =
      Pattern.compile("^[^0-9]+$|(?<![0-9A-Za-z])[A-Za-z]{3,}(?![0-9A-Za-z])|[\\p{L}&&[^A-Za-z]]");

  /** The patterns of the table of countries. */
  private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

  private PostcodeParser() {}

  /**
   * The postcode as it is written, like "1012 AB". Where the country allows it, the result can also
   * be an area, like "Rathmines" or "D06", or both, like "Rathmines, D06 X285". Empty when the text
   * is none of these.
   */
  public static Optional<String> parse(String typed, Region region) {
    if (typed == null || typed.length() > CHARS_MAX) {
      return Optional.empty();
    }
    PostcodeFormat format = region.conventions().postcode();
    String text = TextCleaner.narrow(typed);
    if (!region.conventions().hasNamedAreas()) {
      return whole(text, format);
    }
    List<String> parts = List.of(text.replaceFirst("[ .,;]+$", "").split(" ?, ?", 2));
    Optional<String> area = area(parts.get(0), region);
    return parts.size() == 1
        ? area
        : area.flatMap(
            name ->
                whole(parts.get(1), format).map(code -> isCode(name) ? code : name + ", " + code));
  }

  /** Whether a parsed text is a postcode or the beginning of one, and has no name of an area. */
  public static boolean isCode(String text) {
    boolean hasDigit = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      hasDigit |= isDigit(c);
      if (!isDigit(c) && (c < 'A' || c > 'Z') && c != ' ' && c != '-') {
        return false;
      }
    }
    return hasDigit;
  }

  /** Whether letters and digits without anything between them are nothing but postcodes. */
  public static boolean isOnlyPostcodes(String compact, Region region) {
    PostcodeFormat format = region.conventions().postcode();
    return format != null
        && format.pattern() != null
        && pattern("(?:" + format.pattern() + ")+")
            .matcher(compact.toUpperCase(Locale.ROOT))
            .matches();
  }

  /** A postcode, the beginning of one, or a name where the country allows names. */
  static Optional<String> area(String text, Region region) {
    PostcodeFormat format = region.conventions().postcode();
    if (format == null || format.pattern() == null) {
      return name(text).or(() -> whole(text, format));
    }
    // A name that begins with a district is a mistyped postcode.
    boolean mayBeName = !format.required() && beginning(text.split(" ", 2)[0], format).isEmpty();
    return whole(text, format)
        .or(() -> beginning(text, format))
        .or(() -> mayBeName ? name(text) : Optional.empty());
  }

  /**
   * @param format null if the country has no postcodes
   */
  static Optional<String> whole(String text, PostcodeFormat format) {
    if (format == null) {
      return Optional.empty();
    }
    if (format.pattern() == null) {
      return Optional.of(text.toUpperCase(Locale.ROOT))
          .filter(code -> ANY.matcher(code).matches() && isCode(code));
    }
    return spaced(compact(text, format), format);
  }

  /** Any beginning of a postcode in digits. With a letter in front, only the whole first part. */
  private static Optional<String> beginning(String text, PostcodeFormat format) {
    String code = unaliased(compact(text, format), format);
    String example = compact(format.example(), format);
    if (code.isEmpty() || code.length() >= example.length()) {
      return Optional.empty();
    }
    int firstPart =
        format.separator().isEmpty()
            ? example.length()
            : format.example().indexOf(format.separator());
    int end = code.length() + (firstPart > 0 && code.length() > firstPart ? 1 : 0);
    return spaced(code + example.substring(code.length()), format)
        .filter(any -> isDigit(code.charAt(0)) || code.length() == firstPart)
        .map(completed -> completed.substring(0, end));
  }

  private static String unaliased(String code, PostcodeFormat format) {
    Map<String, String> aliases = format.aliases() == null ? Map.of() : format.aliases();
    for (Map.Entry<String, String> alias : aliases.entrySet()) {
      Matcher found = pattern(alias.getKey()).matcher(code);
      if (found.matches()) {
        return found.replaceFirst(alias.getValue());
      }
    }
    return code;
  }

  /** With a capital first letter, and never so that it looks like a postcode. */
  private static Optional<String> name(String text) {
    return Optional.of(text)
        .filter(typed -> NAME.matcher(typed).matches())
        .map(typed -> Character.toUpperCase(typed.charAt(0)) + typed.substring(1))
        .map(
            name ->
                isCode(name) ? name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT) : name)
        .filter(name -> WORD.matcher(name).find());
  }

  /**
   * The postcode that was probably meant by a text that is none, if letters that look like digits,
   * or digits that look like letters, are all that is wrong.
   */
  public static Optional<String> suggestion(String typed, Region region) {
    PostcodeFormat format = region.conventions().postcode();
    if (typed == null
        || typed.length() > CHARS_MAX
        || format == null
        || format.pattern() == null
        || parse(typed, region).isPresent()) {
      return Optional.empty();
    }
    String code = compact(TextCleaner.narrow(typed), format);
    Optional<String> best = Optional.empty();
    int fewest = Integer.MAX_VALUE;
    for (String shape :
        format.shapes() == null ? List.of(compact(format.example(), format)) : format.shapes()) {
      String meant = shape.length() == code.length() ? fitted(code, shape, format) : "";
      Optional<String> written = spaced(meant, format);
      if (written.isPresent() && differences(code, meant) < fewest) {
        best = written;
        fewest = differences(code, meant);
      }
    }
    return best;
  }

  /**
   * Whether a delivery area may be a whole postcode whose leading zero a spreadsheet has dropped.
   * As the beginning of postcodes, it would be far from the restaurant's own. Three digits are too
   * common as a beginning.
   */
  public static boolean mayLackZero(String area, String ownPostcode, Region region) {
    PostcodeFormat format = region.conventions().postcode();
    return area.matches("[0-9]{4,}")
        && area.charAt(0) != ownPostcode.charAt(0)
        && whole(area, format).isEmpty()
        && whole("0" + area, format).isPresent();
  }

  /**
   * The postcode with a letter O for its zero, if that cannot be one: no district begins with 0 and
   * goes on.
   */
  public static Optional<String> withLetterO(String postcode) {
    return Optional.of(postcode)
        .filter(code -> code.matches("[A-Z]0[0-9] .*"))
        .map(code -> code.replaceFirst("0", "O"));
  }

  /** Capital letters and digits without anything between them. */
  private static String compact(String text, PostcodeFormat format) {
    String code = text.toUpperCase(Locale.ROOT);
    boolean isNumber = isDigit(format.example().charAt(0));
    return BETWEEN.matcher(isNumber ? COUNTRY.matcher(code).replaceFirst("") : code).replaceAll("");
  }

  /** Empty if the text has the wrong shape. */
  private static Optional<String> spaced(String compact, PostcodeFormat format) {
    Matcher parts = pattern(format.pattern()).matcher(compact);
    if (!parts.matches()) {
      return Optional.empty();
    }
    StringJoiner written = new StringJoiner(format.separator());
    for (int i = 1; i <= parts.groupCount() && parts.group(i) != null; i++) {
      written.add(parts.group(i));
    }
    return Optional.of(written.toString());
  }

  private static Pattern pattern(String regex) {
    return PATTERNS.computeIfAbsent(regex, Pattern::compile);
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static String fitted(String code, String shape, PostcodeFormat format) {
    StringBuilder fitted = new StringBuilder();
    for (int i = 0; i < code.length(); i++) {
      char c = code.charAt(i);
      fitted.append(isDigit(shape.charAt(i)) ? digit(c) : letter(c, i == 0 && hasI(code, format)));
    }
    return fitted.toString();
  }

  private static boolean hasI(String code, PostcodeFormat format) {
    return format.districtLetters() != null
        && format.districtLetters().contains("I" + code.charAt(1));
  }

  private static char digit(char c) {
    return switch (c) {
      case 'O' -> '0';
      case 'I', 'L' -> '1';
      default -> c;
    };
  }

  /** A 1 is an I only where a district begins with one. */
  private static char letter(char c, boolean mayBeI) {
    return switch (c) {
      case '0' -> 'O';
      case '1' -> mayBeI ? 'I' : 'L';
      default -> c;
    };
  }

  private static int differences(String one, String other) {
    int count = 0;
    for (int i = 0; i < one.length(); i++) {
      count += one.charAt(i) == other.charAt(i) ? 0 : 1;
    }
    return count;
  }
}
