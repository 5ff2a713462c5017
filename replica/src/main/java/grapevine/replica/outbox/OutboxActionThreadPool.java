package grapevine.replica.outbox;

import grapevine.common.time.HostClock;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformers;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.OutboxInput;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.state.CommittedStateSource;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs each outbox action on its own thread, so that a slow receiver does not delay other actions.
 * The outbox limits the number of concurrent actions. Payments share one connection to the
 * database, and all other actions another, so no customer waits behind a crowd of webhooks.
 */
public final class OutboxActionThreadPool implements AutoCloseable {
  private static final long IDLE_SECONDS = 30;
  private static final long CLOSE_SECONDS_MAX = 2;

  private final ActionPerformers performers;
  private final CommittedStateSource ofPayments;
  private final CommittedStateSource ofOthers;
  private final StaggeredStart starts =
      new StaggeredStart(Runtime.getRuntime().availableProcessors());
  private final HostClock clock;
  private final ExecutorService threads;
  private final Queue<OutboxInput.Performed> performed = new ConcurrentLinkedQueue<>();

  /**
   * @param readers opens one each time; they are closed with this
   */
  public OutboxActionThreadPool(
      String process,
      ActionPerformers performers,
      Supplier<CommittedStateSource> readers,
      HostClock clock) {
    this.performers = performers;
    this.ofPayments = new SynchronizedReader(readers.get());
    this.ofOthers = new SynchronizedReader(readers.get());
    this.clock = clock;
    // Twice the bound, because a thread is still busy for a moment after it has reported.
    int threadsMax = 2 * OutboxSettings.STANDARD.ofKindMax() * Task.Kind.values().length;
    this.threads =
        new ThreadPoolExecutor(
            0,
            threadsMax,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> {
              Thread thread = new Thread(task, process + "-performer");
              thread.setDaemon(true);
              return thread;
            });
  }

  Set<Task.Kind> readyKinds(CommittedStateSource states) {
    return performers.readyKinds(states);
  }

  /**
   * @param whenEnded is called when {@link #poll} has the try
   */
  void begin(Action action, Runnable whenEnded) {
    threads.execute(() -> perform(action, whenEnded));
  }

  /** The next try that has ended; null if there is none. */
  OutboxInput.Performed poll() {
    return performed.poll();
  }

  private void perform(Action action, Runnable whenEnded) {
    // It reports even after an Error. Otherwise the action would keep its place for ever.
    AttemptResult attempt = ActionPerformers.broken(action, clock.millis());
    try {
      attempt =
          action.task().kind() == Task.Kind.PAYMENT
              ? performers.perform(action, ofPayments, clock.millis())
              : starts.run(() -> performers.perform(action, ofOthers, clock.millis()));
    } finally {
      performed.add(new OutboxInput.Performed(clock.millis(), action, attempt));
      whenEnded.run();
    }
  }

  /** What is still running is taken over, as after a crash. */
  @Override
  public void close() {
    threads.shutdownNow();
    try {
      threads.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try (ofPayments) {
      ofOthers.close();
    }
  }

  private record SynchronizedReader(CommittedStateSource reader) implements CommittedStateSource {
    @Override
    public synchronized <T> T newest(Reading<T> reading) {
      return reader.newest(reading);
    }

    @Override
    public synchronized void close() {
      reader.close();
    }
  }
}
