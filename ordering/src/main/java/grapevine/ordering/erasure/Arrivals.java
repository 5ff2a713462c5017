package grapevine.ordering.erasure;

import grapevine.common.upkeep.DateGuard;
import grapevine.ordering.orders.OrderTiming;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * R32: says, to within a day, when the rows of one database arrived there. Any machine's clock may
 * have dated an order, so retention counts from the arrival if the order's own date is impossible.
 *
 * @param marks by a row's sequence number: when that row was the newest one, by the trusted date
 */
@NullMarked
public record Arrivals(NavigableMap<Long, Period> marks) {
  public static final Arrivals NONE = new Arrivals(new TreeMap<>());

  /** One mark a day, for a little more than the longest retention. */
  private static final int MARKS_MAX = 3_700;

  private static final long TOLERANCE_MILLIS = DateGuard.JUMP_MAX.toMillis();

  /**
   * @param fromMillis the rows up to the mark had arrived by then
   * @param untilMillis the rows after the mark had not arrived yet
   */
  public record Period(long fromMillis, long untilMillis) {}

  public Arrivals {
    marks = Collections.unmodifiableNavigableMap(new TreeMap<>(marks));
  }

  /** Returns this very object unless the last mark is a day old. */
  Arrivals marking(long sequence, long trustedMillis) {
    Map.Entry<Long, Period> last = marks.lastEntry();
    Period now = new Period(trustedMillis, trustedMillis);
    // If a person has confirmed an earlier date, the old marks were wrong.
    if (last == null || trustedMillis < last.getValue().untilMillis - 2 * TOLERANCE_MILLIS) {
      return new Arrivals(new TreeMap<>(Map.of(sequence, now)));
    }
    if (trustedMillis - last.getValue().untilMillis < RetentionState.DAY_MILLIS) {
      return this;
    }
    NavigableMap<Long, Period> more = new TreeMap<>(marks);
    more.merge(
        Math.max(sequence, last.getKey()),
        now,
        (old, any) -> new Period(old.fromMillis, trustedMillis));
    if (more.size() > MARKS_MAX) {
      more.pollFirstEntry();
    }
    return new Arrivals(more);
  }

  /** The time from which a row ages. Rows from before the first mark keep their own date. */
  long dateOf(long sequence, long ownMillis) {
    Map.Entry<Long, Period> before = marks.lowerEntry(sequence);
    if (before == null) {
      return ownMillis;
    }
    long earliest = before.getValue().untilMillis;
    boolean isTooEarly = ownMillis < earliest - TOLERANCE_MILLIS;
    Map.Entry<Long, Period> after = marks.ceilingEntry(sequence);
    if (after == null) {
      return isTooEarly ? earliest : ownMillis;
    }
    long latest = after.getValue().fromMillis;
    boolean isTooLate = ownMillis > latest + OrderTiming.AHEAD_MILLIS_MAX + TOLERANCE_MILLIS;
    return isTooEarly || isTooLate ? latest : ownMillis;
  }
}
