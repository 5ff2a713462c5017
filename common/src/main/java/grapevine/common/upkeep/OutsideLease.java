package grapevine.common.upkeep;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides whether a machine may call Stripe and send messages. It may for a while after the
 * repository has shown that no restore has replaced it. If the storage does not answer, customers
 * are the evidence instead, because they reach only the server that the shop's name points to. Not
 * thread-safe.
 */
public final class OutsideLease {
  public static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);

  /** Longer than an order waits for its kitchen, so that its card hold is released in time. */
  public static final Duration TERM = Duration.ofMinutes(15);

  /** Calls that are further apart mean that the machine was suspended. */
  public static final Duration GAP_MAX = Duration.ofSeconds(30);

  /** After a start, a customer waits at most so long for storage that hangs. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private final RetryTimer retry = new RetryTimer(Duration.ofSeconds(10), Duration.ofMinutes(1));
  private Now last;
  private Now awoke;
  private OptionalLong confirmedNanos = OptionalLong.empty();
  private OptionalLong usedNanos = OptionalLong.empty();
  private boolean hasFailed;

  public OutsideLease(Now started) {
    last = started;
    awoke = started;
  }

  /** Call this, or any other method, more often than {@link #GAP_MAX}. */
  public void tick(Now now) {
    if (now.nanos() - last.nanos() > GAP_MAX.toNanos()
        || Math.abs(now.millis() - last.millis()) > GAP_MAX.toMillis()) {
      awoke = now;
      confirmedNanos = OptionalLong.empty();
      usedNanos = OptionalLong.empty();
      hasFailed = false;
      retry.reset();
    }
    last = now;
  }

  public boolean isCheckDue(Now now) {
    tick(now);
    return hasFailed ? retry.isDue(now.nanos()) : !isWithin(CHECK_INTERVAL, confirmedNanos);
  }

  /** The repository has no later generation. An answer from before a gap proves nothing. */
  public void confirmed(Now asked, Now now) {
    tick(now);
    if (asked.nanos() - awoke.nanos() >= 0) {
      confirmedNanos = OptionalLong.of(asked.nanos());
      hasFailed = false;
      retry.reset();
    }
  }

  /** The repository cannot be read. */
  public void failed(Now now) {
    tick(now);
    hasFailed = true;
    retry.failed(now.nanos());
  }

  /** Somebody has placed an order, or has made another change. */
  public void used(Now now) {
    tick(now);
    usedNanos = OptionalLong.of(now.nanos());
  }

  public boolean mayCallOutside(Now now) {
    tick(now);
    return isWithin(TERM, confirmedNanos) || (hasWaitedEnough(now) && isWithin(TERM, usedNanos));
  }

  /** Operators must hear that the storage fails, also from a shop that nobody uses. */
  public boolean mayAlert(Now now) {
    return mayCallOutside(now) || hasFailed;
  }

  /** Whether the first check has ended, or takes too long. */
  public boolean hasWaitedEnough(Now now) {
    tick(now);
    return confirmedNanos.isPresent()
        || hasFailed
        || now.nanos() - awoke.nanos() >= PATIENCE.toNanos();
  }

  private boolean isWithin(Duration time, OptionalLong sinceNanos) {
    return sinceNanos.isPresent() && last.nanos() - sinceNanos.getAsLong() < time.toNanos();
  }
}
