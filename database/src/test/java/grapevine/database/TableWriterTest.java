package grapevine.database;

import static grapevine.database.TailedDatabase.RECENT_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.DiskFullException;
import grapevine.protocol.Dot;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tables are written beside the event loop. Here the test is that other thread. */
class TableWriterTest {
  @TempDir Path directory;

  @Test
  void commits_go_on_while_another_thread_holds_the_lock_of_the_database() {
    try (TailedDatabase tailed = open();
        SqliteConnection other = SqliteConnection.openWriter(data().resolve(DatabaseFile.NAME))) {
      tailed.placeUntilAWriteWaits();
      other.update("UPDATE state SET id = 1");

      tailed.place(2 * RECENT_MAX);

      assertThat(tailed.database.committedValue().get(Samples.ME)).isEqualTo(tailed.orders());
      assertThat(other.number("SELECT count(*) FROM operation")).isZero();
    }
  }

  @Test
  void readers_and_the_core_see_each_order_once_before_during_and_after_a_write() {
    try (TailedDatabase tailed = open()) {
      for (int round = 0; round < 3; round++) {
        tailed.placeUntilAWriteWaits();
        assertAllSeen(tailed);
        tailed.place(2);
        assertAllSeen(tailed);
        tailed.writeTables();
        assertAllSeen(tailed);
        tailed.database.commit();
        assertAllSeen(tailed);
        assertThat(tailed.database.recentRows()).isEqualTo(2);
      }
    }
  }

  @Test
  void an_order_can_leave_a_list_while_its_entry_is_being_written() {
    try (TailedDatabase tailed = open();
        UnansweredOrders unanswered = tailed.database.unansweredOrders()) {
      tailed.placeUntilAWriteWaits();
      LogRecord cancel =
          Samples.record(
              new MemberId("rm3", 33),
              1,
              "cancel",
              99,
              Samples.command("k1", ActorRole.CUSTOMER, OrderCommandKind.CANCEL, 50));
      tailed.database.append(cancel);
      Samples.execute(tailed.database, cancel);
      tailed.database.commit();
      List<String> others = orderIds(2, tailed.orders());

      assertThat(listed(unanswered)).isEqualTo(others);
      tailed.writeTables();
      assertThat(listed(unanswered)).isEqualTo(others);
      tailed.database.commit();
      assertThat(listed(unanswered)).isEqualTo(others);
    }
  }

  @Test
  void commits_wait_for_a_write_that_is_far_behind() {
    try (TailedDatabase tailed = open()) {
      for (int n = 0; n < 20 * RECENT_MAX; n++) {
        tailed.place();
        assertThat(tailed.database.recentRows()).isLessThanOrEqualTo(2 * (4 * RECENT_MAX + 1));
      }
      assertAllSeen(tailed);
    }
  }

  @Test
  void after_a_failed_write_nothing_is_committed_and_nothing_is_lost() {
    long acknowledged;
    try (TailedDatabase tailed = open()) {
      tailed.placeUntilAWriteWaits();
      tailed.place();
      acknowledged = tailed.orders();
      Samples.change(data(), "ALTER TABLE log RENAME TO gone");
      tailed.writeTables();

      // Also without work, so that an idle process stops too.
      assertThatThrownBy(tailed.database::commit).isInstanceOf(StorageFailedException.class);
      assertThatThrownBy(tailed::place).isInstanceOf(StorageFailedException.class);
    }
    Samples.change(data(), "ALTER TABLE gone RENAME TO log");
    try (TailedDatabase tailed = open()) {
      assertThat(tailed.orders()).isEqualTo(acknowledged);
      assertAllSeen(tailed);
    }
  }

  @Test
  void a_write_that_finds_no_room_refuses_commits_until_there_is_some() throws IOException {
    try (TailedDatabase tailed = open()) {
      tailed.paddingBytes = 10_000;
      tailed.database.limitPages(1);
      tailed.placeUntilAWriteWaits();
      tailed.place();
      long acknowledged = tailed.orders();
      tailed.writeTables();

      assertThatThrownBy(tailed::place).isInstanceOf(DiskFullException.class);
      assertThatThrownBy(tailed.database::commit).isInstanceOf(DiskFullException.class);
      assertThat(tailed.database.committedValue().get(Samples.ME)).isEqualTo(acknowledged);
      try (TailedDatabase killed = new TailedDatabase(tailed.killedInto(directory.resolve("k")))) {
        assertThat(killed.orders()).isEqualTo(acknowledged);
        assertAllSeen(killed);
      }

      tailed.database.limitPages(1 << 20);
      tailed.database.commit();
      assertAllSeen(tailed);
    }
  }

  @Test
  @Tag("slow")
  void the_writer_of_the_tables_keeps_the_write_ahead_log_short() {
    try (TailedDatabase tailed = open()) {
      tailed.paddingBytes = 1 << 20;
      for (int n = 0; n < 50; n++) {
        long before = tailed.database.fileBytes();
        tailed.place();
        assertThat(tailed.database.fileBytes()).as("no checkpoint in a commit").isEqualTo(before);
        tailed.writeTables();
      }
      assertThat(tailed.database.fileBytes()).isGreaterThan(20 << 20);
      assertThat(tailed.database.walBytes()).isLessThan(64 << 20);
    }
  }

  private static void assertAllSeen(TailedDatabase tailed) {
    try (QueryReader reader = tailed.database.newReader();
        UnansweredOrders unanswered = tailed.database.unansweredOrders()) {
      for (long n = 1; n <= tailed.orders(); n++) {
        LogRecord order = tailed.order(n);
        assertThat(reader.operation(order.callId()).map(LogRecord::dot))
            .contains(new Dot(Samples.ME, n));
        assertThat(tailed.database.executedOperations().find(order.callId())).isPresent();
      }
      assertThat(listed(unanswered)).isEqualTo(orderIds(1, tailed.orders()));
    }
  }

  private static List<String> listed(UnansweredOrders unanswered) {
    return unanswered.due(ListCursor.endOf(0), 1_000, 1_000).stream()
        .map(WorkListEntry::orderId)
        .toList();
  }

  private static List<String> orderIds(long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(n -> Samples.orderId("k" + n)).toList();
  }

  private TailedDatabase open() {
    return new TailedDatabase(data());
  }

  private Path data() {
    return directory.resolve("data");
  }
}
