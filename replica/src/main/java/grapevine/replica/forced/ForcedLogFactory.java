package grapevine.replica.forced;

import grapevine.common.security.ClusterKey;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Opens the forced log (the Raft log) in a directory of its own. Tests use an in-memory log
 * instead.
 */
@FunctionalInterface
public interface ForcedLogFactory {
  /**
   * @param founders the members that begin the log together, each with the same list; empty for a
   *     member that is added later
   * @param appliedIndex up to this index, the database holds the results of the commands; -1 for
   *     none
   */
  ForcedLog open(
      Path directory,
      MemberId me,
      List<MemberId> founders,
      long appliedIndex,
      RaftTransport transport,
      ForcedLog.Listener listener)
      throws IOException;

  /** Opens real logs with Ratis. Members of another cluster cannot take part by mistake. */
  static ForcedLogFactory ratis(ClusterKey key) {
    RaftSettings usual = RaftSettings.standard(key.clusterId());
    // For fault tests of real processes, which would take hours to reach a purge of the usual log.
    Integer entries = Integer.getInteger("grapevine.test.raftLogEntries");
    RaftSettings settings = entries == null ? usual : usual.withLogEntries(entries);
    return (directory, me, founders, appliedIndex, transport, listener) ->
        RatisForcedLog.open(
            directory,
            me,
            founders,
            !founders.isEmpty(),
            appliedIndex,
            transport,
            listener,
            settings);
  }
}
