package grapevine.common.time;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The scheduler of a real process: the system's clock, and a daemon thread for each executor. */
public final class ThreadScheduler implements Scheduler {
  private static final long CLOSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private static final ThreadLocal<ScheduledExecutorService> CURRENT = new ThreadLocal<>();

  private static final Logger LOG = LoggerFactory.getLogger(ThreadScheduler.class);

  private final String process;
  private final HostClock clock;

  private final List<ScheduledExecutorService> executors = new ArrayList<>();
  private boolean isClosed;

  /** The names of the threads begin with the name of the process. */
  public ThreadScheduler(String process) {
    this(process, HostClock.SYSTEM);
  }

  /** The clock must run at the system's speed, because the threads wait in real time. */
  ThreadScheduler(String process, HostClock clock) {
    this.process = process;
    this.clock = clock;
  }

  @Override
  public HostClock clock() {
    return clock;
  }

  @Override
  public synchronized ScheduledExecutorService executor(String name) {
    var executor = new LoggingExecutor();
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    executor.setRemoveOnCancelPolicy(true);
    executor.setThreadFactory(
        work -> {
          Runnable marked =
              () -> {
                CURRENT.set(executor);
                work.run();
              };
          Thread thread = new Thread(marked, process + "-" + name);
          thread.setDaemon(true);
          return thread;
        });
    executors.removeIf(ScheduledExecutorService::isTerminated);
    executors.add(executor);
    if (isClosed) {
      executor.shutdown();
    }
    return executor;
  }

  @Override
  public void close() {
    List<ScheduledExecutorService> others;
    synchronized (this) {
      isClosed = true;
      others = new ArrayList<>(executors);
    }
    // A task may close its own scheduler. It must neither interrupt nor wait for itself.
    if (others.remove(CURRENT.get())) {
      CURRENT.get().shutdown();
    }
    others.forEach(ScheduledExecutorService::shutdownNow);
    long deadlineNanos = System.nanoTime() + CLOSE_NANOS_MAX;
    try {
      for (ScheduledExecutorService executor : others) {
        // A disk that hangs must not make a stop hang.
        if (!executor.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          LOG.warn("a task of {} did not stop in time and was abandoned", process);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The JDK keeps what a task throws in its future, where nobody would look. */
  private static final class LoggingExecutor extends ScheduledThreadPoolExecutor {
    LoggingExecutor() {
      super(1, new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    protected void afterExecute(Runnable task, Throwable thrown) {
      if (task instanceof Future<?> future && future.isDone() && !future.isCancelled()) {
        try {
          future.get();
        } catch (ExecutionException e) {
          LOG.error("a background task failed", e.getCause());
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
