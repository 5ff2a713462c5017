package grapevine.serve.host;

import grapevine.common.time.HostClock;
import java.time.Duration;

/**
 * Spaces the retries of something that keeps failing. The pause is half as long as the failure has
 * lasted, so a short failure clears quickly, and a long one burdens nobody. Not thread-safe.
 */
public final class RetryTimer {
  private final HostClock clock;
  private final Duration least;
  private final Duration most;
  private boolean isFailing;
  private long sinceNanos;
  private long nextNanos;

  public RetryTimer(HostClock clock, Duration least, Duration most) {
    this.clock = clock;
    this.least = least;
    this.most = most;
  }

  public boolean isDue() {
    return !isFailing || clock.nanos() - nextNanos >= 0;
  }

  public void failed() {
    long now = clock.nanos();
    sinceNanos = isFailing ? sinceNanos : now;
    isFailing = true;
    nextNanos = now + Math.min(most.toNanos(), Math.max(least.toNanos(), (now - sinceNanos) / 2));
  }

  public void reset() {
    isFailing = false;
  }
}
