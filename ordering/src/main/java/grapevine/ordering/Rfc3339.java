package grapevine.ordering;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;

/**
 * Times as they are written in public answers: in UTC with milliseconds, such as {@code
 * 2026-11-21T14:33:50.120Z}. Inside the cluster, times are epoch milliseconds.
 */
public final class Rfc3339 {

  /** What {@link #ofMillis} writes, with 0 for any digit. */
  private static final String FORM = "0000-00-00T00:00:00.000Z";

  private static final int DATE_CHARS = 10;

  private Rfc3339() {}

  /** The text is in stored rows and in hashes, so it must never change. */
  public static String ofMillis(long epochMillis) {
    Instant instant = Instant.ofEpochMilli(epochMillis);
    LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
    if (time.getYear() < 0 || time.getYear() > 9999) {
      return instant.toString();
    }
    // Java's formatter is slow, and every order that is shown has several times.
    char[] text = FORM.toCharArray();
    putNumber(time.getYear(), text, 4);
    putNumber(time.getMonthValue(), text, 7);
    putNumber(time.getDayOfMonth(), text, 10);
    putNumber(time.getHour(), text, 13);
    putNumber(time.getMinute(), text, 16);
    putNumber(time.getSecond(), text, 19);
    putNumber(instant.getNano() / 1_000_000, text, 23);
    return new String(text);
  }

  /**
   * Reads any time that {@link Instant#parse} reads. That method makes a new parser for each text,
   * and every order that is shown has several times, so what {@link #ofMillis} writes is read here.
   *
   * @throws DateTimeParseException this is no time, or one too far away for milliseconds
   */
  public static long toMillis(String instant) {
    if (isAsWritten(instant)) {
      try {
        return LocalDateTime.of(
                number(instant, 0, 4),
                number(instant, 5, 7),
                number(instant, 8, 10),
                number(instant, 11, 13),
                number(instant, 14, 16),
                number(instant, 17, 19),
                number(instant, 20, 23) * 1_000_000)
            .toInstant(ZoneOffset.UTC)
            .toEpochMilli();
      } catch (DateTimeException e) {
        // 24:00, a leap second or no time at all: Java knows the rules for them.
      }
    }
    try {
      return Instant.parse(instant).toEpochMilli();
    } catch (ArithmeticException e) {
      throw new DateTimeParseException("too far away", instant, 0, e);
    }
  }

  /**
   * Reads a date such as 2026-12-24. Java would also take years of nine digits, which have no
   * milliseconds.
   *
   * @throws DateTimeParseException this is no such date
   */
  public static LocalDate toDate(String date) {
    if (date.length() != DATE_CHARS) {
      throw new DateTimeParseException("a date has " + DATE_CHARS + " characters", date, 0);
    }
    return LocalDate.parse(date);
  }

  private static boolean isAsWritten(String text) {
    boolean isSame = text.length() == FORM.length();
    for (int i = 0; isSame && i < FORM.length(); i++) {
      char symbol = text.charAt(i);
      isSame = FORM.charAt(i) == '0' ? symbol >= '0' && symbol <= '9' : symbol == FORM.charAt(i);
    }
    return isSame;
  }

  private static void putNumber(int number, char[] text, int end) {
    for (int rest = number, at = end - 1; rest > 0; rest /= 10, at--) {
      text[at] = (char) ('0' + rest % 10);
    }
  }

  private static int number(String text, int from, int to) {
    return Integer.parseInt(text, from, to, 10);
  }
}
