package grapevine.ordering.text;

import grapevine.common.region.PostcodeFormat;
import grapevine.common.region.Region;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads delivery areas as people list them. Where the country has districts, those are "ls6 ls7",
 * "LS1, 2 and 3" or "LS1-LS5", and a full postcode is read as its district. Elsewhere they are
 * postcodes or their beginnings, "1011-1019, 1052", and names where the country allows them.
 *
 * @param districts each once, in the order in which they were typed
 * @param unread the text from where it is no district; null if all was read
 */
public record ParsedDistricts(List<String> districts, String unread) {
  private static final Pattern DISTRICT = Pattern.compile("([A-Z]{1,2})(0|[1-9][A-Z0-9]?)");
  private static final Pattern BETWEEN = Pattern.compile("(?:[ ,;./&+]|AND\\b)*+");
  private static final Pattern RANGE =
      Pattern.compile("([A-Z]{1,2}) ?([0-9]{1,2}) ?(?:-|TO) ?(?:\\1 ?)?([0-9]{1,2})\\b");
  private static final Pattern ONE =
      Pattern.compile("([A-Z]{1,2}) ?([0-9][A-Z0-9]?)(?:[ -]?[0-9][A-Z]{2})?\\b");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,2}\\b");
  private static final Pattern ITEMS = Pattern.compile(" ?[,;\u3001] ?");
  private static final Pattern WORDS = Pattern.compile(" ?[/&+] ?| (?:and )?");
  private static final Pattern DASH =
      Pattern.compile("(?iu) ?(?:[-~]|t/m) ?| (?:to|tot|tot en met|bis|\u00e0|a|al) ");
  private static final Pattern SPAN = Pattern.compile("([A-Z]?)([0-9]{1,9})-\\1([0-9]{1,9})");
  private static final Pattern SPAN_OF_DASHED =
      Pattern.compile("([0-9]{2,5})-([0-9]{3})-([0-9]{2,5})-([0-9]{3})");

  /** As in Greece, Czechia, Slovakia and Sweden. */
  private static final Pattern SPACED_CODE = Pattern.compile("\\b([0-9]{3}) ([0-9]{2})\\b");

  private static final int QUOTED_DISTRICT_CHARS = 12;
  private static final int QUOTED_AREA_CHARS = 100;

  /** More than any caller accepts, so a longer range is refused and not cut short. */
  private static final int SPAN_MAX = 1_000;

  public ParsedDistricts {
    districts = List.copyOf(districts);
  }

  /** Whether a district of this name can exist. It must be in capital letters, like LS6. */
  public static boolean isPossible(String district, Region region) {
    if (!region.conventions().hasDistricts()) {
      return true;
    }
    Matcher parts = DISTRICT.matcher(district);
    return parts.matches()
        && region.conventions().postcode().districtLetters().contains(parts.group(1));
  }

  public static ParsedDistricts of(String typed, Region region) {
    if (region.conventions().hasDistricts()) {
      return ofDistricts(typed, region);
    }
    Set<String> areas = new LinkedHashSet<>();
    for (String item : ITEMS.split(TextCleaner.narrow(typed.replace('\n', ',')), -1)) {
      List<String> read = areas(item, region);
      if (read.isEmpty() && !item.isEmpty()) {
        return new ParsedDistricts(List.copyOf(areas), quoted(item, QUOTED_AREA_CHARS));
      }
      areas.addAll(read);
      if (areas.size() >= SPAN_MAX) {
        break;
      }
    }
    return new ParsedDistricts(List.copyOf(areas), null);
  }

  /** The areas between two commas. Empty if they cannot be read. */
  private static List<String> areas(String item, Region region) {
    PostcodeFormat format = region.conventions().postcode();
    String dashed = DASH.matcher(item).replaceAll("-");
    if (format != null && format.pattern() == null) {
      String joined = withJoinedCodes(dashed);
      if (!joined.equals(dashed) && PostcodeParser.whole(dashed, format).isEmpty()) {
        // Whatever is left in pieces would be taken for the beginnings of other towns' postcodes.
        return Stream.of(WORDS.split(joined, -1)).allMatch(ParsedDistricts::isNumberOrRange)
            ? areas(joined, region)
            : List.of();
      }
    }
    List<String> words = List.of(WORDS.split(dashed, -1));
    // Without a pattern, "114 55" is one postcode and "8001 8002" are two.
    boolean isOne =
        PostcodeParser.whole(item, format).isPresent()
            && (format.pattern() != null
                || words.stream().map(String::length).distinct().count() > 1);
    List<List<String>> each = words.stream().map(word -> codes(word, region)).toList();
    return isOne || each.contains(List.of())
        ? PostcodeParser.area(item, region).stream().toList()
        : each.stream().flatMap(List::stream).limit(SPAN_MAX).toList();
  }

  /** Takes the space out of "104 31", and the dashes out of both ends of "00-001-00-010". */
  private static String withJoinedCodes(String text) {
    Matcher ends = SPAN_OF_DASHED.matcher(text);
    return ends.matches()
        ? ends.replaceFirst("$1$2-$3$4")
        : SPACED_CODE.matcher(text).replaceAll("$1$2");
  }

  private static boolean isNumberOrRange(String word) {
    Matcher span = SPAN.matcher(word);
    return span.matches()
        ? span.group(2).length() == span.group(3).length()
        : word.matches("[0-9]+");
  }

  /** The beginnings that one word stands for. Two numbers of the same length are a range. */
  private static List<String> codes(String word, Region region) {
    Matcher span = SPAN.matcher(word.toUpperCase(Locale.ROOT));
    Stream<String> typed = Stream.of(word);
    if (span.matches() && span.group(2).length() == span.group(3).length()) {
      String form = span.group(1) + "%0" + span.group(2).length() + "d";
      typed =
          IntStream.rangeClosed(Integer.parseInt(span.group(2)), Integer.parseInt(span.group(3)))
              .limit(SPAN_MAX)
              .mapToObj(number -> String.format(Locale.ROOT, form, number));
    }
    return typed
        .flatMap(each -> PostcodeParser.area(each, region).stream())
        .filter(PostcodeParser::isCode)
        .toList();
  }

  private static ParsedDistricts ofDistricts(String typed, Region region) {
    String text = TextCleaner.narrow(typed).toUpperCase(Locale.ROOT);
    Set<String> districts = new LinkedHashSet<>();
    Matcher next = BETWEEN.matcher(text);
    String area = null;
    for (int at = 0; isAt(next, BETWEEN, at) && next.end() < text.length(); at = next.end()) {
      int start = next.end();
      // "LS6 2" is the start of a postcode, but "LS6, 2" are two districts.
      boolean mayBeNumber = area != null && !next.group().isBlank();
      List<String> read = List.of();
      if (isAt(next, RANGE, start)) {
        area = next.group(1);
        read = range(area, Integer.parseInt(next.group(2)), Integer.parseInt(next.group(3)));
      } else if (isAt(next, ONE, start)) {
        area = next.group(1);
        read = List.of(area + next.group(2));
      } else if (mayBeNumber && isAt(next, NUMBER, start)) {
        read = List.of(area + next.group());
      }
      if (read.isEmpty() || !read.stream().allMatch(each -> isPossible(each, region))) {
        return new ParsedDistricts(
            List.copyOf(districts), quoted(text.substring(start), QUOTED_DISTRICT_CHARS));
      }
      districts.addAll(read);
    }
    return new ParsedDistricts(List.copyOf(districts), null);
  }

  private static boolean isAt(Matcher matcher, Pattern pattern, int at) {
    return matcher.usePattern(pattern).region(at, matcher.regionEnd()).lookingAt();
  }

  private static List<String> range(String area, int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(number -> area + number).toList();
  }

  private static String quoted(String rest, int charsMax) {
    StringBuilder quoted = new StringBuilder();
    rest.codePoints().takeWhile(c -> c != ',').limit(charsMax).forEach(quoted::appendCodePoint);
    return quoted.toString().strip();
  }
}
