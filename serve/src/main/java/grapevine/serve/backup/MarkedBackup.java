package grapevine.serve.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.tls.ClusterTls;
import grapevine.common.upkeep.Backup;
import grapevine.database.ClusterRestore;
import grapevine.database.DamagedRecordException;
import grapevine.database.DatabaseRefusedException;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.database.StorageFailedException;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.erasure.ErasureList;
import grapevine.protocol.DiskFullException;
import grapevine.serve.host.ServeFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The backup before an upgrade. The running shop may be of an older release, so this uses only what
 * every release offers: a copy of the database, and a drill. The copy names the destination, and
 * stays on this disk if that cannot be used. Run it as the user who owns the directory.
 */
public record MarkedBackup(Path data, MachineSettings settings, ClusterKey key, Drill drill) {
  public static final String TAG = "before-upgrade";

  /** A tag needs the repository for itself, and each try takes about two seconds. */
  private static final int TAG_TRIES = 30;

  private static final Duration TAG_PAUSE = Duration.ofSeconds(2);

  /** Lets the running shop make a backup and restore it. */
  public interface Drill {
    /** Returns when it has ended: true if it has passed. */
    boolean run() throws IOException, InterruptedException;
  }

  public static Path localCopy(Path data) {
    return data.resolve(TAG + ".db");
  }

  /** Returns a sentence that says where the backup is. */
  public String make() throws IOException, InterruptedException {
    Path work = data.resolve(TAG + DurableFiles.UNFINISHED);
    try (FileChannel lock = FileChannel.open(data.resolve(TAG + ".lock"), CREATE, WRITE)) {
      if (lock.tryLock() == null) {
        throw new ServeFailure("Another upgrade of this machine is making its backup just now.");
      }
      try {
        Folders.delete(work);
        return make(Files.createDirectory(work));
      } catch (DamagedRecordException
          | DatabaseRefusedException
          | DiskFullException
          | StorageFailedException e) {
        throw new ServeFailure("The database cannot be copied: " + e.getMessage() + ".");
      } finally {
        Folders.delete(work);
      }
    }
  }

  private String make(Path work) throws IOException, InterruptedException {
    Path copy = work.resolve("copy.db");
    SnapshotDownload.fetch(
        settings.localReplica().uri("http", "/"),
        ClusterTls.ofOperator(key),
        copy,
        SnapshotDownload.Progress.NONE);
    Safeguards.Backups chosen = safeguardsIn(copy, work.resolve("read.db")).backups();
    String reason = "The shop has no destination for backups.";
    if (chosen != null) {
      try {
        sendAndMark(new BackupRepository(data, EmergencyKit.of(chosen, key)));
        Files.deleteIfExists(localCopy(data));
        return "A backup marked '%s' is at %s.".formatted(TAG, chosen.destination());
      } catch (BackupFailure e) {
        // The upgrade goes on, because it may be what mends the backups.
        reason = "WARNING: No marked backup has reached the destination. " + e.reason();
      }
    }
    DurableFiles.move(copy, localCopy(data));
    return "%s A copy of the database is in %s until the upgrade is finished."
        .formatted(reason, localCopy(data));
  }

  /** This also proves that the copy can be restored. */
  private static Safeguards safeguardsIn(Path copy, Path scratch) throws IOException {
    AtomicReference<Safeguards> found = new AtomicReference<>();
    ClusterRestore.prepare(
        copy,
        scratch,
        ErasureList.EMPTY,
        state -> {
          found.set(Connections.in(state).safeguardsOrNone());
          return Optional.empty();
        },
        0,
        TAG);
    Files.delete(scratch);
    return Optional.ofNullable(found.get()).orElseThrow();
  }

  /** A tag changes a snapshot's id, so it must wait until the drill has read the snapshot. */
  private void sendAndMark(BackupRepository repository)
      throws BackupFailure, IOException, InterruptedException {
    List<String> before = backupsOfThisMachine(repository);
    boolean hasPassed = drill.run();
    Optional<String> made =
        backupsOfThisMachine(repository).stream().filter(id -> !before.contains(id)).findFirst();
    if (!hasPassed || made.isEmpty()) {
      throw new BackupFailure("The backup or its drill has failed; 'grapevine doctor' says why.");
    }
    for (int tried = 1; ; tried++) {
      try {
        repository.tag(made.get(), TAG);
        return;
      } catch (BackupFailure e) {
        if (e.kind() != BackupFailure.Kind.LOCKED || tried == TAG_TRIES) {
          throw e;
        }
        Thread.sleep(TAG_PAUSE.toMillis());
      }
    }
  }

  /** Their ids, the latest first. */
  private List<String> backupsOfThisMachine(BackupRepository repository)
      throws BackupFailure, InterruptedException {
    return repository.listOf(settings.label()).backups().stream().map(Backup::id).toList();
  }
}
