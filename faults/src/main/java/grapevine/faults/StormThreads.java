package grapevine.faults;

import grapevine.faults.storm.History;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the people of a storm, each in a thread with their name. A failure becomes a finding. Not
 * thread-safe.
 */
@NullMarked
final class StormThreads {
  private final History history;
  private final List<Thread> threads = new ArrayList<>();

  interface Work {
    void run() throws InterruptedException;
  }

  StormThreads(History history) {
    this.history = history;
  }

  void start(String name, Work work) {
    Thread thread = new Thread(() -> attempt(name, work), name);
    thread.setDaemon(true);
    threads.removeIf(earlier -> !earlier.isAlive());
    threads.add(thread);
    thread.start();
  }

  /** Repeats the work with a pause in between, also after a failure. */
  void repeat(String name, BooleanSupplier goesOn, long pauseMillis, Work work) {
    start(
        name,
        () -> {
          while (goesOn.getAsBoolean()) {
            attempt(name, work);
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
          }
        });
  }

  void join() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private void attempt(String name, Work work) {
    try {
      work.run();
    } catch (InterruptedException | RuntimeException e) {
      history.finding(name + " broke off: " + e);
    }
  }
}
