package grapevine.common.time;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * The clock of tests that need real threads and sockets, and so cannot use {@link VirtualTime}. It
 * runs at the usual speed, but begins at {@link #START} in every JVM, whatever the real time is.
 * All instances show the same time until a test moves one. Thread-safe.
 */
@NullMarked
public final class TestClock implements HostClock {
  /** A Wednesday at noon in London, far from the end of a day and from a change of the clocks. */
  public static final Instant START = Instant.parse("2026-01-07T12:00:00Z");

  private static final long START_NANOS = System.nanoTime();

  private final AtomicLong timeOfDayLeadNanos = new AtomicLong();
  private final AtomicLong leadNanos = new AtomicLong();

  /** The time of every clock that no test has moved. */
  public static Instant now() {
    return START.plusNanos(System.nanoTime() - START_NANOS);
  }

  public static long nowMillis() {
    return now().toEpochMilli();
  }

  public static LocalDate today(ZoneId zone) {
    return LocalDate.ofInstant(now(), zone);
  }

  /** A scheduler with real threads and a test's clock. */
  public static Scheduler scheduler(String process) {
    return new ThreadScheduler(process, new TestClock());
  }

  /** Advances the time of day, and also the clock that measures timeouts. */
  public void skip(Duration time) {
    skipTimeOfDay(time);
    leadNanos.addAndGet(time.toNanos());
  }

  /** Moves only the time of day, so no call times out and no peer seems silent. */
  public void skipTimeOfDay(Duration time) {
    timeOfDayLeadNanos.addAndGet(time.toNanos());
  }

  @Override
  public Instant instant() {
    return now().plusNanos(timeOfDayLeadNanos.get());
  }

  @Override
  public long nanos() {
    return System.nanoTime() + leadNanos.get();
  }
}
