package grapevine.replica.member;

import grapevine.common.link.LinkMessage;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.FeatureLevelUpgradePolicy;
import grapevine.common.release.ProcessRelease;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.tls.ClusterTls;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.protocol.Member;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.VectorTimestamp;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.PublishedCoreState;
import grapevine.replica.link.FrontEndDirectory;
import grapevine.replica.link.IncomingLinks;
import grapevine.replica.link.PeerLinks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this process's release to peers and front ends once a second, and receives theirs. The
 * monitor raises the cluster's feature level as soon as all processes support the higher level
 * (R26), unless the level is held. The monitor also closes the links of processes that may no
 * longer take part in the cluster.
 *
 * <p>While the data here is below the floor, the replica manager only replays, gossips and votes.
 * The monitor proposes the rise to the floor, and starts the jobs once that is executed.
 */
public final class ReleaseMonitor {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The pause between two looks while calls wait. */
  static final Duration PAUSE_STARTING = Duration.ofMillis(25);

  private static final Duration PAUSE_ALONE = Duration.ofSeconds(5);
  private static final Duration WAIT_LOG_FIRST = Duration.ofSeconds(5);
  private static final Duration WAIT_LOG_PAUSE = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(ReleaseMonitor.class);

  private final ProcessRelease mine;
  private final ClusterFeatureLevel level;
  private final IntSupplier executed;
  private final CatalogueCheck catalogue;
  private final RegionCheck region;
  private final PublishedCoreState view;
  private final InputQueue queue;
  private final PeerLinks peers;
  private final FrontEndDirectory frontEnds;
  private final IncomingLinks connections;
  private final CertificateRevocation retirement;
  private final HostClock clock;
  private final BooleanSupplier hasMajority;
  private final FeatureLevelUpgradePolicy rise = new FeatureLevelUpgradePolicy();
  private final FirstLevel firstLevel = new FirstLevel();
  private final Runnable startJobs;
  private volatile boolean isWaitingForFloor = true;
  private long nextWaitLogMillis;
  private long proposedAtMillis;
  private int told = FeatureLevel.NONE;

  /**
   * @param executed returns the agreed level that the database here has
   * @param startJobs runs once, as soon as the database here has reached the floor
   */
  public ReleaseMonitor(
      ClusterTls tls,
      IntSupplier executed,
      Runnable startJobs,
      CatalogueCheck catalogue,
      RegionCheck region,
      BooleanSupplier hasMajority,
      PublishedCoreState view,
      InputQueue queue,
      PeerLinks peers,
      FrontEndDirectory frontEnds,
      IncomingLinks connections,
      CertificateRevocation retirement,
      HostClock clock) {
    this.clock = clock;
    this.level = tls.level();
    String name = tls.me().name();
    this.mine = new ProcessRelease(name, ProcessRelease.HERE, level.known());
    this.executed = executed;
    this.catalogue = catalogue;
    this.region = region;
    this.hasMajority = hasMajority;
    this.startJobs = startJobs;
    this.nextWaitLogMillis = nowMillis() + WAIT_LOG_FIRST.toMillis();
    this.proposedAtMillis = nowMillis() - PAUSE.toMillis();
    this.view = view;
    this.queue = queue;
    this.peers = peers;
    this.frontEnds = frontEnds;
    this.connections = connections;
    this.retirement = retirement;
  }

  public void start(Scheduler scheduler) {
    openAtFloor(executed.getAsInt());
    scheduler.pace("releases", Duration.ZERO, this::look);
  }

  /** Whether the data here has yet to reach the floor. No status that is set by hand ends that. */
  public boolean isWaitingForFloor() {
    return isWaitingForFloor;
  }

  /** Whether calls must wait for the floor, the cluster's region or its catalogue. */
  public boolean isBootstrapping() {
    return isWaitingForFloor || region.isPending() || catalogue.isPending();
  }

  public LinkMessage.Releases message() {
    return new LinkMessage.Releases(mine, executed.getAsInt(), frontEnds.releases(clock.nanos()));
  }

  /** Can be called on any thread. */
  public void heard(LinkMessage.Releases told) {
    if (told.agreed() == 0) {
      frontEnds.runs(told.sender());
    } else {
      level.learn(told.agreed());
      note(told);
    }
  }

  /** Returns the pause before the next call. */
  private Duration look() {
    if (level.agreed() > told) {
      told = level.agreed();
      LOG.info("the cluster has agreed on feature level {}", told);
    }
    connections.refuseOutdated(level);
    retirement.look();
    LinkMessage.Releases message = message();
    peers.tell(message);
    connections.sendToFrontEnds(message);
    note(message);
    follow(message.agreed());
    // Front ends have been told the level, so calls may begin now.
    openAtFloor(message.agreed());
    if (isWaitingForFloor) {
      logWait();
    } else {
      catalogue.look().ifPresent(queue::propose);
      region.look().ifPresent(queue::propose);
    }
    if (isBootstrapping()) {
      return PAUSE_STARTING;
    }
    return isAlone() && message.agreed() == level.known() ? PAUSE_ALONE : PAUSE;
  }

  private void openAtFloor(int executedLevel) {
    if (isWaitingForFloor && executedLevel >= FeatureLevel.FLOOR) {
      startJobs.run();
      isWaitingForFloor = false;
    }
  }

  private void logWait() {
    if (nowMillis() < nextWaitLogMillis || hasMajority.getAsBoolean()) {
      return;
    }
    Set<String> missing = new TreeSet<>(peers.targets().keySet());
    peers.there(view.report()).forEach(member -> missing.remove(member.name()));
    if (!missing.isEmpty()) {
      nextWaitLogMillis = nowMillis() + WAIT_LOG_PAUSE.toMillis();
      LOG.warn(
          "no calls are taken until more than half of the replica managers run this release, or"
              + " all of a new cluster. Start or upgrade: {}",
          String.join(", ", missing));
    }
  }

  /** Whether the cluster is this one process, with its own front end. */
  private boolean isAlone() {
    return connections.size() > 0
        && !connections.isAnyRemote()
        && view.report().members().size() == 1;
  }

  private synchronized void note(LinkMessage.Releases told) {
    int all = told.sender().level();
    for (ProcessRelease frontEnd : told.frontEnds()) {
      all = Math.min(all, frontEnd.level());
    }
    rise.heard(told.sender().process(), all, nowMillis());
  }

  private synchronized void follow(int executedLevel) {
    ReplicaStateReport report = view.report();
    List<String> taking = namesOfMembers(report);
    taking.stream()
        .filter(name -> peers.state(name).filter(peer -> !peer.linkUp()).isPresent())
        .forEach(rise::gone);
    Optional<RaiseFeatureLevel> next = nextRise(report, taking, executedLevel);
    if (next.isPresent() && nowMillis() - proposedAtMillis >= PAUSE.toMillis()) {
      proposedAtMillis = nowMillis();
      queue.propose(next.get().toUpdate());
    }
  }

  private Optional<RaiseFeatureLevel> nextRise(
      ReplicaStateReport report, List<String> taking, int executedLevel) {
    int due = rise.due(taking, executedLevel, nowMillis()).orElse(executedLevel);
    if (executedLevel >= FeatureLevel.FLOOR) {
      int to = Math.min(due, level.wanted());
      // Usually only the first active member proposes, so that the forced sequence gets the command
      // only once.
      return to > executedLevel && (isFirstActive(report) || level.isHoldLifted())
          ? Optional.of(new RaiseFeatureLevel(to))
          : Optional.empty();
    }
    // Every member proposes the floor, because the first one may be missing.
    if (!hasMajority.getAsBoolean()) {
      return Optional.empty();
    }
    // A member that starts late hears the level before it executes it. The first rise of a new
    // cluster would then replace the settings.
    return level.agreed() > FeatureLevel.NONE
        ? Optional.of(new RaiseFeatureLevel(due))
        : firstLevel.next(
            taking.stream().map(name -> heldBy(name, report)).toList(),
            rise.knownToAll(taking, nowMillis()),
            catalogue.isDemoIfNew());
  }

  private Optional<VectorTimestamp> heldBy(String member, ReplicaStateReport report) {
    return member.equals(mine.process())
        ? Optional.of(report.replicaTimestamp())
        : peers.heldBy(member);
  }

  private static List<String> namesOfMembers(ReplicaStateReport report) {
    return report.members().stream().filter(Member::isIn).map(each -> each.id().name()).toList();
  }

  private static boolean isFirstActive(ReplicaStateReport report) {
    return report.members().stream()
        .filter(member -> member.state() == Member.State.ACTIVE)
        .findFirst()
        .filter(member -> member.id().equals(report.member()))
        .isPresent();
  }

  private long nowMillis() {
    return clock.nanos() / 1_000_000;
  }
}
