package grapevine.ordering.execution;

import grapevine.ordering.ForcedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The facts (stored key-value pairs) as one forced update sees them while it is decided, including
 * the changes that it has made so far.
 */
final class FactChanges implements ForcedState {
  private final Function<String, Optional<OperationRow>> before;
  private final Map<String, byte[]> changed = new LinkedHashMap<>();

  FactChanges(Function<String, Optional<OperationRow>> before) {
    this.before = before;
  }

  @Override
  public Optional<byte[]> get(String key) {
    byte[] now = changed.get(key);
    return now == null ? before.apply(key).map(row -> Fact.valueIn(row, key)) : Optional.of(now);
  }

  @Override
  public <T> Optional<T> find(String key, Class<T> type) {
    return changed.containsKey(key)
        ? ForcedState.super.find(key, type)
        : before.apply(key).map(row -> Fact.read(row, key, type));
  }

  @Override
  public void put(String key, byte[] fact) {
    changed.put(key, fact);
  }

  /** The changes, in the order in which they were made. */
  Map<String, byte[]> all() {
    return changed;
  }
}
