package grapevine.ordering.answer;

import grapevine.common.LastUsed;
import grapevine.ordering.state.CommittedState;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Remembers what most queries need and hardly ever changes: who owns a restaurant, an account's
 * role, and where a postcode is. Thread-safe.
 */
public final class FactMemory {
  private static final int BYTES_MAX = 12 << 20;
  private static final int ENTRY_BYTES = 300;

  private record Known(Optional<?> value, List<Long> rows, long sequence) {
    /** Roughly. Most are small, but a postcode can have 50 addresses. */
    int bytes() {
      return ENTRY_BYTES + value.toString().length();
    }
  }

  private final LastUsed.Weighed<String, Known> facts =
      new LastUsed.Weighed<>(BYTES_MAX, Known::bytes);
  private final LastRows lastRows;

  public FactMemory(LastRows lastRows) {
    this.lastRows = lastRows;
  }

  /**
   * The value as this state would give it.
   *
   * @param name stands for one value of one type
   * @param rows the key of the rows that can change it
   */
  @SuppressWarnings("unchecked") // A name always has the same type.
  public <T> Optional<T> get(
      String name, LongSupplier rows, CommittedState state, Remembered.Reading<Optional<T>> reading)
      throws CommittedState.Outdated {
    Known known = facts.get(name);
    if (known != null && lastRows.areSame(known.rows, known.sequence, state)) {
      return (Optional<T>) known.value;
    }
    Optional<T> value = reading.read();
    facts.put(name, new Known(value, List.of(rows.getAsLong()), state.sequence()));
    return value;
  }
}
