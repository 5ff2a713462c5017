package grapevine.database;

import grapevine.common.release.FeatureLevel;
import grapevine.database.migration.LegacyRequestHashes;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.access.RemovalReplay;
import grapevine.ordering.access.RestoredAccess;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureReplay;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.state.CommittedState;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Token;
import grapevine.protocol.VectorTimestamp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Starts a new cluster from a backup. The restored cluster's replica managers have new identities,
 * and the old identities will never create records again. The restore therefore executes all
 * records in the backup, so that nothing is left to gossip and all members begin with the same
 * state.
 */
public final class ClusterRestore {
  /**
   * F begins at the next multiple of this. Tokens may refer to forced commands that were committed
   * after the backup and are lost. New commands get higher numbers, so they are not mistaken for
   * the lost ones, and no token waits for them.
   */
  static final long FORCED_STEP = 1_000_000_000;

  private final Path prepared;
  private final int executed;
  private final int incomplete;
  private final RepeatedErasures repeated;
  private final RestoredAccess access;
  private final long backupDigest;
  private final long digest;
  private final long generation;
  private boolean isClean;

  /** The erasures that the restore has done, and the orders that they have erased. */
  public record RepeatedErasures(int erasures, long orders) {}

  /** Forced updates that every member of the new cluster begins with. */
  public interface Steps {
    /** Called again after each step has been executed. Empty when all is done. */
    Optional<ForcedOperation> next(CommittedState state) throws CommittedState.Outdated;
  }

  private ClusterRestore(
      Path prepared,
      int executed,
      int incomplete,
      RepeatedErasures repeated,
      RestoredAccess access,
      long backupDigest,
      long digest,
      long generation) {
    this.prepared = prepared;
    this.executed = executed;
    this.incomplete = incomplete;
    this.repeated = repeated;
    this.access = access;
    this.backupDigest = backupDigest;
    this.digest = digest;
    this.generation = generation;
  }

  /** Without a list of erasures. */
  public static ClusterRestore prepare(Path backup, Path prepared) throws IOException {
    return prepare(backup, prepared, ErasureList.EMPTY);
  }

  /** Without other steps, and with a fixed id, so that a simulation can be repeated. */
  public static ClusterRestore prepare(Path backup, Path prepared, ErasureList erasures)
      throws IOException {
    return prepare(backup, prepared, erasures, state -> Optional.empty(), 0, "fixed");
  }

  /**
   * Verifies the backup and prepares the state that all replica managers begin with. It holds
   * nothing that the listed erasures, or the open ones of the backup, remove, and no access that
   * the list has removed (R30).
   *
   * @param prepared a new file for this state; the caller deletes it after the last {@link #plant}
   * @param first run before the removals and the erasures; they must be the same on all machines
   * @param generation the least that {@link #generation} will be
   * @param restoreId ends the logins of the old cluster. It must be the same on all machines, and
   *     differ from that of every earlier restore
   * @throws DatabaseRefusedException it is not a backup that this program can read
   * @throws DamagedRecordException a row of it is damaged
   */
  public static ClusterRestore prepare(
      Path backup,
      Path prepared,
      ErasureList erasures,
      Steps first,
      long generation,
      String restoreId)
      throws IOException {
    DatabaseCopy.verify(backup);
    try (PageGapCleaner gaps = new PageGapCleaner(prepared)) {
      copyDatabase(backup, prepared);
      ClusterRestore cluster;
      try (SqliteConnection connection = SqliteConnection.openWriter(prepared)) {
        cluster = executeAll(connection, prepared, first, erasures, generation, restoreId);
        purge(prepared, connection, cluster.repeated.erasures() > 0);
        connection.gather();
      }
      cluster.isClean = gaps.clearAll();
      return cluster;
    } catch (RuntimeException e) {
      DatabaseFile.delete(prepared);
      throw e;
    }
  }

  /** It is 0 for a cluster that was never restored, and rises with each restore. */
  public static long generationOf(VectorTimestamp value) {
    return value.forced() / FORCED_STEP;
  }

  public long generation() {
    return generation;
  }

  /** How many logged records the backup's replica manager had not executed yet. */
  public int executed() {
    return executed;
  }

  /**
   * How many of those records depend on something that the backup does not contain. They are
   * executed anyway, because what they wait for is lost everywhere, and the state does not depend
   * on the order of execution.
   */
  public int incomplete() {
    return incomplete;
  }

  public RepeatedErasures repeated() {
    return repeated;
  }

  public RestoredAccess access() {
    return access;
  }

  /** The digest that the backup's replica manager had when the backup was made. */
  public long backupDigest() {
    return backupDigest;
  }

  /** The digest of the state. It must be the same on all machines of the new cluster. */
  public long digest() {
    return digest;
  }

  /**
   * Makes one replica manager's directory.
   *
   * @throws DatabaseRefusedException there is a database already, or the directory is in use
   */
  public void plant(Path directory, MemberId identity) {
    try {
      Files.createDirectories(directory);
      DirectoryLock lock = DirectoryLock.take(directory);
      try {
        plantInside(directory, identity);
      } finally {
        lock.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void plantInside(Path directory, MemberId identity) throws IOException {
    Path target = directory.resolve(DatabaseFile.NAME);
    if (Files.exists(target)) {
      throw new DatabaseRefusedException(
          target + " exists: choose a different data directory; nothing was overwritten");
    }
    Path unfinished = directory.resolve(DatabaseFile.NAME + ".restoring");
    copy(prepared, unfinished);
    try (SqliteConnection connection = SqliteConnection.openWriter(unfinished)) {
      new IdentityTable(connection).replace(identity);
      connection.commit();
      connection.gather();
    }
    DurableFiles.sync(unfinished);
    DurableFiles.move(unfinished, target);
    if (isClean) {
      new PageGapCleaner(target).markClean();
    }
  }

  /** Replaces what an interrupted restoration may have left there. */
  private static void copy(Path database, Path to) throws IOException {
    DatabaseFile.delete(to);
    Files.copy(database, to);
  }

  /**
   * Leaves out the photos that follow the database, and whatever lies in its unused space. The copy
   * is as private as the backup.
   */
  private static void copyDatabase(Path backup, Path to) throws IOException {
    DatabaseFile.delete(to);
    Set<PosixFilePermission> permissions = EnumSet.of(PosixFilePermission.OWNER_WRITE);
    permissions.addAll(Files.getPosixFilePermissions(backup));
    Files.createFile(to, PosixFilePermissions.asFileAttribute(permissions));
    DatabaseCopy.rewrite(backup, to);
  }

  /** As {@link FilePurge} does for a running member. The rewrite gives the erased space back. */
  private static void purge(Path prepared, SqliteConnection connection, boolean hasErased) {
    LegacyRequestHashes hashes = new LegacyRequestHashes(prepared, connection);
    boolean isCleared = false;
    while (!isCleared) {
      isCleared = hashes.clearSome();
    }
    if (hasErased) {
      connection.vacuum(() -> false);
    }
  }

  private static ClusterRestore executeAll(
      SqliteConnection connection,
      Path prepared,
      Steps first,
      ErasureList list,
      long generationMin,
      String restoreId) {
    AppliedStateRow state = AppliedStateRow.read(connection);
    LogTable log = new LogTable(connection, state.logFirst());
    BloomFilteredOperationTable table =
        new BloomFilteredOperationTable(connection, connection, state);
    OrderingState value = new OrderingState(table, state.sequence(), state.digest(), row -> {});
    Timestamps before = state.timestamps();
    // By origin and number.
    TreeMap<MemberId, TreeMap<Long, LogRecord>> logged = new TreeMap<>();
    for (LogTable.RecoveredRow batch : log.recover(state.logWritten())) {
      batch.executed().forEach(value::executeAgain);
      before = batch.timestamps();
      for (LogRecord record : batch.appended()) {
        logged
            .computeIfAbsent(record.origin(), origin -> new TreeMap<>())
            .put(record.dot().n(), record);
      }
    }
    long backupDigest = value.digest();
    List<LogRecord> unexecuted = new ArrayList<>();
    for (Map.Entry<MemberId, TreeMap<Long, LogRecord>> run : logged.entrySet()) {
      long executed = before.value().get(run.getKey());
      unexecuted.addAll(run.getValue().tailMap(executed, false).values());
    }
    VectorTimestamp all = before.value();
    long lamport = before.lamport();
    for (LogRecord record : unexecuted) {
      value.executeAgain(record);
      all = all.with(record.origin(), record.dot().n());
      lamport = Math.max(lamport, record.update().lamport());
    }
    int incomplete = 0;
    for (LogRecord record : unexecuted) {
      incomplete += isCovered(record.update().prev(), all, value) ? 0 : 1;
    }
    Schema.requireKnown(value.level());
    OfflineErasures offline = new OfflineErasures(connection, table, value);
    RemovalReplay removals = new RemovalReplay(list.removals(), value.level(), restoreId);
    ErasureReplay erasures = new ErasureReplay(list);
    for (Steps steps :
        List.<Steps>of(ClusterRestore::riseToFloor, first, removals::next, erasures::next)) {
      all = offline.run(steps, all);
    }
    RestoredAccess access = offline.read(removals::outcome, all);
    // Every member begins with all of these records, so they are settled. Nobody has made a new
    // record yet. The forced log begins anew.
    long generation = Math.max(generationMin, generationOf(all) + 1);
    VectorTimestamp begun = all.withForced(generation * FORCED_STEP);
    Timestamps beginning = new Timestamps(begun, all.withForced(0), begun, 0, 0, lamport);

    AppliedStateRow tables =
        new AppliedStateRow(
            beginning, value.digest(), value.sequence(), log.last() + 1, log.last());
    table.write(value.recent(), tables, value.openWork().hasOrphans());
    connection.update("DELETE FROM log");
    connection.update("DELETE FROM member");
    connection.update("DELETE FROM identity");
    tables.write(connection);
    connection.commit();
    RepeatedErasures repeated = new RepeatedErasures(erasures.erasures(), erasures.orders());
    return new ClusterRestore(
        prepared,
        unexecuted.size(),
        incomplete,
        repeated,
        access,
        backupDigest,
        value.digest(),
        generation);
  }

  /** R26: the other steps, and the new cluster, work only from the floor on. */
  private static Optional<ForcedOperation> riseToFloor(CommittedState state)
      throws CommittedState.Outdated {
    return state.level() < FeatureLevel.FLOOR
        ? Optional.of(new RaiseFeatureLevel(FeatureLevel.FLOOR))
        : Optional.empty();
  }

  private static boolean isCovered(Token prev, VectorTimestamp all, OrderingState value) {
    return all.covers(prev.vector())
        && prev.pending().stream()
            .allMatch(write -> write.isCoveredBy(all) || value.find(write.callId()).isPresent());
  }
}
