package grapevine.client.text;

import grapevine.ordering.BusinessDay;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses the time that a customer wants an order for, in the cluster's time zone: 18:30, tomorrow
 * 18:30, fri 18:30 or 2026-12-24 18:30.
 */
public final class RequestedTimeParser {
  public static final String EXAMPLES = "18:30, tomorrow 18:30, fri 18:30 or 2026-12-24 18:30";

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("H:mm", Locale.ENGLISH);

  private RequestedTimeParser() {}

  /** The time in RFC 3339, as the API wants it. Empty if the text is no time. */
  public static Optional<String> parse(String typed, RegionFormats formats) {
    Instant now = formats.now().instant();
    ZoneId zone = formats.region().zone();
    String text = typed.strip().toLowerCase(Locale.ROOT);
    try {
      if (text.endsWith("z")) {
        return Optional.of(Instant.parse(text.toUpperCase(Locale.ROOT)).toString());
      }
      int space = text.lastIndexOf(' ');
      LocalTime time = LocalTime.parse(text.substring(space + 1), CLOCK);
      LocalDate today = now.atZone(zone).toLocalDate();
      LocalDate day =
          space < 0 ? dayOf(time, today, now, zone) : day(text.substring(0, space).strip(), today);
      ZonedDateTime wanted = day.atTime(time).atZone(zone);
      // When the clocks go back, a time that has passed can come again.
      boolean hasPassed = wanted.toInstant().isBefore(now);
      return Optional.of(
          (hasPassed ? wanted.withLaterOffsetAtOverlap() : wanted).toInstant().toString());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * A time without a day is today, unless it is in the coming night: after midnight, before 04:00.
   */
  private static LocalDate dayOf(LocalTime time, LocalDate today, Instant now, ZoneId zone) {
    long tomorrowMillis = today.plusDays(1).atTime(time).atZone(zone).toInstant().toEpochMilli();
    boolean isTonight = tomorrowMillis < BusinessDay.at(now.toEpochMilli(), zone).endMillis();
    return isTonight ? today.plusDays(1) : today;
  }

  private static LocalDate day(String text, LocalDate today) {
    if (text.equals("today")) {
      return today;
    }
    if (text.equals("tomorrow")) {
      return today.plusDays(1);
    }
    for (DayOfWeek day : DayOfWeek.values()) {
      String name = day.getDisplayName(TextStyle.FULL, Locale.ENGLISH).toLowerCase(Locale.ROOT);
      if (text.length() >= 3 && name.startsWith(text)) {
        return today.with(TemporalAdjusters.next(day));
      }
    }
    return LocalDate.parse(text);
  }
}
