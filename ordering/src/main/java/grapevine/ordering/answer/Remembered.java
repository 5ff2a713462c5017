package grapevine.ordering.answer;

import grapevine.ordering.state.CommittedState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Values that are read from the rows of restaurants. Each is valid until a new row is indexed for
 * its restaurant.
 */
final class Remembered<T> {
  private final Function<String, Read<T>> kept;
  private final BiConsumer<String, Read<T>> keep;
  private final Function<String, List<Long>> indexedUnder;
  private final ToLongFunction<Long> lastRow;

  /**
   * @param kept finds a value; any number of threads use the store, and it may forget entries
   * @param indexedUnder the keys of all rows that can change a restaurant's value
   * @param lastRow the sequence number of the last row of a key; 0 if there is none since the start
   */
  Remembered(
      Function<String, Read<T>> kept,
      BiConsumer<String, Read<T>> keep,
      Function<String, List<Long>> indexedUnder,
      ToLongFunction<Long> lastRow) {
    this.kept = kept;
    this.keep = keep;
    this.indexedUnder = indexedUnder;
    this.lastRow = lastRow;
  }

  /**
   * @param indexedUnder kept because it takes longer to derive than to look up all its last rows
   * @param last the sequence number of the last row that could change the value, when it was read
   */
  record Read<T>(List<Long> indexedUnder, long last, T value) {}

  public interface Reading<T> {
    T read() throws CommittedState.Outdated;
  }

  /** Empty values are not kept, because anybody can ask for restaurants that do not exist. */
  Optional<T> get(String restaurantId, CommittedState committed, Reading<Optional<T>> reading)
      throws CommittedState.Outdated {
    Read<T> known = kept.apply(restaurantId);
    List<Long> keys = known == null ? indexedUnder.apply(restaurantId) : known.indexedUnder;
    long last = 0;
    for (Long key : keys) {
      last = Math.max(last, lastRow.applyAsLong(key));
    }
    if (last > committed.sequence()) {
      // The last row was executed after this view, so the kept value can be newer than the view.
      return reading.read();
    }
    if (known != null && known.last == last) {
      return Optional.of(known.value);
    }
    Optional<T> value = reading.read();
    if (value.isPresent()) {
      keep.accept(restaurantId, new Read<>(keys, last, value.get()));
    }
    return value;
  }
}
