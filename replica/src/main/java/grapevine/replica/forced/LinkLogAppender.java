package grapevine.replica.forced;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;

/**
 * Sends the leader's entries to one follower, one request at a time. This class replaces Apache
 * Ratis's default LogAppender, which has three problems. Ratis's default appender sends snapshots
 * instead of reporting that a follower needs one. Ratis's default appender also treats a heartbeat
 * response as proof that the follower has log entries that were never compared. With Ratis's
 * default appender, a follower learns of a commit only with the next heartbeat, unless the leader
 * writes an entry about it.
 */
final class LinkLogAppender extends LogAppenderBase {
  private static final TimeDuration WARNING_PAUSE = TimeDuration.ONE_MINUTE;

  private Timestamp nextWarning = Timestamp.currentTime();
  private long toldCommit = RaftLog.INVALID_LOG_INDEX;

  /** The last entry of a request that has had no answer. */
  private long unanswered = RaftLog.INVALID_LOG_INDEX;

  /** Where the log here began when {@link #bridge} last had the follower's entries compared. */
  private long comparedStart = RaftLog.INVALID_LOG_INDEX;

  /** The snapshot marker that the follower has reported. */
  private long followerMarker = RaftLog.INVALID_LOG_INDEX;

  LinkLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    super(server, leader, follower);
  }

  @Override
  public long getCallId() {
    return CallId.get();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return CallId.getComparator();
  }

  /**
   * Sends heartbeats twice as often as the library. Otherwise followers may have heard from the
   * leader at very different times. If the leader is then lost, they refuse each other's votes,
   * which costs another election timeout.
   */
  @Override
  public long getHeartbeatWaitTimeMs() {
    long usual = super.getHeartbeatWaitTimeMs();
    long interval = getServer().properties().minRpcTimeoutMs() / 4;
    long sinceAnswer = getFollower().getLastRpcResponseTime().elapsedTimeMs();
    long sinceSent = getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
    return Math.min(usual, Math.max(interval - sinceAnswer, interval / 2 - sinceSent));
  }

  /**
   * Outlasts every failure. The library would start a new appender at once, which knows nothing
   * about the follower, and would log each failure: hundreds a second if the cause lasts.
   */
  @Override
  public void run() throws InterruptedException, InterruptedIOException {
    while (isRunning()) {
      try {
        sendAndWait();
      } catch (RaftLogIOException | RuntimeException e) {
        warn(e);
        getServer().properties().rpcSleepTime().sleep();
      }
    }
  }

  private void sendAndWait()
      throws InterruptedException, InterruptedIOException, RaftLogIOException {
    boolean isReached = true;
    if (isGap()) {
      isReached = bridge();
    } else if (shouldSendAppendEntries() || hasCommitNews()) {
      isReached = append();
    }
    if (!isReached) {
      reportStaging();
      getServer().properties().rpcSleepTime().sleep();
    }
    if (isRunning() && (!isReached || !(hasAppendEntries() || hasCommitNews()))) {
      getEventAwaitForSignal().await(Math.max(1, getHeartbeatWaitTimeMs()), TimeUnit.MILLISECONDS);
    }
    getLeaderState().checkHealth(getFollower());
  }

  private void warn(Exception failure) {
    // The log may be closed under an appender that has been stopped.
    if (isRunning() && nextWarning.elapsedTimeMs() >= 0) {
      nextWarning = Timestamp.currentTime().addTime(WARNING_PAUSE);
      LOG.warn("{} cannot send the forced log, and keeps trying", this, failure);
    }
  }

  /**
   * Whether the follower has all committed entries, but does not know yet that they are committed.
   */
  private boolean hasCommitNews() {
    long committed = getRaftLog().getLastCommittedIndex();
    return committed > toldCommit && getFollower().getNextIndex() > committed;
  }

  /** Whether the log here has deleted entries that the follower lacks, or the one before them. */
  private boolean isGap() {
    long next = getFollower().getNextIndex();
    boolean isGap =
        next < getRaftLog().getNextIndex()
            && (next < getRaftLog().getStartIndex() || !canFollow(next, previous(next)));
    if (!isGap && getLeaderState().isFollowerBootstrapping(getFollower())) {
      // The library considers a new member ready only after an attempt to install a snapshot.
      getFollower().setAttemptedToInstallSnapshot();
    }
    return isGap;
  }

  /** The entry that the follower compares with its own, or null if that is deleted or the first. */
  private TermIndex previous(long next) {
    TermIndex entry = next > 0 ? getRaftLog().getTermIndex(next - 1) : null;
    if (entry != null) {
      return entry;
    }
    SnapshotInfo marker = getServer().getStateMachine().getLatestSnapshot();
    return marker != null && marker.getIndex() == next - 1 ? marker.getTermIndex() : null;
  }

  /** The follower's marker is committed, so entries may follow it without a comparison. */
  private boolean canFollow(long next, TermIndex previous) {
    return previous != null || next == 0 || next - 1 == followerMarker;
  }

  /**
   * @return whether the follower answered
   */
  private boolean append() throws InterruptedIOException, RaftLogIOException {
    // A heartbeat that is due goes first, because a follower that is writing refuses entries.
    AppendEntriesReplyProto reply = send(getHeartbeatWaitTimeMs() <= 0);
    if (reply != null) {
      getFollower().updateLastRpcResponseTime();
      getLeaderState().onAppendEntriesReply(this, reply);
    }
    return reply != null;
  }

  private AppendEntriesReplyProto send(boolean isHeartbeat)
      throws InterruptedIOException, RaftLogIOException {
    long committed = getRaftLog().getLastCommittedIndex();
    AppendEntriesRequestProto request = request(isHeartbeat);
    try {
      int entries = request.getEntriesCount();
      if (entries > 0) {
        unanswered = request.getEntries(entries - 1).getIndex();
      }
      resetHeartbeatTrigger();
      Timestamp sent = Timestamp.currentTime();
      getFollower().updateLastRpcSendTime(entries == 0);
      AppendEntriesReplyProto reply = getServerRpc().appendEntries(request);
      if (entries > 0) {
        unanswered = RaftLog.INVALID_LOG_INDEX;
      }
      getFollower().updateLastRespondedAppendEntriesSendTime(sent);
      getLeaderState().onFollowerCommitIndex(getFollower(), reply.getFollowerCommit());
      take(request, reply, committed);
      return reply;
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      LOG.debug("{}: {}", this, e.toString());
      return null;
    }
  }

  /**
   * The library's own method throws if entries are purged meanwhile, and can then be left with a
   * buffer that fails every later call.
   */
  private AppendEntriesRequestProto request(boolean isHeartbeat) throws RaftLogIOException {
    long next = getFollower().getNextIndex();
    TermIndex previous = previous(next);
    List<LogEntryProto> entries =
        isHeartbeat || !canFollow(next, previous) ? List.of() : entriesFrom(next);
    return getLeaderState()
        .newAppendEntriesRequestProto(getFollower(), entries, previous, CallId.getAndIncrement());
  }

  /**
   * A retry adds no entries. Otherwise a follower whose disk is slower than the wait for an answer
   * would have to sync again for each retry, and never answer in time.
   */
  private List<LogEntryProto> entriesFrom(long next) throws RaftLogIOException {
    long end = unanswered >= next ? unanswered + 1 : getRaftLog().getNextIndex();
    List<LogEntryProto> entries = new ArrayList<>();
    int bytes = 0;
    for (long index = next; index < end; index++) {
      LogEntryProto entry = getRaftLog().get(index);
      if (entry == null) {
        // It was purged just now. The next look finds the gap.
        break;
      }
      bytes += entry.getSerializedSize();
      if (bytes > RatisProperties.APPEND_BYTES_MAX) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  private void take(
      AppendEntriesRequestProto request, AppendEntriesReplyProto reply, long committed) {
    FollowerInfo follower = getFollower();
    int entries = request.getEntriesCount();
    switch (reply.getResult()) {
      case SUCCESS -> {
        // Only compared entries count. After them, the follower may have entries that were never
        // committed.
        long matched =
            entries > 0
                ? request.getEntries(entries - 1).getIndex()
                : request.hasPreviousLog()
                    ? request.getPreviousLog().getIndex()
                    : RaftLog.INVALID_LOG_INDEX;
        follower.updateNextIndex(matched + 1);
        if (matched >= committed) {
          toldCommit = Math.max(toldCommit, committed);
        }
        // A follower answers a heartbeat from memory, so that must never commit anything.
        if (follower.updateMatchIndex(entries > 0 ? matched : Math.min(matched, committed))) {
          getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
      }
      case NOT_LEADER -> onFollowerTerm(reply.getTerm());
      case INCONSISTENCY -> {
        long first = entries > 0 ? request.getEntries(0).getIndex() : RaftLog.INVALID_LOG_INDEX;
        follower.setNextIndex(getNextIndexForInconsistency(first, reply.getNextIndex()));
      }
      default -> LOG.warn("{}: {}", this, reply.getResult());
    }
  }

  /**
   * Asks whether the follower has more entries than the leader knows of. If not, informs the
   * follower that it needs a snapshot.
   *
   * @return whether the gap is smaller now
   */
  private boolean bridge() throws InterruptedIOException, RaftLogIOException {
    FollowerInfo follower = getFollower();
    AppendEntriesReplyProto reply = send(true);
    if (reply == null) {
      return false;
    }
    if (!getLeaderState().isFollowerBootstrapping(follower)) {
      // Not for a new member: if it makes no progress for lack of a snapshot, the library must give
      // up the change. VoterChanges then tries again.
      follower.updateLastRpcResponseTime();
    }
    long start = getRaftLog().getStartIndex();
    long committed = getRaftLog().getLastCommittedIndex();
    if (reply.getNextIndex() > start && comparedStart != start) {
      comparedStart = start;
      // Uncommitted entries are sent again, because only the answer to that proves their sync.
      follower.setNextIndex(Math.min(reply.getNextIndex(), committed + 1));
      return true;
    }
    // Entries that the follower has after the start have failed the comparison. They are left from
    // an old term, and it can drop them only for a snapshot that reaches beyond them.
    TermIndex first =
        getRaftLog().getTermIndex(Math.max(start, Math.min(reply.getNextIndex(), committed)));
    return first != null && tellBehind(first);
  }

  private boolean tellBehind(TermIndex first) throws InterruptedIOException {
    FollowerInfo follower = getFollower();
    InstallSnapshotReplyProto reply;
    try {
      follower.updateLastRpcSendTime(false);
      reply = getServerRpc().installSnapshot(newInstallSnapshotNotificationRequest(first));
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      LOG.debug("{}: {}", this, e.toString());
      return false;
    }
    switch (reply.getResult()) {
      case SNAPSHOT_INSTALLED, ALREADY_INSTALLED -> {
        long index = reply.getSnapshotIndex();
        followerMarker = index;
        follower.setSnapshotIndex(index);
        follower.setAttemptedToInstallSnapshot();
        getLeaderState().onFollowerCommitIndex(follower, index);
        follower.updateNextIndex(index + 1);
        return true;
      }
      case NOT_LEADER -> onFollowerTerm(reply.getTerm());
      default -> LOG.debug("{}: {}", this, reply.getResult());
    }
    return false;
  }

  /**
   * The library checks a new member's progress only when nothing else happens. Under load, a new
   * member that is unreachable or lacks a snapshot would hold up every other change.
   */
  private void reportStaging() {
    if (getLeaderState().isFollowerBootstrapping(getFollower())) {
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }
  }
}
