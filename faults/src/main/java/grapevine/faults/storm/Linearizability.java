package grapevine.faults.storm;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import grapevine.faults.storm.ForcedOperation.State;
import grapevine.faults.storm.Line.Forced;
import grapevine.faults.storm.Line.Result;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Searches for a sequence of the forced updates that explains every answer, and in which each
 * update takes effect between its start and its end. This is the search of Wing and Gong (1993),
 * with Lowe's cache of dead ends (2017). Objects are checked one by one, which is enough because
 * linearizability is local.
 */
public final class Linearizability {
  private final List<Forced> updates;
  private final Set<Step> tried = new HashSet<>();

  private record Step(BitSet done, State state) {}

  private Linearizability(List<Forced> updates) {
    this.updates = updates;
  }

  public static List<String> violations(List<Forced> updates) {
    return updates.stream()
        .filter(update -> update.result() != Result.NOT_TAKEN)
        .collect(groupingBy(Forced::object, TreeMap::new, toList()))
        .values()
        .stream()
        .filter(ofObject -> !new Linearizability(ofObject).canFinish(new BitSet(), State.NEW))
        .map(Linearizability::describe)
        .toList();
  }

  private boolean canFinish(BitSet done, State state) {
    long firstEnd = Long.MAX_VALUE;
    for (int i = done.nextClearBit(0); i < updates.size(); i = done.nextClearBit(i + 1)) {
      if (updates.get(i).result() != Result.UNKNOWN) {
        firstEnd = Math.min(firstEnd, updates.get(i).end());
      }
    }
    if (firstEnd == Long.MAX_VALUE) {
      return true; // the remaining updates may never have happened
    }
    if (!tried.add(new Step(done, state))) {
      return false;
    }
    for (int i = done.nextClearBit(0); i < updates.size(); i = done.nextClearBit(i + 1)) {
      Forced update = updates.get(i);
      boolean isAllowed = update.operation().isAllowed(state, update);
      if (update.start() <= firstEnd && isAllowed == (update.result() != Result.REFUSED)) {
        BitSet more = (BitSet) done.clone();
        more.set(i);
        if (canFinish(more, isAllowed ? update.operation().apply(state, update) : state)) {
          return true;
        }
      }
    }
    return false;
  }

  private static String describe(List<Forced> updates) {
    return updates.stream()
        .map(
            it ->
                "%s %s by %s from %d to %d ms"
                    .formatted(it.operation(), it.result(), it.by(), it.start(), it.end()))
        .collect(joining("; ", "not linearizable: " + updates.get(0).object() + ": ", ""));
  }
}
