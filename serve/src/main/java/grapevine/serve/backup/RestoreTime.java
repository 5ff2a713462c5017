package grapevine.serve.backup;

import grapevine.ordering.text.TextCleaner;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The moment to which an operator wants to go back, as they have typed it.
 *
 * @param day null for the last time that the clock showed this
 * @param offset null for the shop's zone
 */
public record RestoreTime(@Nullable LocalDate day, LocalTime time, @Nullable ZoneOffset offset) {
  private static final Pattern TYPED =
      Pattern.compile(
          "(?:(\\d{4})-(\\d\\d?)-(\\d\\d?))?[ T,]*"
              + "(?:(?<!\\d)(\\d\\d?)[:.](\\d\\d)(?::(\\d\\d)(?:\\.\\d+)?)? ?(Z|UTC|[+-]\\d\\d(?::?\\d\\d)?)?)?");

  /**
   * A day alone means its end.
   *
   * @throws IllegalArgumentException with a message for people
   */
  public static RestoreTime parse(String typed) {
    String text =
        TextCleaner.plain(typed)
            .replaceAll("\\p{Pd}", "-")
            .replaceAll("[\"'\\p{Pi}\\p{Pf}]", "")
            .strip();
    Matcher parts = TYPED.matcher(text.toUpperCase(Locale.ROOT));
    try {
      if (parts.matches() && (parts.group(1) != null || parts.group(4) != null)) {
        return new RestoreTime(
            parts.group(1) == null
                ? null
                : LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3)),
            parts.group(4) == null
                ? LocalTime.MAX
                : LocalTime.of(number(parts, 4), number(parts, 5), number(parts, 6)),
            parts.group(7) == null ? null : ZoneOffset.of(parts.group(7).replace("UTC", "Z")));
      }
    } catch (DateTimeException e) {
      // Refused below, like any other text that is no time.
    }
    throw new IllegalArgumentException(
        "write the time as 2027-01-31 18:30, with the year first and 24 hours; --list shows the times of the backups");
  }

  /** Of a time that the clocks show twice, it is the first: that is before the mistake for sure. */
  Instant in(ZoneId shop, Instant now) {
    ZoneId zone = Objects.requireNonNullElse(offset, shop);
    ZonedDateTime wanted =
        ZonedDateTime.of(day == null ? LocalDate.ofInstant(now, zone) : day, time, zone);
    boolean isYesterday = day == null && wanted.toInstant().isAfter(now);
    return wanted.minusDays(isYesterday ? 1 : 0).toInstant();
  }

  /** Pages show a backup's time without seconds, so people type a time just before the backup. */
  boolean namesMinuteOf(ZonedDateTime backup, Instant now) {
    Instant moment = in(backup.getZone(), now);
    Instant made = backup.toInstant();
    return made.isAfter(moment) && made.truncatedTo(ChronoUnit.MINUTES).equals(moment);
  }

  private static int number(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }
}
