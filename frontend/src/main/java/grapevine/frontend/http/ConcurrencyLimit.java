package grapevine.frontend.http;

/**
 * Adapts the number of requests that may run concurrently, so that admitted requests are answered
 * in about {@link #TARGET_NANOS}. By Little's law, the number of running requests is throughput
 * times response time: if requests take twice the target, half as many give the same throughput on
 * time. The algorithm that adapts the concurrency limit does not need to know the cluster's
 * bottleneck. Front ends share the cluster's capacity the way TCP connections share a network link.
 * Not thread-safe; owned by {@link AdmissionControl}.
 *
 * <p>Under overload, front ends reject requests first; replica managers reject calls only after a
 * longer wait.
 */
final class ConcurrencyLimit {
  static final int MIN = 16;

  /** The initial limit. A lower limit rises to this when answers are quick, whatever the load. */
  static final int REST = 512;

  static final int MAX = 2048;
  static final long TARGET_NANOS = 250_000_000;
  static final long WINDOW_NANOS = 100_000_000;

  /** A mean of fewer requests is too random to act on. */
  static final int SAMPLES_MIN = 8;

  private static final double CUT_MAX = 0.5;
  private static final double QUICK_GROWTH = 1.25;
  private static final double SLOW_GROWTH_MAX = 1.1;

  private double limit = REST;
  private long windowSinceNanos;
  private long cutNanos;
  private boolean hasBegun;
  private long tookNanosSum;
  private int samples;
  private int busiest;

  int get() {
    return (int) limit;
  }

  /** Whether requests have been slow lately. */
  boolean isCut() {
    return limit < REST;
  }

  /**
   * A request has ended.
   *
   * @param isRefused whether the cluster refused it as overloaded; counts as at least twice the
   *     target time
   */
  void ended(long admittedNanos, long nowNanos, boolean isRefused, int underWay) {
    if (!hasBegun) {
      hasBegun = true;
      windowSinceNanos = nowNanos;
      cutNanos = admittedNanos;
    }
    busiest = Math.max(busiest, underWay);
    // Requests admitted before the last cut say nothing about the new limit.
    if (admittedNanos - cutNanos >= 0) {
      long tookNanos = nowNanos - admittedNanos;
      tookNanosSum += isRefused ? Math.max(tookNanos, 2 * TARGET_NANOS) : tookNanos;
      samples++;
    }
    if (samples >= SAMPLES_MIN && nowNanos - windowSinceNanos >= WINDOW_NANOS) {
      judge((double) tookNanosSum / samples, nowNanos);
      windowSinceNanos = nowNanos;
      tookNanosSum = 0;
      samples = 0;
      busiest = 0;
    }
  }

  private void judge(double meanNanos, long nowNanos) {
    if (meanNanos > TARGET_NANOS) {
      limit = Math.max(MIN, limit * Math.max(CUT_MAX, TARGET_NANOS / meanNanos));
      cutNanos = nowNanos;
    } else if (limit < REST || busiest > limit / 2) {
      double growth =
          meanNanos < TARGET_NANOS / 2.0
              ? QUICK_GROWTH
              : Math.min(SLOW_GROWTH_MAX, TARGET_NANOS / meanNanos);
      limit = Math.min(MAX, limit * growth);
    }
  }
}
