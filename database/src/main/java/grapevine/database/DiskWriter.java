package grapevine.database;

import grapevine.database.migration.LegacyRequestHashes;
import grapevine.database.migration.OldDatabases;
import grapevine.ordering.execution.OrderingState;
import grapevine.protocol.DiskFullException;
import grapevine.protocol.DurableState;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes commits to disk in one of two ways. Most commits append one row to the {@link
 * LogTailFiles}, and the {@link TableWriter} updates the tables later on its own thread. A commit
 * that changes more than the log, and every commit until {@link OldDatabases#allowsLogTail}, waits
 * for the table writer and runs as a SQLite transaction. Each such transaction also moves the rows
 * of the log tail into the database. So the database file always contains the complete state as of
 * some commit, and the log tail files contain the later commits.
 *
 * <p>Only the event loop's thread may use this class.
 */
final class DiskWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWriter.class);

  /**
   * What a commit stores, apart from what the value has executed.
   *
   * @param rewriting the records that replace the whole log, or null
   */
  record Commit(
      List<Member> members,
      Timestamps timestamps,
      List<LogRecord> appended,
      List<LogRecord> rewriting) {}

  private final DatabaseFile file;
  private final SqliteConnection connection;
  private final Schema schema;
  private final TableWriteSchedule schedule;
  private final MemberTable memberTable;
  private final LogTable log;
  private final LogTailFiles tail;
  private final BloomFilteredOperationTable table;
  private final TableWriter tables;
  private final RepairQueue repairs;
  private final LegacyRequestHashes requestHashes;
  private final PurgeQueue purges = new PurgeQueue();
  private final OrderingState value;
  private WriteListener listener = WriteListener.NONE;
  private AppliedStateRow written;
  // As of the last commit.
  private List<Member> members;
  private Timestamps timestamps;
  private int level;

  /**
   * @param written the state that the tables hold, and the value too
   */
  DiskWriter(
      DatabaseFile file,
      Schema schema,
      TableWriteSchedule schedule,
      AppliedStateRow written,
      BloomFilteredOperationTable table,
      OrderingState value) {
    this.file = file;
    this.connection = file.writer();
    this.schema = schema;
    this.schedule = schedule;
    this.written = written;
    this.table = table;
    this.value = value;
    this.memberTable = new MemberTable(connection);
    this.log = new LogTable(connection, written.logFirst());
    this.tail = new LogTailFiles(file.path(), file.owner(), LogTable.lastIn(connection));
    this.tables = new TableWriter(connection, table);
    this.repairs = new RepairQueue(table);
    this.requestHashes = new LegacyRequestHashes(file.path(), connection);
  }

  /** Verifies the log, and executes again what the tables lack. Call this first. */
  DurableState recover() {
    members = memberTable.read();
    timestamps = written.timestamps();
    RecoveredLog records = new RecoveredLog();
    for (LogTable.RecoveredRow batch : log.recover(written.logWritten(), tail.rows())) {
      batch.executed().forEach(value::executeAgain);
      timestamps = batch.timestamps();
      records.add(batch.appended());
    }
    List<LogRecord> kept = records.above(timestamps.floor());
    value.committed();
    level = value.level();
    Schema.requireKnown(level);
    if (OldDatabases.mayHaveUncleanedPages(level)) {
      file.gaps().distrustFoundLog();
    }
    connection.commit(); // The lists of open work may be new.
    // A newer release may have added steps to a level that the cluster has already reached.
    while (schema.takeStep(connection, level)) {
      connection.commit();
    }
    connection.rollback(); // Reading has opened a transaction, too.
    return new DurableState(file.owner(), members, timestamps, kept);
  }

  void observe(WriteListener newListener) {
    listener = newListener;
  }

  void writeTablesOn(Executor executor) {
    tables.runOn(executor);
  }

  RepairQueue repairs() {
    return repairs;
  }

  /** See {@link ReplicaDatabase#purge(LongPredicate)}. Any thread. */
  CompletableFuture<Void> purge(LongPredicate hasRoomFor) {
    return purges.ask(new FilePurge(file, requestHashes, hasRoomFor));
  }

  /** Purges the file on this thread, with the log and the tables as they are in it. */
  void purgeFileNow() {
    gather();
    FilePurge purge = new FilePurge(file, requestHashes, bytes -> true);
    while (!purge.isDone()) {
      purge.step();
    }
  }

  /** The sequence number of the last row that the value has forgotten. */
  long writtenSequence() {
    return written.sequence();
  }

  /** The rows of the log that the database lacks. Any thread. */
  List<LogTable.StoredRow> tailRows() {
    return tail.rows();
  }

  void requireUsable() {
    connection.requireUsable();
    tail.requireUsable();
  }

  /** Whether these differ from the last commit's, or something waits to be repaired or purged. */
  boolean hasWork(List<Member> newMembers, Timestamps newTimestamps) {
    return isRepairDue()
        || !newTimestamps.equals(timestamps)
        || !newMembers.equals(members)
        || isPurgeDue()
        || (!tables.isBusy() && table.search().isStepRequested());
  }

  // A repair would have to wait for the step of a purge, and all commits with it.
  private boolean isRepairDue() {
    return !purges.isStepping() && (repairs.isAny() || table.openWork().isRebuildDue());
  }

  private boolean isPurgeDue() {
    return (!tables.isBusy() || tables.isOutOfRoom()) && purges.hasWork(timestamps.floor());
  }

  /**
   * Drops the rows from memory that have reached the tables meanwhile. Returns whether there were
   * any. The value must read from a newer snapshot of the tables afterwards.
   */
  boolean forgetWritten() {
    Optional<TableWriter.WrittenBatch> done = tables.poll();
    done.ifPresent(this::forget);
    requireUsable();
    return done.isPresent();
  }

  /**
   * @throws DiskFullException everything stays in memory, so the next try writes the same again
   */
  void commit(Commit commit) {
    long beganNanos = System.nanoTime();
    Schema.requireKnown(value.level());
    boolean isForTail = isForTail(commit);
    if (!isForTail) {
      purges.giveWay();
    }
    if (!isForTail || tables.isOutOfRoom() || isFarBehind()) {
      tables.await().ifPresent(this::forget);
    }
    try {
      if (isForTail) {
        connection.requireRoom();
        tail.append(nextRow(commit));
        log.committed();
      } else {
        commitToDatabase(commit);
      }
    } catch (DiskFullException e) {
      log.rolledBack();
      throw e;
    }
    value.committed();
    members = commit.members;
    timestamps = commit.timestamps;
    level = value.level();
    listener.committed(System.nanoTime() - beganNanos, commit.appended.size());
  }

  // A new level is always in the database itself, so that no older release opens it afterwards.
  private boolean isForTail(Commit commit) {
    return OldDatabases.allowsLogTail(level)
        && value.level() == level
        && tail.isOpen()
        && commit.rewriting == null
        && commit.members.equals(members)
        && !isRepairDue();
  }

  private boolean isFarBehind() {
    return purges.isStepping()
        ? schedule.isFarBehindPurge(unwritten(), tail.bytes())
        : schedule.isFarBehind(unwritten(), tail.bytes());
  }

  /** How many executed operations no thread is writing yet. */
  private long unwritten() {
    return value.sequence() - tables.sequence().orElse(written.sequence());
  }

  private LogTable.StoredRow nextRow(Commit commit) {
    return log.next(commit.timestamps, commit.appended, value.executedSinceCommit());
  }

  private void commitToDatabase(Commit commit) {
    long beganNanos = System.nanoTime();
    Optional<TableWriter.Batch> batch;
    try {
      batch = write(commit);
      connection.commit();
    } catch (DiskFullException e) {
      tables.rollBack();
      throw e;
    }
    log.committed();
    tail.forgetUpTo(log.last());
    if (batch.isPresent()) {
      value.beginWriting();
      forget(new TableWriter.WrittenBatch(batch.get(), System.nanoTime() - beganNanos));
    }
    if (commit.rewriting != null) {
      purges.logIsRewritten();
    }
    listener.repaired(repairs.committed(), commit.rewriting != null);
  }

  /** Returns the batch, if the tables were written too. */
  private Optional<TableWriter.Batch> write(Commit commit) {
    if (!commit.members.equals(members)) {
      memberTable.replace(commit.members);
    }
    repairs.write();
    boolean isStepDue = value.level() > level;
    while (isStepDue) {
      isStepDue = schema.takeStep(connection, value.level());
    }
    List<LogTable.StoredRow> rows = new ArrayList<>();
    if (commit.rewriting != null) {
      log.rewrite(commit.timestamps, commit.rewriting);
    } else {
      rows.addAll(tail.rows());
      rows.add(nextRow(commit));
    }
    boolean isTablesDue =
        commit.rewriting != null
            || table.openWork().isRebuildDue()
            || (!OldDatabases.allowsLogTail(level) && isTablesDue(commit.members));
    if (!isTablesDue) {
      LogTable.insertAfter(connection, 0, rows);
      return Optional.empty();
    }
    if (commit.rewriting == null) {
      log.discard(commit.timestamps.floor());
    }
    TableWriter.Batch batch = batch(commit.timestamps, rows);
    tables.write(batch);
    return Optional.of(batch);
  }

  /**
   * Does the work that no commit has to wait for. Call this after a commit, when readers have its
   * view: they cannot use tables that are newer than that.
   */
  void afterCommit() {
    if (tables.isBusy()) {
      return;
    }
    Optional<Runnable> purgeStep = purges.nextStep(log, timestamps.floor());
    Optional<Runnable> step = purgeStep.or(table.search()::takeStep);
    if (step.isPresent() || (OldDatabases.allowsLogTail(level) && isTablesDue(members))) {
      log.discard(timestamps.floor());
      // Later rows must not refer to the discarded ones, whenever the batch reaches the disk.
      log.committed();
      TableWriter.Batch batch = batch(timestamps, tail.rows());
      if (purgeStep.isPresent()) {
        tail.deleteOther();
      }
      tail.turn();
      value.beginWriting();
      tables.begin(batch, step.orElse(() -> {}));
    } else if (!OldDatabases.allowsLogTail(level)) {
      connection.checkpointIfDue();
    }
  }

  private boolean isTablesDue(List<Member> now) {
    long commits = log.last() - written.logWritten();
    return schedule.isDue(written.sequence(), value.sequence(), commits, tail.bytes(), now);
  }

  private TableWriter.Batch batch(Timestamps of, List<LogTable.StoredRow> rows) {
    AppliedStateRow state =
        new AppliedStateRow(of, value.digest(), value.sequence(), log.first(), log.last());
    return new TableWriter.Batch(rows, value.recent(), state, value.openWork().hasOrphans());
  }

  private void forget(TableWriter.WrittenBatch done) {
    written = done.batch().state();
    tail.forgetUpTo(written.logWritten());
    table.committed(done.batch().rows());
    value.forgetWritten();
    listener.tablesWritten(done.tookNanos(), done.batch().rows().size());
    if (purges.isStepping()) {
      tail.deleteOther();
      purges.stepped();
    }
  }

  /** Moves the tail's rows into the database, and deletes its files. */
  void gather() {
    purges.giveWay();
    tables.await().ifPresent(this::forget);
    List<LogTable.StoredRow> rows = tail.rows();
    if (!rows.isEmpty()) {
      requireUsable();
      connection.rollback(); // A defect may have ended a commit halfway.
      LogTable.insertAfter(connection, 0, rows);
      connection.commit();
      tail.forgetUpTo(log.last());
    }
    tail.delete();
  }

  /** Leaves one file, as SQLite does. If that fails, the next start reads the tail. */
  @Override
  public void close() {
    try {
      gather();
      // SQLite's own last checkpoint would not clear the gaps.
      connection.rollback();
      connection.checkpointFrom(0);
    } catch (DiskFullException | StorageFailedException | DamagedRecordException e) {
      LOG.warn(
          "cannot move the newest log rows into the database, so they stay in the tail files: {}",
          e.getMessage());
    } finally {
      purges.close();
      tail.close();
    }
  }
}
