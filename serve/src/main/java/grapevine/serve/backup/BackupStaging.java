package grapevine.serve.backup;

import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.release.ProcessRelease;
import grapevine.common.time.HostClock;
import grapevine.database.DatabaseChanges;
import grapevine.database.DatabaseCopy;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a snapshot of the database and the changes since in a folder. restic sends only the files
 * that are new, so a backup costs about as much as has changed. Not thread-safe.
 */
final class BackupStaging {
  /** A write of the tables can come between reading a commit and copying it, but seldom twice. */
  private static final int ATTEMPTS = 3;

  private final BackupFiles files;
  private final MachineSettings settings;
  private final RunningReplica replica;
  private final CommittedStateSource states;
  private final HostClock clock;

  private DatabaseChanges.@Nullable Position position;
  private int changeFiles;
  private long snapshotMillis;

  /**
   * @param takings as of the commit; empty unless they were asked for, and the backup ends there
   * @param newBytes about how much the destination lacks, at most
   */
  record Staged(
      long sequence, Optional<RecentTakings> takings, boolean hasNewSnapshot, long newBytes) {}

  private record Moment(DatabaseChanges.Commit commit, Optional<RecentTakings> takings) {}

  BackupStaging(Path data, MachineSettings settings, RunningReplica replica) {
    this.files = new BackupFiles(data);
    this.settings = settings;
    this.replica = replica;
    states = replica.readers().get();
    clock = replica.scheduler().clock();
  }

  /**
   * A snapshot slows the shop down, so it is due at night, when the business day changes. A last
   * one on a later day comes from a clock that was wrong.
   */
  static boolean isSnapshotDue(long lastMillis, long nowMillis, ZoneId zone) {
    return !BusinessDay.at(lastMillis, zone).equals(BusinessDay.at(nowMillis, zone));
  }

  Staged update(boolean wantsTakings, ZoneId zone) throws IOException, BackupFailure {
    long atMillis = clock.millis();
    long sequence = replica.database().lastCommit().sequence();
    boolean isFresh = position != null && !isSnapshotDue(snapshotMillis, atMillis, zone);
    Optional<Moment> end = isFresh ? addChanges(wantsTakings, atMillis) : Optional.empty();
    boolean hasNewSnapshot = end.isEmpty();
    if (hasNewSnapshot) {
      makeSnapshot();
      // During an erasure this can fail again. The snapshot alone is a whole backup too.
      end = addChanges(wantsTakings, atMillis);
    }
    Long digest = end.map(moment -> moment.commit.digest()).orElse(null);
    DurableFiles.write(
        files.manifest(),
        Json.bytes(
            new BackupFiles.Manifest(
                atMillis, digest, ProcessRelease.HERE, replica.database().level())));
    // No further backup may follow this one, so its list must have every removal that its data has.
    var unused = states.newest(replica.erasureList()::keep);
    DurableFiles.write(
        files.root().resolve(BackupFiles.ERASURES), replica.erasureList().text().orElseThrow());
    for (Map.Entry<String, String> option : settings.options().entrySet()) {
      if (option.getKey().endsWith("-file")) {
        DurableFiles.write(
            files.fileOf(option.getKey()), Files.readAllBytes(Path.of(option.getValue())));
      }
    }
    long photoBytes =
        Folders.bytes(files.root().resolve(settings.replicaManager()).resolve("photos"));
    return new Staged(
        sequence,
        end.flatMap(Moment::takings),
        hasNewSnapshot,
        Folders.bytes(files.staged()) + photoBytes);
  }

  /** The next backup begins with a new snapshot. */
  void startAfresh() {
    position = null;
  }

  /** The same, and deletes the files now. */
  void forget() throws IOException {
    startAfresh();
    changeFiles = 0;
    Folders.delete(files.staged());
  }

  private void makeSnapshot() throws IOException, BackupFailure {
    forget();
    ReplicaDatabase database = replica.database();
    if (!replica.space().canSpare(database.fileBytes() + database.walBytes())) {
      throw new BackupFailure(
          "This machine's disk has no room for a copy of the database. Free some space.");
    }
    Files.createDirectories(files.staged());
    database.copyTo(files.snapshot());
    // A damaged database must not become the newest backup.
    DatabaseCopy.verify(files.snapshot());
    position = DatabaseChanges.Position.of(files.snapshot());
    snapshotMillis = clock.millis();
  }

  /** Empty if only a new snapshot will do. */
  private Optional<Moment> addChanges(boolean wantsTakings, long atMillis) throws IOException {
    Path file = files.changes(changeFiles + 1);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Files.deleteIfExists(file);
      Moment end = states.newest(state -> momentOf(state, wantsTakings, atMillis));
      Optional<DatabaseChanges.Position> next =
          replica.database().copyChangesTo(file, Objects.requireNonNull(position), end.commit);
      if (next.isPresent()) {
        position = next.get();
        changeFiles++;
        return Optional.of(end);
      }
    }
    return Optional.empty();
  }

  private Moment momentOf(CommittedState state, boolean wantsTakings, long atMillis)
      throws CommittedState.Outdated {
    DatabaseChanges.Commit commit = replica.database().lastCommit();
    boolean isSame = commit.value().equals(state.timestamps().value());
    return new Moment(
        commit,
        wantsTakings && isSame ? Optional.of(RecentTakings.of(state, atMillis)) : Optional.empty());
  }
}
