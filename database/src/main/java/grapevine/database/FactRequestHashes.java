package grapevine.database;

import grapevine.ordering.state.OperationKind;
import grapevine.protocol.Payload;
import java.util.Optional;

/**
 * Earlier releases have stored with each fact the hash of the request that wrote it. Anybody could
 * test a guess at that request with it. It is no part of the digest, so each member clears it by
 * itself. Only the first purge after a start searches. Used by whoever has the writing connection.
 */
final class FactRequestHashes {
  /** About a second's work, if every row has to be changed. */
  static final long ROWS_AT_ONCE = 50_000;

  private record Found(long id, Payload stored) {}

  private final SqliteConnection connection;
  private long searchedUpTo;
  private boolean isCleared;

  FactRequestHashes(SqliteConnection connection) {
    this.connection = connection;
  }

  /**
   * Clears the next rows, and commits. Returns whether none is left.
   *
   * @throws DamagedRecordException one of them has to be repaired first
   */
  boolean clearSome() {
    if (isCleared) {
      return true;
    }
    long upTo = searchedUpTo + ROWS_AT_ONCE;
    for (Optional<Found> row = next(searchedUpTo, upTo);
        row.isPresent();
        row = next(row.get().id, upTo)) {
      byte[] cleared = StoredOperation.withoutRequestHash(row.get().stored.bytes(), row.get().id);
      connection.update("UPDATE operation SET row = ? WHERE id = ?", cleared, row.get().id);
    }
    boolean isLast = upTo >= connection.number("SELECT sequence FROM state");
    connection.commit();
    searchedUpTo = upTo;
    isCleared = isLast;
    return isCleared;
  }

  private Optional<Found> next(long after, long upTo) {
    return connection.first(
        row -> new Found(row.getLong(1), Payload.of(row.getBytes(2))),
        "SELECT id, row FROM operation WHERE id > ? AND id <= ? AND kind = ?"
            + " AND substr(row, ?, 8) != zeroblob(8) ORDER BY id LIMIT 1",
        after,
        upTo,
        OperationKind.FACT.number(),
        StoredOperation.REQUEST_HASH_AT + 1L);
  }
}
