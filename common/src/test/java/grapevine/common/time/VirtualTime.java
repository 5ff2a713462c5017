package grapevine.common.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A clock that only the test moves, and schedulers that follow it. Tasks run on the thread that
 * steps, ordered by their time and then by their submission. Any thread may read the clock and
 * submit tasks; one thread steps. What a task of {@code execute} throws fails the step.
 */
public final class VirtualTime implements HostClock {
  /** More tasks than this at one instant are taken for an endless loop. */
  private static final int TASKS_AT_ONCE_MAX = 1_000_000;

  private final PriorityQueue<Task<?>> tasks =
      new PriorityQueue<>(
          // Lincheck cannot look into the lambdas of Comparator.comparing.
          (one, other) ->
              one.dueNanos == other.dueNanos
                  ? Long.compare(one.sequence, other.sequence)
                  : Long.compare(one.dueNanos, other.dueNanos));
  private long submitted;
  private Instant origin;
  // Not 0, which code could mistake for "never".
  private volatile long nanos = TimeUnit.DAYS.toNanos(1);

  public VirtualTime(Instant start) {
    setInstant(start);
  }

  /** Begins on a Wednesday at noon, UTC. */
  public VirtualTime() {
    this(Instant.parse("2026-01-07T12:00:00Z"));
  }

  @Override
  public synchronized Instant instant() {
    return origin.plusNanos(nanos);
  }

  @Override
  public long nanos() {
    return nanos;
  }

  /** Sets the time of day, as an operator would. No time passes, so no task becomes due. */
  public synchronized void setInstant(Instant now) {
    origin = now.minusNanos(nanos);
  }

  /** Makes the scheduler of one process. Closing it leaves the other processes' tasks alone. */
  public Scheduler scheduler() {
    return new VirtualScheduler();
  }

  /** Runs the tasks that are due now, and those that they submit for now. */
  public void runDue() {
    advance(Duration.ZERO);
  }

  /** Lets time pass, and runs each task at its time. */
  public void advance(Duration duration) {
    run(() -> false, duration);
  }

  /** Lets time pass until the condition holds. Fails if it does not hold within {@code max}. */
  public void advanceUntil(BooleanSupplier condition, Duration max) {
    if (!run(condition, max)) {
      throw new AssertionError("the condition does not hold after " + max + " of virtual time");
    }
  }

  /** Lets time pass as for a paused process: the tasks that were missed run at the end, late. */
  public void jump(Duration duration) {
    synchronized (this) {
      nanos += duration.toNanos();
    }
    runDue();
  }

  private boolean run(BooleanSupplier condition, Duration max) {
    long endNanos = nanos + max.toNanos();
    int atOnce = 0;
    while (!condition.getAsBoolean()) {
      long beforeNanos = nanos;
      Task<?> task = next(endNanos);
      if (task == null) {
        return condition.getAsBoolean();
      }
      atOnce = nanos == beforeNanos ? atOnce + 1 : 0;
      if (atOnce > TASKS_AT_ONCE_MAX) {
        throw new AssertionError("the tasks of " + task.executor.name + " let no time pass");
      }
      task.run();
    }
    return true;
  }

  private synchronized Task<?> next(long endNanos) {
    Task<?> task = tasks.isEmpty() || tasks.peek().dueNanos > endNanos ? null : tasks.poll();
    nanos = Math.max(nanos, task == null ? endNanos : task.dueNanos);
    return task;
  }

  private synchronized <V> Task<V> enqueue(Task<V> task, long dueNanos) {
    if (!task.executor.isShutdown) {
      task.dueNanos = dueNanos;
      task.sequence = submitted++;
      tasks.add(task);
    }
    return task;
  }

  private final class VirtualScheduler implements Scheduler {
    private final List<VirtualExecutor> executors = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    @Override
    public HostClock clock() {
      return VirtualTime.this;
    }

    @Override
    public ScheduledExecutorService executor(String name) {
      VirtualExecutor executor = new VirtualExecutor(name);
      executors.add(executor);
      if (isClosed) {
        executor.shutdown();
      }
      return executor;
    }

    @Override
    public void close() {
      isClosed = true;
      executors.forEach(VirtualExecutor::shutdownNow);
    }
  }

  private final class VirtualExecutor extends AbstractExecutorService
      implements ScheduledExecutorService {
    private final String name;
    private volatile boolean isShutdown;

    VirtualExecutor(String name) {
      this.name = name;
    }

    @Override
    public void execute(Runnable work) {
      var unused =
          enqueue(
              new Task<>(this, Executors.callable(work), 0, false) {
                @Override
                protected void setException(Throwable thrown) {
                  throw new AssertionError("a task of " + name + " has failed", thrown);
                }
              },
              nanos);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
      return schedule(Executors.callable(work), delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> work, long delay, TimeUnit unit) {
      return enqueue(new Task<>(this, work, 0, false), after(delay, unit));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
        Runnable work, long first, long period, TimeUnit unit) {
      var task = new Task<>(this, Executors.callable(work), unit.toNanos(period), true);
      return enqueue(task, after(first, unit));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable work, long first, long pause, TimeUnit unit) {
      var task = new Task<>(this, Executors.callable(work), unit.toNanos(pause), false);
      return enqueue(task, after(first, unit));
    }

    @Override
    public void shutdown() {
      synchronized (VirtualTime.this) {
        isShutdown = true;
        tasks.removeIf(
            task -> task.executor == this && (task.periodNanos > 0 || task.dueNanos > nanos));
      }
    }

    @Override
    public List<Runnable> shutdownNow() {
      synchronized (VirtualTime.this) {
        isShutdown = true;
        List<Runnable> dropped = new ArrayList<>();
        tasks.removeIf(task -> task.executor == this && dropped.add(task));
        return dropped;
      }
    }

    @Override
    public boolean isShutdown() {
      return isShutdown;
    }

    @Override
    public boolean isTerminated() {
      synchronized (VirtualTime.this) {
        return isShutdown && tasks.stream().noneMatch(task -> task.executor == this);
      }
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return isTerminated();
    }

    private long after(long delay, TimeUnit unit) {
      return nanos + Math.max(0, unit.toNanos(delay));
    }
  }

  private class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    final VirtualExecutor executor;
    final long periodNanos;
    final boolean isFixedRate;
    long dueNanos;
    long sequence;

    Task(VirtualExecutor executor, Callable<V> work, long periodNanos, boolean isFixedRate) {
      super(work);
      this.executor = executor;
      this.periodNanos = periodNanos;
      this.isFixedRate = isFixedRate;
    }

    @Override
    public void run() {
      if (periodNanos == 0) {
        super.run();
      } else if (runAndReset()) {
        var unused = enqueue(this, (isFixedRate ? dueNanos : nanos) + periodNanos);
      }
    }

    /** The future would hide a failed assertion from the test. */
    @Override
    protected void setException(Throwable thrown) {
      super.setException(thrown);
      if (thrown instanceof Error error) {
        throw error;
      }
    }

    /** Never interrupts: the thread is the test's. */
    @Override
    public boolean cancel(boolean mayInterrupt) {
      return super.cancel(false);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(Duration.ofNanos(dueNanos - nanos));
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
