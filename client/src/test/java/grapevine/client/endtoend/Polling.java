package grapevine.client.endtoend;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for what real sockets, disks and processes do in their own time. */
final class Polling {
  private static final Duration INTERVAL = Duration.ofMillis(40);

  private Polling() {}

  /** Looks at once. By default, Awaitility sleeps before its first look. */
  static ConditionFactory await() {
    return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(INTERVAL);
  }
}
