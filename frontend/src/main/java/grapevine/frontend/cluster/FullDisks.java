package grapevine.frontend.cluster;

import grapevine.protocol.ReplicaStatus;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The replica managers that have just said that their disks are full. Thread-safe. */
@NullMarked
final class FullDisks {
  /** They repeat it five times a second, and say nothing when it ends. */
  private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Map<String, Long> heardNanos = new ConcurrentHashMap<>();

  void heard(String replica, long nowNanos) {
    heardNanos.put(replica, nowNanos);
  }

  /** Whether no replica manager that is in reach can store an order. */
  boolean areAll(ClusterView view, long nowNanos) {
    heardNanos.values().removeIf(nanos -> nowNanos - nanos > EXPIRY_NANOS);
    return view.replicas().stream()
        .filter(replica -> ClusterView.statusOf(replica) != ReplicaStatus.OFFLINE)
        .allMatch(replica -> heardNanos.containsKey(replica.name()));
  }
}
