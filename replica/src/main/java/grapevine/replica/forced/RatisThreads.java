package grapevine.replica.forced;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A group for all threads that the library starts, so that none outlives a log. If the library
 * cannot start, it forgets some of its threads. A thread belongs to the group of the thread that
 * starts it, so the first call to the library comes from a thread in this group.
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

  /** Interrupts all threads that are left. */
  void end() {
    group.interrupt();
  }
}
