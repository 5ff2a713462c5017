package grapevine.common.upkeep;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * R32: keeps the date that a machine trusts for deleting. That date advances with running time. It
 * also follows the clock's jumps, but only while they add up to a week at most. The time for which
 * the machine was off is such a jump, because it looks just like a wrong clock. Not thread-safe.
 */
public final class DateGuard {
  public static final Duration JUMP_MAX = Duration.ofDays(7);

  /** So a machine that runs for six hours every day never has to ask a person. */
  private static final int HOURS_FORGIVEN_PER_HOUR_RUN = 3;

  /**
   * What a process leaves to the next one. An older copy is safe: it makes a jump look larger.
   *
   * @param jumpedMillis the sum of the recent jumps that were followed; negative for jumps back
   */
  public record Saved(long trustedMillis, long jumpedMillis) {}

  private long trustedMillis;
  private long jumpedMillis;
  private long countedNanos;
  private boolean isDoubted;

  public DateGuard(Saved saved, long nowNanos) {
    trustedMillis = saved.trustedMillis;
    jumpedMillis = saved.jumpedMillis;
    countedNanos = nowNanos;
  }

  /**
   * Where a machine begins that has no saved date. A wrong clock may have dated some of the orders.
   * So if their dates have a gap of over a week, it believes neither side of the gap. Without
   * orders there is nothing to protect, and it believes the clock.
   *
   * @param orderMillis when the latest orders were placed
   */
  public static Saved fromOrders(Collection<Long> orderMillis, long clockMillis) {
    List<Long> dates = orderMillis.stream().sorted().toList();
    if (dates.isEmpty()) {
      return new Saved(clockMillis, 0);
    }
    long beforeGap = dates.get(0);
    for (long date : dates) {
      if (date - beforeGap <= JUMP_MAX.toMillis()) {
        beforeGap = date;
      }
    }
    boolean isClockAtGap = Math.abs(clockMillis - beforeGap) <= JUMP_MAX.toMillis();
    return new Saved(isClockAtGap ? dates.get(dates.size() - 1) : beforeGap, 0);
  }

  public TrustedDate read(Now now) {
    long ranMillis = TimeUnit.NANOSECONDS.toMillis(now.nanos() - countedNanos);
    countedNanos += TimeUnit.MILLISECONDS.toNanos(ranMillis);
    trustedMillis += ranMillis;
    // Waiting must not end a doubt.
    if (!isDoubted) {
      long forgiven = Math.min(Math.abs(jumpedMillis), HOURS_FORGIVEN_PER_HOUR_RUN * ranMillis);
      jumpedMillis -= Long.signum(jumpedMillis) * forgiven;
    }
    long jumpMillis = now.millis() - trustedMillis;
    isDoubted = Math.abs(jumpedMillis + jumpMillis) > JUMP_MAX.toMillis();
    if (!isDoubted) {
      jumpedMillis += jumpMillis;
      trustedMillis = now.millis();
    }
    return new TrustedDate(trustedMillis, now.millis());
  }

  /**
   * A person says which day it is. Returns false, and changes nothing, unless the clock shows that
   * day in some time zone. So nobody can confirm a wrong clock by telling the truth.
   */
  public boolean confirm(LocalDate today, Now now) {
    long from = today.atStartOfDay(ZoneOffset.ofHours(14)).toInstant().toEpochMilli();
    long until = today.plusDays(1).atStartOfDay(ZoneOffset.ofHours(-12)).toInstant().toEpochMilli();
    if (now.millis() < from || now.millis() >= until) {
      return false;
    }
    trustedMillis = now.millis();
    countedNanos = now.nanos();
    jumpedMillis = 0;
    isDoubted = false;
    return true;
  }

  public Saved saved() {
    return new Saved(trustedMillis, jumpedMillis);
  }
}
