package grapevine.ordering.outbox;

import grapevine.ordering.state.CommittedStateSource;

/**
 * Performs the outbox actions of one kind. It may block while it waits for the receiver, and
 * several threads call it concurrently.
 */
public interface ActionPerformer {
  /**
   * @param states any thread may use them; they show at least the state in which the action was
   *     taken
   * @param nowMillis when this attempt began
   */
  Attempt perform(Action action, CommittedStateSource states, long nowMillis);
}
