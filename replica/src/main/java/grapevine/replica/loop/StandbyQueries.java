package grapevine.replica.loop;

import grapevine.common.time.HostClock;
import grapevine.replica.input.Caller;
import grapevine.replica.input.QueuedInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Briefly delays the backup copy of a query that a front end has sent to two replica managers. The
 * replica manager with the first copy usually answers in time for the front end to cancel the
 * backup copy.
 *
 * <p>In a busy cluster, the cancel takes longer. Answering every query twice would then make the
 * cluster busier still, so the copies wait longer while cancels are slow. A dead replica manager
 * causes no cancels at all, so it never lengthens the wait. Thread-safe; never blocks.
 */
public final class StandbyQueries {
  /** This is what a query loses if the first replica manager is dead or paused. */
  static final Duration HOLD = Duration.ofMillis(25);

  /** Less than the time after which a front end asks a third replica manager. */
  static final Duration LONG_HOLD = Duration.ofMillis(100);

  /** The long hold ends when no cancel has been slow for this time. */
  static final Duration LONG_HOLD_PERIOD = Duration.ofSeconds(1);

  static final int HELD_MAX = 4_096;

  private record Key(Caller caller, long call) {}

  private final ScheduledExecutorService timer;
  private final HostClock clock;
  private final Consumer<QueuedInput> release;

  // The oldest first.
  private final Map<Key, QueuedInput> held = new LinkedHashMap<>();
  private boolean isTimerSet;
  private long longHoldUntilNanos;

  /**
   * @param release gets each query that was not cancelled in time
   */
  public StandbyQueries(
      ScheduledExecutorService timer, HostClock clock, Consumer<QueuedInput> release) {
    this.timer = timer;
    this.clock = clock;
    this.release = release;
    this.longHoldUntilNanos = clock.nanos();
  }

  /** Returns false if too many are held. The caller then answers the query at once. */
  public synchronized boolean hold(QueuedInput query) {
    if (held.size() >= HELD_MAX) {
      return false;
    }
    held.put(new Key(query.caller(), query.call().call()), query);
    if (!isTimerSet) {
      setTimer(HOLD.toNanos());
    }
    return true;
  }

  /** Does not stop a query that was released already. */
  public synchronized void cancel(Caller caller, long call) {
    QueuedInput query = held.remove(new Key(caller, call));
    long nowNanos = clock.nanos();
    if (query == null || nowNanos - query.sinceNanos() >= HOLD.toNanos()) {
      longHoldUntilNanos = nowNanos + LONG_HOLD_PERIOD.toNanos();
    }
  }

  private void setTimer(long nanos) {
    isTimerSet = true;
    var unused = timer.schedule(() -> takeDue().forEach(release), nanos, TimeUnit.NANOSECONDS);
  }

  private synchronized List<QueuedInput> takeDue() {
    isTimerSet = false;
    long nowNanos = clock.nanos();
    Duration hold = longHoldUntilNanos - nowNanos > 0 ? LONG_HOLD : HOLD;
    List<QueuedInput> due = new ArrayList<>();
    for (Iterator<QueuedInput> oldest = held.values().iterator();
        oldest.hasNext() && !isTimerSet; ) {
      QueuedInput query = oldest.next();
      long leftNanos = query.sinceNanos() + hold.toNanos() - nowNanos;
      if (leftNanos > 0) {
        // The long hold may end meanwhile.
        setTimer(Math.min(leftNanos, HOLD.toNanos()));
      } else {
        oldest.remove();
        due.add(query);
      }
    }
    return due;
  }
}
