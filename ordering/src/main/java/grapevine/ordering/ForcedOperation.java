package grapevine.ordering;

import grapevine.protocol.CallId;
import java.util.List;

/** An operation that all replica managers decide in the same total order (R23). */
public interface ForcedOperation extends Operation {
  /** Writes the facts that it changes. The result may depend only on this record and the state. */
  ForcedResult decide(ForcedState state);

  /** Whether the operation is now an order, or an event of one. */
  default boolean getsRow(ForcedResult result) {
    return false;
  }

  /** The operation that this one carries, and whose row it gets; null if there is none. */
  default Operation wrapped() {
    return null;
  }

  /** The rows that go through {@link grapevine.ordering.state.Redaction} if it is done (R28). */
  default List<CallId> erases() {
    return List.of();
  }

  /** The account or guest whose personal data is in the request; null if there is none. */
  default String person() {
    return null;
  }

  /** False for an operation that no front end would make. It is not decided. */
  default boolean isPossible(CallId callId) {
    return true;
  }
}
