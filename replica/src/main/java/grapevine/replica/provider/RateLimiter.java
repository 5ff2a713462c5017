package grapevine.replica.provider;

import grapevine.replica.provider.ProviderLimits.RateLimit;

/**
 * Decides when the next request may be sent, and counts those sent today (UTC). Guarded by its
 * owner's lock.
 */
final class RateLimiter {
  private static final long DAY_MILLIS = 24 * 60 * 60 * 1_000;

  private final RateLimit pace;

  /** When a full burst is possible again. */
  private long restedAtMillis;

  private long day;
  private int callsToday;

  RateLimiter(RateLimit pace) {
    this.pace = pace;
  }

  /** Returns how long it is until the next turn, but does not take that turn. */
  long waitMillis(long nowMillis) {
    startDay(nowMillis);
    if (callsToday >= pace.perDay()) {
      return (day + 1) * DAY_MILLIS - nowMillis;
    }
    long toRest = rested(nowMillis) - nowMillis;
    return Math.max(0, toRest - (long) (pace.burst() - 1) * pace.intervalMillis());
  }

  void take(long nowMillis) {
    startDay(nowMillis);
    restedAtMillis = rested(nowMillis) + pace.intervalMillis();
    callsToday++;
  }

  int callsToday(long nowMillis) {
    startDay(nowMillis);
    return callsToday;
  }

  private long rested(long nowMillis) {
    // If the clock was set back, requests must not be blocked until it has caught up.
    long latest = nowMillis + (long) pace.burst() * pace.intervalMillis() + pace.waitMaxMillis();
    restedAtMillis = Math.min(latest, Math.max(nowMillis, restedAtMillis));
    return restedAtMillis;
  }

  private void startDay(long nowMillis) {
    long today = Math.floorDiv(nowMillis, DAY_MILLIS);
    if (today != day) {
      day = today;
      callsToday = 0;
    }
  }
}
