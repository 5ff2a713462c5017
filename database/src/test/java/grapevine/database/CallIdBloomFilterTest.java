package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallIdBloomFilterTest {
  @TempDir Path directory;

  @Test
  void it_denies_no_stored_call_id_while_it_loads_and_most_others_afterwards() {
    Random random = new Random(1);
    long[] stored = random.longs(CallIdBloomFilter.LOADED_AT_ONCE * 5L / 2).toArray();
    long[] others = random.longs(1_000).toArray();
    try (SqliteConnection connection = SqliteConnection.openWriter(directory.resolve("calls.db"))) {
      Schema.create(connection);
      for (long half : stored) {
        connection.update(
            "INSERT INTO operation VALUES (NULL, 0, ?, 0, NULL, NULL, 0, x'')",
            OperationTable.column(half));
      }
      OperationTable table = new OperationTable(connection, new MemberDictionary(connection));
      CallIdBloomFilter filter = new CallIdBloomFilter();

      // Each call loads two fifths, and no more.
      for (long unloaded : new long[] {600, 200, 0}) {
        filter.loadSome(table);

        assertThat(Arrays.stream(stored).allMatch(filter::mayContain)).isTrue();
        assertThat(Arrays.stream(others).filter(filter::mayContain).count())
            .isBetween(unloaded - 50, unloaded + 50);
      }
    }
  }
}
