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

  /** The clock that measures the delays. */
  HostClock clock();

  /**
   * Makes an executor that runs one task at a time. A task that blocks delays no other executor.
   * The caller bounds the number of waiting tasks. Once it is shut down, it drops new tasks.
   */
  ScheduledExecutorService executor(String name);

  /**
   * Repeats a job on an executor of its own, with a pause after each run. If a run throws, the
   * exception is logged and the job goes on. Shut the returned executor down to end the job early.
   */
  default ScheduledExecutorService repeat(String name, Duration first, Duration pause, Job job) {
    Runnable run =
        () -> {
          try {
            job.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } catch (RuntimeException e) {
            LoggerFactory.getLogger(Scheduler.class).error("the job '{}' has failed", name, e);
          }
        };
    ScheduledExecutorService executor = executor(name);
    var unused =
        executor.scheduleWithFixedDelay(
            run, first.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
    return executor;
  }

  /** Drops the waiting tasks, interrupts the running ones, and waits a few seconds for them. */
  @Override
  void close();
}
