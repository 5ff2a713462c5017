package grapevine.database;

import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.TableRowReader;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The executed operations on disk. The newest operations may still be only in memory.
 *
 * @param mayContain false if a call id is certainly not in the table. Most look-ups are for facts
 *     that were never written
 */
record OperationTable(
    SqliteConnection connection, MemberDictionary members, Predicate<CallId> mayContain)
    implements TableRowReader {
  private static final String SELECT = "SELECT row FROM operation WHERE ";
  private static final String BY_CALL = SELECT + "call_high = ? AND call_low = ?";
  private static final String BY_PREFIX = SELECT + "call_high = ? AND kind = ?";
  private static final String BY_SUBJECT = by(RowIndex.SUBJECT);
  private static final String AFTER =
      " AND at_millis <= ? AND (at_millis, call_high, call_low) < (?, ?, ?)"
          + " ORDER BY at_millis DESC, call_high DESC, call_low DESC"
          + SqliteConnection.LIMIT;
  private static final SqliteConnection.RowReader<byte[]> ROW = row -> row.getBytes(1);

  OperationTable(SqliteConnection connection, MemberDictionary members) {
    this(connection, members, callId -> true);
  }

  private static String by(RowIndex index) {
    return SELECT + index.column() + " = ? AND kind = ?";
  }

  @Override
  public long sequence() {
    return connection.number("SELECT sequence FROM state");
  }

  @Override
  public boolean mayHave(CallId callId) {
    return mayContain.test(callId);
  }

  @Override
  public Optional<OperationRow> find(CallId callId) {
    if (!mayHave(callId)) {
      return Optional.empty();
    }
    return connection
        .first(ROW, BY_CALL, column(callId.high()), column(callId.low()))
        .map(bytes -> decoded(bytes, row -> row.callId().equals(callId), callId));
  }

  @Override
  public List<OperationRow> ordersWithPrefix(long idPrefix) {
    CallId first = new CallId(idPrefix, 0);
    return connection.all(ROW, BY_PREFIX, column(idPrefix), OperationKind.ORDER.number()).stream()
        .map(bytes -> decoded(bytes, row -> row.callId().high() == idPrefix, first))
        .toList();
  }

  @Override
  public List<OperationRow> ofSubject(long subject, OperationKind kind) {
    return decodedOf(
        RowIndex.SUBJECT, subject, connection.all(ROW, BY_SUBJECT, subject, kind.number()));
  }

  /**
   * Returns the order, if it is there, and its events. Uses one statement, because each one costs
   * time.
   */
  @Override
  public List<OperationRow> orderAndEvents(CallId order) {
    List<OperationRow> rows = new ArrayList<>();
    long subject = IndexKeys.ofOrder(order);
    for (byte[] bytes :
        connection.all(
            ROW,
            BY_CALL + " UNION ALL " + BY_SUBJECT,
            column(order.high()),
            column(order.low()),
            subject,
            OperationKind.ORDER_EVENT.number())) {
      rows.add(
          decoded(
              bytes,
              row -> row.callId().equals(order) || RowIndex.SUBJECT.has(subject, row),
              order));
    }
    return rows;
  }

  /** Returns the rows that follow {@code after} in a list with the newest first. */
  @Override
  public List<OperationRow> newest(
      RowIndex index, long key, OperationKind kind, ListCursor after, long limit) {
    return decodedOf(
        index,
        key,
        connection.all(
            ROW,
            by(index) + AFTER,
            key,
            kind.number(),
            after.atMillis(),
            after.atMillis(),
            column(after.callId().high()),
            column(after.callId().low()),
            limit));
  }

  @Override
  public boolean isAny(RowIndex index, long key) {
    return connection.hasRow(
        "SELECT 1 FROM operation WHERE " + index.column() + " = ? LIMIT 1", key);
  }

  @Override
  public List<WorkListEntry> listed(WorkListRange range, long limit) {
    return lists().listed(range, limit);
  }

  @Override
  public OrderSearchTable searchIndex() {
    return new OrderSearchTable(connection);
  }

  UnfinishedWorkIndexTable lists() {
    return new UnfinishedWorkIndexTable(connection);
  }

  private static String numbers(List<OperationKind> kinds) {
    return kinds.stream()
        .map(kind -> Long.toString(kind.number()))
        .collect(Collectors.joining(", "));
  }

  /** The call ids of the next rows of these kinds, by their sequence numbers. */
  TreeMap<Long, CallId> calls(List<OperationKind> kinds, long after, long limit) {
    TreeMap<Long, CallId> calls = new TreeMap<>();
    connection.each(
        row -> calls.put(row.getLong(1), callIdIn(row, 2)),
        "SELECT id, call_high, call_low FROM operation WHERE id > ? AND kind IN ("
            + numbers(kinds)
            + ") ORDER BY id LIMIT ?",
        after,
        limit);
    return calls;
  }

  long countEvents() {
    return connection.number(
        "SELECT count(*) FROM operation WHERE kind = ?", OperationKind.ORDER_EVENT.number());
  }

  @Override
  public List<OperationRow> between(long after, long upTo, List<OperationKind> kinds) {
    List<OperationRow> rows = new ArrayList<>();
    eachBetween(
        after,
        upTo,
        kinds,
        rows::add,
        damage -> {
          throw damage;
        });
    return rows;
  }

  /**
   * @param onDamage gets the damage of a row, or of what the visitor has read for it
   */
  void eachBetween(
      long after,
      long upTo,
      List<OperationKind> kinds,
      Consumer<OperationRow> visitor,
      Consumer<DamagedRecordException> onDamage) {
    String sql = SELECT + "id > ? AND id <= ? AND kind IN (" + numbers(kinds) + ") ORDER BY id";
    for (byte[] bytes : connection.all(ROW, sql, after, upTo)) {
      try {
        visitor.accept(decoded(bytes, row -> row.sequence() <= upTo, upTo));
      } catch (DamagedRecordException e) {
        onDamage.accept(e);
      }
    }
  }

  void insert(OperationRow row) {
    insert(row, OperationRowCodec.encode(row, members));
  }

  private void insert(OperationRow row, byte[] stored) {
    connection.update(
        "INSERT INTO operation (id, kind, call_high, call_low, subject, audience, at_millis, row) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        row.sequence(),
        row.indexEntry().kind().number(),
        column(row.callId().high()),
        column(row.callId().low()),
        row.indexEntry().subject(),
        row.indexEntry().audience(),
        row.indexEntry().atMillis(),
        stored);
  }

  /** Returns false if the row is no longer the one that was found damaged. */
  boolean repair(ReplacementOperationRow repair) {
    OperationRow row = repair.row();
    byte[] whole = OperationRowCodec.encode(row, members);
    if (row.indexEntry().kind() == OperationKind.FACT) {
      // R30: a peer may still have what a purge has cleared here.
      whole = OperationRowCodec.withoutRequestHash(whole, row.callId());
    }
    Optional<byte[]> now =
        connection.first(ROW, "SELECT row FROM operation WHERE id = ?", row.sequence());
    // The writer may still have the intact page in memory. Then only the disk is damaged.
    boolean isTheSameRow =
        now.isPresent()
            && (Arrays.equals(now.get(), repair.seen().bytes())
                || OperationRowCodec.isSameButForRequestHash(now.get(), whole));
    if (!isTheSameRow) {
      return false;
    }
    if (repair.isLookedUpWrongly()) {
      // If an index entry does not match the row, the change would fail.
      connection.update("REINDEX operation_by_call");
      for (RowIndex index : RowIndex.values()) {
        connection.update("REINDEX " + index.index());
      }
    }
    // Delete and insert, because an UPDATE to the values that the writer has in memory would not
    // reach the disk.
    connection.update("DELETE FROM operation WHERE id = ?", row.sequence());
    insert(row, whole);
    return true;
  }

  /**
   * Puts what is left of an order or an event into the row that it had, under its old sequence
   * number. That writes half as many pages as a new row, whose index entries lie all over the file.
   * Returns false if no row is filed as this one.
   */
  boolean overwrite(OperationRow left) {
    IndexEntry entry = left.indexEntry();
    Optional<Long> id =
        connection.first(
            row -> row.getLong(1),
            "SELECT id FROM operation INDEXED BY operation_by_call WHERE call_high = ? AND call_low = ? AND kind = ?"
                + " AND audience IS ? AND at_millis = ? AND (kind = ? OR subject IS ?)",
            column(left.callId().high()),
            column(left.callId().low()),
            entry.kind().number(),
            entry.audience(),
            entry.atMillis(),
            OperationKind.ORDER.number(),
            entry.subject());
    if (id.isEmpty()) {
      return false;
    }
    byte[] stored = OperationRowCodec.encode(left.at(id.get()), members);
    if (entry.kind() == OperationKind.ORDER) {
      connection.update(
          "UPDATE operation SET subject = ?, row = ? WHERE id = ?",
          entry.subject(),
          stored,
          id.get());
    } else {
      connection.update("UPDATE operation SET row = ? WHERE id = ?", stored, id.get());
    }
    return true;
  }

  void delete(CallId callId) {
    delete(connection, callId);
  }

  static void delete(SqliteConnection connection, CallId callId) {
    connection.update(
        "DELETE FROM operation WHERE call_high = ? AND call_low = ?",
        column(callId.high()),
        column(callId.low()));
  }

  /** Call this when the changes since the last commit were rolled back. */
  void rolledBack() {
    members.rolledBack();
  }

  /** The first halves of call ids, in ascending order. */
  List<Long> firstHalvesFrom(long lowest, long limit) {
    return connection.all(
        row -> column(row.getLong(1)),
        "SELECT call_high FROM operation WHERE call_high >= ? ORDER BY call_high LIMIT ?",
        column(lowest),
        limit);
  }

  /**
   * Verifies every row and the columns by which it is found. Returns the digest of all rows.
   *
   * @throws DamagedRecordException a row is not what was written
   */
  long verify() {
    long[] digest = {0};
    connection.each(
        columns -> digest[0] += verified(DamagedOperation.RawRow.read(columns)).hash(),
        DamagedOperation.RawRow.SELECT);
    return digest[0];
  }

  private OperationRow verified(DamagedOperation.RawRow found) {
    OperationRow row = found.decoded(members);
    if (!found.agreesWith(row)) {
      throw new DamagedRecordException(
          OperationRowCodec.TABLE,
          Long.toString(found.id()),
          "its lookup columns do not match the stored operation");
    }
    return row;
  }

  /**
   * Maps half of a call id to a column. Call ids are unsigned and SQLite's integers are signed, so
   * this makes columns sort like call ids.
   */
  static long column(long half) {
    return half ^ Long.MIN_VALUE;
  }

  /** The call id in this column and the next. */
  static CallId callIdIn(ResultSet row, int high) throws SQLException {
    return new CallId(column(row.getLong(high)), column(row.getLong(high + 1)));
  }

  private List<OperationRow> decodedOf(RowIndex index, long key, List<byte[]> found) {
    return found.stream().map(bytes -> decoded(bytes, row -> index.has(key, row), key)).toList();
  }

  /**
   * Checks that this is the requested row, because the columns by which it was found have no
   * checksum.
   */
  private OperationRow decoded(byte[] bytes, Predicate<OperationRow> isAsked, Object asked) {
    OperationRow row = OperationRowCodec.decode(bytes, asked, members);
    if (!isAsked.test(row)) {
      throw new DamagedRecordException(
          OperationRowCodec.TABLE,
          asked.toString(),
          "the lookup returned the row of " + row.callId());
    }
    return row;
  }
}
