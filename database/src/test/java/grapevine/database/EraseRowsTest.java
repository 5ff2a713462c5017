package grapevine.database;

import static grapevine.database.ErasingDatabase.ERASED;
import static grapevine.database.ErasingDatabase.KEPT;
import static grapevine.database.ErasingDatabase.KEPT_MARK;
import static grapevine.database.ErasingDatabase.MARK;
import static grapevine.database.Samples.ME;
import static grapevine.database.Samples.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.ErasedValues;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.erasure.RowsByPerson;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R28 and R30 on real files: what an erasure changes, and that nothing changes it back. */
class EraseRowsTest {
  private static final int NEVER_WRITTEN = 1 << 20;

  @TempDir Path directory;

  @Test
  @Tag("slow")
  void every_member_erases_the_same_rows_whenever_it_writes_its_tables() {
    try (ErasingDatabase mine = open("mine", ME, NEVER_WRITTEN);
        ErasingDatabase peer = open("peer", OTHER, 7)) {
      // More rows than one step erases.
      mine.fill(200);
      mine.erase();
      peer.follow(mine);

      assertThat(peer.database.value().digest()).isEqualTo(mine.database.value().digest());
      peer.verify(directory.resolve("copy.db"));
      for (ErasingDatabase member : List.of(mine, peer)) {
        assertThat(bodiesOf(mine.history, member)).noneMatch(body -> body.contains(MARK));
      }
    }
  }

  @Test
  void an_erasure_keeps_amounts_and_other_people() {
    try (ErasingDatabase mine = open("mine", ME, 7)) {
      mine.fill(10);
      List<String> before = bodiesOf(mine.history, mine);
      List<LogRecord> records = List.copyOf(mine.history);

      mine.erase();

      assertThat(bodiesOf(records, mine))
          .containsAll(before.stream().filter(body -> body.contains(KEPT_MARK)).toList());
      OperationRow row =
          OperationRow.of(1, mine.operation(ErasingDatabase.orderOf(ERASED, 0)).orElseThrow());
      PlaceOrder left = row.as(PlaceOrder.class).orElseThrow();
      assertThat(row.isErased()).isTrue();
      assertThat(left.customerId()).isEqualTo(ErasedValues.CUSTOMER);
      assertThat(left.totalPence()).isEqualTo(900);
      assertThat(left.lines()).isEqualTo(ErasingDatabase.order(ERASED, MARK, 0).lines());
    }
  }

  @Test
  void the_lists_after_an_erasure_are_those_that_the_rows_give() {
    try (ErasingDatabase mine = open("mine", ME, 7)) {
      mine.fill(30);
      mine.erase();
      mine.purge();
    }
    List<String> kept = lists("mine");
    Samples.change(directory.resolve("mine"), "DELETE FROM open_work_mark");

    try (ErasingDatabase mine = open("mine", ME, 7)) {
      assertThat(lists("mine")).isEqualTo(kept);
      assertThat(authored(mine, ERASED)).isEmpty();
      assertThat(authored(mine, KEPT)).as("its notices and its name").hasSize(31);
    }
  }

  @Test
  void lists_that_were_made_without_authors_are_made_again_at_the_start() {
    try (ErasingDatabase mine = open("mine", ME, 1)) {
      mine.fill(3);
      mine.purge();
    }
    try (SqliteConnection connection = SqliteConnection.openWriter(file("mine"))) {
      AppliedStateRow state = AppliedStateRow.read(connection);
      long mark = new RowChecksum().add(state.sequence()).add(state.digest()).add(0).value();
      connection.update("REPLACE INTO open_work_mark VALUES (1, 0, ?)", mark);
      connection.update("DELETE FROM open_work WHERE list = ?", RowsByPerson.by(KEPT));
      connection.commit();
    }

    try (ErasingDatabase mine = open("mine", ME, 1)) {
      assertThat(authored(mine, KEPT)).hasSize(4);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, NEVER_WRITTEN})
  void a_late_record_or_a_smaller_variant_brings_nothing_back(int recentMax) {
    try (ErasingDatabase mine = open("mine", ME, recentMax)) {
      mine.fill(3);
      List<LogRecord> causal =
          mine.history.stream().filter(record -> record.origin().equals(OTHER)).toList();
      mine.erase();
      long digest = mine.database.value().digest();

      long n = 0;
      for (LogRecord record : causal) {
        Update was = record.update();
        if (new String(was.operation().bytes(), StandardCharsets.UTF_8).contains(MARK)) {
          Update smaller =
              new Update(was.callId(), was.prev(), 1, was.requestHash(), was.operation());
          mine.execute(new LogRecord(new Dot(ME, ++n), was));
          mine.execute(new LogRecord(new Dot(ME, ++n), smaller));
        }
      }
      mine.commit();

      assertThat(n).isEqualTo(16);
      assertThat(mine.database.value().digest()).isEqualTo(digest);
      assertThat(bodiesOf(causal, mine)).noneMatch(body -> body.contains(MARK));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, NEVER_WRITTEN})
  void an_erased_name_is_free_and_a_repeated_registration_does_not_take_it(int recentMax) {
    CallId name = Fact.callId(AccountStorageSchema.nameKey(NameKind.ACCOUNT, "zyxwv"));
    try (ErasingDatabase mine = open("mine", ME, recentMax)) {
      mine.fill(1);
      assertThat(mine.force("early", ErasingDatabase.account("a-new", MARK)))
          .isInstanceOf(ForcedResult.NameTaken.class);
      mine.erase();

      mine.force(ERASED, ErasingDatabase.account(ERASED, MARK));
      mine.commit();
      assertThat(mine.operation(name)).isEmpty();

      assertThat(mine.force("late", ErasingDatabase.account("a-new", MARK)))
          .isEqualTo(ForcedResult.DONE);
      mine.purge();
      assertThat(mine.operation(name)).isPresent();
      mine.verify(directory.resolve("copy.db"));
    }
  }

  /** With few recent rows, the crash comes before, during and after a write of the tables. */
  @ParameterizedTest
  @ValueSource(ints = {2, 11, NEVER_WRITTEN})
  void a_crash_after_any_commit_of_an_erasure_leads_to_the_same_state(int recentMax) {
    try (ErasingDatabase mine = open("mine", ME, recentMax)) {
      mine.fill(6);
      ArrayDeque<Runnable> writes = new ArrayDeque<>();
      mine.database.writeTablesOn(writes::add);
      mine.erase(
          () -> {
            assertSameAfterACrash(mine);
            Optional.ofNullable(writes.poll()).ifPresent(Runnable::run);
            assertSameAfterACrash(mine);
          });
    }
  }

  private void assertSameAfterACrash(ErasingDatabase mine) {
    try {
      Path killed =
          TailedDatabase.killed(mine.directory, Files.createTempDirectory(directory, "k"));
      try (ErasingDatabase again = new ErasingDatabase(killed, ME, NEVER_WRITTEN)) {
        assertThat(again.database.value().digest()).isEqualTo(mine.database.value().digest());
        assertThat(bodiesOf(mine.history, again)).isEqualTo(bodiesOf(mine.history, mine));
        assertThat(authored(again, ERASED)).isEqualTo(authored(mine, ERASED));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> bodiesOf(List<LogRecord> records, ErasingDatabase member) {
    try (QueryReader reader = member.database.newReader()) {
      return records.stream()
          .flatMap(record -> reader.operation(record.callId()).stream())
          .map(row -> new String(row.update().operation().bytes(), StandardCharsets.UTF_8))
          .toList();
    }
  }

  private static List<WorkListEntry> authored(ErasingDatabase member, String account) {
    try (QueryReader reader = member.database.newReader()) {
      return reader.newest(
          state -> state.listed(WorkListRange.all(RowsByPerson.by(account)), 1_000));
    }
  }

  private List<String> lists(String name) {
    try (SqliteConnection connection = SqliteConnection.openReader(file(name))) {
      return connection.all(
          row -> row.getString(1), "SELECT list || ' ' || hex(entry) FROM open_work ORDER BY 1");
    }
  }

  private Path file(String name) {
    return directory.resolve(name).resolve(DatabaseFile.NAME);
  }

  private ErasingDatabase open(String name, MemberId owner, int recentMax) {
    return new ErasingDatabase(directory.resolve(name), owner, recentMax);
  }
}
