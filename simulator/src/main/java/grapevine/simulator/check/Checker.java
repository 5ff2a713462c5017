package grapevine.simulator.check;

import grapevine.protocol.MemberId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A checker of one invariant, which keeps records of type {@code R} for each replica manager. */
abstract class Checker<R> implements Probe {
  final Map<MemberId, R> replicas = new TreeMap<>();
  private final String invariant;
  private final Supplier<R> empty;

  Checker(String invariant, Supplier<R> empty) {
    this.invariant = invariant;
    this.empty = empty;
  }

  final R of(MemberId replica) {
    return replicas.computeIfAbsent(replica, member -> empty.get());
  }

  final InvariantViolated violated(String detail) {
    return new InvariantViolated(invariant, detail);
  }
}
