package grapevine.common;

/**
 * A rate limiter that allows a burst of requests, and after that one request per interval. All
 * times are in one unit of the caller's choice, and may wrap around as {@link System#nanoTime}
 * does. Not thread-safe.
 */
public final class TokenBucket {
  private final int burst;
  private final long interval;

  /** When the bucket will be full again. The number of tokens follows from this. */
  private long fullAt;

  /** Creates a full bucket. */
  public TokenBucket(int burst, long interval, long now) {
    this.burst = burst;
    this.interval = interval;
    this.fullAt = now;
  }

  /** Returns the time until a token is available, or 0 if one is available now. */
  public long timeUntilToken(long now) {
    return Math.max(0, timeUntilFull(now) - (burst - 1) * interval);
  }

  /** Takes a token. If none is available, this reserves the next one. */
  public void take(long now) {
    fullAt = now + timeUntilFull(now) + interval;
  }

  /** Ensures that the bucket is full again within this time, even if the clock was set back. */
  public void refillWithin(long time, long now) {
    fullAt = now + Math.min(time, timeUntilFull(now));
  }

  private long timeUntilFull(long now) {
    return Math.max(0, fullAt - now);
  }
}
