package grapevine.frontend.api.shops;

import grapevine.common.region.PostcodeFormat;
import grapevine.common.region.Translator;
import grapevine.ordering.Rfc3339;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats numbers, times and names for server-rendered pages, exactly as format.js and opening.js
 * do in the browser.
 */
final class PageFormats {
  private static final List<String> WEEK = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final Pattern WEEKDAY = Pattern.compile(String.join("|", WEEK));
  private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,9} [0-9]{1,9}");

  private PageFormats() {}

  static String rating(double stars, int reviews, Translator translator) {
    BigDecimal tenths = new BigDecimal(stars).setScale(1, RoundingMode.HALF_UP);
    return "\u2605 " + translator.number(tenths) + " (" + reviews + ")";
  }

  /** "17:00", "tomorrow 12:00", "Fri 17:00", or "2 Jan 12:00" if it is a week away or more. */
  static String moment(String instant, long nowMillis, Translator translator) {
    long millis = Rfc3339.toMillis(instant);
    ZoneId zone = translator.region().zone();
    LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
    long days =
        ChronoUnit.DAYS.between(LocalDate.ofInstant(Instant.ofEpochMilli(nowMillis), zone), date);
    String time = translator.clock(millis);
    if (days == 0) {
      return time;
    }
    if (days == 1) {
      return translator.text("tomorrow {{time}}", Map.of("time", time));
    }
    return (days < 7 ? translator.weekday(date.getDayOfWeek()) : translator.date(millis, "dMMM"))
        + " "
        + time;
  }

  /**
   * Hours as the API writes them, such as "Mon-Fri 12:00-14:00", with the reader's days and clock.
   */
  static String localHours(String line, Translator translator) {
    return WEEKDAY
        .matcher(translator.hours(line.replace("00:00-00:00", translator.text("all day"))))
        .replaceAll(day -> translator.weekday(DayOfWeek.of(WEEK.indexOf(day.group()) + 1)));
  }

  /** Delivery areas, with three or more numbers in a row as a range. */
  static String areas(List<String> areas, Translator translator) {
    List<String> shown = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= areas.size(); end++) {
      if (end < areas.size() && follows(areas.get(end - 1), areas.get(end))) {
        continue;
      }
      if (end - start > 2) {
        shown.add(areas.get(start) + "\u2013" + areas.get(end - 1));
      } else {
        areas.subList(start, end).forEach(area -> shown.add(areaName(area, translator)));
      }
      start = end;
    }
    return String.join(", ", shown);
  }

  private static boolean follows(String before, String area) {
    return before.length() == area.length()
        && NUMBERS.matcher(before + " " + area).matches()
        && Integer.parseInt(area) == Integer.parseInt(before) + 1;
  }

  private static String areaName(String area, Translator translator) {
    PostcodeFormat format = translator.region().conventions().postcode();
    PostcodeFormat.DistrictName known = format == null ? null : format.districtName();
    if (known == null) {
      return area;
    }
    if (area.matches(known.pattern())) {
      return area.replaceFirst("^(?:" + known.pattern() + ")$", known.name()) + " (" + area + ")";
    }
    return area.matches("[A-Z]\\d+")
        ? translator.text(
            "{{postcode}} area {{code}}", Map.of("postcode", format.name(), "code", area))
        : area;
  }

  /** Identifiers as words, as in "Fish and chips, Pizza". */
  static String words(List<String> identifiers) {
    return identifiers.stream().map(PageFormats::word).collect(Collectors.joining(", "));
  }

  /** Those of the parts that are not empty, with dots between them. */
  static String dotted(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" \u00b7 "));
  }

  private static String word(String identifier) {
    return capital(identifier.replace('-', ' ').replace('_', ' ').toLowerCase(Locale.ROOT));
  }

  static String capital(String text) {
    int first = Math.min(1, text.length());
    return text.substring(0, first).toUpperCase(Locale.ROOT) + text.substring(first);
  }
}
