package grapevine.benchmark.load;

import org.HdrHistogram.Histogram;

/** Records latencies, with a resolution of one microsecond at best. Not thread-safe. */
public final class LatencyHistogram {
  static final int DIGITS = 3;

  private final Histogram micros;

  public LatencyHistogram() {
    this(DIGITS);
  }

  /**
   * @param digits how many significant digits of a latency are kept
   */
  LatencyHistogram(int digits) {
    micros = new Histogram(digits);
  }

  /** A negative latency counts as zero. */
  public void record(long nanos) {
    micros.recordValue(Math.max(0, nanos) / 1000);
  }

  /** Records the time that has passed since this value of {@link System#nanoTime}. */
  public void recordSince(long startNanos) {
    record(System.nanoTime() - startNanos);
  }

  public long count() {
    return micros.getTotalCount();
  }

  public long countUnder(long millis) {
    long limit = micros.lowestEquivalentValue(1000 * millis) - 1;
    return micros.getCountBetweenValues(0, Math.min(limit, micros.getMaxValue()));
  }

  public Latency summary() {
    return new Latency(
        count(),
        micros.getValueAtPercentile(50),
        micros.getValueAtPercentile(90),
        micros.getValueAtPercentile(99),
        micros.getValueAtPercentile(99.9),
        micros.getMaxValue(),
        count() == 0 ? 0 : Math.round(micros.getMean() * 10) / 10.0);
  }
}
