package grapevine.frontend.api.shops;

import grapevine.ordering.Rfc3339;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats numbers, times and names for server-rendered pages, exactly as format.js and opening.js
 * do in the browser.
 */
final class PageFormats {
  private static final ZoneId LONDON = ZoneId.of("Europe/London");

  private PageFormats() {}

  static String rating(double stars, int reviews) {
    return "\u2605 "
        + new BigDecimal(stars).setScale(1, RoundingMode.HALF_UP)
        + " ("
        + reviews
        + ")";
  }

  /** "17:00", "tomorrow 12:00", "Fri 17:00", or "2 Jan 12:00" if it is a week away or more. */
  static String moment(String instant, long nowMillis) {
    ZonedDateTime at = Instant.ofEpochMilli(Rfc3339.toMillis(instant)).atZone(LONDON);
    LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(nowMillis), LONDON);
    long days = ChronoUnit.DAYS.between(today, at.toLocalDate());
    String day = days == 0 ? "" : days == 1 ? "'tomorrow' " : days < 7 ? "EEE " : "d MMM ";
    return DateTimeFormatter.ofPattern(day + "HH:mm", Locale.UK).format(at);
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
    String spaced = identifier.replace('-', ' ').replace('_', ' ').toLowerCase(Locale.ROOT);
    int first = Math.min(1, spaced.length());
    return spaced.substring(0, first).toUpperCase(Locale.ROOT) + spaced.substring(first);
  }
}
