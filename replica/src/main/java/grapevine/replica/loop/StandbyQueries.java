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
 * backup copy. Thread-safe; never blocks.
 */
public final class StandbyQueries {
  /** This is what a query loses if the first replica manager is dead or paused. */
  static final Duration HOLD = Duration.ofMillis(25);

  static final int HELD_MAX = 4_096;

  private record Key(Caller caller, long call) {}

  private final ScheduledExecutorService timer;
  private final HostClock clock;
  private final Consumer<QueuedInput> release;

  // The oldest first.
  private final Map<Key, QueuedInput> held = new LinkedHashMap<>();
  private boolean isTimerSet;

  /**
   * @param release gets each query that was not cancelled in time
   */
  public StandbyQueries(
      ScheduledExecutorService timer, HostClock clock, Consumer<QueuedInput> release) {
    this.timer = timer;
    this.clock = clock;
    this.release = release;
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

  /** Has no effect if the query was released already. */
  public synchronized void cancel(Caller caller, long call) {
    held.remove(new Key(caller, call));
  }

  private void setTimer(long nanos) {
    isTimerSet = true;
    var unused = timer.schedule(() -> takeDue().forEach(release), nanos, TimeUnit.NANOSECONDS);
  }

  private synchronized List<QueuedInput> takeDue() {
    isTimerSet = false;
    List<QueuedInput> due = new ArrayList<>();
    for (Iterator<QueuedInput> oldest = held.values().iterator();
        oldest.hasNext() && !isTimerSet; ) {
      QueuedInput query = oldest.next();
      long leftNanos = query.sinceNanos() + HOLD.toNanos() - clock.nanos();
      if (leftNanos > 0) {
        setTimer(leftNanos);
      } else {
        oldest.remove();
        due.add(query);
      }
    }
    return due;
  }
}
