package grapevine.replica.forced;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link ForcedLog} with Apache Ratis. One maintenance thread, the keeper, sends
 * proposals to the Raft leader and monitors the leader and the voters. A few more threads handle
 * messages from peers.
 *
 * <p>A member whose log has lost an acknowledged entry must never vote again, because its
 * acknowledgement may have committed that entry (ADR 11).
 */
public final class RatisForcedLog implements ForcedLog {
  private static final Logger LOG = LoggerFactory.getLogger(RatisForcedLog.class);
  private static final long LOOK_MILLIS = 100;
  private static final long IDLE_LOOK_MILLIS = 500;
  private static final long ALONE_LOOK_MILLIS = 5_000;
  private static final long SILENT_CLOSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long CLOSING_MAX_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final int STUCK_LOOKS_MAX = 20;
  private static final long BEHIND_NANOS = 1_000_000_000L;

  private final MemberId me;
  private final ClientId proposer = ClientId.valueOf(UUID.randomUUID());
  private final RaftGroupId group;
  private final Path files;
  private final RaftTransport transport;
  private final Listener listener;
  private final Proposals proposals;
  private final RpcClient rpcClient;
  private final RatisStateMachine machine;
  private final MajorityMonitor watch;
  private final RpcDispatcher dispatcher;
  private final StartingVoter startingVoter;
  private final RatisThreads threads;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final VoterChanges voters;
  private final LogPurge purge;
  private final Thread keeper;
  private final SlowLeaderCheck slowLeader = new SlowLeaderCheck();
  private final Semaphore news = new Semaphore(0);
  private volatile boolean isClosed;
  private volatile MemberId leader;
  private long aliveNanos = System.nanoTime();
  private long unclosedNanos = aliveNanos;
  private int stuckLooks;
  private volatile boolean isFailed;
  private final MachineEvents machineEvents = new MachineEvents();

  private RatisForcedLog(
      Path directory,
      MemberId me,
      List<MemberId> initialVoters,
      long appliedIndex,
      RaftTransport transport,
      Listener listener,
      RaftSettings settings,
      RatisThreads threads)
      throws IOException {
    this.me = me;
    this.threads = threads;
    this.transport = transport;
    this.listener = listener;
    group = RaftGroupId.valueOf(settings.group());
    proposals = new Proposals(proposer, settings);
    files = settings.files(directory);
    rpcClient = new RpcClient(transport, settings, files);
    machine = new RatisStateMachine(directory, settings, appliedIndex, machineEvents);
    watch = new MajorityMonitor(settings.grace(), this::tellMajority);
    Parameters parameters = new Parameters();
    parameters.put(LinkRpcType.RPC_CLIENT, rpcClient, RpcClient.class);
    server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerIds.id(me))
            .setGroup(RaftGroup.valueOf(group, RaftPeerIds.of(initialVoters)))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStateMachine(machine)
            .setProperties(RatisProperties.of(settings, directory))
            .setParameters(parameters)
            .setThreadGroup(threads.group())
            .build();
    try {
      division = server.getDivision(group);
      SnapshotRequests snapshots = new SnapshotRequests(division, files, machine, machineEvents);
      machine.attach(snapshots);
      dispatcher =
          new RpcDispatcher(
              me,
              division,
              settings.electionMax(),
              snapshots,
              rpcClient,
              transport,
              proposals,
              watch,
              this::wake);
      startingVoter = new StartingVoter(division, rpcClient, transport);
      voters = new VoterChanges(server, division, proposer, settings.electionMin());
      purge = new LogPurge(files, division, machine, voters, this::fill);
      server.start();
      rpcClient.keepVote();
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
    keeper = new Thread(this::keep, me.name() + "-forced");
    keeper.setDaemon(true);
  }

  /**
   * Recovers the log from the directory. The listener must be ready: if the directory already holds
   * a log, commands may be delivered before this method returns.
   *
   * @param directory used by this log only; created if it is missing
   * @param initialVoters the founders of the log; each founder passes the same list
   * @param isFounding whether this member is one of them; otherwise it waits to be made a voter
   * @param appliedIndex up to this index, the database holds the results of the commands; -1 for
   *     none
   * @throws IOException the directory cannot be read or written, belongs to another member, or has
   *     lost the log behind a founder's database
   */
  public static RatisForcedLog open(
      Path directory,
      MemberId me,
      List<MemberId> initialVoters,
      boolean isFounding,
      long appliedIndex,
      RaftTransport transport,
      Listener listener,
      RaftSettings settings)
      throws IOException {
    if (isFounding && !initialVoters.contains(me)) {
      throw new IllegalArgumentException(me + " is not a founding member of the forced log");
    }
    boolean isLogNeeded = isFounding && appliedIndex >= 0;
    LogOwnerFile.take(directory, me, isLogNeeded);
    mend(directory, settings, appliedIndex, isLogNeeded);
    List<MemberId> founders = isFounding ? initialVoters : List.of();
    RatisThreads threads = new RatisThreads(me.name() + "-forced");
    try {
      RatisForcedLog log =
          threads.call(
              () ->
                  new RatisForcedLog(
                      directory,
                      me,
                      founders,
                      appliedIndex,
                      transport,
                      listener,
                      settings,
                      threads));
      log.keeper.start();
      return log;
    } catch (IOException e) {
      threads.end();
      throw new IOException(
          "cannot open the forced log in " + directory + ": " + e.getMessage(), e);
    }
  }

  private static void mend(
      Path directory, RaftSettings settings, long appliedIndex, boolean isNeeded)
      throws IOException {
    try {
      LogRepair.mend(directory, settings.files(directory), appliedIndex, isNeeded);
    } catch (DamagedLogException e) {
      throw new DamagedLogException(
          "cannot open the forced log in " + directory + ": " + e.getMessage(), e);
    }
  }

  @Override
  public boolean propose(byte[] command) {
    return propose(proposals.nextKey(), command);
  }

  @Override
  public boolean proposeOnce(byte[] command) {
    return propose(Proposals.Key.of(command), command);
  }

  private boolean propose(Proposals.Key key, byte[] command) {
    if (command.length > RaftSettings.COMMAND_BYTES_MAX) {
      throw new IllegalArgumentException("the command is too large: " + command.length + " bytes");
    }
    if (isClosed
        || isFailed
        || !proposals.add(key, ByteString.copyFrom(command), System.nanoTime())) {
      return false;
    }
    wake();
    return true;
  }

  @Override
  public void applied(long index) {
    machine.applied(index);
  }

  @Override
  public boolean forget(long index) throws IOException {
    return !isClosed && !isFailed && purge.forget(index);
  }

  /** One at a time, so that fillers never take the room of real proposals. */
  private void fill() {
    if (!proposals.isWaiting(LogPurge.FILLER)
        && proposals.add(proposals.nextKey(), LogPurge.FILLER, System.nanoTime())) {
      wake();
    }
  }

  @Override
  public void voters(List<MemberId> wanted) {
    voters.want(wanted);
    wake();
  }

  @Override
  public boolean isRemovalConfirmedBy(MemberId other) {
    return RemovalCheck.isConfirmed(rpcClient, group, me, other);
  }

  @Override
  public void received(MemberId from, byte[] message) {
    if (isClosed) {
      return;
    }
    if (startingVoter.take(from, message)) {
      wake();
    } else {
      dispatcher.received(from, message);
    }
  }

  /** For tests and figures. */
  boolean isLeading() {
    return !isClosed && division.getInfo().isLeaderReady();
  }

  /**
   * For tests. The library does not count the vote of a member with an empty log, unless the
   * candidate has committed nothing either. So a new group outlives its leader only when all have
   * begun.
   */
  public boolean hasBegun() {
    return division.getRaftLog().getLastCommittedIndex() >= 0;
  }

  /** For tests: whether this member votes, and no change of the voters is half done. */
  public boolean isVoter() {
    return currentVoters().contains(me) && division.getRaftConf().getPreviousPeers().isEmpty();
  }

  /** The current voters, as far as this member knows. */
  List<MemberId> currentVoters() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(peer -> RaftPeerIds.member(peer.getId()))
        .toList();
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    machine.mute();
    wake();
    rpcClient.close();
    dispatcher.close();
    try {
      keeper.join();
      server.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      LOG.warn("{}: error while closing the forced log: {}", me, e.toString());
    }
    threads.end();
  }

  @Override
  public Optional<MemberId> leader() {
    return Optional.ofNullable(leader);
  }

  private void wake() {
    news.release();
  }

  private void keep() {
    while (!isClosed) {
      try {
        awaitNews();
        long now = System.nanoTime();
        checkAlive(now);
        checkElection();
        answerVotes();
        handOn(now);
        RaftPeerId led = division.getInfo().getLeaderId();
        leader = led == null ? null : RaftPeerIds.member(led);
        if (!watch.look(division, now) || slowLeader.isHoldingUp(division, now)) {
          voters.stepDown();
        }
        voters.look();
      } catch (InterruptedException e) {
        return;
      } catch (IOException | RuntimeException e) {
        // The next look tries again.
        LOG.debug("{}: {}", me, e.toString());
      }
    }
  }

  private void awaitNews() throws InterruptedException {
    boolean isIdle = proposals.size() == 0 && watch.isMajorityThere() && voters.isSettled();
    long idleMillis = MajorityMonitor.isOnlyVoter(division) ? ALONE_LOOK_MILLIS : IDLE_LOOK_MILLIS;
    if (news.tryAcquire(isIdle ? idleMillis : LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
      news.drainPermits();
    }
  }

  private void handOn(long now) throws IOException {
    RaftPeerId leader = division.getInfo().getLeaderId();
    boolean isMe = division.getInfo().isLeaderReady();
    boolean isKnown = isMe || (leader != null && !leader.equals(division.getId()));
    long number = isKnown ? division.getInfo().getCurrentTerm() + 1 : 0;
    for (Proposals.DueProposal due : proposals.due(number, isMe, now)) {
      if (isMe) {
        submit(due);
      } else {
        transport.send(RaftPeerIds.member(leader), Proposals.encode(due));
      }
    }
  }

  private void submit(Proposals.DueProposal due) throws IOException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(due.key().proposer())
            .setServerId(division.getId())
            .setGroupId(group)
            .setCallId(due.key().number())
            .setMessage(Message.valueOf(due.command()))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    CompletableFuture<?> unused =
        server
            .submitClientRequestAsync(request)
            .whenComplete(
                (reply, failure) -> {
                  if (failure != null || !reply.isSuccess()) {
                    proposals.refused(due.key());
                  } else {
                    proposals.done(due.key());
                  }
                });
  }

  private void tellMajority(boolean isThere) {
    if (!isClosed) {
      listener.majority(isThere);
    }
  }

  /**
   * The library closes itself after some failures without reporting them. It also closes itself
   * when it takes this member for removed. It does report that, but only after it has closed.
   */
  private void checkAlive(long now) {
    if (division.getInfo().isAlive()) {
      aliveNanos = now;
    }
    if (division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED) {
      unclosedNanos = now;
    }
    if (now - unclosedNanos > SILENT_CLOSE_NANOS || now - aliveNanos > CLOSING_MAX_NANOS) {
      machineEvents.failed(
          new IOException("Apache Ratis has closed the forced log; see its log messages"));
    }
  }

  /**
   * If a candidate cannot store its vote, as on a full disk, the library ends the election's
   * thread. The member would stay a candidate for good, and never ask for a vote again.
   */
  private void checkElection() throws IOException {
    if (!watch.isMajorityThere() && RaftMetadata.isVoteEmptied(files)) {
      machineEvents.stopped("its vote could not be stored");
    }
    boolean isStuck = division.getInfo().isCandidate() && !threads.isElecting();
    // Looks are counted instead of time, because one look after a stall can fall between two roles.
    stuckLooks = isStuck ? stuckLooks + 1 : 0;
    if (stuckLooks == STUCK_LOOKS_MAX) {
      machineEvents.stopped("its election has failed");
    }
  }

  private void answerVotes() {
    try {
      startingVoter.answer();
    } catch (InvalidProtocolBufferException e) {
      LOG.warn("{}: dropped an invalid request for a vote: {}", me, e.getMessage());
    } catch (IOException | RuntimeException e) {
      machineEvents.failed(e);
    }
  }

  private final class MachineEvents implements RatisStateMachine.Events {
    private final AtomicLong toldBehind = new AtomicLong(System.nanoTime() - BEHIND_NANOS);
    private final AtomicBoolean isTold = new AtomicBoolean();

    @Override
    public void committed(long index, byte[] command) {
      listener.committed(index, command);
    }

    @Override
    public void seen(ClientId who, long number) {
      proposals.done(new Proposals.Key(who, number));
    }

    @Override
    public void changed() {
      wake();
    }

    @Override
    public void behind(long index) {
      long now = System.nanoTime();
      long told = toldBehind.get();
      if (!isClosed && now - told >= BEHIND_NANOS && toldBehind.compareAndSet(told, now)) {
        listener.behind(index);
      }
    }

    @Override
    public void failed(Throwable cause) {
      endOnce(() -> listener.failed(cause));
    }

    @Override
    public void stopped(String reason) {
      endOnce(() -> listener.stopped(reason));
    }

    @Override
    public void closing() {
      threads.endCacheEviction();
      if (isClosed) {
        threads.endIdleWriter();
      }
    }

    private void endOnce(Runnable report) {
      if (!isClosed && isTold.compareAndSet(false, true)) {
        isFailed = true;
        report.run();
      }
    }
  }
}
