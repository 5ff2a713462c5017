package grapevine.ordering.outbox;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.protocol.CallId;
import java.util.Optional;

/**
 * Forced: a member says how its try went. If another member has taken the action over, this has no
 * effect. So what a try has learned is never replaced by what an earlier one has learned.
 */
public record EndAction(String id, int turn, Attempt attempt, long atMillis)
    implements ForcedOperation {

  @Override
  public boolean isPossible(CallId callId) {
    return attempt != null && Batch.areSteps(attempt.findings(), callId);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<Action> action =
        state
            .find(Action.key(id), Action.class)
            .filter(found -> found.state() == Action.State.TAKEN && found.turn() == turn);
    if (action.isEmpty()) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(Action.key(id), action.get().ended(attempt, atMillis));
    attempt.findings().forEach(finding -> ((ForcedOperation) finding).decide(state));
    return ForcedResult.DONE;
  }
}
