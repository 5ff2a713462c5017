package grapevine.replica.outbox;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Spreads the starts of a burst of actions. A hundred threads that start together would take the
 * processor from the few that kitchens and payments wait for. An action starts when an earlier one
 * ends, or else a few milliseconds after the one before it, so slow receivers delay nobody for
 * long. Thread-safe.
 */
@NullMarked
final class StaggeredStart {
  /** About the processor time of a webhook or an email on a cold machine. */
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final ReentrantLock queue = new ReentrantLock(true);
  private final Semaphore turns;
  private final long gapNanos;

  StaggeredStart(int cores) {
    turns = new Semaphore(cores + 1);
    gapNanos = WORK_NANOS / cores;
  }

  <T> T run(Supplier<T> action) {
    boolean hasTurn = awaitTurn();
    try {
      return action.get();
    } finally {
      if (hasTurn) {
        turns.release();
      }
    }
  }

  private boolean awaitTurn() {
    queue.lock();
    try {
      return turns.tryAcquire(gapNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      queue.unlock();
    }
  }
}
