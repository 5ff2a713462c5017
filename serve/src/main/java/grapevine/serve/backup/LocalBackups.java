package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Retention;
import grapevine.database.Folders;
import grapevine.replica.RunningReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups that every machine keeps in its own data directory while the shop has no destination.
 * They undo a mistake, but are lost with the disk. Only the {@link BackupJob}'s thread may use this
 * class, except for {@link #failure}.
 *
 * <p>An erasure does not wait for them, because their restore reads the machine's own erasure list.
 */
@NullMarked
final class LocalBackups {
  private static final int KEEP_DAYS = 7;
  private static final String FOLDER = "backup/local";

  /** restic requires one. A secret would protect nothing, because the database lies beside them. */
  private static final String PASSWORD = "grapevine";

  private static final Duration DAY = Duration.ofDays(1);
  private static final Logger LOG = LoggerFactory.getLogger(LocalBackups.class);

  private final Path data;
  private final MachineSettings settings;
  private final int keyRevision;
  private final RunningReplica replica;
  private final BackupStaging staging;
  private final BackupLabels labels;
  private final BackupRepository repository;
  private final HostClock clock;
  private long savedSequence = -1;
  private long triedNanos;
  private long expiredNanos;
  private volatile @Nullable Phrase failure;

  LocalBackups(
      Path data,
      MachineSettings settings,
      int keyRevision,
      RunningReplica replica,
      BackupStaging staging) {
    this.data = data;
    this.settings = settings;
    this.keyRevision = keyRevision;
    this.replica = replica;
    this.staging = staging;
    labels =
        new BackupLabels(
            settings.replicaManager(), replica, Standing.REAL, replica.readers().get());
    repository = new BackupRepository(data, kitOf(data));
    clock = replica.scheduler().clock();
    // The first backup waits for one interval, so that it does not slow the start down.
    triedNanos = clock.nanos();
    expiredNanos = triedNanos - DAY.toNanos();
  }

  static EmergencyKit kitOf(Path data) {
    return new EmergencyKit(
        new Destination.Folder(data.resolve(FOLDER)), null, null, null, PASSWORD);
  }

  static boolean existIn(Path data) {
    return Files.exists(data.resolve(FOLDER).resolve("config"));
  }

  /**
   * They stay until the destination reaches as far back as they could, so that choosing one does
   * not take away the only backup from before a mistake.
   */
  static boolean areReplaced(BackupState destination) {
    Backup.Label newest = destination.last().label();
    return newest != null
        && newest.runSeconds() >= Duration.ofDays(KEEP_DAYS).toSeconds()
        && destination.drill().passedMillis() > 0
        && destination.drill().failure() == null;
  }

  /** Why the last attempt has failed, if it has. */
  Optional<Phrase> failure() {
    return Optional.ofNullable(failure);
  }

  /** A quiet shop makes one backup a day, because only a newer backup lets the old ones expire. */
  void backUpIfDue(ZoneId zone) throws InterruptedException {
    long now = clock.nanos();
    boolean isExpiryDue = now - expiredNanos >= DAY.toNanos();
    if (now - triedNanos >= BackupState.INTERVAL.toNanos() && (isExpiryDue || hasChanged())) {
      attempt(zone, isExpiryDue);
    }
  }

  void backUpBeforeStop(ZoneId zone) throws InterruptedException {
    if (hasChanged()) {
      attempt(zone, /* withExpiry= */ false);
    }
  }

  /** Call this while the shop has a destination. */
  void giveWayTo(BackupState destination) throws IOException {
    failure = null;
    if (areReplaced(destination) && Files.exists(data.resolve(FOLDER))) {
      // Without this file, what an interruption leaves behind does not count as backups.
      Files.deleteIfExists(data.resolve(FOLDER).resolve("config"));
      Folders.delete(data.resolve(FOLDER));
      LOG.info("deleted the local backups, because the destination has replaced them");
    }
  }

  private boolean hasChanged() {
    return replica.database().lastCommit().sequence() != savedSequence;
  }

  private void attempt(ZoneId zone, boolean withExpiry) throws InterruptedException {
    try {
      createIfMissing();
      List<Backup> earlier = repository.list().backups();
      // Expiry comes first, because it may free the room that the backup needs.
      if (withExpiry) {
        repository.forget(Retention.expired(earlier, KEEP_DAYS));
        repository.prune();
        expiredNanos = clock.nanos();
      }
      backUp(earlier, zone);
      failure = null;
    } catch (BackupFailure | IOException | RuntimeException e) {
      failure = BackupFailure.of(e).phrase();
      LOG.warn("the local backup has failed: {}", failure);
    }
    triedNanos = clock.nanos();
  }

  private void createIfMissing() throws IOException, BackupFailure, InterruptedException {
    if (!existIn(data)) {
      // restic refuses the folder that an interrupted creation has left.
      Folders.delete(data.resolve(FOLDER));
      repository.createIfMissing();
    }
  }

  private void backUp(List<Backup> earlier, ZoneId zone)
      throws IOException, BackupFailure, InterruptedException {
    labels.see(earlier);
    Backup.Label label = labels.next(earlier);
    BackupStaging.Staged staged = staging.update(/* wantsTakings= */ false, zone);
    if (!replica.space().canSpare(staged.newBytes())) {
      staging.forget();
      throw new BackupFailure(
          "This machine's disk has no room for a copy of the database. Free some space.");
    }
    BackupRepository.Sent sent =
        repository.send(
            settings.label(),
            new BackupFiles(data).toSend(settings),
            staged.newBytes(),
            BackupListing.tagsOf(label, zone, keyRevision));
    savedSequence = staged.sequence();
    LOG.info("made a local backup: {} new bytes", sent.bytes());
  }
}
