package grapevine.benchmark.report;

import java.util.Locale;

/**
 * Formats numbers with three significant digits, because the measurements are no more precise than
 * that.
 */
public final class NumberFormatter {
  private static final double MICROS_A_MILLI = 1_000;

  private NumberFormatter() {}

  public static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  public static String perSecond(double rate) {
    return rate < 100 && rate != Math.rint(rate)
        ? String.format(Locale.ROOT, "%.1f", rate)
        : count(Math.round(rate));
  }

  /** In milliseconds, without the unit. */
  public static String millis(long micros) {
    double millis = micros / MICROS_A_MILLI;
    int decimals = millis < 10 ? 2 : millis < 100 ? 1 : 0;
    return String.format(Locale.ROOT, "%,." + decimals + "f", millis);
  }
}
