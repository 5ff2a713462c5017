package grapevine.protocol;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The hold-back queue: calls that wait until this replica manager has executed the updates that
 * they depend on. The queue holds only calls; records that are not ready wait in the {@link
 * UpdateLog}.
 *
 * <p>The queue's size is limited, and no call stays past its deadline, so a front end always gets
 * an answer (invariant 6).
 */
final class HoldBackQueue {
  private final int max;
  private final List<Held> calls = new ArrayList<>();

  HoldBackQueue(int max) {
    this.max = max;
  }

  record Held(ReplicaCall call, long deadline) {}

  boolean isFull() {
    return calls.size() >= max;
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  void hold(ReplicaCall call, long deadline) {
    calls.add(new Held(call, deadline));
  }

  /** Removes and returns the calls that are ready. */
  List<Held> release(Predicate<Held> isReady) {
    List<Held> released = new ArrayList<>();
    for (Iterator<Held> each = calls.iterator(); each.hasNext(); ) {
      Held held = each.next();
      if (isReady.test(held)) {
        released.add(held);
        each.remove();
      }
    }
    return released;
  }

  int count(Class<? extends ReplicaCall> kind) {
    return (int) calls.stream().filter(held -> kind.isInstance(held.call())).count();
  }

  List<Held> calls() {
    return calls;
  }
}
