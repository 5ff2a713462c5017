package grapevine.ordering.erasure;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.cluster.ErasureProgress;

/**
 * Forced update: an erasure enters its next stage.
 *
 * @param turn of {@link ErasureProgress}, as the member has read it
 */
public record AdvanceErasure(String id, long turn, long atMillis) implements ForcedOperation {

  public AdvanceErasure {
    Bounds.required("id", id, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    ErasureProgress turns = ErasureProgress.in(state);
    Erasure erasure = state.find(Erasure.key(id), Erasure.class).orElse(null);
    if (turns.turn() != turn || erasure == null || erasure.stage() == Erasure.Stage.COMPLETE) {
      return ForcedResult.SUPERSEDED;
    }
    Erasure.Stage next =
        switch (erasure.stage()) {
          case ASKED -> Erasure.Stage.GATHERING;
          case GATHERING -> Erasure.Stage.ERASING;
          case ERASING -> Erasure.Stage.PURGING;
          case PURGING, COMPLETE -> Erasure.Stage.COMPLETE;
        };
    if (next == Erasure.Stage.GATHERING && erasure.scope().accountId() != null) {
      new DeleteAccount(erasure.scope().accountId(), atMillis).decide(state);
    }
    state.keep(
        ErasureProgress.KEY, next == Erasure.Stage.PURGING ? turns.nextToPurge() : turns.next());
    if (next == Erasure.Stage.PURGING) {
      state.keep(Erasure.AllRowsErased.key(id), new Erasure.AllRowsErased());
    }
    state.keep(Erasure.key(id), erasure.in(next, turn + 1, atMillis));
    return ForcedResult.DONE;
  }
}
