package grapevine.database;

import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Brings a {@link DatabaseCopy} up to date with small files of changes. Operations and log rows are
 * numbered in the order in which they were written, so a file has those after the last file's, and
 * the small tables whole. Only an erasure changes a row under its old number, so it needs a new
 * copy.
 */
@NullMarked
public final class DatabaseChanges {
  private DatabaseChanges() {}

  /** The state after one commit. */
  public record Commit(VectorTimestamp value, long sequence, long digest) {}

  /** The last rows that a copy has, with the changes that were made for it so far. */
  public record Position(long sequence, long logRow, long schemaVersion) {
    public static Position of(Path copy) {
      try (SqliteConnection connection = SqliteConnection.openReader(copy)) {
        return new Position(
            AppliedStateRow.read(connection).sequence(),
            LogTable.lastIn(connection),
            Schema.version(connection));
      }
    }
  }

  /**
   * See {@link ReplicaDatabase#copyChangesTo}.
   *
   * @param tail the rows that the database lacked before this call
   * @param erasedAt the tables' sequence number after the last write that erased a row
   */
  static Optional<Position> write(
      Path database,
      List<LogTable.StoredRow> tail,
      LongSupplier erasedAt,
      Position since,
      Commit upTo,
      Path target) {
    try (SqliteConnection from = SqliteConnection.openReader(database)) {
      AppliedStateRow state = AppliedStateRow.read(from);
      if (!upTo.value.covers(state.timestamps().value())
          || erasedAt.getAsLong() > since.sequence
          || Schema.version(from) != since.schemaVersion) {
        return Optional.empty();
      }
      try (SqliteConnection to = SqliteConnection.openCopy(target)) {
        Schema.create(to);
        copyRows(from, to, "operation", " WHERE id > " + since.sequence);
        copySmallTables(from, to);
        long logRow = copyLog(from, tail, to, Math.max(since.logRow, state.logFirst() - 1), upTo);
        to.commit();
        return Optional.of(new Position(state.sequence(), logRow, since.schemaVersion));
      }
    }
  }

  /** Apply the files in the order in which they were written, and then verify the copy. */
  public static void apply(List<Path> changes, Path copy) {
    try (SqliteConnection to = SqliteConnection.openCopy(copy)) {
      // The changes can replace rows that the copy has indexed.
      new OrderSearchTable(to).drop();
      for (Path file : changes) {
        try (SqliteConnection from = SqliteConnection.openReader(file)) {
          from.each(
              row -> OperationTable.delete(to, OperationTable.callIdIn(row, 1)),
              "SELECT call_high, call_low FROM operation");
          copyRows(from, to, "operation", "");
          copyRows(from, to, "log", "");
          copySmallTables(from, to);
        }
        LogTable.deleteBefore(to, AppliedStateRow.read(to).logFirst());
      }
      to.commit();
    }
  }

  /** Leaves out later commits, so that the copy's digest is known. Returns the last row. */
  private static long copyLog(
      SqliteConnection from,
      List<LogTable.StoredRow> tail,
      SqliteConnection to,
      long after,
      Commit upTo) {
    List<LogTable.StoredRow> rows =
        new ArrayList<>(LogTable.stored(from, after, Integer.MAX_VALUE));
    long last = Math.max(after, LogTable.lastIn(from));
    tail.stream().filter(row -> row.id() > last).forEach(rows::add);
    rows.removeIf(row -> !upTo.value.covers(row.verified().timestamps().value()));
    LogTable.insertAfter(to, after, rows);
    return rows.isEmpty() ? after : rows.get(rows.size() - 1).id();
  }

  private static void copySmallTables(SqliteConnection from, SqliteConnection to) {
    for (String table : List.of("state", "member", "origin")) {
      to.update("DELETE FROM " + table);
      copyRows(from, to, table, "");
    }
  }

  private static void copyRows(
      SqliteConnection from, SqliteConnection to, String table, String condition) {
    from.each(
        row -> {
          Object[] values = valuesOf(row);
          to.update(
              "INSERT INTO " + table + " VALUES (?" + ", ?".repeat(values.length - 1) + ")",
              values);
        },
        "SELECT * FROM " + table + condition);
  }

  private static Object[] valuesOf(ResultSet row) throws SQLException {
    Object[] values = new Object[row.getMetaData().getColumnCount()];
    for (int i = 0; i < values.length; i++) {
      Object value = row.getObject(i + 1);
      values[i] = value instanceof Integer small ? Long.valueOf(small) : value;
    }
    return values;
  }
}
