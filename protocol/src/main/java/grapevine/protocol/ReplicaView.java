package grapevine.protocol;

import java.util.Optional;

/**
 * A front end's latest information about one replica manager. It is only a hint, which may be out
 * of date (R19).
 */
public record ReplicaView(
    String name,
    boolean isUp,
    ReplicaStatus status,
    Optional<ReplicaReport> report,
    long ticksSinceHeard) {}
