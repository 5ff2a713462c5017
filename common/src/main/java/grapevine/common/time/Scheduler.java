package grapevine.common.time;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Runs the background work of one process. Closing the scheduler stops all background work, so a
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
    new RepeatingJob(name, executor, steady, pause).runAfter(first);
    return executor;
  }

  /**
   * Like {@link #repeat}, but each run chooses the pause. After an exception, it is a second.
   *
   * @return wakes the job: it ends the pause, or skips the next one if the job is running. It never
   *     blocks
   */
  default Runnable pace(String name, Duration first, PacedJob job) {
    RepeatingJob repetition = new RepeatingJob(name, executor(name), job, Duration.ofSeconds(1));
    repetition.runAfter(first);
    return repetition::wake;
  }

  /** Drops the waiting tasks, interrupts the running ones, and waits a few seconds for them. */
  @Override
  void close();
}
