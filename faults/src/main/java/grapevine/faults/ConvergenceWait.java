package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Waits until every front end reports that all replica managers have the same state and no
 * held-back work.
 */
record ConvergenceWait(FrontEndCalls calls, ConsistencySettings settings) {
  private static final String FORCED = "F";
  private static final long LOOK_EVERY_MILLIS = 100;

  /** Returns how many milliseconds it took; empty after the time limit. */
  Optional<Long> await() throws InterruptedException {
    return await(answer -> {});
  }

  /**
   * @param onAnswer gets every description of the cluster that a front end has sent
   */
  Optional<Long> await(Consumer<JsonNode> onAnswer) throws InterruptedException {
    long began = System.nanoTime();
    while (!isConvergedEverywhere(onAnswer)) {
      if (System.nanoTime() - began > settings.convergence().toNanos()) {
        return Optional.empty();
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
    }
    return Optional.of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
  }

  private boolean isConvergedEverywhere(Consumer<JsonNode> onAnswer) throws InterruptedException {
    for (String frontEnd : settings.frontEnds()) {
      AttemptOutcome cluster = calls.readCluster(frontEnd);
      onAnswer.accept(cluster.body());
      if (!isConverged(cluster)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isConverged(AttemptOutcome cluster) {
    TreeSet<String> states = new TreeSet<>();
    TreeSet<String> records = new TreeSet<>();
    for (JsonNode replica : cluster.body().path("replicaManagers")) {
      boolean isHeard = replica.path("stateDigest").isTextual();
      boolean isWaiting =
          replica.path("heldUpdates").asLong() + replica.path("heldQueries").asLong() > 0;
      if (!isHeard || isWaiting || replica.path("status").asText().equals("OFFLINE")) {
        return false;
      }
      states.add(replica.path("stateDigest") + " " + replica.path("valueTimestamp"));
      records.add(withoutForced(replica.path("valueTimestamp")));
      records.add(withoutForced(replica.path("replicaTimestamp")));
    }
    // Only one timestamp is left, so every logged record is executed everywhere.
    return cluster.isDone() && states.size() == 1 && records.size() == 1;
  }

  /** Removes the count of forced updates, which are not records of a replica manager's log. */
  private static String withoutForced(JsonNode timestamp) {
    return timestamp.isObject()
        ? ((ObjectNode) timestamp).deepCopy().without(FORCED).toString()
        : timestamp.toString();
  }
}
