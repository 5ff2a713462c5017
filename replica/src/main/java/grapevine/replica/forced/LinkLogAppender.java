package grapevine.replica.forced;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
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
  private long toldCommit = RaftLog.INVALID_LOG_INDEX;

  /** The last entry of a request that has had no answer. */
  private long unanswered = RaftLog.INVALID_LOG_INDEX;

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

  @Override
  public void run() throws InterruptedException, IOException {
    while (isRunning()) {
      boolean isReached = true;
      if (isGap()) {
        isReached = bridge();
      } else if (shouldSendAppendEntries() || hasCommitNews()) {
        isReached = append(!hasAppendEntries());
      }
      if (!isReached) {
        reportStaging();
        getServer().properties().rpcSleepTime().sleep();
      }
      if (isRunning() && (!isReached || !(hasAppendEntries() || hasCommitNews()))) {
        getEventAwaitForSignal()
            .await(Math.max(1, getHeartbeatWaitTimeMs()), TimeUnit.MILLISECONDS);
      }
      getLeaderState().checkHealth(getFollower());
    }
  }

  /**
   * Whether the follower has all committed entries, but does not know yet that they are committed.
   */
  private boolean hasCommitNews() {
    long committed = getRaftLog().getLastCommittedIndex();
    return committed > toldCommit && getFollower().getNextIndex() > committed;
  }

  /** Whether the follower lacks entries that the log here has already deleted. */
  private boolean isGap() {
    long next = getFollower().getNextIndex();
    boolean isGap = next < getRaftLog().getNextIndex() && next < getRaftLog().getStartIndex();
    if (!isGap && getLeaderState().isFollowerBootstrapping(getFollower())) {
      // The library considers a new member ready only after an attempt to install a snapshot.
      getFollower().setAttemptedToInstallSnapshot();
    }
    return isGap;
  }

  /**
   * @return whether the follower answered
   */
  private boolean append(boolean isHeartbeat) throws InterruptedIOException {
    AppendEntriesReplyProto reply = send(isHeartbeat);
    if (reply != null) {
      getFollower().updateLastRpcResponseTime();
      getLeaderState().onAppendEntriesReply(this, reply);
    }
    return reply != null;
  }

  private AppendEntriesReplyProto send(boolean isHeartbeat) throws InterruptedIOException {
    try {
      long committed = getRaftLog().getLastCommittedIndex();
      AppendEntriesRequestProto request =
          newAppendEntriesRequest(CallId.getAndIncrement(), isHeartbeat);
      if (request == null) {
        request = newAppendEntriesRequest(CallId.getAndIncrement(), true);
      }
      request = withoutNewerThanUnanswered(request);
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
    } catch (RaftLogIOException e) {
      // The entries were deleted just now. The next look finds the gap.
      return null;
    } catch (IOException e) {
      LOG.debug("{}: {}", this, e.toString());
      return null;
    }
  }

  /**
   * A retry adds no entries. Otherwise a follower whose disk is slower than the wait for an answer
   * would have to sync again for each retry, and never answer in time.
   */
  private AppendEntriesRequestProto withoutNewerThanUnanswered(AppendEntriesRequestProto request) {
    long count =
        request.getEntriesCount() == 0 ? 0 : unanswered - request.getEntries(0).getIndex() + 1;
    return count <= 0 || count >= request.getEntriesCount()
        ? request
        : request.toBuilder()
            .clearEntries()
            .addAllEntries(request.getEntriesList().subList(0, (int) count))
            .build();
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
        if (follower.updateMatchIndex(matched)) {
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
  private boolean bridge() throws InterruptedIOException {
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
    if (reply.getNextIndex() > start && follower.getNextIndex() < start) {
      follower.setNextIndex(Math.min(reply.getNextIndex(), getRaftLog().getNextIndex()));
      return true;
    }
    TermIndex first = getRaftLog().getTermIndex(start);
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
