package grapevine.ordering.erasure;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.cluster.ErasureProgress;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Computes the steps with which a restore repeats the erasures in an erasure list, and finishes
 * those that were incomplete in the backup (R30). During a restore no other process uses the state,
 * so no erasure step waits for confirmation. The replayed steps depend only on the restored state
 * and the erasure list, so they are the same on every machine.
 *
 * <p>Retention is not repeated, because a wrong clock may have caused it. The restored shop works
 * it out anew (R32).
 */
public final class ErasureReplay {
  /** At this time every order is long overdue, so none counts as open. */
  private static final long END_OF_TIME = Long.MAX_VALUE;

  private final Deque<ErasureList.Entry> listed;
  private final ErasureRowFinder finder = new ErasureRowFinder();
  private int erasures;
  private long orders;

  public ErasureReplay(ErasureList list) {
    listed = new ArrayDeque<>(list.entries());
    listed.removeIf(entry -> entry.scope().beforeMillis() != null);
  }

  /** How many erasures the steps so far have completed. */
  public int erasures() {
    return erasures;
  }

  /** How many orders the steps so far have erased. */
  public long orders() {
    return orders;
  }

  /** The caller must execute each step before it asks for the next. Empty when all is done. */
  public Optional<ForcedOperation> next(CommittedState state) throws CommittedState.Outdated {
    List<WorkListEntry> open = state.listed(WorkListRange.all(Erasure.OPEN), 1);
    if (!open.isEmpty()) {
      return Optional.of(stepOf(state.fact(open.get(0), Erasure.class), state));
    }
    // A complete one is not repeated, because its guest may have ordered again since.
    while (!listed.isEmpty()
        && state.fact(Erasure.key(listed.peek().id()), Erasure.class).isPresent()) {
      listed.remove();
    }
    if (listed.isEmpty()) {
      return Optional.empty();
    }
    ErasureList.Entry entry = listed.remove();
    return Optional.of(new RequestErasure(entry.id(), entry.scopeIn(state), entry.askedAtMillis()));
  }

  private ForcedOperation stepOf(Erasure erasure, CommittedState state)
      throws CommittedState.Outdated {
    long turn = ErasureProgress.in(state::fact).turn();
    if (erasure.stage() == Erasure.Stage.ERASING && erasure.scope().beforeMillis() == null) {
      ErasureBatch batch;
      do {
        batch = finder.next(erasure.scope(), state, END_OF_TIME);
        Optional<EraseRows> step = batch.toStep(erasure.id(), turn);
        if (step.isPresent()) {
          orders += step.get().orders();
          return step.get();
        }
      } while (!batch.isNone());
    }
    boolean isLast = erasure.stage() == Erasure.Stage.PURGING;
    erasures += isLast ? 1 : 0;
    // The clocks of the machines differ, so the time stands still.
    return new AdvanceErasure(
        erasure.id(), turn, isLast ? Erasure.BY_RESTORE : erasure.stageAtMillis());
  }
}
