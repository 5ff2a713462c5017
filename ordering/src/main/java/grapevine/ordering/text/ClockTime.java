package grapevine.ordering.text;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time of day as typed, in minutes from midnight.
 *
 * @param style how sure it is that this is the first and not the second half of the day
 */
record ClockTime(int minute, Style style) {
  static final int DAY = 24 * 60;
  static final int HALF_DAY = DAY / 2;
  private static final int LATE_HOURS_END = 30;

  private static final Pattern TIME =
      Pattern.compile("([0-9]{1,2})(?:[:.h]?([0-9]{2}))? ?(?:([ap])\\.?(?: ?m\\.?)?)?");
  private static final Map<String, Integer> WORDS =
      Map.of("noon", HALF_DAY, "midday", HALF_DAY, "midnight", DAY);

  /** As in "12 noon". */
  private static final Pattern TWELVE = Pattern.compile("^12 ?");

  enum Style {
    /** "5pm", "5p", "noon": it cannot be another time. */
    NAMED,
    /** "17", "09", "0:30": whoever writes this uses the 24-hour clock. */
    OF_24_HOURS,
    /** "10:00": complete, so it is taken as it stands, unless the other time is like "5pm". */
    COMPLETE,
    /** "9", "2:30": perhaps in the afternoon. */
    OPEN
  }

  /**
   * @param text in lower case, as {@link TextCleaner#narrow} writes it
   */
  static Optional<ClockTime> parse(String text) {
    String word = TWELVE.matcher(text).replaceFirst("");
    if (WORDS.containsKey(word)) {
      return Optional.of(new ClockTime(WORDS.get(word), Style.NAMED));
    }
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return Optional.empty();
    }
    int hour = Integer.parseInt(time.group(1));
    int minutes = time.group(2) == null ? 0 : Integer.parseInt(time.group(2));
    boolean isNamed = time.group(3) != null;
    // In Japan, 25:00 is one in the morning after the day.
    boolean isLate = hour < LATE_HOURS_END && time.group(2) != null;
    boolean isPossible = minutes < 60 && (isNamed ? hour >= 1 && hour <= 12 : hour <= 24 || isLate);
    if (!isPossible) {
      return Optional.empty();
    }
    if (isNamed) {
      int half = time.group(3).equals("p") ? HALF_DAY : 0;
      return Optional.of(new ClockTime(hour % 12 * 60 + minutes + half, Style.NAMED));
    }
    boolean isOf24Hours = hour == 0 || hour > 12 || time.group(1).startsWith("0");
    boolean isComplete = time.group(1).length() == 2 && time.group(2) != null;
    Style style = isOf24Hours ? Style.OF_24_HOURS : isComplete ? Style.COMPLETE : Style.OPEN;
    return Optional.of(new ClockTime(hour * 60 + minutes, style));
  }

  /**
   * @param written as {@link #written} gives it
   */
  static ClockTime of(String written) {
    return new ClockTime(parse(written).orElseThrow().minute, Style.NAMED);
  }

  /** Whether it says which half of the day it is in. */
  boolean isSure() {
    return isNamed() || style == Style.OF_24_HOURS;
  }

  boolean isNamed() {
    return style == Style.NAMED;
  }

  boolean isOpen() {
    return style == Style.OPEN;
  }

  /** The same time on the clock's face, twelve hours later or earlier. */
  ClockTime opposite() {
    return new ClockTime((minute + HALF_DAY) % DAY, style);
  }

  /** Minutes until the other time comes, up to a whole day. */
  int until(ClockTime other) {
    int minutes = Math.floorMod(other.minute - minute, DAY);
    return minutes == 0 ? DAY : minutes;
  }

  /** As the API writes it, like 17:00. */
  String written() {
    return String.format(Locale.ROOT, "%02d:%02d", minute % DAY / 60, minute % 60);
  }
}
