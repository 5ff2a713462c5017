package grapevine.database;

import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the rows of {@code operation}, {@code open_work} and {@code log} in the background, a few
 * at a time, and reports damaged rows. SQLite does not notice a flipped byte. Without this
 * background scan, a row that nobody reads could stay damaged until the last good copy is gone.
 * Used by one thread, with its own connection. The scrubber keeps no read transaction open between
 * calls.
 */
public final class RowScrubber implements AutoCloseable {
  private static final String SELECT = DamagedOperation.RawRow.SELECT;
  private static final Pattern CALL_ID = Pattern.compile("([0-9a-f]{16})([0-9a-f]{16})");

  private static final Logger LOG = LoggerFactory.getLogger(RowScrubber.class);

  private final SqliteConnection connection;
  private final MemberDictionary members;
  private final Runnable onDamagedLists;
  private final Consumer<DamagedRecordException> onDamagedSearchIndex;
  private Optional<WorkListEntry> listsDone = Optional.empty();
  private long operationsDone;
  private long logDone;
  private boolean isInLog;

  /**
   * @param onDamagedLists called when an entry of the lists of open work is damaged
   */
  RowScrubber(
      SqliteConnection connection,
      Runnable onDamagedLists,
      Consumer<DamagedRecordException> onDamagedSearchIndex) {
    this.onDamagedSearchIndex = onDamagedSearchIndex;
    this.onDamagedLists = onDamagedLists;
    this.connection = connection;
    this.members = new MemberDictionary(connection);
  }

  /**
   * @param rows the number of rows that were checked
   * @param log the damage in the log, if there is any
   * @param isRoundOver whether all rows have been checked; the next call begins with the first
   *     again
   */
  public record Findings(
      int rows, List<DamagedOperation> operations, Optional<String> log, boolean isRoundOver) {}

  /** The member that has sent a copy of a row. */
  public interface Peer {
    /** Empty if it has no such row, or does not answer. */
    Optional<LogRecord> ask(CallId callId) throws InterruptedException;
  }

  /** Looks at the next rows. */
  public Findings next(int rowsMax) {
    try {
      nextOfLists(rowsMax);
      return isInLog ? nextOfLog(rowsMax) : nextOfOperations(rowsMax);
    } finally {
      connection.emptyCache(); // Cached rows would not be read from the disk again.
    }
  }

  /** Returns the damaged rows among those that a reader was looking for when it found damage. */
  public List<DamagedOperation> look(DamagedRecordException met) {
    try {
      if (met.table().equals(UnfinishedWorkIndexTable.TABLE)) {
        onDamagedLists.run();
      }
      if (met.table().equals(OrderSearchTable.TABLE)) {
        onDamagedSearchIndex.accept(met);
      }
      return isOfOperations(met) ? damagedOf(met.key()) : List.of();
    } finally {
      connection.emptyCache();
    }
  }

  /**
   * Returns how to repair a row with a peer's copy of the operation. Empty if the peer has sent
   * another operation, or one from the other side of an erasure.
   */
  public Optional<ReplacementOperationRow> repair(
      DamagedOperation damaged, LogRecord told, Peer peer) throws InterruptedException {
    OperationRow row = OperationRow.of(damaged.id(), told);
    try {
      Optional<OperationRow> proven =
          OperationRowCodec.completed(damaged.found().stored().bytes(), row, members);
      RepairErasureCheck side =
          new RepairErasureCheck(new OperationTable(connection, members), peer);
      if (proven.isEmpty() && damaged.found().agreesWith(row) && side.isSame(damaged, row)) {
        // Too much of the row is damaged to prove it, but its lookup columns match the peer's copy.
        return Optional.of(damaged.repair(row));
      }
      return proven.map(damaged::repair);
    } finally {
      connection.rollback();
    }
  }

  @Override
  public void close() {
    connection.close();
  }

  private void nextOfLists(int rowsMax) {
    try {
      listsDone = new UnfinishedWorkIndexTable(connection).verify(listsDone, rowsMax);
    } catch (DamagedRecordException e) {
      LOG.error("{}; the lists of open work will be rebuilt. Check the disk", e.finding());
      listsDone = Optional.empty();
      onDamagedLists.run();
    }
  }

  private Findings nextOfOperations(int rowsMax) {
    List<DamagedOperation.RawRow> rows =
        found(SELECT + "WHERE id > ? ORDER BY id LIMIT ?", operationsDone, (long) rowsMax);
    isInLog = rows.size() < rowsMax;
    operationsDone = isInLog ? 0 : rows.get(rows.size() - 1).id();
    return new Findings(rows.size(), damagedOf(rows), Optional.empty(), false);
  }

  private List<DamagedOperation> damagedOf(String key) {
    Matcher callId = CALL_ID.matcher(key);
    if (!callId.matches()) {
      long indexed = Long.parseLong(key);
      return damagedOf(found(SELECT + "WHERE subject = ? OR audience = ?", indexed, indexed));
    }
    long high = Long.parseUnsignedLong(callId.group(1), 16);
    List<DamagedOperation.RawRow> rows =
        found(SELECT + "WHERE call_high = ?", OperationTable.column(high));
    rows.addAll(found(SELECT + "WHERE subject = ?", high));
    return damagedOf(rows);
  }

  private List<DamagedOperation.RawRow> found(String sql, Object... values) {
    return connection.all(DamagedOperation.RawRow::read, sql, values);
  }

  private List<DamagedOperation> damagedOf(List<DamagedOperation.RawRow> rows) {
    List<DamagedOperation> damaged = new ArrayList<>(0);
    for (DamagedOperation.RawRow found : rows) {
      try {
        OperationRow row = found.decoded(members);
        if (!found.agreesWith(row) || !isIndexed(row)) {
          damaged.add(new DamagedOperation(found, row));
        }
      } catch (DamagedRecordException e) {
        if (!isOfOperations(e)) {
          throw e;
        }
        damaged.add(new DamagedOperation(found, null));
      }
    }
    return damaged;
  }

  /** Whether the row is in all indexes. Without an index entry, queries do not find it. */
  private boolean isIndexed(OperationRow row) {
    return connection.hasRow(
            "SELECT 1 FROM operation INDEXED BY operation_by_call WHERE call_high = ? AND id = ?",
            OperationTable.column(row.callId().high()),
            row.sequence())
        && isListed(RowIndex.SUBJECT, row)
        && isListed(RowIndex.AUDIENCE, row);
  }

  private boolean isListed(RowIndex index, OperationRow row) {
    Long key = index.of(row.indexEntry());
    return key == null
        || connection.hasRow(
            "SELECT 1 FROM operation INDEXED BY "
                + index.index()
                + " WHERE "
                + index.column()
                + " = ? AND at_millis = ? AND id = ?",
            key,
            row.indexEntry().atMillis(),
            row.sequence());
  }

  private Findings nextOfLog(int rowsMax) {
    long first = connection.number("SELECT log_first FROM state");
    long before = Math.max(logDone, first - 1);
    List<LogTable.StoredRow> rows = LogTable.stored(connection, before, rowsMax);
    Optional<String> damage = Optional.empty();
    for (LogTable.StoredRow row : rows) {
      if (damage.isEmpty()) {
        damage = damageOf(row, before + 1);
      }
      before = row.id();
    }
    isInLog = rows.size() == rowsMax;
    logDone = isInLog ? before : 0;
    return new Findings(rows.size(), List.of(), damage, !isInLog);
  }

  private static Optional<String> damageOf(LogTable.StoredRow row, long expectedId) {
    if (row.id() != expectedId) {
      return Optional.of("row " + expectedId + " is missing");
    }
    try {
      row.verified();
      return Optional.empty();
    } catch (DamagedRecordException e) {
      return Optional.of("row " + e.key() + " is damaged");
    }
  }

  private static boolean isOfOperations(DamagedRecordException e) {
    return e.table().equals(OperationRowCodec.TABLE);
  }
}
