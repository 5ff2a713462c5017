package grapevine.replica.forced;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;

/**
 * The state machine that Apache Ratis applies the forced log to. This state machine forwards every
 * committed command and stores nothing. The Raft snapshot is only a marker (R25) that points to the
 * last command whose result is in the database.
 */
final class RatisStateMachine extends BaseStateMachine {
  /** What the state machine reports to the rest of the log. */
  interface Events {
    void committed(long index, byte[] command);

    /** A proposal of this member or of another one was committed. */
    void seen(ClientId proposer, long number);

    /** There may be a new leader, or the leader may have become ready. */
    void changed();

    void behind(long index);

    void failed(Throwable cause);

    /** As {@link ForcedLog.Listener#stopped}. */
    void stopped(String reason);

    /** The last command is applied, and the library is about to close its files. */
    void closing();
  }

  private record MarkerInfo(TermIndex termIndex) implements SnapshotInfo {
    @Override
    public TermIndex getTermIndex() {
      return termIndex;
    }

    @Override
    public List<FileInfo> getFiles() {
      return List.of();
    }
  }

  private final Path directory;
  private final Path files;
  private final RaftSettings settings;
  private final Events events;
  private final AtomicLong durable;

  /** For each applied term since the marker: its first index and the term. Guarded by itself. */
  private final TreeMap<Long, Long> terms = new TreeMap<>();

  private volatile SnapshotMarker marker;
  private volatile SnapshotRequests snapshots;
  private volatile long lastCommand = RaftLog.INVALID_LOG_INDEX;
  private volatile boolean isMute;

  /**
   * @param appliedIndex up to this index, the database already holds the results of the commands
   */
  RatisStateMachine(Path directory, RaftSettings settings, long appliedIndex, Events events) {
    this.directory = directory;
    this.files = settings.files(directory);
    this.settings = settings;
    this.durable = new AtomicLong(appliedIndex);
    this.events = events;
  }

  /** From any thread. */
  void applied(long index) {
    durable.accumulateAndGet(index, Math::max);
  }

  /** Whether the database holds the results of all commands up to this entry. From any thread. */
  boolean isDurable(long index) {
    TermIndex applied = getLastAppliedTermIndex();
    // Fillers and changes of the voters have no results.
    return applied != null
        && applied.getIndex() >= index
        && durable.get() >= Math.min(index, lastCommand);
  }

  /** Moves the marker to an entry that {@link #isDurable}. From any thread. */
  void mark(TermIndex entry) throws IOException {
    marker.advance(entry);
  }

  /** The index of the last command whose result the database holds. */
  long durableIndex() {
    return durable.get();
  }

  /** Moves the marker to an entry beyond the end of the log. */
  void jump(TermIndex entry) throws IOException {
    marker.jump(entry);
  }

  /** Stops the delivery of commands. */
  void mute() {
    isMute = true;
  }

  /** Call this as soon as the server exists. Peers cannot be answered before. */
  void attach(SnapshotRequests snapshots) {
    this.snapshots = snapshots;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    marker = new SnapshotMarker(directory, files);
    getLifeCycle().startAndTransition(this::goToMarker);
  }

  @Override
  public void reinitialize() {
    goToMarker();
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  private void goToMarker() {
    TermIndex held = marker.held();
    if (held != null) {
      setLastAppliedTermIndex(held);
      ran(held.getTerm(), held.getIndex());
    }
  }

  @Override
  public SnapshotInfo getLatestSnapshot() {
    SnapshotMarker current = marker;
    TermIndex held = current == null ? null : current.held();
    return held == null ? null : new MarkerInfo(held);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    StateMachineLogEntryProto command = entry.getStateMachineLogEntry();
    ran(entry.getTerm(), entry.getIndex());
    try {
      if (!command.getLogData().equals(LogPurge.FILLER)) {
        deliver(entry.getIndex(), command.getLogData());
      }
      events.seen(ClientId.valueOf(command.getClientId()), command.getCallId());
    } catch (RuntimeException e) {
      events.failed(e);
      throw e;
    }
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  private void deliver(long index, ByteString command) {
    lastCommand = index;
    if (index > durable.get() && !isMute) {
      events.committed(index, command.toByteArray());
    }
  }

  /**
   * Ratis has just written the voters into their file, but only logs a failure. The next cut of the
   * log would then delete the only copy.
   */
  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto voters) {
    try {
      if (!RaftMetadata.hasVoters(files, index)) {
        RaftMetadata.writeVoters(
            files,
            LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(voters)
                .build());
      }
    } catch (IOException e) {
      events.failed(e);
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    ran(term, index);
    super.notifyTermIndexUpdated(term, index);
  }

  private void ran(long term, long index) {
    synchronized (terms) {
      Map.Entry<Long, Long> last = terms.lastEntry();
      if (last == null || last.getValue() != term) {
        terms.put(index, term);
      }
    }
  }

  /**
   * The library calls this when enough entries were applied, and repeats it until the marker moves.
   * It deletes the entries up to the marker, which therefore stays behind those that are kept.
   */
  @Override
  public long takeSnapshot() throws IOException {
    long index = Math.min(durable.get(), getLastAppliedTermIndex().getIndex() - settings.kept());
    TermIndex held = marker.held();
    long moved = index - (held == null ? RaftLog.INVALID_LOG_INDEX : held.getIndex());
    if (moved < Math.max(1, settings.markerEvery() / 2)) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    long term;
    synchronized (terms) {
      Map.Entry<Long, Long> run = terms.floorEntry(index);
      term = run.getValue();
      terms.headMap(run.getKey()).clear();
    }
    marker.advance(TermIndex.valueOf(term, index));
    return index;
  }

  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex first) {
    return CompletableFuture.completedFuture(snapshots.skipTo(first) ? first : null);
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    events.changed();
  }

  @Override
  public void notifyLeaderReady() {
    events.changed();
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean isAll) {
    // Either we close the server ourselves, or the library takes this member for removed. It also
    // does that to a new voter that loses the leader before it has the entry that adds it.
    events.stopped("the log does not list this member as a voter");
  }

  @Override
  public void close() {
    events.closing();
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    events.failed(cause);
  }
}
