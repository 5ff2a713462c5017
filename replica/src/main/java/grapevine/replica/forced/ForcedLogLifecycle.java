package grapevine.replica.forced;

import grapevine.common.HostPort;
import grapevine.common.codec.MalformedMessageException;
import grapevine.common.codec.WireCodec;
import grapevine.common.link.LinkMessage;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.database.DiskFullCheck;
import grapevine.protocol.ForcedCommand;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaManagerInput;
import grapevine.protocol.ReplicaStateReport;
import grapevine.replica.input.DiskSpaceMonitor;
import grapevine.replica.input.InputQueue;
import grapevine.replica.link.PeerLinks;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaFailure;
import grapevine.replica.process.ShutdownWait;
import grapevine.replica.status.ReplicaMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes this process's forced log (the Raft log). The Raft log opens in the background
 * as soon as this member may take part: a founder when it has met all other founders, any other
 * member when the member list includes it. Until the Raft log is open, proposals are dropped and
 * the replica manager assumes that there is no majority. Thread-safe. Methods that the event loop
 * calls never block.
 */
public final class ForcedLogLifecycle implements ForcedLog.Listener, AutoCloseable {
  private static final String DIRECTORY = "forced";
  private static final Duration LOOK = Duration.ofMillis(500);

  /** Free space for a new log file and the small files beside it. */
  private static final int ROOM_BYTES = 2 << 20;

  /** If there is a leader, this member hears from it within this time. */
  private static final Duration LED_MAX = Duration.ofSeconds(2);

  /** A removed member learns of its removal within this time, unless it is cut off. */
  private static final Duration OUT_MAX = Duration.ofSeconds(4);

  private static final Duration ASK_AGAIN = Duration.ofMillis(100);
  private static final Logger LOG = LoggerFactory.getLogger(ForcedLogLifecycle.class);

  private final Path directory;
  private final ForcedLogFactory factory;
  private final MemberId me;
  private final PeerLinks peers;
  private final InputQueue queue;
  private final ReplicaMetrics metrics;
  private final DiskSpaceMonitor space;
  private final HostClock clock;
  private final ScheduledExecutorService opener;
  private final Consumer<ReplicaFailure> onFailure;
  private volatile ForcedLog log;
  private volatile boolean isMajorityThere;
  private boolean wasMajorityThere;
  private volatile boolean isFailed;
  private volatile List<MemberId> founders = List.of();
  private List<MemberId> voters = List.of();
  private boolean isOpeningBegun;
  private long applied;
  private boolean isWaitingForRoom;
  private boolean isClosed;

  /**
   * @param data this replica manager's directory
   * @param space distinguishes a full disk from a failing one
   * @param onFailure called once, on any thread, when the process cannot go on
   */
  public ForcedLogLifecycle(
      Path data,
      ForcedLogFactory factory,
      MemberId me,
      PeerLinks peers,
      InputQueue queue,
      ReplicaMetrics metrics,
      DiskSpaceMonitor space,
      Scheduler scheduler,
      Consumer<ReplicaFailure> onFailure) {
    this.clock = scheduler.clock();
    this.opener = scheduler.executor("forced-open");
    this.directory = data.resolve(DIRECTORY);
    this.factory = factory;
    this.me = me;
    this.peers = peers;
    this.queue = queue;
    this.metrics = metrics;
    this.space = space;
    this.onFailure = onFailure;
  }

  /**
   * Takes in the core's current state. Opens the log when this member may take part, then passes on
   * the voters and the index that the database holds.
   *
   * @param knowsAllFounders whether this member has met all founders
   * @param forcedIndex the index of the last forced command executed and committed here
   */
  public synchronized void follow(
      ReplicaStateReport report, boolean knowsAllFounders, long forcedIndex) {
    List<MemberId> in =
        report.members().stream().filter(Member::isIn).map(Member::id).sorted().toList();
    boolean isOther = !in.equals(voters);
    voters = in;
    if (log != null) {
      if (isOther) {
        log.voters(in);
      }
      if (forcedIndex > applied) {
        log.applied(forcedIndex);
      }
    } else if (!isOpeningBegun && !isClosed && mayOpen(report, knowsAllFounders)) {
      List<MemberId> founders = isFounder(report) ? foundersOf(report) : List.of();
      applied = forcedIndex;
      isOpeningBegun = true;
      opener.execute(() -> open(founders));
    }
    applied = Math.max(applied, forcedIndex);
  }

  // A member killed during its own removal must still agree to the removal.
  private boolean mayOpen(ReplicaStateReport report, boolean knowsAllFounders) {
    return voters.contains(me)
        ? knowsAllFounders || !isFounder(report)
        : isMeOut() && Files.exists(directory);
  }

  // Founders are the members whose state was never changed by a command.
  private static List<MemberId> foundersOf(ReplicaStateReport report) {
    return report.members().stream()
        .filter(member -> member.since() == 0)
        .map(Member::id)
        .sorted()
        .toList();
  }

  private static boolean isFounder(ReplicaStateReport report) {
    return foundersOf(report).contains(report.member());
  }

  private void open(List<MemberId> founders) {
    this.founders = founders;
    long appliedIndex;
    synchronized (this) {
      appliedIndex = applied;
    }
    if (!founders.isEmpty() && appliedIndex > 0 && !Files.exists(directory)) {
      failUnlessOut(
          new ReplicaFailure(
              ExitCode.WRONG_DISK,
              directory + " is missing: without it this member might vote twice. " + renewal(),
              null));
      return;
    }
    try {
      ForcedLog opened =
          factory.open(
              directory, me, founders, appliedIndex == 0 ? -1 : appliedIndex, this::send, this);
      synchronized (this) {
        if (isClosed) {
          opened.close();
          return;
        }
        log = opened;
        opened.voters(voters);
        if (applied > appliedIndex) {
          opened.applied(applied);
        }
      }
      LOG.info("{} takes part in the forced sequence", me);
    } catch (DamagedLogException e) {
      failUnlessOut(
          new ReplicaFailure(ExitCode.FORCED_LOG_DAMAGED, e.getMessage() + ". " + renewal(), null));
    } catch (IOException | RuntimeException e) {
      failed(e);
    }
  }

  /** Instructions for bringing back a member that must not vote any more. */
  private String renewal() {
    String other =
        peers.targets().values().stream().findFirst().map(HostPort::toString).orElse("HOST:PORT");
    return "Retire this member, then start it as usual; it rejoins as a new member and "
        + "keeps its data: ./grapevine cluster retire "
        + me.name()
        + " --url http://"
        + other
        + " --cluster-key FILE";
  }

  private void send(MemberId to, byte[] message) {
    peers.send(to.name(), List.of(new LinkMessage.Consensus(me, to, Payload.of(message))));
  }

  /** May be lost, for example without a leader. The front end or the core then tries again. */
  public void propose(ForcedCommand command) {
    ForcedLog current = log;
    if (current == null) {
      return;
    }
    byte[] bytes = WireCodec.encode(command);
    // A front end sends each forced update to two members. A change of the members can come too
    // early to have an effect, so its repetition must be committed again.
    if (command instanceof ForcedCommand.Decide
        ? current.proposeOnce(bytes)
        : current.propose(bytes)) {
      metrics.proposed();
    }
  }

  /** The sender is a known member, and its link is authenticated. */
  public void received(LinkMessage.Consensus message) {
    ForcedLog current = log;
    if (current != null && message.receiver().equals(me)) {
      current.received(message.sender(), message.body().bytes());
    }
  }

  /** As {@link ForcedLog#forget}; false while the log is not open. May wait for the disk. */
  public boolean forget(long index) throws IOException {
    ForcedLog current = log;
    return current != null && current.forget(index);
  }

  public boolean isMajorityThere() {
    return isMajorityThere;
  }

  /** The leader of the forced log, as far as this member knows. */
  public Optional<MemberId> leader() {
    ForcedLog current = log;
    return current == null || !isMajorityThere ? Optional.empty() : current.leader();
  }

  /**
   * Called by a removed member. If only one other member remains, waits until that one confirms
   * that it is the only voter. It would never have a majority again if this member ended earlier.
   *
   * @return false if this was closed meanwhile
   */
  public boolean awaitRemoval(Duration max) throws InterruptedException {
    long deadlineNanos = clock.nanos() + max.toNanos();
    for (Optional<MemberId> other = onlyOtherVoter();
        other.isPresent() && !isRemovalConfirmedBy(other.get());
        other = onlyOtherVoter()) {
      if (clock.nanos() - deadlineNanos >= 0) {
        LOG.warn(
            "{} has not confirmed that it can do without {}: if it has no majority, restore it"
                + " from a backup",
            other.get(),
            me);
        break;
      }
      await(ASK_AGAIN, () -> false);
    }
    synchronized (this) {
      return !isClosed;
    }
  }

  /** Empty if this member has no vote to give. */
  private synchronized Optional<MemberId> onlyOtherVoter() {
    List<MemberId> others = voters.stream().filter(voter -> !voter.equals(me)).toList();
    return isOpeningBegun && !isClosed && others.size() == 1
        ? Optional.of(others.get(0))
        : Optional.empty();
  }

  private boolean isRemovalConfirmedBy(MemberId other) {
    ForcedLog current = log;
    return current != null && current.isRemovalConfirmedBy(other);
  }

  /**
   * Called by a removed member: waits until it has no leader any more. Until then the others may
   * need its vote to agree on its removal.
   */
  public void awaitAbandoned(Duration max) throws InterruptedException {
    synchronized (this) {
      if (isOpeningBegun && isMeOut()) {
        await(LED_MAX, () -> wasMajorityThere);
      }
      await(max, () -> !isMajorityThere);
    }
  }

  private synchronized void await(Duration max, BooleanSupplier condition)
      throws InterruptedException {
    long deadlineNanos = clock.nanos() + max.toNanos();
    for (long left = max.toNanos();
        !condition.getAsBoolean() && !isClosed && left > 0;
        left = deadlineNanos - clock.nanos()) {
      wait(left / 1_000_000 + 1);
    }
  }

  @Override
  public void committed(long index, byte[] bytes) {
    try {
      ForcedCommand command = WireCodec.decodeForcedCommand(bytes);
      metrics.committed(command);
      // Never refused: see Arrival.
      queue.add(new ReplicaManagerInput.Committed(index, command), bytes.length);
    } catch (MalformedMessageException e) {
      fail(
          ExitCode.FAILED,
          "the forced log has a command that cannot be read: run the same release everywhere",
          e);
    }
  }

  @Override
  public void majority(boolean isThere) {
    synchronized (this) {
      isMajorityThere = isThere;
      wasMajorityThere |= isThere;
      notifyAll();
    }
    LOG.info("forced updates {}", isThere ? "can be decided" : "are paused: there is no majority");
    queue.add(new ReplicaManagerInput.Majority(isThere), 0);
  }

  @Override
  public void behind(long index) {
    fail(
        ExitCode.SNAPSHOT_NEEDED,
        "the other members have discarded forced updates that this disk lacks: "
            + "restart to fetch a snapshot",
        null);
  }

  /**
   * Only the member list says who is removed, so any other member opens its log again. So does a
   * removed one whose vote may be needed; see {@link #awaitRemoval}.
   */
  @Override
  public synchronized void stopped(String reason) {
    majority(false);
    if (!isClosed && !isWaitingForRoom && (!isMeOut() || onlyOtherVoter().isPresent())) {
      LOG.warn("{} reopens its log of forced updates: {}", me, reason);
      opener.execute(this::openAgain);
    }
  }

  /**
   * A full disk is not a failed disk. As with the database, everything else goes on, and the log
   * continues as soon as there is room.
   */
  @Override
  public void failed(Throwable cause) {
    if (isRoomMissing() || DiskFullCheck.isMissingFor(cause)) {
      synchronized (this) {
        if (!isClosed && !isWaitingForRoom) {
          isWaitingForRoom = true;
          LOG.error(
              "no disk space left for the log of forced updates: forced updates are paused "
                  + "until space is free ({})",
              cause.getMessage());
          majority(false);
          opener.execute(this::openAgain);
        }
      }
      return;
    }
    majority(false);
    ReplicaFailure failure =
        new ReplicaFailure(
            ExitCode.STORAGE_FAILED,
            "the log of forced updates in "
                + directory
                + " cannot be used: "
                + cause.getMessage()
                + "; check the disk and restart",
            cause);
    failUnlessOut(failure);
  }

  // This member may have been removed without knowing it yet. So wait: a removed member must end
  // because of its removal instead.
  private void failUnlessOut(ReplicaFailure failure) {
    var unused = opener.schedule(() -> fail(failure), OUT_MAX.toNanos(), TimeUnit.NANOSECONDS);
  }

  // Never call this within the lock: the event loop would wait for the disk.
  private boolean isRoomMissing() {
    return space.isShort() || DiskFullCheck.isMissingIn(directory, ROOM_BYTES);
  }

  private void openAgain() {
    ForcedLog failed = log;
    log = null;
    if (failed != null) {
      failed.close();
    }
    if (isRoomMissing()) {
      var unused = opener.schedule(this::openAgain, LOOK.toNanos(), TimeUnit.NANOSECONDS);
      return;
    }
    synchronized (this) {
      if (isClosed) {
        return;
      }
      if (isWaitingForRoom) {
        LOG.info("disk space is available again for the log of forced updates");
      }
      isWaitingForRoom = false;
    }
    open(founders);
  }

  private void fail(ExitCode code, String message, Throwable cause) {
    fail(new ReplicaFailure(code, message, cause));
  }

  private void fail(ReplicaFailure failure) {
    synchronized (this) {
      if (isClosed || isFailed || isMeOut()) {
        return;
      }
      isFailed = true;
    }
    onFailure.accept(failure);
  }

  // Once this member is removed, failures of its log are ignored.
  private boolean isMeOut() {
    return !voters.isEmpty() && !voters.contains(me);
  }

  @Override
  public void close() {

    ForcedLog open;
    synchronized (this) {
      isClosed = true;

      open = log;
      notifyAll();
    }
    if (open != null) {
      open.close();
    }
    // An interrupt would leave the library half open.
    opener.shutdown();
    ShutdownWait.await(opener);
  }
}
