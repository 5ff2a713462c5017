package grapevine.ordering.outbox;

import grapevine.ordering.state.CommittedStateSource;

/**
 * Does the actions of one kind. It may wait for its receiver, and several threads call it at once.
 */
public interface ActionPerformer {
  /**
   * @param states any thread may use them; they show at least the state in which the action was
   *     taken
   * @param nowMillis when this try began
   */
  Attempt perform(Action action, CommittedStateSource states, long nowMillis);
}
