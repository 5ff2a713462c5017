package grapevine.common;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * How long a repeated piece of work takes under the present load. It is the shorter of the last two
 * durations, because a garbage collection or a fail-over makes only one of them long. Thread-safe.
 */
@NullMarked
public final class StandingDelay {
  /** Work that is not repeated within this time is no longer under load. */
  static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private long lastNanos;
  private long standingNanos;
  private long endedNanos;

  public synchronized void record(long beganNanos, long nowNanos) {
    long tookNanos = nowNanos - beganNanos;
    standingNanos = isRecent(beganNanos) ? Math.min(lastNanos, tookNanos) : 0;
    lastNanos = tookNanos;
    endedNanos = nowNanos;
  }

  public synchronized long nanos(long nowNanos) {
    return isRecent(nowNanos) ? standingNanos : 0;
  }

  /**
   * The same while a piece of work is running. Half of its time so far counts, as if it were two
   * pieces. Otherwise work that has become very slow would be noticed only after it ended twice.
   */
  public synchronized long nanosDuring(long beganNanos, long nowNanos) {
    return Math.max(nanos(nowNanos), (nowNanos - beganNanos) / 2);
  }

  /** The next piece of work may be running, and may take as long as the last. */
  private boolean isRecent(long nowNanos) {
    return nowNanos - endedNanos < EXPIRY_NANOS + lastNanos;
  }
}
