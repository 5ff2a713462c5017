package grapevine.simulator.client;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.client.SequentialClient.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A model of a value that several clients set with causal updates, where the newest update wins
 * (rule R9). The final value must not be one that its own writer later replaced.
 */
final class LastWriterWinsRegister<T> {
  private final String name;
  private final T first;
  // By client. The values may be null.
  private final Map<String, T> lastAcknowledged = new TreeMap<>();
  // A write whose outcome is unknown may have any Lamport timestamp.
  private final List<T> unknown = new ArrayList<>();
  private int sent;

  LastWriterWinsRegister(String name, T first) {
    this.name = name;
    this.first = first;
  }

  /** A client must not write again before its last write has ended. */
  void set(
      SequentialClient writer, T value, LongFunction<Operation> facts, Consumer<Boolean> whenDone) {
    writer.update(
        new Request(DerivedIds.callId(name, "write " + ++sent), facts),
        isDone -> {
          if (isDone) {
            lastAcknowledged.put(writer.name, value);
          } else {
            unknown.add(value);
          }
          whenDone.accept(isDone);
        });
  }

  /** How many writes were acknowledged and can no longer be lost. */
  int acknowledged() {
    return sent - unknown.size();
  }

  void requireFinal(T shown) {
    List<T> possible = new ArrayList<>(unknown);
    possible.addAll(lastAcknowledged.values());
    if (lastAcknowledged.isEmpty()) {
      possible.add(first);
    }
    if (!possible.contains(shown)) {
      throw new InvariantViolated("old-edit", name + " is " + shown + ", not one of " + possible);
    }
  }
}
