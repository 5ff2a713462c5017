package grapevine.serve.backup;

import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import grapevine.common.upkeep.Lineage;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.OutsideLease;
import grapevine.common.upkeep.RunClock;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the repository whether a restore has replaced this shop, and holds the machine's outside
 * calls back while that is in doubt ({@link OutsideLease}). Thread-safe.
 */
public final class GenerationWatch {
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Logger LOG = LoggerFactory.getLogger(GenerationWatch.class);

  private final Path data;
  private final ClusterKey key;
  private final RunningReplica replica;
  private final Standing standing;
  private final Runnable onReplaced;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final OutsideLease lease;
  private final RunClock runClock = new RunClock();
  private long seenUpdates;
  private boolean isReplaced;
  private @Nullable Phrase failure;
  private volatile Runnable wake = () -> {};

  /**
   * @param onReplaced stops the machine; it must not block
   */
  public GenerationWatch(
      Path data, ClusterKey key, RunningReplica replica, Standing standing, Runnable onReplaced) {
    this.data = data;
    this.key = key;
    this.replica = replica;
    this.standing = standing;
    this.onReplaced = onReplaced;
    states = replica.readers().get();
    clock = replica.scheduler().clock();
    lease = new OutsideLease(now());
  }

  /** Call this before the replica manager starts its jobs. */
  public void start() {
    replica.services().callOnlyIf(this::mayCallOutside);
    if (!isCopy()) {
      wake = replica.scheduler().pace("generation", Duration.ZERO, this::look);
      // The other job can wait for the storage for minutes, which the lease would take for a gap.
      replica.scheduler().repeat("lease", PAUSE, PAUSE, this::mayCallOutside);
    }
  }

  /** False while alerts and pings must wait. */
  public synchronized boolean mayAlert() {
    return mayCallOutside() || (!isCopy() && !isReplaced && lease.mayAlert(now()));
  }

  /** False during the first seconds, in which the machine may still turn out to be replaced. */
  public synchronized boolean isSettled() {
    return isCopy() || (!isReplaced && lease.hasWaitedEnough(now()));
  }

  /** Why the repository cannot be read, if outside calls wait for that. */
  public synchronized Optional<Phrase> obstacle() {
    return mayCallOutside() ? Optional.empty() : Optional.ofNullable(failure);
  }

  boolean isCopy() {
    return standing.kind() == Standing.Kind.COPY;
  }

  /** Lists the repository. It fails if the shop was replaced, so nothing is written then. */
  BackupListing check(BackupRepository repository) throws BackupFailure, InterruptedException {
    Now asked = now();
    BackupListing listing = repository.list();
    synchronized (this) {
      Optional<Generation> successor = lineage().successorIn(listing.all());
      if (successor.isPresent()) {
        stopFor(successor.get());
        throw new BackupFailure("A restore on another machine has replaced this shop.");
      }
      failure = null;
      lease.confirmed(asked, now());
      runClock.see(listing.backups(), clock.nanos());
    }
    return listing;
  }

  /** For a backup that follows a check. */
  synchronized Backup.Label label(BackupListing listing) throws BackupFailure {
    Lineage shop = lineage();
    return new Backup.Label(
        shop.generationIn(listing.all()), shop.updates(), runClock.read(clock.nanos()));
  }

  synchronized Lineage lineage() throws BackupFailure {
    return states
        .newest(state -> ShopData.lineage(state.timestamps().value(), state.members()))
        .orElseThrow(() -> new BackupFailure("The machine is starting. Try again."))
        .claiming(standing.generation());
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
    return !isCopy() && !isReplaced && lease.mayCallOutside(now);
  }

  private Duration look() throws InterruptedException {
    Optional<Safeguards.Backups> chosen = dueDestination();
    try {
      if (chosen.isPresent()) {
        var unused = check(new BackupRepository(data, EmergencyKit.of(chosen.get(), key)));
      }
    } catch (BackupFailure | RuntimeException e) {
      failed(BackupFailure.of(e).phrase());
    }
    return PAUSE;
  }

  private synchronized Optional<Safeguards.Backups> dueDestination() {
    Now now = now();
    if (isReplaced || !lease.isCheckDue(now)) {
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
    if (failure == null && !isReplaced) {
      LOG.warn("cannot check whether a restore has replaced this shop: {}", reason);
    }
    failure = reason;
    lease.failed(now());
  }

  private void stopFor(Generation successor) {
    if (!isReplaced) {
      isReplaced = true;
      LOG.error("a restore has replaced this shop with generation {}", successor.number());
      try {
        new Standing(Standing.Kind.REPLACED, successor.number()).saveIn(data);
      } catch (IOException e) {
        LOG.warn("cannot note that this shop was replaced: {}", e.toString());
      }
      onReplaced.run();
    }
  }

  private Now now() {
    return new Now(clock.millis(), clock.nanos());
  }
}
