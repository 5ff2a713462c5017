package grapevine.database;

import grapevine.protocol.Member;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Copies a replica manager's committed state into a file, for snapshots and backups. The copy
 * contains no member identity, so no process can use it to act as the original member (R16).
 */
public final class DatabaseCopy {
  private DatabaseCopy() {}

  /**
   * Copies the log and the tables as of one commit, while the database is in use.
   *
   * @param tail the rows that the database lacked before this call
   * @param target must not exist
   */
  static void make(Path database, List<LogTable.StoredRow> tail, Path target) {
    rewrite(database, target);
    complete(target, tail);
  }

  /** Writes the rows of one commit into a new or empty file. */
  static void rewrite(Path database, Path target) {
    try (Connection connection =
            SqliteConnection.newConfig().createConnection("jdbc:sqlite:" + database);
        PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
      vacuum.setString(1, target.toString());
      vacuum.executeUpdate();
    } catch (SQLException e) {
      throw new StorageFailedException(
          "cannot copy the database to " + target + ": " + e.getMessage(), e);
    }
  }

  private static void complete(Path copy, List<LogTable.StoredRow> tail) {
    try (SqliteConnection connection = SqliteConnection.openCopy(copy)) {
      LogTable.insertAfter(connection, LogTable.lastIn(connection), tail);
      connection.update("DELETE FROM identity");
      connection.commit();
    }
  }

  /**
   * Checks the structure, every row's checksum, and that no row is missing or extra.
   *
   * @throws DatabaseRefusedException it is not a copy that this program can read
   * @throws DamagedRecordException a row is damaged or missing
   */
  public static void verify(Path copy) {
    verify(copy, Schema.CURRENT);
  }

  static void verify(Path copy, Schema schema) {
    try (SqliteConnection connection = SqliteConnection.openReader(copy)) {
      schema.requireKnown(connection, copy.toString());
      verifyStructure(connection, copy);
      verifyRows(connection);
    } catch (StorageFailedException e) {
      throw new DatabaseRefusedException(
          "cannot read " + copy + " as a backup: " + e.getMessage() + "; choose another file", e);
    }
  }

  private static void verifyStructure(SqliteConnection connection, Path copy) {
    List<String> findings = connection.all(row -> row.getString(1), "PRAGMA integrity_check(1)");
    if (!findings.equals(List.of("ok"))) {
      throw new DatabaseRefusedException(
          copy + " is damaged (" + findings.get(0) + "): choose another file");
    }
  }

  private static void verifyRows(SqliteConnection connection) {
    AppliedStateRow state = AppliedStateRow.read(connection);
    new MemberTable(connection).read();
    MemberDictionary members = new MemberDictionary(connection);
    members.verify();
    new LogTable(connection, state.logFirst()).recover(state.logWritten());
    if (new OperationTable(connection, members).verify() != state.digest()) {
      throw new DamagedRecordException(
          "operation", "*", "the digest of all rows does not match the stored digest");
    }
  }

  /** What a copy has executed, and the members that it knows. */
  public record Summary(VectorTimestamp value, List<Member> members) {}

  /**
   * Much quicker than {@link #verify}.
   *
   * @throws DatabaseRefusedException it is not a copy that this program can read
   */
  public static Summary summary(Path copy) {
    try (SqliteConnection connection = SqliteConnection.openReader(copy)) {
      Schema.CURRENT.requireKnown(connection, copy.toString());
      AppliedStateRow state = AppliedStateRow.read(connection);
      VectorTimestamp value =
          new LogTable(connection, state.logFirst())
              .recover(state.logWritten()).stream()
                  .map(row -> row.timestamps().value())
                  .reduce(state.timestamps().value(), VectorTimestamp::merge);
      return new Summary(value, new MemberTable(connection).read());
    }
  }

  /** Where the database ends in a verified copy. In a backup, the photos follow it. */
  public static long databaseBytes(Path copy) {
    try (SqliteConnection connection = SqliteConnection.openReader(copy)) {
      return connection.number("PRAGMA page_count") * connection.number("PRAGMA page_size");
    }
  }
}
