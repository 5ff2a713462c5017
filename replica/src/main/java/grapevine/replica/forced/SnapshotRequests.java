package grapevine.replica.forced;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.NullMarked;

/**
 * Hands a leader's requests for a snapshot to Ratis. Each names the voters, because the entries
 * that the member skips may have changed them. Ratis stores those voters last, and does so even if
 * they are outdated. Only one thread may use this at a time, and no entries may be written
 * meanwhile.
 */
@NullMarked
final class SnapshotRequests {
  private static final long TRUNCATE_SECONDS = 60;

  private final RaftServer.Division division;
  private final Path files;
  private final RatisStateMachine machine;
  private final RatisStateMachine.Events events;

  /** Whether the voters of the current request are already stored. */
  private volatile boolean areVotersStored;

  SnapshotRequests(
      RaftServer.Division division,
      Path files,
      RatisStateMachine machine,
      RatisStateMachine.Events events) {
    this.division = division;
    this.files = files;
    this.machine = machine;
    this.events = events;
  }

  InstallSnapshotReplyProto handle(InstallSnapshotRequestProto request) throws IOException {
    long voters = request.getLastRaftConfigurationLogEntryProto().getIndex();
    boolean isLate = isLate(request.getLeaderTerm(), voters);
    areVotersStored =
        voters == division.getRaftConf().getLogEntryIndex()
            && RaftMetadata.hasVoters(files, voters);
    return division
        .getRaftServer()
        .installSnapshot(
            isLate || areVotersStored
                ? request.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : request);
  }

  /**
   * Ratis calls this during {@link #handle}. The leader's log begins at {@code first}. If the
   * database already holds the results up to there, the log here does not need the older entries.
   *
   * @return whether the log now continues after {@code first}
   */
  boolean skipTo(TermIndex first) {
    if (hasUnwrittenEntries() || !cutBefore(first)) {
      return false;
    }
    if (machine.durableIndex() < first.getIndex()) {
      events.behind(first.getIndex());
      return false;
    }
    // The leader repeats its request, so the first stores the voters and the second skips entries.
    if (!areVotersStored) {
      return false;
    }
    try {
      machine.jump(first);
      return true;
    } catch (IOException e) {
      events.failed(e);
      return false;
    }
  }

  /**
   * A former leader with a slow disk can have some. Skipping entries would drop their writes from
   * the queue, also those that begin or end a file (RATIS-2902).
   */
  private boolean hasUnwrittenEntries() {
    RaftLog log = division.getRaftLog();
    TermIndex last = log.getLastEntryTermIndex();
    return last != null && log.getFlushIndex() < last.getIndex();
  }

  /**
   * As in any Raft follower, an entry that conflicts with the leader's goes, with all after it.
   *
   * @return whether the log now ends before {@code first}
   */
  private boolean cutBefore(TermIndex first) {
    RaftLog log = division.getRaftLog();
    if (log.getNextIndex() <= first.getIndex()) {
      return true;
    }
    TermIndex own = log.getTermIndex(first.getIndex());
    if (own == null || own.equals(first)) {
      return false;
    }
    try {
      log.truncate(first.getIndex()).get(TRUNCATE_SECONDS, TimeUnit.SECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      events.failed(new IOException("cannot drop entries that conflict with " + first, e));
    }
    return false;
  }

  /** Whether that leader has been replaced, or has sent newer voters since. */
  private boolean isLate(long leaderTerm, long votersIndex) {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return leaderTerm < division.getInfo().getCurrentTerm()
        || (last != null
            && last.getTerm() == leaderTerm
            && votersIndex < division.getRaftConf().getLogEntryIndex());
  }
}
