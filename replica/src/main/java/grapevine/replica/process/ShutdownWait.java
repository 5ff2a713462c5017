package grapevine.replica.process;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for a stopping thread with a timeout, so that a hung disk cannot block the shutdown of the
 * process.
 */
public final class ShutdownWait {
  private static final long WAIT_MILLIS = 10_000;
  private static final Logger LOG = LoggerFactory.getLogger(ShutdownWait.class);

  private ShutdownWait() {}

  public static void await(Thread thread) {
    try {
      thread.join(WAIT_MILLIS);
      if (thread.isAlive()) {
        LOG.warn("{} did not stop within {} ms and was abandoned", thread.getName(), WAIT_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public static void await(ExecutorService executor) {
    try {
      if (!executor.awaitTermination(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
        LOG.warn("a task did not stop within {} ms and was abandoned", WAIT_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
