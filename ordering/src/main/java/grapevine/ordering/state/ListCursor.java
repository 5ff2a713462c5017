package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.util.Comparator;

/**
 * A position in a sorted list of rows. {@link CursorCodec} converts the position to the text that
 * clients get. {@code atMillis} is the sort key: the time when a row was created, or its Lamport
 * timestamp.
 */
public record ListCursor(long atMillis, CallId callId) {
  /** The start of a list, before its newest row. */
  public static final ListCursor START = new ListCursor(Long.MAX_VALUE, new CallId(-1, -1));

  public static final Comparator<ListCursor> OLDEST_FIRST =
      Comparator.comparingLong(ListCursor::atMillis).thenComparing(ListCursor::callId);

  // Written out for the same reason as in CallId: each read of a list hashes all its recent
  // changes.
  @Override
  public boolean equals(Object other) {
    return other instanceof ListCursor that
        && atMillis == that.atMillis
        && callId.equals(that.callId);
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(atMillis) + callId.hashCode();
  }

  /** The position between all rows up to this time and all later ones. */
  public static ListCursor endOf(long atMillis) {
    return new ListCursor(atMillis, START.callId);
  }

  /** Whether the row comes after this position in a list that starts with the newest row. */
  boolean isBefore(OperationRow row) {
    int byTime = Long.compare(row.indexEntry().atMillis(), atMillis);
    return (byTime != 0 ? byTime : row.callId().compareTo(callId)) < 0;
  }

  /** The position right after this row. */
  public static ListCursor at(OperationRow row) {
    return new ListCursor(row.indexEntry().atMillis(), row.callId());
  }
}
