package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler.PacedJob;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupSchedule;
import grapevine.common.upkeep.BackupSchedule.Task;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.Retention;
import grapevine.database.StateFile;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import grapevine.replica.erasure.PurgeJob;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the tasks of the {@link BackupSchedule}, one at a time on its own thread. While the
 * shop has no destination, it makes {@link LocalBackups} instead. Any thread may call the public
 * methods.
 */
public final class BackupJob implements PurgeJob.Backups {
  /** Without this file in the data directory, a backup is due at once. */
  public static final String FILE = "backup.json";

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration STOP_DELAY_MAX = Duration.ofSeconds(20);
  private static final Logger LOG = LoggerFactory.getLogger(BackupJob.class);

  private final Path data;
  private final MachineSettings settings;
  private final ClusterKey key;
  private final RunningReplica replica;
  private final GenerationWatch watch;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final BackupStaging staging;
  private final RestoreDrill restoreDrill;
  private final StateFile<BackupState> file;
  private final BackupSchedule schedule;
  private final FormerDestinationsFile formerDestinations;
  private final LocalBackups local;
  private final CountDownLatch lastBackupDone = new CountDownLatch(1);
  private volatile boolean isStopping;

  // Held while copies of the database are being written.
  private final ReentrantLock working = new ReentrantLock();
  private @Nullable Safeguards followed;
  private final Set<Integer> prunedRevisions = new TreeSet<>();
  private boolean isRepositoryCreated;
  private long erasureTurn;
  private volatile Runnable wake = () -> {};

  public BackupJob(
      Path data,
      MachineSettings settings,
      ClusterKey key,
      RunningReplica replica,
      GenerationWatch watch) {
    this.data = data;
    this.settings = settings;
    this.key = key;
    this.replica = replica;
    this.watch = watch;
    states = replica.readers().get();
    clock = replica.scheduler().clock();
    staging = new BackupStaging(data, settings, replica);
    local = new LocalBackups(data, settings, key.revision(), replica, staging);
    restoreDrill = new RestoreDrill(data, replica);
    formerDestinations = new FormerDestinationsFile(data);
    file = new StateFile<>(data.resolve(FILE), BackupState.class);
    schedule = new BackupSchedule(file.read().orElse(BackupState.first(settings.number(), "", 0)));
  }

  public void start() {
    try {
      restoreDrill.deleteFiles();
      Restic.deleteLeftovers(data);
    } catch (IOException e) {
      LOG.warn("cannot delete what an interrupted backup has left: {}", e.toString());
    }
    watch.start(schedule);
    replica.purge().include(this);
    wake = replica.scheduler().pace("backup", Duration.ofSeconds(1), this::look);
  }

  public GenerationWatch watch() {
    return watch;
  }

  public FormerDestinationsFile formerDestinations() {
    return formerDestinations;
  }

  public List<String> formerDestinationsWithBackups() {
    return formerDestinations.get().remaining(schedule.state().destination());
  }

  public BackupState state() {
    return schedule.state();
  }

  /** The states of the other machines that answer. The job waits for the first call. */
  public void heard(List<BackupState> others) {
    schedule.heard(others);
  }

  /** Since when this machine has had to make the backups; empty while another does. */
  public OptionalLong turnBeganMillis() {
    return schedule.turnBeganMillis();
  }

  /** Makes a backup and a drill now, on this machine. */
  public void drillSoon() {
    schedule.wantDrill();
    wake.run();
  }

  /** Call this when the settings have changed. */
  public void lookSoon() {
    wake.run();
  }

  /** Backs up what has changed since the last backup. It gives up waiting after 20 seconds. */
  public void backUpBeforeStop() throws InterruptedException {
    isStopping = true;
    wake.run();
    if (!lastBackupDone.await(STOP_DELAY_MAX.toSeconds(), TimeUnit.SECONDS)) {
      LOG.warn("stopping without a last backup, because it takes too long");
    }
  }

  /** Why this machine cannot make its local backups, if it has to make them. */
  public Optional<Phrase> localFailure() {
    return local.failure();
  }

  public boolean isDrillWanted() {
    return schedule.isDrillWanted();
  }

  /** Only the purge's thread calls this. */
  @Override
  public boolean hasSaved(long turn) {
    boolean hasSaved = schedule.hasSaved(turn);
    if (turn > erasureTurn) {
      erasureTurn = turn;
      wake.run();
    }
    return hasSaved;
  }

  @Override
  public void forget() throws IOException, InterruptedException {
    working.lockInterruptibly();
    try {
      staging.forget();
      restoreDrill.deleteFiles();
    } finally {
      working.unlock();
    }
  }

  private Duration look() throws InterruptedException {
    boolean isLast = isStopping;
    Safeguards stored = watch.isCopy() ? Safeguards.NONE : safeguards();
    Safeguards.Backups chosen = stored.backups();
    if (!stored.equals(followed)) {
      followed = stored;
      prunedRevisions.clear();
      isRepositoryCreated = false;
      String destination = chosen == null ? "" : chosen.destination();
      formerDestinations.update(known -> known.afterChoice(schedule.state(), destination));
      schedule.choose(destination, key.revision() - 1);
      file.write(schedule.state());
    }
    working.lockInterruptibly();
    try {
      if (isLast) {
        backUpLast(chosen);
        return PacedJob.END;
      }
      schedule.sawRemoval(states.newest(NewestRemovals::ofAccess).orElse(null));
      Task task =
          schedule.next(
              now(),
              replica.database().lastCommit().sequence(),
              BusinessDay.at(clock.millis(), zone()).startMillis());
      if (chosen != null && task != Task.NONE) {
        carryOut(task, chosen);
        file.write(schedule.state());
        return Duration.ZERO;
      }
      if (chosen != null) {
        local.giveWayTo(schedule.state());
      }
      if (chosen == null && !watch.isCopy()) {
        local.backUpIfDue(zone());
      } else if (schedule.turnBeganMillis().isEmpty()) {
        staging.forget();
      }
    } catch (IOException e) {
      LOG.warn("cannot delete the files of an earlier backup: {}", e.toString());
    } finally {
      working.unlock();
      if (isLast) {
        lastBackupDone.countDown();
      }
    }
    return PAUSE;
  }

  private void backUpLast(Safeguards.@Nullable Backups chosen) throws InterruptedException {
    if (chosen != null) {
      Task task = schedule.beforeStop(now(), replica.database().lastCommit().sequence());
      if (task != Task.NONE) {
        carryOut(task, chosen);
        file.write(schedule.state());
      }
    } else if (!watch.isCopy()) {
      local.backUpBeforeStop(zone());
    }
  }

  private void carryOut(Task task, Safeguards.Backups chosen) throws InterruptedException {
    try {
      BackupRepository repository = new BackupRepository(data, EmergencyKit.of(chosen, key));
      if (!isRepositoryCreated && key.revision() > 1 && schedule.state().last().atMillis() == 0) {
        repository.createIfMissing();
        isRepositoryCreated = true;
      }
      // U4 and U7: only the shop writes to its repositories, so the check comes first.
      BackupListing listing = watch.check(chosen);
      switch (task) {
        case EXPIRE -> expire(repository, listing.backups(), chosen.keepDays());
        case MOVE_OLD_BACKUPS ->
            new RevokedKits(chosen, key, repository, prunedRevisions)
                .move(watch.lineage(), listing, schedule, this::now, replica.dates().read());
        default -> backUp(repository, watch.label(listing), task == Task.BACK_UP_AND_DRILL);
      }
    } catch (BackupFailure | IOException | RuntimeException e) {
      Phrase reason = BackupFailure.of(e).phrase();
      switch (task) {
        case EXPIRE -> {
          schedule.expired(now(), reason);
          LOG.warn("old backups cannot be deleted: {}", reason);
        }
        case MOVE_OLD_BACKUPS -> {
          schedule.moved(now(), false, false, reason);
          LOG.warn("the backups of revoked kits cannot be moved: {}", reason);
        }
        default -> {
          schedule.backupFailed(now(), reason);
          LOG.warn("the backup has failed: {}", reason);
        }
      }
    }
  }

  private void backUp(BackupRepository repository, Backup.Label label, boolean withDrill)
      throws BackupFailure, IOException, InterruptedException {
    long beganNanos = clock.nanos();
    ZoneId zone = zone();
    BackupStaging.Staged staged = staging.update(withDrill, zone);
    BackupRepository.Sent sent =
        repository.send(
            settings.label(),
            new BackupFiles(data).toSend(settings),
            staged.newBytes(),
            BackupListing.tagsOf(label, zone, key.revision()));
    schedule.backedUp(now(), label, staged.sequence(), sent.bytes(), staged.hasNewSnapshot());
    LOG.info(
        "backed up {} in {} ms: {} new bytes",
        staged.hasNewSnapshot() ? "a snapshot" : "the changes",
        millisSince(beganNanos),
        sent.bytes());
    if (withDrill) {
      drill(repository, sent.id(), staged.takings());
    }
  }

  private void drill(BackupRepository repository, String id, Optional<RecentTakings> takings)
      throws InterruptedException {
    if (takings.isEmpty()) {
      // The backup ends at no known commit, so there is nothing to compare it with.
      schedule.drillPostponed(now());
      return;
    }
    long beganNanos = clock.nanos();
    try {
      restoreDrill.run(repository, id, takings.get());
      schedule.drilled(now(), null);
      LOG.info("the drill has restored the newest backup in {} ms", millisSince(beganNanos));
    } catch (BackupFailure | IOException | RuntimeException e) {
      schedule.drilled(now(), BackupFailure.of(e).phrase());
      // The damage may be in the files here, which every later backup would send again.
      staging.startAfresh();
      LOG.warn("the drill has failed: {}", schedule.state().drill().failure());
    }
  }

  private void expire(BackupRepository repository, List<Backup> all, int keepDays)
      throws BackupFailure, InterruptedException {
    List<Backup> expired = watch.missing().isEmpty() ? Retention.expired(all, keepDays) : List.of();
    repository.forget(expired);
    // Also if none has expired, because the last prune may have been interrupted.
    repository.prune();
    LOG.info("{} of {} backups have expired", expired.size(), all.size());
    schedule.expired(now(), null);
  }

  private Safeguards safeguards() {
    return states.newest(Connections::in).safeguardsOrNone();
  }

  private ZoneId zone() {
    return states.newest(committed -> new FactReader(committed, false).region().zone());
  }

  private long millisSince(long beganNanos) {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanos() - beganNanos);
  }

  private Now now() {
    return new Now(clock.millis(), clock.nanos());
  }
}
