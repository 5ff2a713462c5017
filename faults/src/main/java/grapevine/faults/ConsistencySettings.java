package grapevine.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The load that a consistency check puts on a cluster, and the limits that the cluster must meet.
 *
 * @param frontEnds base URLs that sessions use
 * @param readBack base URLs of the front ends that everything is read back from at the end
 * @param sessions customers' sessions at the same time
 * @param rate operations per second, all sessions together
 * @param names how many names per second two more customers compete for; 0 for none
 * @param patience time limit for one operation with all its retries
 * @param timeout time limit for one attempt
 * @param convergence how long the replica managers may take to become equal
 * @param doDisksFail whether a write that was acknowledged on one disk only may be missing
 * @param history file for every event, one line each
 */
record ConsistencySettings(
    List<String> frontEnds,
    List<String> readBack,
    int sessions,
    int rate,
    int names,
    long seed,
    Duration patience,
    Duration timeout,
    Duration convergence,
    boolean doDisksFail,
    Optional<Path> history) {
  ConsistencySettings {
    frontEnds = List.copyOf(frontEnds);
    readBack = List.copyOf(readBack);
  }
}
