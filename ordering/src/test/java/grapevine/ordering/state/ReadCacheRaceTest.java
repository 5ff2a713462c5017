package grapevine.ordering.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.common.Race;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.OperationKind;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Readers fill and use the caches while the writer changes the rows. Menus are cached this way. */
@NullMarked
@Tag("slow")
class ReadCacheRaceTest {
  private static final int INTERLEAVINGS = 120;
  private static final OperationKind KIND = OperationKind.ORDER_EVENT;
  private static final long KEY = -1;

  @Test
  void every_reader_gets_the_value_of_its_own_view() {
    Race.explore(
        INTERLEAVINGS,
        () -> {
          Database database = new Database();
          return Race.of(database::commitRow, database::checkCount, database::checkCount)
              .then(database::checkCount);
        });
  }

  @Test
  void nothing_that_was_read_before_a_repair_is_served_after_it() {
    Race.explore(
        INTERLEAVINGS,
        () -> {
          Database database = new Database();
          return Race.of(database::repair, database::isRowFound)
              .then(() -> assertTrue(database.isRowFound(), "the repaired row is found"));
        });
  }

  /** Takes the steps of {@code ReplicaDatabase}, in its order. */
  private static final class Database {
    private final RecentRows rows = new RecentRows();
    private final ReadCache<Long, Integer> counts = ReadCache.ofAll(count -> true, (key, at) -> {});
    private volatile ReadView view = viewAt(0);
    private volatile boolean isRepaired;

    void commitRow() {
      long sequence = view.sequence() + 1;
      rows.put(
          new OperationRow(
              sequence,
              new CallId(sequence, 0),
              new IndexEntry(KIND, KEY, null, 0),
              1,
              1,
              Payload.EMPTY,
              new Dot(new MemberId("rm1", 1), sequence)));
      view = viewAt(sequence);
    }

    /** A repair changes the tables, and adds no row. */
    void repair() {
      isRepaired = true;
      rows.forgetComputed();
    }

    /** Reads through two caches, so the outer value depends on what the inner one has read. */
    void checkCount() {
      CommittedState state = new CommittedState(TableRowReader.NONE, view);
      long count =
          cached(state, () -> counts.get(KEY, state, () -> state.ofSubject(KEY, KIND).size()));
      assertEquals(state.sequence(), count, "rows in the view");
    }

    boolean isRowFound() {
      CommittedState state = new CommittedState(TableRowReader.NONE, view);
      return cached(
          state,
          () -> {
            state.dependOn(KEY);
            return isRepaired;
          });
    }

    private static <T> T cached(CommittedState state, ReadCache.Reading<T> reading) {
      try {
        return state.cached("value", reading);
      } catch (CommittedState.Outdated e) {
        throw new AssertionError("there are no tables to be outdated", e);
      }
    }

    private ReadView viewAt(long sequence) {
      return new ReadView(Timestamps.ZERO, List.of(), sequence, 0, FeatureLevel.KNOWN, rows);
    }
  }
}
