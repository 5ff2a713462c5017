package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Retention;
import grapevine.database.Folders;
import grapevine.database.StateFile;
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
  private static final String FIRST_BACKUP_ELSEWHERE = "first-backup-elsewhere.json";

  /** restic requires one. A secret would protect nothing, because the database lies beside them. */
  private static final String PASSWORD = "grapevine";

  private static final Logger LOG = LoggerFactory.getLogger(LocalBackups.class);

  private final Path data;
  private final MachineSettings settings;
  private final int keyRevision;
  private final RunningReplica replica;
  private final BackupStaging staging;
  private final BackupLabels labels;
  private final BackupRepository repository;
  private final HostClock clock;
  private final LocalBackupSchedule schedule;
  private volatile @Nullable Phrase failure;

  /**
   * The first backup at a destination since the last local one.
   *
   * @param runSeconds the running time in its label
   */
  record FirstBackupElsewhere(String destination, long runSeconds) {}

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
    schedule = new LocalBackupSchedule(clock.nanos());
  }

  static EmergencyKit kitOf(Path data) {
    return new EmergencyKit(
        new Destination.Folder(data.resolve(FOLDER)), null, null, null, PASSWORD);
  }

  static boolean existIn(Path data) {
    return Files.exists(data.resolve(FOLDER).resolve("config"));
  }

  /** Why the last attempt has failed, if it has. */
  Optional<Phrase> failure() {
    return Optional.ofNullable(failure);
  }

  void backUpIfDue(ZoneId zone) throws InterruptedException {
    long now = clock.nanos();
    if (schedule.isBackupDue(now, sequence())) {
      attempt(zone, schedule.isExpiryDue(now));
    }
  }

  void backUpBeforeStop(ZoneId zone) throws InterruptedException {
    if (!schedule.isSaved(sequence())) {
      attempt(zone, /* withExpiry= */ false);
    }
  }

  /** Call this while the shop has a destination. */
  void giveWayTo(BackupState destination) throws IOException {
    failure = null;
    deleteIfReplaced(data, destination);
  }

  /**
   * They stay until the destination has a week of newer backups, so that choosing one does not take
   * away the only backup from before a mistake. Backups from an earlier use of it do not count.
   */
  static void deleteIfReplaced(Path data, BackupState destination) throws IOException {
    Path folder = data.resolve(FOLDER);
    Backup.Label newest = destination.last().label();
    if (newest == null || Files.notExists(folder)) {
      return;
    }
    StateFile<FirstBackupElsewhere> file =
        new StateFile<>(folder.resolve(FIRST_BACKUP_ELSEWHERE), FirstBackupElsewhere.class);
    Optional<FirstBackupElsewhere> first =
        file.read().filter(noted -> noted.destination().equals(destination.destination()));
    if (first.isEmpty()) {
      file.write(new FirstBackupElsewhere(destination.destination(), newest.runSeconds()));
    } else if (newest.runSeconds() - first.get().runSeconds()
            >= Duration.ofDays(KEEP_DAYS).toSeconds()
        && destination.drill().passedMillis() > 0
        && destination.drill().failure() == null) {
      // Without this file, what an interruption leaves behind does not count as backups.
      Files.deleteIfExists(folder.resolve("config"));
      Folders.delete(folder);
      LOG.info("deleted the local backups, because the destination has replaced them");
    }
  }

  private long sequence() {
    return replica.database().lastCommit().sequence();
  }

  private void attempt(ZoneId zone, boolean withExpiry) throws InterruptedException {
    try {
      createIfMissing();
      Files.deleteIfExists(data.resolve(FOLDER).resolve(FIRST_BACKUP_ELSEWHERE));
      List<Backup> earlier = repository.list().backups();
      // Expiry comes first, because it may free the room that the backup needs.
      if (withExpiry) {
        repository.forget(Retention.expired(earlier, KEEP_DAYS));
        repository.prune();
        schedule.expired(clock.nanos());
      }
      backUp(earlier, zone);
      failure = null;
    } catch (BackupFailure | IOException | RuntimeException e) {
      failure = BackupFailure.of(e).phrase();
      LOG.warn("the local backup has failed: {}", failure);
    }
    schedule.tried(clock.nanos());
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
    schedule.saved(staged.sequence());
    LOG.info("made a local backup: {} new bytes", sent.bytes());
  }
}
