package grapevine.client.endtoend;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.ThreadScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A real scheduler whose clock a test can advance. Its executors still run in real time. */
final class FastForwardScheduler implements Scheduler, HostClock {
  private final Scheduler real;
  private final Supplier<Duration> lead;
  private final boolean checksStreams;

  /**
   * @param checksStreams whether streams are checked every ten seconds for changes that nobody
   *     announced
   */
  FastForwardScheduler(String process, Supplier<Duration> lead, boolean checksStreams) {
    this.checksStreams = checksStreams;
    this.real = new ThreadScheduler(process);
    this.lead = lead;
  }

  @Override
  public HostClock clock() {
    return this;
  }

  @Override
  public Instant instant() {
    return real.clock().instant().plus(lead.get());
  }

  @Override
  public long nanos() {
    return real.clock().nanos() + lead.get().toNanos();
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
