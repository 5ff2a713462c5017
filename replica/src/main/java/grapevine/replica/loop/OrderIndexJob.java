package grapevine.replica.loop;

import grapevine.common.time.HostClock;
import grapevine.database.ReplicaDatabase;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when the database builds the index for searches of orders. While updates arrive, the
 * index gets half a percent of the time, and new rows are indexed in large batches. Otherwise it
 * gets a quarter, and leaves few rows for searches to read one by one. Used by one thread.
 */
@NullMarked
public final class OrderIndexJob {
  /** Right after a start, the machine has more urgent work. */
  public static final Duration FIRST = Duration.ofSeconds(2);

  private static final int BUSY_ROWS_PER_SECOND = 20;
  private static final Pace BUSY = new Pace(200, 2_048);
  private static final Pace QUIET = new Pace(4, 64);
  private static final Duration PAUSE_WITH_WORK = Duration.ofMillis(250);
  private static final Duration PAUSE_WITHOUT_WORK = Duration.ofSeconds(2);

  /**
   * @param share the index gets one of so many parts of the time
   * @param newRowsMin as in {@link ReplicaDatabase#indexOrders}
   */
  private record Pace(int share, int newRowsMin) {}

  private final ReplicaDatabase database;
  private final HostClock clock;

  /** What the steps have taken since the last look. */
  private final AtomicLong spentNanos = new AtomicLong();

  private long lastLookNanos;
  private long sequenceAtLastLook;

  /** How much more time the steps have taken than their share. The next step waits for zero. */
  private long excessNanos;

  public OrderIndexJob(ReplicaDatabase database, HostClock clock) {
    this.database = database;
    this.clock = clock;
    this.lastLookNanos = clock.nanos();
    this.sequenceAtLastLook = database.committedSequence();
  }

  /** Returns the pause until the next call. */
  public Duration look() {
    long elapsedNanos = clock.nanos() - lastLookNanos;
    long newRows = database.committedSequence() - sequenceAtLastLook;
    lastLookNanos += elapsedNanos;
    sequenceAtLastLook += newRows;
    boolean isBusy = TimeUnit.SECONDS.toNanos(newRows) > BUSY_ROWS_PER_SECOND * elapsedNanos;
    Pace pace = isBusy ? BUSY : QUIET;
    excessNanos = Math.max(0, excessNanos + spentNanos.getAndSet(0) - elapsedNanos / pace.share);
    boolean hasWork = excessNanos > 0 || database.indexOrders(pace.newRowsMin, this::runTimed);
    return hasWork ? PAUSE_WITH_WORK : PAUSE_WITHOUT_WORK;
  }

  /** Runs on the thread that writes the tables. */
  private void runTimed(Runnable step) {
    long beganNanos = clock.nanos();
    step.run();
    spentNanos.addAndGet(clock.nanos() - beganNanos);
  }
}
