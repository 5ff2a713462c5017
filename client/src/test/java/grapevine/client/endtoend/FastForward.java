package grapevine.client.endtoend;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.ThreadScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** A real scheduler whose clock a test can put forward. Its executors keep their real pace. */
final class FastForward implements Scheduler, HostClock {
  private final Scheduler real;
  private final Supplier<Duration> lead;

  FastForward(String process, Supplier<Duration> lead) {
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
    return real.executor(name);
  }

  @Override
  public void close() {
    real.close();
  }
}
