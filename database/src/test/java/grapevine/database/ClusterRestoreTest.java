package grapevine.database;

import static grapevine.database.Samples.ME;
import static grapevine.database.Samples.OTHER;
import static grapevine.database.Samples.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.protocol.Dot;
import grapevine.protocol.DurableState;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R16, R18: what a backup becomes has new identities, the whole value, and no log. */
class ClusterRestoreTest {
  private static final MemberId UNSEEN = new MemberId("rm3", 33);

  @TempDir Path directory;
  private Path backup;

  @BeforeEach
  void backUp() {
    backup = directory.resolve("backup.db");
    try (ReplicaDatabase database = Samples.open(directory.resolve("old"), 2)) {
      for (int n = 1; n <= 3; n++) {
        LogRecord record = record(OTHER, n, "order" + n, n, Samples.place("order" + n, n, n));
        database.append(record);
        Samples.execute(database, record);
        database.save(
            Samples.members(OTHER),
            Samples.timestamps(VectorTimestamp.of(record.dot()), VectorTimestamp.ZERO, 0, n));
        database.commit();
      }
      // Logged, and not executed: an own one that waits for a second disk, and one whose cause is
      // elsewhere.
      database.append(record(ME, 1, "mine", 4, Samples.place("mine", 4, 4)));
      Update late = record(ME, 2, "late", 9, Samples.place("late", 5, 5)).update();
      Token unseen = new Token(VectorTimestamp.ZERO.with(UNSEEN, 7), List.of(), 0);
      database.append(
          new LogRecord(
              new Dot(ME, 2),
              new Update(
                  late.callId(), unseen, late.lamport(), late.requestHash(), late.operation())));
      database.commit();
      database.copyTo(backup);
    }
  }

  @Test
  void all_begin_equal_with_everything_executed_and_nothing_to_gossip() throws Exception {
    ClusterRestore cluster = ClusterRestore.prepare(backup, directory.resolve("prepared.db"));
    assertThat(cluster.executed()).isEqualTo(2);
    assertThat(cluster.incomplete()).isEqualTo(1);
    VectorTimestamp old = VectorTimestamp.ZERO.with(OTHER, 3).with(ME, 2);
    VectorTimestamp all = old.withForced(ClusterRestore.FORCED_STEP);
    long digest = 0;
    for (long incarnation : new long[] {101, 102}) {
      MemberId identity = new MemberId("rm" + incarnation, incarnation);
      cluster.plant(directory.resolve(identity.name()), identity);
      try (ReplicaDatabase database =
          ReplicaDatabase.open(directory.resolve(identity.name()), identity.name(), () -> 9)) {
        DurableState state = database.recover();
        assertThat(state.me()).isEqualTo(identity);
        assertThat(state.members()).isEmpty();
        assertThat(state.log()).isEmpty();
        assertThat(state.replica()).isEqualTo(new DurableState.Timestamps(all, old, all, 0, 0, 9));
        assertThat(database.executedOperations().find(Samples.callId("late"))).isPresent();
        assertThat(digest).isIn(0L, database.value().digest());
        digest = database.value().digest();
        // It goes on.
        LogRecord next = record(identity, 1, "next", 10, Samples.place("next", 6, 6));
        database.append(next);
        Samples.execute(database, next);
        database.save(
            List.of(), new DurableState.Timestamps(all.with(identity, 1), old, all, 1, 1, 10));
        database.commit();
      }
      try (ReplicaDatabase database =
          ReplicaDatabase.open(directory.resolve(identity.name()), identity.name(), () -> 9)) {
        assertThat(database.recover().log()).hasSize(1);
        database.copyTo(directory.resolve(identity.name() + ".db"));
      }
      DatabaseCopy.verify(directory.resolve(identity.name() + ".db"));
    }
  }

  /** It would be taken for that of the copy. */
  @Test
  void the_write_ahead_log_of_an_interrupted_restoration_is_not_used() throws Exception {
    Path prepared = directory.resolve("prepared.db");
    Path planted = Files.createDirectory(directory.resolve("rm1")).resolve("replica.db.restoring");
    for (Path target : List.of(prepared, planted)) {
      Path killed = directory.resolve("killed.db");
      Path wal = directory.resolve("killed.db-wal");
      Files.copy(backup, killed);
      try (SqliteConnection connection = SqliteConnection.openWriter(killed)) {
        connection.update("DELETE FROM operation");
        connection.commit();
        Files.copy(wal, target.resolveSibling(target.getFileName() + "-wal"));
      }
      Files.delete(killed);
    }
    ClusterRestore.prepare(backup, prepared).plant(planted.getParent(), new MemberId("rm1", 101));
    try (ReplicaDatabase database = ReplicaDatabase.open(planted.getParent(), "rm1", () -> 9)) {
      assertThat(database.executedOperations().find(Samples.callId("order1"))).isPresent();
      assertThat(database.executedOperations().find(Samples.callId("mine"))).isPresent();
    }
  }

  /** Else a client that saw a later command would wait until as many were ordered again. */
  @Test
  void commands_ordered_after_the_backup_are_behind_the_new_cluster_too() throws Exception {
    MemberId first = new MemberId("rm1", 101);
    ClusterRestore.prepare(backup, directory.resolve("prepared.db"))
        .plant(directory.resolve("first"), first);
    Path again = directory.resolve("again.db");
    try (ReplicaDatabase database =
        ReplicaDatabase.open(directory.resolve("first"), first.name(), () -> 9)) {
      assertThat(database.recover().replica().value().forced())
          .isEqualTo(ClusterRestore.FORCED_STEP);
      database.copyTo(again);
    }
    ClusterRestore.prepare(again, directory.resolve("prepared-again.db"))
        .plant(directory.resolve("second"), new MemberId("rm1", 102));
    try (ReplicaDatabase database =
        ReplicaDatabase.open(directory.resolve("second"), "rm1", () -> 9)) {
      assertThat(database.recover().replica().value().forced())
          .isEqualTo(2 * ClusterRestore.FORCED_STEP);
    }
  }

  @Test
  void the_backup_is_left_as_it_is_and_nothing_is_overwritten() throws Exception {
    byte[] before = Files.readAllBytes(backup);
    ClusterRestore cluster = ClusterRestore.prepare(backup, directory.resolve("prepared.db"));
    assertThat(Files.readAllBytes(backup)).isEqualTo(before);
    Path old = directory.resolve("old");
    assertThatThrownBy(() -> cluster.plant(old, new MemberId("rm1", 101)))
        .isInstanceOf(DatabaseRefusedException.class)
        .hasMessageContaining("nothing was overwritten");
  }
}
