package grapevine.replica.member;

import grapevine.common.link.LinkMessage;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.FeatureLevelUpgradePolicy;
import grapevine.common.release.ProcessRelease;
import grapevine.common.time.HostClock;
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
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this process's release to peers and front ends once a second, and receives theirs. The
 * monitor raises the cluster's feature level as soon as all processes support the higher level
 * (R26), unless the level is held. The monitor also closes the links of processes that may no
 * longer take part in the cluster.
 */
public final class ReleaseMonitor {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Duration PAUSE_ALONE = Duration.ofSeconds(5);
  private static final Logger LOG = LoggerFactory.getLogger(ReleaseMonitor.class);

  private final ProcessRelease mine;
  private final ClusterTls tls;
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
  private final FounderStartupGate bootstrap;
  private long proposedAtMillis;
  private int told = FeatureLevel.FIRST;

  /**
   * @param executed returns the agreed level that the database here has
   */
  public ReleaseMonitor(
      ClusterTls tls,
      IntSupplier executed,
      boolean isDatabaseNew,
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
    this.tls = tls;
    this.level = tls.level();
    String name = tls.me().name();
    this.mine = new ProcessRelease(name, ProcessRelease.HERE, level.known());
    this.executed = executed;
    this.catalogue = catalogue;
    this.region = region;
    this.hasMajority = hasMajority;
    this.bootstrap = new FounderStartupGate(isDatabaseNew, level.known());
    this.proposedAtMillis = nowMillis() - PAUSE.toMillis();
    this.view = view;
    this.queue = queue;
    this.peers = peers;
    this.frontEnds = frontEnds;
    this.connections = connections;
    this.retirement = retirement;
  }

  /** Whether calls must wait for the first level of a new cluster, its region or its catalogue. */
  public boolean isBootstrapping() {
    int agreed = executed.getAsInt();
    return bootstrap.isPending() || region.isPending(agreed) || catalogue.isPending(agreed);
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
  public Duration look() {
    if (level.agreed() > told) {
      told = level.agreed();
      LOG.info("the cluster has agreed on feature level {}", told);
    }
    connections.refuseOutdated(tls);
    retirement.look();
    LinkMessage.Releases message = message();
    peers.tell(message);
    connections.sendFromLevel(LinkMessage.Releases.LEVEL, message);
    note(message);
    // Front ends have been told the level, so the bootstrap may end now.
    follow(message.agreed());
    catalogue.look(message.agreed()).ifPresent(queue::propose);
    region.look(message.agreed()).ifPresent(queue::propose);
    if (isBootstrapping()) {
      return FounderStartupGate.PAUSE;
    }
    return isAlone() && message.agreed() == level.known() ? PAUSE_ALONE : PAUSE;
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

  private synchronized void follow(int agreed) {
    ReplicaStateReport report = view.report();
    List<String> taking =
        report.members().stream().filter(Member::isIn).map(each -> each.id().name()).toList();
    taking.stream()
        .filter(name -> peers.state(name).filter(peer -> !peer.linkUp()).isPresent())
        .forEach(rise::gone);
    int knownToAll = rise.knownToAll(taking, nowMillis());
    bootstrap.look(knownToAll, agreed);
    OptionalInt due = rise.due(taking, agreed, nowMillis());
    // A cluster without data is not being upgraded, so no old front end is about to come back.
    if (bootstrap.isPending()
        && knownToAll > agreed
        && isEmpty(report)
        && hasMajority.getAsBoolean()) {
      due = OptionalInt.of(knownToAll);
    }
    boolean isNew = agreed == FeatureLevel.FIRST && isEmpty(report);
    int to = Math.min(due.orElse(agreed), isNew ? level.known() : level.wanted());
    // Usually only the first active member proposes, so that the forced sequence gets the command
    // only once.
    if (to > agreed
        && (isFirstActive(report) || level.isHoldLifted())
        && nowMillis() - proposedAtMillis >= PAUSE.toMillis()) {
      proposedAtMillis = nowMillis();
      // Settings are forced updates, so from level 6 on a cluster without records may have some.
      queue.propose(
          (isEmpty(report) && agreed < FeatureLevel.SIXTH
                  ? RaiseFeatureLevel.ofNewCluster(to, catalogue.isDemoAtStart())
                  : new RaiseFeatureLevel(to))
              .toUpdate());
    }
  }

  /** Whether every member has said that it holds no record. */
  private boolean isEmpty(ReplicaStateReport report) {
    return VectorTimestamp.ZERO.covers(report.replicaTimestamp())
        && report.members().stream()
            .map(member -> member.id().name())
            .allMatch(
                name ->
                    name.equals(mine.process())
                        || peers.heldBy(name).filter(VectorTimestamp.ZERO::covers).isPresent());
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
