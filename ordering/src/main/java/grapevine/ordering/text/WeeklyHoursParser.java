package grapevine.ordering.text;

import grapevine.common.region.Phrase;
import grapevine.common.region.Translator;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the opening hours of a whole week from one line, as on a shop's door: "Tue-Sun 5pm-10:30pm,
 * Fri Sat till 11pm". The restaurant is closed on days that the line does not name.
 */
public final class WeeklyHoursParser {
  private static final String DAY =
      "(?<![a-z])(?:" + HoursParser.DAY.pattern() + "|" + HoursParser.GROUP + ")(?![a-z])\\.?";
  private static final String RANGE = DAY + "(?:(?:" + HoursParser.TO.pattern() + ")" + DAY + ")?";
  private static final String WITHOUT_COMMA = RANGE + "(?:(?: ?[&/+] ?| and | )" + RANGE + ")*";
  private static final String SEVERAL = WITHOUT_COMMA + "(?: ?, ?(?:and )?" + WITHOUT_COMMA + ")*";

  private static final Pattern ONE_RANGE = Pattern.compile(RANGE);
  private static final String EXCEPT = "(?:except(?: for)?|but(?: not)?|apart from)";

  /** Days, and those that are left out of them: "every day except Monday". */
  private static final Pattern DAYS =
      Pattern.compile(
          "(%s)(?:(?:[, (]+%s| ?\\(closed)(?: on)? (%s)\\)?)?".formatted(SEVERAL, EXCEPT, SEVERAL));

  /** "closed Mon" at the start, or after hours. In "Mon closed Tue 12-9" it belongs to Monday. */
  private static final Pattern CLOSED_FIRST =
      Pattern.compile(
          "(?:(?:^|[,;(] ?|\\. |(?<=[0-9m]|[0-9][ap]|noon|night) )closed|[, (]*%s)(?: on)? (?:(%s)\\)?(?= ?(?:;|$))|(%s)\\)?[,.](?= ?%s:? ?[0-9]))"
              .formatted(EXCEPT, SEVERAL, WITHOUT_COMMA, WITHOUT_COMMA));

  private static final Pattern FILLING =
      Pattern.compile("^(?:[ ,:.(-]|(?:open|from|and)\\b)+|(?:[ ,:.()]|\\b(?:open|on|at|and))+$");
  private static final Pattern ASIDE = Pattern.compile("(?i)\\b(?:served|available|only)\\b");
  private static final Pattern TILL = Pattern.compile("(?:" + HoursParser.TILL + ") (.+)");
  static final Pattern KNOWN =
      Pattern.compile(
          "%s|(?<![a-z])(?:%s|%s|[ap]m?|[mh]|noon|midday|midnight|hours?|all day|closed|open|from|on|at|and)(?![a-z])"
              .formatted(DAY, HoursParser.TILL, EXCEPT));
  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final List<String> NAMES =
      List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final String EXAMPLE =
      "Write opening hours like Tue-Sun 5pm-10:30pm, Fri Sat till 11pm.";

  /**
   * @param among how many days were named together with this one
   */
  private record Day(List<List<String>> spans, int among) {}

  private final Map<Integer, Day> week = new TreeMap<>();

  /** What days without hours mean; empty if they are refused. */
  private final String unstatedHours;

  private WeeklyHoursParser(String unstatedHours) {
    this.unstatedHours = unstatedHours;
  }

  /**
   * The spans of all seven days, in the API's form.
   *
   * @throws IllegalArgumentException with a message for the person who typed it
   */
  public static Map<String, List<List<String>>> read(String typed) {
    return HoursTranslator.parse(
        HoursParser.lowerCase(typed), text -> new WeeklyHoursParser("").weekOf(text));
  }

  /**
   * Like {@link #read}, for hours that limit a dish, a heading or an offer within the opening
   * hours. Times without days hold every day, and days without times hold all day.
   */
  public static Map<String, List<List<String>>> readLimit(String typed) {
    String text = HoursParser.lowerCase(ASIDE.matcher(typed).replaceAll(" ")).strip();
    return HoursTranslator.parse(text, WeeklyHoursParser::limit);
  }

  private static Map<String, List<List<String>>> limit(String text) {
    boolean lacksDays = !bare(text).isEmpty() && !DAYS.matcher(text).find();
    return new WeeklyHoursParser("all day").weekOf(lacksDays ? "daily " + text : text);
  }

  private Map<String, List<List<String>>> weekOf(String text) {
    try {
      addAll(text);
    } catch (IllegalArgumentException e) {
      // A word that is not known explains more than what went wrong because of it.
      Matcher unknown = WORD.matcher(KNOWN.matcher(text).replaceAll(" "));
      throw unknown.find() ? HoursParser.cannotRead(unknown.group(), EXAMPLE) : e;
    }
    if (week.isEmpty()) {
      throw withExample("Say on which days you open, and when.");
    }
    Map<String, List<List<String>>> all = new LinkedHashMap<>();
    for (int day = 0; day < HoursParser.DAYS.size(); day++) {
      all.put(HoursParser.DAYS.get(day), spans(day));
    }
    return all;
  }

  /** A line that {@link #read} reads as this week. */
  public static String written(Map<String, List<List<String>>> week) {
    return written(week, WeeklyHoursParser::name, "closed");
  }

  private static String written(
      Map<String, List<List<String>>> week, IntFunction<String> name, String closed) {
    List<List<List<String>>> days = HoursParser.DAYS.stream().map(week::get).toList();
    List<String> parts = new ArrayList<>();
    int first = 0;
    for (int day = 0; day < days.size(); day++) {
      if (day + 1 < days.size() && days.get(day + 1).equals(days.get(day))) {
        continue;
      }
      if (!days.get(day).isEmpty()) {
        parts.add(
            name.apply(first)
                + (first < day ? "-" + name.apply(day) : "")
                + " "
                + written(days.get(day)));
      }
      first = day + 1;
    }
    return parts.isEmpty() ? closed : String.join("; ", parts);
  }

  /** As {@link #written}, for sentences that customers read about a dish's or an offer's hours. */
  public static String writtenForCustomers(
      Map<String, List<List<String>>> week, Translator translator) {
    IntFunction<String> name = day -> translator.weekday(DayOfWeek.of(day + 1));
    return translator.hours(
        written(week, name, translator.text("closed"))
            .replace("00:00-00:00", translator.text("all day"))
            .replace(name.apply(0) + "-" + name.apply(6) + " ", ""));
  }

  private static String written(List<List<String>> spans) {
    return spans.stream().map(span -> String.join("-", span)).collect(Collectors.joining(", "));
  }

  private void addAll(String text) {
    if (text.equals("closed") || bare(text).equals("24/7")) {
      set(days("daily"), bare(text));
      return;
    }
    // "5pm-11pm, closed Tue" means all other days.
    String open = CLOSED_FIRST.matcher(text).replaceAll("");
    boolean isDaily =
        !open.isEmpty()
            && !open.equals(text)
            && text.startsWith(open)
            && !DAYS.matcher(open).find();
    String parts = CLOSED_FIRST.matcher(text).replaceAll(";$1$2 closed;");
    for (String part : (isDaily ? "daily " + parts : parts).split(";", -1)) {
      add(part);
    }
  }

  /** Days and hours take turns. Either may come first, but the same in all of one part. */
  private void add(String part) {
    List<MatchResult> days = DAYS.matcher(part).results().toList();
    List<String> hours = Stream.of(DAYS.split(part, -1)).map(WeeklyHoursParser::bare).toList();
    boolean areDaysFirst = hours.get(0).isEmpty();
    if (!areDaysFirst && !hours.get(days.size()).isEmpty()) {
      throw withExample("Some hours have no days. Add the days.");
    }
    for (int i = 0; i < days.size(); i++) {
      SortedSet<Integer> named = days(days.get(i).group(1));
      named.removeAll(days(Objects.toString(days.get(i).group(2), "")));
      String stated = hours.get(areDaysFirst ? i + 1 : i);
      set(named, stated.isEmpty() ? unstatedHours : stated);
    }
  }

  private static SortedSet<Integer> days(String named) {
    SortedSet<Integer> days = new TreeSet<>();
    ONE_RANGE
        .matcher(named)
        .results()
        .forEach(range -> days.addAll(HoursParser.days(range.group().replace(".", ""))));
    return days;
  }

  private void set(SortedSet<Integer> days, String hours) {
    try {
      if (hours.isEmpty()) {
        throw withExample("The hours are missing.");
      }
      Matcher till = TILL.matcher(hours);
      for (int day : days) {
        List<List<String>> spans =
            till.matches() ? till(day, till.group(1)) : instead(day, days.size(), hours);
        week.put(day, new Day(spans, days.size()));
      }
    } catch (IllegalArgumentException e) {
      if (days.size() == HoursParser.DAYS.size()) {
        throw e; // A list of all days would not help to find the mistake.
      }
      Phrase named =
          days.stream()
              .map(day -> Phrase.of(name(day)))
              .reduce(
                  (some, next) ->
                      Phrase.of("{{some}}, {{next}}", Map.of("some", some, "next", next)))
              .orElseThrow();
      throw new Phrase.Refusal("{{label}}: {{text}}", Map.of("label", named, "text", Phrase.of(e)));
    }
  }

  private List<List<String>> till(int day, String closes) {
    List<List<String>> spans = new ArrayList<>(spans(day));
    if (spans.isEmpty()) {
      throw new Phrase.Refusal(
          "When does {{day}} open? Write both times.", Map.of("day", Phrase.of(name(day))));
    }
    String opens = spans.remove(spans.size() - 1).get(0);
    spans.add(HoursParser.till(opens, closes));
    return spans;
  }

  /**
   * A day may be named again as an exception: "daily 5pm-10pm, Sun 12-9". But "Sun 12-2" there may
   * be meant in addition or instead.
   */
  private List<List<String>> instead(int day, int among, String hours) {
    List<List<String>> spans = HoursParser.englishSpans(hours);
    Day before = week.get(day);
    boolean isClear =
        before == null
            || (among < before.among
                && (spans.isEmpty()
                    || before.spans.stream()
                        .allMatch(old -> spans.stream().anyMatch(span -> overlap(old, span)))));
    if (!isClear) {
      throw new Phrase.Refusal(
          "{{day}} is named twice. Name it once, with all its hours, like 12-2pm, 5pm-10pm.",
          Map.of("day", Phrase.of(name(day))));
    }
    return spans;
  }

  private static boolean overlap(List<String> one, List<String> other) {
    return opens(one) < closes(other) && opens(other) < closes(one);
  }

  private static int opens(List<String> span) {
    return ClockTime.of(span.get(0)).minute();
  }

  private static int closes(List<String> span) {
    return opens(span) + ClockTime.of(span.get(0)).until(ClockTime.of(span.get(1)));
  }

  private List<List<String>> spans(int day) {
    return week.containsKey(day) ? week.get(day).spans : List.of();
  }

  private static String bare(String hours) {
    return FILLING.matcher(hours).replaceAll("");
  }

  private static IllegalArgumentException withExample(String mistake) {
    return new Phrase.Refusal(Phrase.of(mistake).then(Phrase.of(EXAMPLE)));
  }

  private static String name(int day) {
    return NAMES.get(day);
  }
}
