package grapevine.serve.backup;

import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupSchedule;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.Lineage;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.OutsideLease;
import grapevine.common.upkeep.RollbackCheck;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the repository whether this machine is still the shop. It is not if a restore has replaced
 * it, or if it is behind its backups ({@link RollbackCheck}). The machine's outside calls wait
 * while that is in doubt ({@link OutsideLease}). Thread-safe.
 */
public final class GenerationWatch {
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final long SETTLED_PAUSE_MILLIS = 20;
  private static final Logger LOG = LoggerFactory.getLogger(GenerationWatch.class);

  /** A clone makes a backup at least this often while it sees this machine's. */
  private static final Duration CLONE_REMEMBERED = Duration.ofHours(1);

  private final Path data;
  private final ClusterKey key;
  private final RunningReplica replica;
  private final Standing standing;
  private final Consumer<Standing.Kind> onStop;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final OutsideLease lease;
  private final BackupLabels labels;
  private RollbackCheck rollback = new RollbackCheck();
  private String destination = "";
  private @Nullable BackupListing listed;
  private List<List<String>> missingAtPeers = List.of();
  private OptionalLong cloneSeenNanos = OptionalLong.empty();
  private long seenUpdates;
  private boolean isStopped;
  private @Nullable Phrase failure;
  private volatile @Nullable BackupSchedule schedule;
  private volatile Runnable wake = () -> {};

  /**
   * @param name of the machine's replica manager
   * @param onStop stops the machine; it must not block
   */
  public GenerationWatch(
      Path data,
      String name,
      ClusterKey key,
      RunningReplica replica,
      Standing standing,
      Consumer<Standing.Kind> onStop) {
    this.data = data;
    this.key = key;
    this.replica = replica;
    this.standing = standing;
    this.onStop = onStop;
    states = replica.readers().get();
    clock = replica.scheduler().clock();
    labels = new BackupLabels(name, replica, standing, states);
    lease = new OutsideLease(now());
  }

  /** Call this before the replica manager starts its jobs. */
  void start(BackupSchedule backups) {
    schedule = backups;
    replica.services().callOnlyIf(this::mayCallOutside);
    if (!isCopy()) {
      wake = replica.scheduler().pace("generation", Duration.ZERO, this::look);
      // The other job can wait for the storage for minutes, which the lease would take for a gap.
      replica.scheduler().repeat("lease", PAUSE, PAUSE, this::mayCallOutside);
    }
  }

  /** Waits for the first check, for ten seconds at most. False if the machine has to stop. */
  public synchronized boolean awaitSettled() throws InterruptedException {
    while (!isStopped && !isSettled()) {
      wait(SETTLED_PAUSE_MILLIS);
    }
    return !isStopped;
  }

  /** False while alerts and pings must wait. */
  public synchronized boolean mayAlert() {
    return mayCallOutside() || (!isCopy() && !isStopped && lease.mayAlert(now()));
  }

  /** False during the first seconds, in which the machine may still have to stop. */
  public synchronized boolean isSettled() {
    return isCopy() || (!isStopped && lease.hasWaitedEnough(now()));
  }

  /** Why the repository cannot be read, if outside calls wait for that. */
  public synchronized Optional<Phrase> obstacle() {
    return mayCallOutside() || isStopped ? Optional.empty() : Optional.ofNullable(failure);
  }

  /** Whether another server has lately made a backup as this machine. */
  public synchronized boolean hasClone() {
    return cloneSeenNanos.stream()
        .anyMatch(seen -> clock.nanos() - seen < CLONE_REMEMBERED.toNanos());
  }

  /** As {@link RollbackCheck#missing}. */
  public synchronized List<String> missing() {
    return rollback.missing();
  }

  /** The same of the other machines that answer. */
  public synchronized void heard(List<List<String>> missing) {
    missingAtPeers = missing;
  }

  boolean isCopy() {
    return standing.kind() == Standing.Kind.COPY;
  }

  /** Lists the repository. It fails unless this machine is the shop, so nothing is written then. */
  BackupListing check(Safeguards.Backups chosen) throws BackupFailure, InterruptedException {
    Now asked = now();
    Restic restic = new Restic(data, EmergencyKit.of(chosen, key));
    // Customers wait for the first check, so it must not wait for the JVM's busy start.
    BackupListing listing = new BackupRepository(isSettled() ? restic : restic.urgent()).list();
    synchronized (this) {
      if (!chosen.destination().equals(destination)) {
        destination = chosen.destination();
        rollback = new RollbackCheck();
      }
      listed = listing;
      requireCurrent(listing);
      failure = null;
      lease.confirmed(asked, now());
      labels.see(history(listing));
    }
    return listing;
  }

  /** For a backup that follows a check. */
  synchronized Backup.Label label(BackupListing listing) throws BackupFailure {
    Backup.Label label = labels.next(history(listing));
    rollback.remember(label);
    return label;
  }

  synchronized Lineage lineage() throws BackupFailure {
    return labels.machine().shop();
  }

  private void requireCurrent(BackupListing listing) throws BackupFailure {
    RollbackCheck.Machine me = labels.machine();
    List<Backup> all = history(listing);
    Optional<Generation> successor = me.shop().successorIn(all);
    if (successor.isPresent()) {
      stop(Standing.Kind.REPLACED, successor.get());
      throw new BackupFailure("A restore on another machine has replaced this shop.");
    }
    RollbackCheck.Result result = rollback.compare(me, all, listing.notices(), missingAtPeers);
    if (rollback.takeClone()) {
      LOG.warn("another server has made a backup as {}", me.member());
      cloneSeenNanos = OptionalLong.of(clock.nanos());
      Objects.requireNonNull(schedule).wantBackup();
    }
    if (result == RollbackCheck.Result.BEHIND) {
      stop(Standing.Kind.BEHIND, me.shop().recordedIn(all));
    } else if (result == RollbackCheck.Result.REVOKED) {
      stop(Standing.Kind.REVOKED, me.shop().recordedIn(all));
    }
    if (isStopped || result != RollbackCheck.Result.CURRENT) {
      throw new BackupFailure(
          "This machine lacks changes that the backups have. Start the other machines so that it catches up, or switch it off if it is a clone.");
    }
  }

  /** After a revocation, the repository may lack the earlier backups for a while. */
  private List<Backup> history(BackupListing listing) {
    Backup.Label last = Objects.requireNonNull(schedule).state().about(destination).last().label();
    return Stream.concat(listing.all().stream(), Stream.ofNullable(last).map(Backup::elsewhere))
        .toList();
  }

  private synchronized boolean mayCallOutside() {
    Now now = now();
    long updates = replica.updatesOfFrontEnds().getAsLong();
    if (updates != seenUpdates) {
      seenUpdates = updates;
      lease.used(now);
    }
    if (lease.isCheckDue(now)) {
      wake.run();
    }
    return !isCopy() && !isStopped && lease.mayCallOutside(now);
  }

  private Duration look() throws InterruptedException {
    Optional<Safeguards.Backups> chosen = dueDestination();
    try {
      if (chosen.isPresent()) {
        var unused = check(chosen.get());
      } else {
        compareAgain();
      }
    } catch (BackupFailure | RuntimeException e) {
      failed(BackupFailure.of(e).phrase());
    }
    return PAUSE;
  }

  /** Gossip may have brought what was missing, or the other machines may lack it too. */
  private synchronized void compareAgain() throws BackupFailure {
    if (listed != null && !isStopped && failure == null && !rollback.missing().isEmpty()) {
      requireCurrent(listed);
    }
  }

  private synchronized Optional<Safeguards.Backups> dueDestination() {
    Now now = now();
    if (isStopped || !lease.isCheckDue(now)) {
      return Optional.empty();
    }
    Safeguards.Backups chosen = states.newest(Connections::in).safeguardsOrNone().backups();
    if (chosen == null) {
      // Without backups, there is no repository in which a restore could be recorded.
      failure = null;
      lease.confirmed(now, now);
    }
    return Optional.ofNullable(chosen);
  }

  private synchronized void failed(Phrase reason) {
    if (failure == null && !isStopped) {
      LOG.warn("cannot confirm that this machine is still the shop: {}", reason);
    }
    failure = reason;
    lease.failed(now());
  }

  private void stop(Standing.Kind reason, Generation newest) {
    if (!isStopped) {
      isStopped = true;
      LOG.error(
          reason != Standing.Kind.REPLACED
              ? "the backups of generation {} are newer than this machine's data"
              : "a restore has replaced this shop with generation {}",
          newest.number());
      try {
        new Standing(reason, newest.number()).saveIn(data);
      } catch (IOException e) {
        LOG.warn("cannot note why this machine stops: {}", e.toString());
      }
      onStop.accept(reason);
    }
  }

  private Now now() {
    return new Now(clock.millis(), clock.nanos());
  }
}
