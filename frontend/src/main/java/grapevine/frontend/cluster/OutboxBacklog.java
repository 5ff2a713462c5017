package grapevine.frontend.cluster;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The last backlog that a member's outbox has reported. Members say nothing while they keep up, so
 * each report expires; a long one later, because its outbox reports less often. Thread-safe.
 */
@NullMarked
final class OutboxBacklog {
  static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private long nanos;
  private long heardNanos;

  synchronized void heard(int millis, long nowNanos) {
    nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    heardNanos = nowNanos;
  }

  synchronized long nanos(long nowNanos) {
    return nowNanos - heardNanos < EXPIRY_NANOS + nanos / 2 ? nanos : 0;
  }
}
