package grapevine.frontend.http;

import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the rate of one kind of request while new orders would be served late. Not thread-safe;
 * owned by {@link AdmissionControl}.
 *
 * <p>Most of an order's work comes seconds after its checkout, so a change of the rate shows only
 * seconds later. A limit that followed the lateness quickly would swing between refusing everybody
 * and letting in all retrying clients at once. So the estimate of the capacity changes slowly:
 * while orders are late, the machine does all that it can, and the capacity is what it has admitted
 * on average. The rate is then below the capacity, and returns to it as soon as orders are in time.
 * While orders stay late and the delay does not shrink, the rate keeps falling.
 */
@NullMarked
final class AdaptiveRateLimit {
  /** Requests a second. So few are not the cause of a delay, and a takeaway rarely gets more. */
  static final double RATE_MIN = 10;

  /** Once half of the burst is used up, one caller gets at most this part of the rate. */
  private static final double CALLER_PART = 0.25;

  /** The requests of one visit to a shop's page. */
  static final int CALLER_MIN = 5;

  /** For each window in which the delay stays as long, once it has for two seconds. */
  private static final double CUT = 0.7;

  private static final int PATIENT_WINDOWS = 8;

  static final long WINDOW_NANOS = 250_000_000;

  private static final double UNLIMITED = 1e6;

  /** For each window, which makes 10 % a second. The nearer orders are to being late, the less. */
  private static final double GROWTH_MAX = 0.025;

  /** A smaller capacity grows as fast as this one. It mostly comes from a process that was cold. */
  private static final double GROWTH_BASE_MIN = 60;

  /** After eight calm seconds, the overload is over. */
  private static final int CALM_WINDOWS = 32;

  /** The admitted rate is an average over six seconds, in which most of an order's work is done. */
  private static final double AVERAGED_WINDOWS = 24;

  private final double latenessMax;
  private final int burstMin;
  private double capacity = UNLIMITED;
  private double rate = UNLIMITED;
  private double tokens = UNLIMITED;
  private long filledNanos;
  private long windowNanos;
  private int admitted;
  // The average is the first divided by the second, so that it does not begin at zero.
  private double weightedRate;
  private double weight;
  private double cut = 1;
  private double lastLoad;
  private final Map<String, Integer> callers = new HashMap<>();
  private long callersNanos;
  private double calmWindows;
  private int lateWindows;

  /**
   * @param latenessMax the rate falls while the lateness is above this
   * @param burstMin so many requests may come at once, however low the rate is
   */
  AdaptiveRateLimit(double latenessMax, int burstMin, long nowNanos) {
    this.burstMin = burstMin;
    this.latenessMax = latenessMax;
    this.filledNanos = nowNanos;
    this.windowNanos = nowNanos;
    this.callersNanos = nowNanos;
  }

  /**
   * @param caller empty if it is not known
   * @param lateness how long a new order would wait, as a part of the time that it may wait
   */
  boolean admit(String caller, DoubleSupplier lateness, long nowNanos) {
    if (nowNanos - windowNanos >= WINDOW_NANOS) {
      adapt(lateness.getAsDouble() / latenessMax, nowNanos - windowNanos);
      windowNanos = nowNanos;
      admitted = 0;
    }
    double burst = Math.max(burstMin, rate * WINDOW_NANOS / 1e9);
    tokens = Math.min(burst, tokens + rate * (nowNanos - filledNanos) / 1e9);
    filledNanos = nowNanos;
    if (tokens < 1 || (tokens < burst / 2 && !takeShare(caller, nowNanos))) {
      return false;
    }
    tokens--;
    admitted++;
    return true;
  }

  /** Only a request that has a token adds a caller, so the rate bounds their number. */
  private boolean takeShare(String caller, long nowNanos) {
    if (nowNanos - callersNanos >= 1_000_000_000) {
      callersNanos = nowNanos;
      callers.clear();
    }
    return caller.isEmpty()
        || callers.merge(caller, 1, Integer::sum) <= Math.max(CALLER_MIN, CALLER_PART * rate);
  }

  private void adapt(double load, long passedNanos) {
    double windows = (double) passedNanos / WINDOW_NANOS;
    // One late window may only be catching up after a garbage collection.
    boolean isLate = load > 1 && lastLoad > 1;
    lateWindows = load > 1 ? lateWindows + 1 : 0;
    // The rush that made orders late must stay in the average until its work is done.
    double past = Math.exp(-windows / (AVERAGED_WINDOWS + lateWindows));
    weightedRate = past * weightedRate + (1 - past) * admitted * 1e9 / passedNanos;
    weight = past * weight + (1 - past);
    calmWindows = load < 1.0 / 3 ? calmWindows + windows : 0;
    if (lateWindows <= PATIENT_WINDOWS) {
      cut = 1;
    } else if (load >= lastLoad) {
      cut *= CUT;
    }
    lastLoad = load;
    if (isLate) {
      capacity = Math.max(RATE_MIN, Math.min(capacity, weightedRate / weight));
    } else if (calmWindows >= CALM_WINDOWS) {
      capacity = UNLIMITED;
    } else if (load < 1) {
      double growth = Math.pow(1 + GROWTH_MAX * (1 - load), windows) - 1;
      capacity = Math.min(UNLIMITED, capacity + growth * Math.max(capacity, GROWTH_BASE_MIN));
    }
    rate = isLate ? Math.max(RATE_MIN, cut * capacity / Math.pow(load, 3)) : capacity;
  }
}
