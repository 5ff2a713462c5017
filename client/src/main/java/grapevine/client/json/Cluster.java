package grapevine.client.json;

import java.util.List;
import java.util.Map;

/**
 * The cluster as a front end sees it. A numeric field is null until the process has reported its
 * value.
 */
public record Cluster(
    boolean converged, int level, List<FrontEnd> frontEnds, List<Replica> replicaManagers) {
  /** A real shop tells the public only the names, the statuses and the front ends' addresses. */
  public boolean hasDetails() {
    return replicaManagers.isEmpty()
        || replicaManagers.stream().anyMatch(replica -> !replica.url().isEmpty());
  }

  public record FrontEnd(
      String name, String url, String release, Integer level, Map<String, Long> timestamp) {}

  public record Replica(
      String name,
      String url,
      String status,
      String release,
      Integer level,
      Map<String, Long> valueTimestamp,
      Map<String, Long> replicaTimestamp,
      Long logLength,
      long heldUpdates,
      long heldQueries,
      Long lastHeardMillis,
      String stateDigest) {}
}
