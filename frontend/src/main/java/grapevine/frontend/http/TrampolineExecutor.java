package grapevine.frontend.http;

import java.util.ArrayDeque;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.TryExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks on a thread pool, but runs a task that was submitted by a running task afterwards on
 * the same thread. Jetty submits a new task after writing each response, and waking a different
 * thread for each would be costly. Tasks must not block.
 */
record TrampolineExecutor(QueuedThreadPool threads) implements TryExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(TrampolineExecutor.class);

  // Null on threads that are not running a task given to begin().
  private static final ThreadLocal<ArrayDeque<Runnable>> FOLLOWING = new ThreadLocal<>();

  /** Runs the task on the pool. Tasks that it submits follow it on the same thread. */
  void begin(Runnable task) {
    threads.execute(() -> runWithFollowing(task));
  }

  @Override
  public void execute(Runnable task) {
    ArrayDeque<Runnable> tasks = FOLLOWING.get();
    if (tasks == null) {
      threads.execute(task);
    } else {
      tasks.add(task);
    }
  }

  @Override
  public boolean tryExecute(Runnable task) {
    return threads.tryExecute(task);
  }

  private void runWithFollowing(Runnable first) {
    ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    FOLLOWING.set(tasks);
    try {
      for (Runnable task = first; task != null; task = tasks.poll()) {
        run(task);
      }
    } finally {
      FOLLOWING.remove();
    }
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("HTTP server task failed", e);
    }
  }
}
