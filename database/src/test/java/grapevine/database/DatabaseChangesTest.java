package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.protocol.LogRecord;
import grapevine.protocol.VectorTimestamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy and its changes restore to exactly the commit at which they end. */
@NullMarked
class DatabaseChangesTest {
  @TempDir Path directory;
  private final List<Path> changes = new ArrayList<>();
  private int orders;

  /** The tables are written never, now and then, and after each commit. */
  @ParameterizedTest
  @ValueSource(ints = {1_000, 7, 1})
  void each_file_brings_the_copy_to_the_digest_of_its_commit(int recentMax) throws IOException {
    try (ReplicaDatabase database = Samples.open(directory.resolve("rm"), recentMax)) {
      order(database, 3);
      DatabaseChanges.Position position = copy(database);
      for (int count : new int[] {0, 1, 12, 0, 5}) {
        order(database, count);
        position =
            database.copyChangesTo(nextFile(), position, database.lastCommit()).orElseThrow();

        assertThat(restoredDigest()).isEqualTo(database.value().digest());
      }
    }
  }

  @Test
  void later_commits_are_left_for_the_next_file() throws IOException {
    try (ReplicaDatabase database = Samples.open(directory.resolve("rm"), 1_000)) {
      DatabaseChanges.Position position = copy(database);
      order(database, 2);
      DatabaseChanges.Commit earlier = database.lastCommit();
      order(database, 2);

      position = database.copyChangesTo(nextFile(), position, earlier).orElseThrow();
      assertThat(restoredDigest()).isEqualTo(earlier.digest());
      assertThat(database.copyChangesTo(nextFile(), position, database.lastCommit())).isPresent();
      assertThat(restoredDigest()).isEqualTo(database.value().digest());
    }
  }

  @Test
  void nothing_is_written_for_a_commit_that_the_tables_have_passed() {
    try (ReplicaDatabase database = Samples.open(directory.resolve("rm"), 1)) {
      DatabaseChanges.Position position = copy(database);
      DatabaseChanges.Commit earlier = database.lastCommit();
      order(database, 3);

      assertThat(database.copyChangesTo(nextFile(), position, earlier)).isEmpty();
      assertThat(changes.get(0)).doesNotExist();
    }
  }

  @Test
  void a_missing_file_is_noticed() {
    try (ReplicaDatabase database = Samples.open(directory.resolve("rm"), 2)) {
      DatabaseChanges.Position position = copy(database);
      for (int file = 0; file < 2; file++) {
        order(database, 5);
        position =
            database.copyChangesTo(nextFile(), position, database.lastCommit()).orElseThrow();
      }
      changes.remove(0);

      assertThatThrownBy(this::restoredDigest).isInstanceOf(DamagedRecordException.class);
    }
  }

  private DatabaseChanges.Position copy(ReplicaDatabase database) {
    database.copyTo(directory.resolve("copy.db"));
    return DatabaseChanges.Position.of(directory.resolve("copy.db"));
  }

  private Path nextFile() {
    changes.add(directory.resolve("changes-" + changes.size() + ".db"));
    return changes.get(changes.size() - 1);
  }

  private long restoredDigest() throws IOException {
    Path fetched = directory.resolve("fetched-" + changes.size() + ".db");
    Files.copy(directory.resolve("copy.db"), fetched);
    DatabaseChanges.apply(changes, fetched);
    return ClusterRestore.prepare(fetched, directory.resolve("prepared.db")).backupDigest();
  }

  private void order(ReplicaDatabase database, int count) {
    for (int i = 0; i < count; i++) {
      int n = ++orders;
      LogRecord record =
          Samples.record(Samples.OTHER, n, "order" + n, n, Samples.place("order" + n, n, n));
      database.append(record);
      Samples.execute(database, record);
      VectorTimestamp value = VectorTimestamp.of(record.dot());
      database.save(Samples.members(Samples.OTHER), Samples.timestamps(value, value, 0, n));
      database.commit();
    }
  }
}
