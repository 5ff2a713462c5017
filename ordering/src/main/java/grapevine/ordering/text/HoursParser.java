package grapevine.ordering.text;

import grapevine.common.region.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Parses opening hours as people write them, such as "Mon-Fri" and "12-2:30pm, 5pm-10pm". Ambiguous
 * opening hours are rejected with a message that says how to write them.
 */
public final class HoursParser {
  /** The days as the API writes them. */
  public static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

  static final Pattern DAY =
      Pattern.compile(
          "mon(?:days?)?|tues?(?:days?)?|wed(?:s|nesdays?)?|thu(?:rs?)?(?:days?)?|fri(?:days?)?"
              + "|sat(?:urdays?)?|sun(?:days?)?");

  /** The keys are patterns, and no text matches two of them. */
  private static final Map<String, String> GROUPS =
      Map.of(
          "daily|nightly|(?:every|each) ?(?:day|night)|all week|(?:7|seven) days(?: a week)?",
              "mon-sun",
          "week ?days", "mon-fri",
          "weekends?", "sat-sun");

  /** Matches any word for several days. */
  static final String GROUP = String.join("|", new TreeSet<>(GROUPS.keySet()));

  /** Matches any word between two times or two days. */
  static final String TILL = "'?till?|untill?|to|thru|through";

  private static final Pattern AND = Pattern.compile(" ?(?:[,&]| and ) ?(?:and )?");
  static final Pattern TO = Pattern.compile(" ?(?:-| (?:" + TILL + ") ) ?");
  private static final Pattern ALL_DAY =
      Pattern.compile("(?:open )?(?:all day|24 ?(?:h|hours?)|24/7)");
  private static final List<String> WHOLE_DAY = List.of("00:00", "00:00");

  private static final int MORNING = 8 * 60;

  private HoursParser() {}

  /**
   * The days of "mon-thu, sun", counted from Monday as 0. A range can go past Sunday.
   *
   * @throws IllegalArgumentException with a message for the person who typed it
   */
  public static SortedSet<Integer> days(String typed) {
    SortedSet<Integer> days = new TreeSet<>();
    String text = typed == null ? "" : lowerCase(typed);
    for (String part : AND.split(text, -1)) {
      String[] ends = TO.split(range(part), -1);
      int first = day(ends[0]);
      int last = day(ends[ends.length - 1]);
      if (first < 0 || last < 0 || ends.length > 2) {
        throw cannotRead(
            part, "Write days like mon, mon-thu or fri-sun, and separate several with commas.");
      }
      for (int day = first; day != last; day = (day + 1) % DAYS.size()) {
        days.add(day);
      }
      days.add(last);
    }
    return days;
  }

  /**
   * The spans of a day, each as two times in the API's form: "9-17" is 09:00 and 17:00. None for
   * "closed" and for an empty text.
   *
   * @throws IllegalArgumentException with a message for the person who typed it
   */
  public static List<List<String>> spans(String typed) {
    return HoursTranslator.parse(typed == null ? "" : lowerCase(typed), HoursParser::englishSpans);
  }

  static List<List<String>> englishSpans(String text) {
    if (text.isEmpty() || text.equals("closed") || text.equals("-")) {
      return List.of();
    }
    if (ALL_DAY.matcher(text).matches()) {
      return List.of(WHOLE_DAY);
    }
    List<List<String>> spans = new ArrayList<>();
    for (String part : AND.split(text, -1)) {
      String[] ends = TO.split(part, -1);
      if (ends.length != 2) {
        throw malformed(part);
      }
      spans.add(
          spans.isEmpty()
              ? span(ends[0], ends[1])
              : next(spans.get(spans.size() - 1), ends[0], ends[1]));
    }
    return spans;
  }

  /** A span whose two times were typed separately. */
  public static List<String> span(String opens, String closes) {
    List<String> span = meant(time(lowerCase(opens)), time(lowerCase(closes)));
    // Forms that cannot say 24:00 make people write the last minute of the day.
    return span.equals(List.of("00:00", "23:59")) ? WHOLE_DAY : span;
  }

  /** After lunch, "5-10" is in the evening. */
  private static List<String> next(List<String> before, String opens, String closes) {
    ClockTime from = time(opens);
    ClockTime to = time(closes);
    int closed = ClockTime.of(before.get(1)).minute();
    boolean isEvening =
        from.isOpen()
            && !to.isSure()
            && from.minute() < closed
            && closed <= from.opposite().minute();
    return isEvening
        ? nearest(new ClockTime(from.opposite().minute(), ClockTime.Style.NAMED), to)
        : span(opens, closes);
  }

  /**
   * A span with another end. Who opens in the morning can mean either half of the day by "11".
   *
   * @param opens in the API's form
   */
  static List<String> till(String opens, String closes) {
    ClockTime from = ClockTime.of(opens);
    ClockTime to = time(closes);
    if (to.isSure()) {
      return written(from, to);
    }
    if (from.minute() < ClockTime.HALF_DAY) {
      throw new IllegalArgumentException("Is this time before or after noon? Add am or pm.");
    }
    return nearest(from, to);
  }

  private static List<String> meant(ClockTime from, ClockTime to) {
    boolean isOf24Hours =
        from.style() == ClockTime.Style.OF_24_HOURS || to.style() == ClockTime.Style.OF_24_HOURS;
    boolean isUnclear = from.isOpen() || to.isOpen() || from.isNamed() != to.isNamed();
    if (isOf24Hours || !isUnclear) {
      return written(from, to);
    }
    if (from.isNamed() || to.isNamed()) {
      return nearest(from, to);
    }
    if (closesAfterNoon(from, to)) {
      int minutes = Math.floorMod(to.minute() - from.minute() - 1, ClockTime.HALF_DAY) + 1;
      return written(from, new ClockTime(from.minute() + minutes, to.style()));
    }
    ClockTime later = from.minute() < MORNING ? from.opposite() : from;
    throw new Phrase.Refusal(
        "Are these times before or after noon? Write {{from}}-{{to}} or {{laterFrom}}-{{laterTo}}.",
        Map.of(
            "from",
            from.written(),
            "to",
            to.written(),
            "laterFrom",
            later.written(),
            "laterTo",
            to.opposite().written()));
  }

  /**
   * Whether "9-5" can only mean one thing in a restaurant: it opens from eight to noon, and the
   * number at which it closes comes next in the afternoon. "9-11" and "11-12" can mean two things.
   */
  private static boolean closesAfterNoon(ClockTime from, ClockTime to) {
    boolean isNoon = to.minute() == ClockTime.HALF_DAY;
    return from.minute() >= ClockTime.HALF_DAY
        || (from.minute() >= MORNING
            && to.minute() <= (isNoon ? ClockTime.HALF_DAY : from.minute())
            && (!isNoon || !to.isOpen()));
  }

  /** "5-10pm" opens at five in the afternoon: the other reading would be a very long day. */
  private static List<String> nearest(ClockTime from, ClockTime to) {
    ClockTime other = from.isNamed() ? to.opposite() : from.opposite();
    int minutes = from.until(to);
    int otherwise = from.isNamed() ? from.until(other) : other.until(to);
    if (minutes <= otherwise) {
      return written(from, to);
    }
    return from.isNamed() ? written(from, other) : written(other, to);
  }

  private static List<String> written(ClockTime from, ClockTime to) {
    boolean endsLate = to.minute() > ClockTime.DAY;
    if (from.minute() > ClockTime.DAY || (endsLate && from.minute() == ClockTime.DAY)) {
      throw new IllegalArgumentException(
          "Enter hours that begin after midnight on the next day, like 01:00-03:00.");
    }
    if (endsLate && to.minute() - from.minute() > ClockTime.DAY) {
      throw new IllegalArgumentException(
          "These hours are longer than a day. Enter the rest on the next day.");
    }
    return List.of(from.written(), to.written());
  }

  private static String range(String days) {
    return GROUPS.keySet().stream().filter(days::matches).findAny().map(GROUPS::get).orElse(days);
  }

  private static ClockTime time(String text) {
    return ClockTime.parse(text).orElseThrow(() -> malformed(text));
  }

  private static int day(String text) {
    return DAY.matcher(text).matches() ? DAYS.indexOf(text.substring(0, 3)) : -1;
  }

  static String lowerCase(String typed) {
    return TextCleaner.narrow(typed).toLowerCase(Locale.ROOT);
  }

  static IllegalArgumentException cannotRead(String unread, String advice) {
    return new Phrase.Refusal(
        unread.isEmpty()
            ? Phrase.of(advice)
            : Phrase.of("Cannot read \"{{text}}\".", Map.of("text", unread))
                .then(Phrase.of(advice)));
  }

  private static IllegalArgumentException malformed(String unread) {
    return cannotRead(
        unread,
        "Write opening hours like 12:00-14:30, 17:00-22:00 or 5pm-10pm; past midnight, 18:00-02:00.");
  }
}
