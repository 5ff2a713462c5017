package grapevine.frontend.cluster;

import grapevine.common.TurnPace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Decides which thread handles the inputs of a loop. One thread at a time takes a turn. A thread
 * that brings an input takes the next turn itself, because waking another one costs more than most
 * inputs. While turns have many inputs, the loop's own thread takes them all, at the pace of {@link
 * TurnPace}. It also takes a turn when one is due without an input.
 */
final class CombiningLoop implements AutoCloseable {
  private static final int INPUTS_MAX = 16_384;
  private static final int BATCH_MAX = 1024;
  private static final long FULL_WAIT_MILLIS = 100;

  /** What happens in a turn. One thread at a time calls it, and sees what the others have done. */
  interface Loop {
    /**
     * Handles the inputs and whatever else is due. Returns when the next turn is due without an
     * input, as a time of {@link System#nanoTime}.
     */
    long turn(List<Runnable> inputs);

    /**
     * Whether so much is under way that inputs should wait for each other. The size of turns does
     * not show this: threads that handle their own inputs leave none to pile up.
     */
    boolean isCrowded();

    /**
     * There are no more turns. Inputs that still wait are not handled.
     *
     * @param defect what a turn has thrown, if that is the reason
     */
    void ended(Optional<Throwable> defect);
  }

  private final Loop loop;
  private final Thread thread;
  private final ArrayBlockingQueue<Runnable> inputs = new ArrayBlockingQueue<>(INPUTS_MAX);
  private final ReentrantLock right = new ReentrantLock();
  private volatile boolean isStopping;
  private volatile boolean isBusy;
  private volatile long dueNanos = System.nanoTime();
  private volatile long sleepsUntilNanos = dueNanos;

  // Below: used only by the thread that has the right to a turn.
  private final TurnPace pace = new TurnPace();
  private final List<Runnable> batch = new ArrayList<>();
  private Throwable defect;

  CombiningLoop(String threadName, Loop loop) {
    this.loop = loop;
    this.thread = new Thread(this::run, threadName);
  }

  void start() {
    thread.start();
  }

  /** How many inputs wait for a turn. */
  int waiting() {
    return inputs.size();
  }

  boolean isStopping() {
    return isStopping;
  }

  /** False if the queue is full or the loop has ended. Never blocks. */
  boolean offer(Runnable input) {
    if (isStopping || !inputs.offer(input)) {
      return false;
    }
    help();
    return true;
  }

  /** Waits while the queue is full. The input is lost only if the loop ends. */
  void offerPatiently(Runnable input) {
    try {
      boolean isTaken = false;
      while (!isTaken && !isStopping) {
        isTaken = inputs.offer(input, FULL_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      }
      help();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when the loop has ended. */
  @Override
  public void close() {
    isStopping = true;
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Takes turns until nothing waits. If another thread is in a turn, that thread looks for inputs
   * again afterwards, so none is forgotten.
   */
  private void help() {
    while (!inputs.isEmpty()
        && !isBusy
        && !isStopping
        && !right.isHeldByCurrentThread()
        && right.tryLock()) {
      try {
        take();
      } finally {
        right.unlock();
      }
      if (isBusy || dueNanos - sleepsUntilNanos < 0) {
        LockSupport.unpark(thread);
      }
    }
  }

  private void run() {
    while (!isStopping) {
      right.lock();
      try {
        pace.await();
        take();
      } finally {
        right.unlock();
      }
      rest();
    }
    right.lock();
    try {
      loop.ended(Optional.ofNullable(defect));
    } finally {
      right.unlock();
    }
  }

  private void take() {
    inputs.drainTo(batch, BATCH_MAX);
    pace.begin(batch.size());
    if (!batch.isEmpty() && loop.isCrowded()) {
      pace.expectMany();
    }
    try {
      dueNanos = loop.turn(batch);
    } catch (RuntimeException | Error e) {
      defect = e;
      isStopping = true;
      LockSupport.unpark(thread);
    }
    batch.clear();
    isBusy = pace.isBusy();
  }

  /**
   * Sleeps until the next turn is due. Others write first and look at {@code sleepsUntilNanos}
   * afterwards, and this does the opposite, so one side always notices the other.
   */
  private void rest() {
    long due = dueNanos;
    sleepsUntilNanos = due;
    if (!isBusy && !isStopping && inputs.isEmpty() && dueNanos == due) {
      LockSupport.parkNanos(this, due - System.nanoTime());
    }
  }
}
