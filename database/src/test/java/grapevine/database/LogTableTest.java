package grapevine.database;

import static grapevine.database.Samples.ME;
import static grapevine.database.Samples.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R14 on the disk. */
class LogTableTest {
  private static final int COMMITS = 200;
  private static final int ORDERS_EACH = 50;

  @TempDir Path directory;

  /**
   * Gossip brings an order's second record a commit later, so each row refers to the one before.
   */
  @Test
  void the_log_stays_short_although_orders_never_pause() {
    try (ReplicaDatabase database = Samples.open(directory, 500)) {
      for (int commit = 0; commit < COMMITS; commit++) {
        List<LogRecord> arrived = records(ME, commit);
        if (commit > 0) {
          arrived.addAll(records(OTHER, commit - 1));
        }
        arrived.forEach(database::append);
        arrived.forEach(record -> Samples.execute(database, record));
        database.save(List.of(), discardedUpTo(Math.max(0, commit - 1L) * ORDERS_EACH));
        database.commit();
      }
    }

    try (SqliteConnection file =
        SqliteConnection.openReader(directory.resolve(DatabaseFile.NAME))) {
      assertThat(file.number("SELECT count(*) FROM log")).isLessThan(COMMITS / 5);
    }
    List<LogRecord> kept = records(ME, COMMITS - 2);
    kept.addAll(records(ME, COMMITS - 1));
    kept.addAll(records(OTHER, COMMITS - 2));
    try (ReplicaDatabase database = Samples.open(directory)) {
      assertThat(database.recover().log()).isEqualTo(kept);
    }
  }

  private static List<LogRecord> records(MemberId origin, long commit) {
    List<LogRecord> records = new ArrayList<>();
    for (long n = commit * ORDERS_EACH + 1; records.size() < ORDERS_EACH; n++) {
      records.add(Samples.record(origin, n, "k" + n, n, Samples.place("k" + n, n, 900)));
    }
    return records;
  }

  private static Timestamps discardedUpTo(long n) {
    VectorTimestamp floor =
        n == 0 ? VectorTimestamp.ZERO : VectorTimestamp.ZERO.with(ME, n).with(OTHER, n);
    return new Timestamps(floor, floor, VectorTimestamp.ZERO, 0, 0, 0);
  }
}
