package grapevine.client.endtoend;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.TestClock;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A real scheduler whose clock a test can advance. Its executors still run in real time. */
final class FastForwardScheduler implements Scheduler {
  /** Shorter pauses of the purge job are its polling interval. */
  private static final Duration PURGE_REST_MIN = Duration.ofMillis(500);

  private final Scheduler real;
  private final TestClock clock;
  private final boolean checksStreams;

  /**
   * @param checksStreams whether streams are checked every ten seconds for changes that nobody
   *     announced
   */
  FastForwardScheduler(String process, TestClock clock, boolean checksStreams) {
    this.checksStreams = checksStreams;
    this.real = TestClock.scheduler(process);
    this.clock = clock;
  }

  @Override
  public HostClock clock() {
    return clock;
  }

  /**
   * After a purge, a replica manager rests ten times as long as it has worked, to leave the disk to
   * customers. Here it rests a tenth of that. An idle purge job still sleeps for hours unless it is
   * woken.
   */
  @Override
  public Runnable pace(String name, Duration first, PacedJob job) {
    return real.pace(name, first, name.equals("purge") ? () -> shortened(job.run()) : job);
  }

  private static Duration shortened(Duration pause) {
    return pause.compareTo(PURGE_REST_MIN) < 0 ? pause : pause.dividedBy(10);
  }

  @Override
  public ScheduledExecutorService executor(String name) {
    return checksStreams || !name.equals("live-streams") ? real.executor(name) : new NoRepeats();
  }

  @Override
  public void close() {
    real.close();
  }

  /** Never runs repeated work. Whoever asked for this executor shuts it down. */
  private static final class NoRepeats extends ScheduledThreadPoolExecutor {
    NoRepeats() {
      super(1, new DiscardPolicy());
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable work, long first, long delay, TimeUnit unit) {
      return schedule(() -> {}, first, unit);
    }
  }
}
