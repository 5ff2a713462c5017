package grapevine.replica.forced;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.NullMarked;

/**
 * Notices when the leader's own disk holds up the others. Ratis commits nothing that the leader has
 * not synced, so one slow disk would delay every forced update although a majority is well. Used by
 * one thread.
 */
@NullMarked
final class SlowLeaderCheck {
  /** An update may wait for two syncs, and a front end waits for a second and a half. */
  private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

  private long awaitedIndex = -1;
  private long sinceNanos;

  /** Whether this member leads, and has long failed to sync what a majority without it has. */
  boolean isHoldingUp(RaftServer.Division division, long now) {
    long[] followers = division.getInfo().getFollowerMatchIndices();
    if (followers == null || division.getRaftConf().getCurrentPeers().size() < 3) {
      awaitedIndex = -1;
      return false;
    }
    long synced = division.getRaftLog().getFlushIndex();
    if (synced < awaitedIndex) {
      return now - sinceNanos > PATIENCE_NANOS;
    }
    int majority = (followers.length + 1) / 2 + 1;
    Arrays.sort(followers);
    awaitedIndex = followers.length < majority ? -1 : followers[followers.length - majority];
    sinceNanos = now;
    return false;
  }
}
