package grapevine.common.time;

import grapevine.common.time.Scheduler.PacedJob;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Runs a job repeatedly with a pause between runs. Waking the job ends the pause early.
 * Thread-safe.
 */
final class RepeatingJob {
  private final String name;
  private final ScheduledExecutorService executor;
  private final PacedJob job;
  private final Duration afterFailure;

  // The next run; null while the job runs.
  private Future<?> next;
  private long scheduled;
  private boolean isWoken;

  RepeatingJob(
      String name, ScheduledExecutorService executor, PacedJob job, Duration afterFailure) {
    this.name = name;
    this.executor = executor;
    this.job = job;
    this.afterFailure = afterFailure;
  }

  synchronized void runAfter(Duration pause) {
    long number = ++scheduled;
    long delayNanos = isWoken ? 0 : pause.toNanos();
    next = executor.schedule(() -> run(number), delayNanos, TimeUnit.NANOSECONDS);
  }

  /** Makes sure that a run begins after this call. Many calls lead to one run. */
  synchronized void wake() {
    if (!isWoken) {
      isWoken = true;
      if (next != null) {
        next.cancel(false);
        runAfter(Duration.ZERO);
      }
    }
  }

  private void run(long number) {
    synchronized (this) {
      // A future can be cancelled after its task has started. The run that replaces it follows.
      if (number != scheduled) {
        return;
      }
      next = null;
      isWoken = false;
    }
    Duration pause = afterFailure;
    try {
      pause = job.run();
    } catch (InterruptedException e) {
      pause = PacedJob.END;
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(Scheduler.class).error("the background job '{}' failed", name, e);
    }
    if (pause.equals(PacedJob.END)) {
      executor.shutdown();
    } else {
      runAfter(pause);
    }
  }
}
