package grapevine.replica.forced;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/**
 * Timeouts and size limits of the forced log, which is the Raft log that orders forced commands.
 *
 * @param group the Raft group id, which is the same at all members of a cluster
 * @param electionMin a voter may stand for election if it has not heard from the leader for this
 *     long
 * @param electionMax a leader steps down if no majority has answered for this long
 * @param firstElection a voter that has just started waits for a leader for one to three times this
 *     long, so that voters that start together do not stand for election together
 * @param grace the majority counts as lost after this long without a leader
 * @param proposalWait a proposal is dropped if there was no leader to hand it to for this long
 * @param proposalRepeat a proposal is handed to the leader again if it is not committed after this
 *     long
 * @param proposalLife a proposal is dropped if it is not committed after this long
 * @param proposalsMax at most this many proposals wait here
 * @param markerEvery after this many entries, old ones may be deleted
 * @param kept this many old entries are kept, for members that were away for a moment
 * @param segmentBytes the size of a file of the log; a larger entry makes its file larger
 */
public record RaftSettings(
    UUID group,
    Duration electionMin,
    Duration electionMax,
    Duration firstElection,
    Duration grace,
    Duration proposalWait,
    Duration proposalRepeat,
    Duration proposalLife,
    int proposalsMax,
    int markerEvery,
    int kept,
    int segmentBytes) {
  /** The largest message that {@link RaftTransport} carries. */
  public static final int MESSAGE_BYTES_MAX = 1 << 20;

  /** The largest command. */
  public static final int COMMAND_BYTES_MAX = 256 << 10;

  public RaftSettings {
    if (electionMin.compareTo(electionMax) >= 0) {
      throw new IllegalArgumentException("electionMin must be less than electionMax");
    }
    if (markerEvery < 1 || kept < 1 || segmentBytes < 1) {
      throw new IllegalArgumentException("markerEvery, kept and segmentBytes must be at least 1");
    }
  }

  /**
   * The usual settings. A stall of up to 0.4 s causes no election.
   *
   * @param cluster any text that is the same at all members
   */
  public static RaftSettings standard(String cluster) {
    return new RaftSettings(
        UUID.nameUUIDFromBytes(("grapevine forced " + cluster).getBytes(StandardCharsets.UTF_8)),
        Duration.ofMillis(400),
        Duration.ofMillis(700),
        Duration.ofMillis(200),
        Duration.ofMillis(1000),
        Duration.ofMillis(1500),
        Duration.ofMillis(500),
        Duration.ofSeconds(5),
        1024,
        10_000,
        5_000,
        MESSAGE_BYTES_MAX);
  }

  /**
   * The same timeouts with a short log. Only whole files are deleted, so they shrink in proportion.
   */
  RaftSettings withLogEntries(int entries) {
    return new RaftSettings(
        group,
        electionMin,
        electionMax,
        firstElection,
        grace,
        proposalWait,
        proposalRepeat,
        proposalLife,
        proposalsMax,
        entries,
        entries / 2,
        Math.toIntExact((long) segmentBytes * entries / markerEvery));
  }

  /** The usual wait for a peer's answer. Heartbeats must go on if an answer is lost. */
  Duration answerWait() {
    return electionMin.dividedBy(2);
  }

  /** Where Ratis keeps the segments, the vote and the voters, below the log's directory. */
  Path files(Path directory) {
    return directory.resolve(group().toString()).resolve("current");
  }
}
