package grapevine.ordering;

import grapevine.protocol.CallId;

/** An operation that is decided in the one sequence of the whole cluster (R23). */
public interface ForcedOperation extends Operation {
  /** Writes the facts that it changes. The result may depend only on this record and the state. */
  ForcedResult decide(ForcedState state);

  /** Whether the operation is now an order, or an event of one. */
  default boolean getsRow(ForcedResult result) {
    return false;
  }

  /** False for an operation that no front end would make. It is not decided. */
  default boolean isPossible(CallId callId) {
    return true;
  }
}
