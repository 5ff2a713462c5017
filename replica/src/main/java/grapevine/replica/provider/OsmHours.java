package grapevine.replica.provider;

import ch.poole.openinghoursparser.OpeningHoursParseException;
import ch.poole.openinghoursparser.OpeningHoursParser;
import ch.poole.openinghoursparser.Rule;
import ch.poole.openinghoursparser.RuleModifier;
import ch.poole.openinghoursparser.RuleModifier.Modifier;
import ch.poole.openinghoursparser.TimeSpan;
import ch.poole.openinghoursparser.WeekDay;
import ch.poole.openinghoursparser.WeekDayRange;
import grapevine.ordering.Bounds;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.OpeningHours.Span;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Turns OpenStreetMap's <a
 * href="https://wiki.openstreetmap.org/wiki/Key:opening_hours/specification">opening_hours</a> into
 * the hours of an ordinary week. If any part of the tag cannot be interpreted with certainty, the
 * whole week's hours are treated as unknown.
 */
final class OsmHours {
  /** The map's own limit. A text of this length has probably lost its end. */
  private static final int CHARS_MAX = 255;

  private static final List<WeekDay> DAYS = List.of(WeekDay.values());

  private final List<List<Span>> week =
      new ArrayList<>(Collections.nCopies(DAYS.size(), List.of()));

  /** The days of each rule that opens. */
  private final List<TreeSet<Integer>> opened = new ArrayList<>();

  private final TreeSet<Integer> closed = new TreeSet<>();

  private OsmHours() {}

  static Optional<OpeningHours> parse(String text) {
    if (text.length() >= CHARS_MAX) {
      return Optional.empty();
    }
    OsmHours reading = new OsmHours();
    return rules(text).stream().allMatch(reading::read) ? reading.hours() : Optional.empty();
  }

  /** Empty if the text breaks the syntax. */
  private static List<Rule> rules(String text) {
    try {
      // The second argument permits spans past midnight.
      return new OpeningHoursParser(new StringReader(text)).rules(true, false);
    } catch (OpeningHoursParseException | RuntimeException e) {
      // Anybody may have written the text, and the parser was not made for all that is possible.
      return List.of();
    }
  }

  /** Returns false if the rule makes the week uncertain. */
  private boolean read(Rule rule) {
    if (rule.isEmpty()) {
      // After a last semicolon.
      return !rule.isAdditive();
    }
    if (OsmSpecialDays.isException(rule)) {
      return true;
    }
    Optional<TreeSet<Integer>> days = days(rule);
    Optional<List<Span>> spans = spans(rule);
    if (!OsmSpecialDays.isWeekly(rule) || days.isEmpty() || spans.isEmpty()) {
      return false;
    }
    return spans.get().isEmpty()
        ? close(days.get())
        : open(days.get(), spans.get(), rule.isAdditive());
  }

  private boolean close(TreeSet<Integer> days) {
    closed.addAll(days);
    days.forEach(day -> week.set(day, List.of()));
    return !isAnyHiddenBy(days);
  }

  private boolean open(TreeSet<Integer> days, List<Span> spans, boolean isAdditive) {
    if (!Collections.disjoint(days, closed) || (!isAdditive && isAnyHiddenBy(days))) {
      return false;
    }
    opened.add(days);
    for (int day : days) {
      Stream<Span> before = isAdditive ? week.get(day).stream() : Stream.empty();
      week.set(
          day,
          Stream.concat(before, spans.stream())
              .sorted(Comparator.comparingInt(Span::opens))
              .toList());
    }
    return true;
  }

  /**
   * By the specification, a later rule replaces an earlier one on its days. If nothing would remain
   * of the earlier rule, the author probably meant something else: "Mo-Fr 11:00-14:00; Mo-Fr
   * 17:00-22:00".
   */
  private boolean isAnyHiddenBy(TreeSet<Integer> days) {
    return opened.stream().anyMatch(days::containsAll);
  }

  private Optional<OpeningHours> hours() {
    boolean isAnyTooLong = week.stream().anyMatch(day -> day.size() > Bounds.SPANS_A_DAY);
    if (isAnyTooLong || (opened.isEmpty() && closed.isEmpty())) {
      return Optional.empty();
    }
    // Who writes "Mo-Sa 10:00-22:00, Sa 10:00-18:00" may mean that it closes earlier on Saturday.
    return Optional.of(new OpeningHours(week)).filter(hours -> hours.overlappingDay().isEmpty());
  }

  /** Empty for such as the first Monday of a month. */
  private static Optional<TreeSet<Integer>> days(Rule rule) {
    TreeSet<Integer> days = new TreeSet<>();
    if (rule.getDays() == null) {
      DAYS.forEach(day -> days.add(DAYS.indexOf(day)));
      return Optional.of(days);
    }
    for (WeekDayRange range : rule.getDays()) {
      if (range.getNths() != null || range.getOffset() != 0) {
        return Optional.empty();
      }
      int first = DAYS.indexOf(range.getStartDay());
      int last = range.getEndDay() == null ? first : DAYS.indexOf(range.getEndDay());
      for (int day = first; day != last; day = (day + 1) % DAYS.size()) {
        days.add(day);
      }
      days.add(last);
    }
    return Optional.of(days);
  }

  /** Empty if the times are not certain. The list is empty if the restaurant is closed. */
  private static Optional<List<Span>> spans(Rule rule) {
    RuleModifier modifier = rule.getModifier();
    Modifier word = modifier == null ? Modifier.OPEN : modifier.getModifier();
    boolean hasTimes = rule.isTwentyfourseven() || rule.getTimes() != null;
    if (word == Modifier.OFF || word == Modifier.CLOSED) {
      return hasTimes ? Optional.empty() : Optional.of(List.of());
    }
    if (word != Modifier.OPEN || !hasTimes) {
      return Optional.empty();
    }
    if (rule.isTwentyfourseven()) {
      return Optional.of(List.of(new Span(0, OpeningHours.MINUTES_A_DAY)));
    }
    boolean areCertain = rule.getTimes().stream().allMatch(OsmHours::isCertain);
    return areCertain
        ? Optional.of(
            rule.getTimes().stream().map(span -> new Span(span.getStart(), span.getEnd())).toList())
        : Optional.empty();
  }

  /** The same time twice is not: it may mean a whole day or nothing. */
  private static boolean isCertain(TimeSpan span) {
    return span.getStartEvent() == null
        && span.getEndEvent() == null
        && !span.isOpenEnded()
        && span.getInterval() == 0
        && Span.isPossible(span.getStart(), span.getEnd());
  }
}
