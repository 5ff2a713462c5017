package grapevine.client.endtoend;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Polls for conditions that depend on real sockets, disks and processes. */
final class Polling {
  /** Only a broken product uses this up. It is no check of speed. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final Duration INTERVAL = Duration.ofMillis(40);

  private Polling() {}

  /** Looks at once. By default, Awaitility sleeps before its first look. */
  static ConditionFactory await() {
    return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(INTERVAL).atMost(PATIENCE);
  }
}
