package grapevine.frontend.http;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the rate of one kind of request while new orders would be served late. It lowers the rate
 * step by step, and raises it again. A gate that only opened and closed would let in all retrying
 * clients at once. Not thread-safe; owned by {@link AdmissionControl}.
 */
@NullMarked
final class AdaptiveRateLimit {
  /** Requests a second. So few are not the cause of a delay, and a takeaway rarely gets more. */
  static final double RATE_MIN = 10;

  static final double BURST = 30;
  static final long WINDOW_NANOS = 250_000_000;

  private static final double UNLIMITED = 1e6;
  private static final double CUT_MAX = 0.7;
  private static final double SLOW_GROWTH = 1.03;

  /** Doubles the rate each second. */
  private static final double QUICK_GROWTH = 1.19;

  /** Most of an order's work comes seconds after its checkout, so a short calm means little. */
  private static final int CALM_WINDOWS = 8;

  private final double latenessMax;
  private double rate = UNLIMITED;
  private double tokens = UNLIMITED;
  private long filledNanos;
  private long windowNanos;
  private int admitted;
  private double calmWindows;
  private boolean wasLate;

  /**
   * @param latenessMax the rate falls while the lateness is above this
   */
  AdaptiveRateLimit(double latenessMax, long nowNanos) {
    this.latenessMax = latenessMax;
    this.filledNanos = nowNanos;
    this.windowNanos = nowNanos;
  }

  /**
   * @param lateness how long a new order would wait, as a part of the time that it may wait
   */
  boolean admit(DoubleSupplier lateness, long nowNanos) {
    if (nowNanos - windowNanos >= WINDOW_NANOS) {
      adapt(lateness.getAsDouble() / latenessMax, nowNanos - windowNanos);
      windowNanos = nowNanos;
      admitted = 0;
    }
    double burst = Math.max(BURST, rate * WINDOW_NANOS / 1e9);
    tokens = Math.min(burst, tokens + rate * (nowNanos - filledNanos) / 1e9);
    filledNanos = nowNanos;
    if (tokens < 1) {
      return false;
    }
    tokens--;
    admitted++;
    return true;
  }

  private void adapt(double load, long passedNanos) {
    double windows = (double) passedNanos / WINDOW_NANOS;
    calmWindows = load < 1.0 / 3 ? calmWindows + windows : 0;
    // One late window may only be catching up after a garbage collection.
    boolean isCut = load > 1 && wasLate;
    wasLate = load > 1;
    if (isCut) {
      double admittedRate = admitted * 1e9 / passedNanos;
      rate = Math.max(RATE_MIN, Math.min(rate, admittedRate) * Math.max(CUT_MAX, 1 / load));
    } else {
      double growth = calmWindows >= CALM_WINDOWS ? QUICK_GROWTH : SLOW_GROWTH;
      rate = Math.min(UNLIMITED, rate * Math.pow(growth, windows));
    }
  }
}
