package grapevine.frontend.api;

import grapevine.frontend.http.ProblemCode;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Threads for work that keeps a processor busy, so that it never delays orders. Work is done in the
 * order in which it came; what comes beyond the queue is refused at once. Thread-safe.
 */
public final class WorkerPool {
  /** Pages and the terminal client have given up long before, and the connection is closed. */
  static final long WAIT_MAX_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long IDLE_SECONDS = 30;

  private final ThreadPoolExecutor threads;
  private final LongSupplier nanos;

  public WorkerPool(String name, int count, int waitingMax, LongSupplier nanos) {
    this.nanos = nanos;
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
      return CompletableFuture.supplyAsync(() -> inTime(sinceNanos, work), threads);
    } catch (RejectedExecutionException e) {
      throw ProblemCode.OVERLOADED.refused();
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
