package grapevine.replica.forced;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * A thread group for all threads that Ratis starts, so that they can be stopped when the log
 * closes. Ratis leaks some of its threads if it fails to start. A thread belongs to the group of
 * the thread that starts it, so the first call to Ratis comes from a thread in this group.
 */
final class RatisThreads {
  private final ThreadGroup group;

  RatisThreads(String name) {
    group = new ThreadGroup(name);
  }

  ThreadGroup group() {
    return group;
  }

  /**
   * @throws IOException if the work fails for any reason; the message names the root cause
   */
  <T> T call(Callable<T> work) throws IOException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(group, task, group.getName() + "-start");
    thread.setDaemon(true);
    thread.start();
    try {
      return task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException e) {
      Throwable reason = e;
      while (reason.getCause() != null) {
        reason = reason.getCause();
      }
      throw new IOException(reason.toString(), e);
    }
  }

  /**
   * Ends the thread that writes the log, if it waits for work. The library does not wake it at a
   * close, and would wait up to a second for it. An entry that arrives at the same moment is lost
   * as in a crash, and nobody has been told that it is written.
   */
  void endIdleWriter() {
    named("SegmentedRaftLogWorker")
        .filter(thread -> thread.getState() == Thread.State.TIMED_WAITING)
        .forEach(Thread::interrupt);
  }

  /**
   * Ends the thread that empties the log's cache, and waits for it. Ratis would wait for it while
   * holding a lock that the thread may need (RATIS-2719).
   */
  void endCacheEviction() {
    try {
      for (Thread thread : named("cacheEviction").toList()) {
        thread.interrupt();
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether the thread of an election runs. */
  boolean isElecting() {
    return named("LeaderElection").findAny().isPresent();
  }

  private Stream<Thread> named(String part) {
    Thread[] threads = new Thread[2 * group.activeCount()];
    return Arrays.stream(threads, 0, group.enumerate(threads))
        .filter(thread -> thread.getName().contains(part));
  }

  /** Interrupts all threads that are left. */
  void end() {
    group.interrupt();
  }
}
