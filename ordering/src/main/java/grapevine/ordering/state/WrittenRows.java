package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;

/** The rows that were written to the tables. */
public interface WrittenRows {
  /** Tables without rows. */
  WrittenRows NONE = () -> 0;

  /** The sequence number of the last row written so far. */
  long sequence();

  default Optional<OperationRow> find(CallId callId) {
    return Optional.empty();
  }

  default List<OperationRow> ofSubject(long subject, OperationKind kind) {
    return List.of();
  }

  /** An order, if it is there, and its events. */
  default List<OperationRow> orderAndEvents(CallId order) {
    return List.of();
  }

  /** The rows that come after {@code after}, the newest first. */
  default List<OperationRow> newest(
      RowIndex index, long key, OperationKind kind, ListCursor after, long limit) {
    return List.of();
  }

  default boolean isAny(RowIndex index, long key) {
    return false;
  }

  /** The first orders in this part of a list of open work. */
  default List<Listing> listed(ListRange range, long limit) {
    return List.of();
  }

  /** The rows of these kinds, in the sequence in which they were executed. */
  default List<OperationRow> between(long after, long upTo, List<OperationKind> kinds) {
    return List.of();
  }
}
