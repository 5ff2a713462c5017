package grapevine.ordering.erasure;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/** Forced: begins an erasure. An id that is known changes nothing. */
public record AskErasure(String id, Scope scope, long atMillis) implements ForcedOperation {

  public AskErasure {
    Bounds.required("id", id, Bounds.ID_CHARS);
    Bounds.present("scope", scope);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (state.get(Erasure.key(id)).isEmpty()) {
      ErasureTurns turns = ErasureTurns.in(state).next();
      state.keep(ErasureTurns.KEY, turns);
      state.keep(
          Erasure.key(id),
          new Erasure(id, scope, Erasure.Stage.ASKED, turns.turn(), atMillis, atMillis, 0));
      scope.persons().forEach(person -> state.keep(Erasure.Last.key(person), new Erasure.Last(id)));
    }
    return ForcedResult.DONE;
  }
}
