package grapevine.ordering.outbox;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.Optional;

/**
 * Forced update: gives a member the lease on an outbox action, either for the first time or as a
 * takeover.
 *
 * @param turn the action's turn as the member saw it, so of two members one loses
 * @param untilMillis when another member may take it over
 */
public record LeaseAction(String id, int turn, String member, long untilMillis)
    implements ForcedOperation {

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<Action> action =
        state
            .find(Action.key(id), Action.class)
            .filter(found -> found.isOpen() && found.turn() == turn);
    action.ifPresent(found -> state.keep(Action.key(id), found.taken(member, untilMillis)));
    return action.isPresent() ? ForcedResult.DONE : ForcedResult.SUPERSEDED;
  }
}
