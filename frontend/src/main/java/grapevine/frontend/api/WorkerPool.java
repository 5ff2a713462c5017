package grapevine.frontend.api;

import grapevine.frontend.http.AdmissionControl;
import grapevine.frontend.http.ProblemCode;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A thread pool for CPU-heavy work, so that this work never delays orders. Tasks run in arrival
 * order; when the queue is full, new tasks are rejected immediately. Thread-safe.
 */
public final class WorkerPool {
  /** Pages and the terminal client have given up long before, and the connection is closed. */
  static final long WAIT_MAX_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long IDLE_SECONDS = 30;

  /** A thread that gives way works for a fifth of the time. */
  private static final int PAUSE_PER_WORK = 4;

  /** Short enough for a queue of 16 photos to be done within {@link #WAIT_MAX_NANOS}. */
  private static final long PAUSE_MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ThreadPoolExecutor threads;
  private final LongSupplier nanos;
  private final BooleanSupplier shouldGiveWay;
  private final LongConsumer pause;

  public WorkerPool(String name, int count, int waitingMax, LongSupplier nanos) {
    this(name, count, waitingMax, nanos, () -> false, WorkerPool::sleep);
  }

  /** One thread, which pauses after each piece of work if other requests are under way. */
  public static WorkerPool givingWay(
      String name, int waitingMax, LongSupplier nanos, AdmissionControl others) {
    return new WorkerPool(
        name, 1, waitingMax, nanos, () -> others.underWay() > 0, WorkerPool::sleep);
  }

  WorkerPool(
      String name,
      int count,
      int waitingMax,
      LongSupplier nanos,
      BooleanSupplier shouldGiveWay,
      LongConsumer pause) {
    this.nanos = nanos;
    this.shouldGiveWay = shouldGiveWay;
    this.pause = pause;
    threads =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waitingMax),
            task -> {
              Thread thread = new Thread(task, name);
              thread.setDaemon(true);
              return thread;
            });
    threads.allowCoreThreadTimeOut(true);
  }

  public <T> CompletableFuture<T> run(Supplier<T> work) {
    long sinceNanos = nanos.getAsLong();
    try {
      return CompletableFuture.supplyAsync(
          () -> inTime(sinceNanos, work), task -> threads.execute(() -> runAndGiveWay(task)));
    } catch (RejectedExecutionException e) {
      throw ProblemCode.OVERLOADED.refused();
    }
  }

  /** The pause comes after the result is delivered, so it delays only the next piece of work. */
  private void runAndGiveWay(Runnable task) {
    long beganNanos = nanos.getAsLong();
    task.run();
    if (shouldGiveWay.getAsBoolean()) {
      pause.accept(Math.min(PAUSE_MAX_NANOS, PAUSE_PER_WORK * (nanos.getAsLong() - beganNanos)));
    }
  }

  private static void sleep(long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Work that nobody waits for any more would only delay the rest. */
  private <T> T inTime(long sinceNanos, Supplier<T> work) {
    if (nanos.getAsLong() - sinceNanos > WAIT_MAX_NANOS) {
      throw ProblemCode.OVERLOADED.refused();
    }
    return work.get();
  }
}
