package grapevine.replica;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.TestClock;
import grapevine.common.time.VirtualTime;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The scheduler of a replica manager in which the test steps one job and the time of day.
 * Everything else runs in real time, as its sockets and its disk do.
 */
final class SteppedJob implements Scheduler, HostClock {
  private final String job;
  private final VirtualTime time;
  private final Scheduler stepped;
  private final Scheduler real;

  SteppedJob(String job, VirtualTime time, String process) {
    this.job = job;
    this.time = time;
    this.stepped = time.scheduler();
    this.real = TestClock.scheduler(process);
  }

  @Override
  public HostClock clock() {
    return this;
  }

  @Override
  public Instant instant() {
    return time.instant();
  }

  @Override
  public long nanos() {
    return real.clock().nanos();
  }

  @Override
  public ScheduledExecutorService executor(String name) {
    return (name.equals(job) ? stepped : real).executor(name);
  }

  @Override
  public void close() {
    stepped.close();
    real.close();
  }
}
