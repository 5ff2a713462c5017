package grapevine.common;

import java.util.concurrent.locks.LockSupport;

/**
 * Slows down a busy loop, so that it handles its inputs in batches. After a turn with several
 * inputs, the next turn begins no sooner than a millisecond after that one began. The inputs that
 * arrive meanwhile share a disk sync and network frames, each of which wakes threads in two
 * processes. After a turn with few inputs there is no delay. Not thread-safe: only the loop's
 * thread may use it.
 */
public final class TurnPace {
  private static final long BUSY_TURN_NANOS_MIN = 1_000_000;
  private static final int BUSY_INPUTS = 4;

  private long beganNanos;
  private boolean isBusy;

  /** Call this before taking the inputs of a turn. */
  public void await() {
    if (isBusy) {
      // Returns at once if the turn took longer than that.
      LockSupport.parkNanos(beganNanos + BUSY_TURN_NANOS_MIN - System.nanoTime());
    }
  }

  /** A turn with this many inputs begins. */
  public void begin(int inputs) {
    beganNanos = System.nanoTime();
    isBusy = inputs >= BUSY_INPUTS;
  }

  /** The turn counts as busy however few inputs it has, because many more are about to come. */
  public void expectMany() {
    isBusy = true;
  }

  /** Whether the last turn had several inputs, or expected many. */
  public boolean isBusy() {
    return isBusy;
  }
}
