package grapevine.common.time;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Runs the background work of one process. The process closes it, which ends all that work, so a
 * job needs no code to start or stop. Thread-safe.
 */
public interface Scheduler extends AutoCloseable {
  /** Work that may block. The scheduler interrupts it when it closes. */
  interface Job {
    void run() throws InterruptedException;
  }

  /** A job that returns the pause before its next run, or {@link #END}. */
  interface PacedJob {
    Duration END = Duration.ofNanos(-1);

    Duration run() throws InterruptedException;
  }

  /** The clock that measures the delays. */
  HostClock clock();

  /**
   * Makes an executor that runs one task at a time. A task that blocks delays no other executor.
   * The caller bounds the number of waiting tasks. Once it is shut down, it drops new tasks and
   * those that are not due yet.
   */
  ScheduledExecutorService executor(String name);

  /**
   * Repeats a job on an executor of its own, with a pause after each run. If a run throws, the
   * exception is logged and the job goes on. Shut the returned executor down to end the job early.
   */
  default ScheduledExecutorService repeat(String name, Duration first, Duration pause, Job job) {
    ScheduledExecutorService executor = executor(name);
    PacedJob steady =
        () -> {
          job.run();
          return pause;
        };
    runAfter(first, executor, name, steady, pause);
    return executor;
  }

  /** Like {@link #repeat}, but each run chooses the pause. After an exception, it is a second. */
  default void pace(String name, Duration first, PacedJob job) {
    runAfter(first, executor(name), name, job, Duration.ofSeconds(1));
  }

  /** Drops the waiting tasks, interrupts the running ones, and waits a few seconds for them. */
  @Override
  void close();

  private static void runAfter(
      Duration delay,
      ScheduledExecutorService executor,
      String name,
      PacedJob job,
      Duration afterFailure) {
    Runnable run =
        () -> {
          Duration pause = afterFailure;
          try {
            pause = job.run();
          } catch (InterruptedException e) {
            pause = PacedJob.END;
          } catch (RuntimeException e) {
            LoggerFactory.getLogger(Scheduler.class).error("the job '{}' has failed", name, e);
          }
          if (pause.equals(PacedJob.END)) {
            executor.shutdown();
          } else {
            runAfter(pause, executor, name, job, afterFailure);
          }
        };
    var unused = executor.schedule(run, delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}
