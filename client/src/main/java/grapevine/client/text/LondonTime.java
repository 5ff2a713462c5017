package grapevine.client.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.Function;

/** Formats dates and times in the London time zone, because all restaurants are in the UK. */
public final class LondonTime {
  static final ZoneId LONDON = ZoneId.of("Europe/London");
  private static final DateTimeFormatter TODAY = format("HH:mm");
  private static final DateTimeFormatter TOMORROW = format("'tomorrow' HH:mm");
  private static final DateTimeFormatter THIS_WEEK = format("EEE HH:mm");
  private static final DateTimeFormatter LATER = format("EEE d MMM HH:mm");

  private LondonTime() {}

  /** As in "17:00", "tomorrow 12:00", "Fri 17:00" or "Fri 25 Dec 12:00". */
  static String of(String instant, Instant now) {
    LocalDate today = now.atZone(LONDON).toLocalDate();
    return written(instant, at -> formatAfter(ChronoUnit.DAYS.between(today, at)).format(at));
  }

  /** As in "Fri 25 Dec 12:00", for paper: nobody knows when it is read. */
  public static String dated(String instant) {
    return written(instant, LATER::format);
  }

  /** Only hours and minutes. */
  public static String clock(String instant) {
    return written(instant, TODAY::format);
  }

  private static DateTimeFormatter formatAfter(long days) {
    if (days < 0 || days >= 7) {
      return LATER;
    }
    return days == 0 ? TODAY : days == 1 ? TOMORROW : THIS_WEEK;
  }

  /** A text that is not an RFC 3339 instant stays as it is. */
  private static String written(String instant, Function<ZonedDateTime, String> writer) {
    try {
      return writer.apply(Instant.parse(instant).atZone(LONDON));
    } catch (DateTimeException e) {
      return instant;
    }
  }

  private static DateTimeFormatter format(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }
}
