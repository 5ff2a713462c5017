package grapevine.common.upkeep;

import java.time.Duration;

/**
 * Spaces the retries of something that keeps failing. The pause is half as long as the failure has
 * lasted, so a short failure clears quickly, and a long one burdens nobody. Not thread-safe.
 */
public final class RetryTimer {
  private final Duration least;
  private final Duration most;
  private boolean isFailing;
  private long sinceNanos;
  private long nextNanos;

  public RetryTimer(Duration least, Duration most) {
    this.least = least;
    this.most = most;
  }

  public boolean isDue(long nowNanos) {
    return !isFailing || nowNanos - nextNanos >= 0;
  }

  public void failed(long nowNanos) {
    sinceNanos = isFailing ? sinceNanos : nowNanos;
    isFailing = true;
    long pauseNanos = Math.max(least.toNanos(), (nowNanos - sinceNanos) / 2);
    nextNanos = nowNanos + Math.min(most.toNanos(), pauseNanos);
  }

  public void reset() {
    isFailing = false;
  }
}
