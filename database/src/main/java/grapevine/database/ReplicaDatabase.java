package grapevine.database;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.answer.QueryEngine;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.orders.ReservationAdjustments;
import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.places.OpenDataRequests;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.state.ChangeListener;
import grapevine.ordering.state.ChangedKeys;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.ReadView;
import grapevine.protocol.DurableState;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.ExecutedOperations;
import grapevine.protocol.Journal;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.Value;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * A replica manager's database file. Used by the event loop; methods marked "any thread" are
 * thread-safe.
 *
 * <p>A {@link #commit} writes all changes since the previous commit as one row of the log. The
 * tables are updated later, once for many commits. New rows of the state stay in memory until the
 * tables are updated. After a crash, the rows that were only in memory are rebuilt by replaying the
 * log. See {@link DiskWriter} for details.
 */
public final class ReplicaDatabase implements Journal, AutoCloseable {
  private final DatabaseFile file;
  private final BloomFilteredOperationTable table;
  private final OrderingState value;
  private final DiskWriter writer;
  private final ChangedKeys changed = new ChangedKeys();
  private final QueryCaches restaurants = new QueryCaches();
  private final DurableState recovered;
  private final List<LogRecord> appended = new ArrayList<>();
  private List<Member> members;
  private Timestamps timestamps;
  private volatile boolean isLogDamaged;
  private List<LogRecord> rewriting;
  private volatile ReadView view;
  private volatile DatabaseChanges.Commit lastCommit;
  private volatile OpenDataMode providers = OpenDataMode.OFFLINE;
  private volatile boolean isDemo = true;
  private volatile Optional<StripeMode> keyFileMode = Optional.empty();
  private Consumer<OperationRow> onExecuted = row -> {};

  private ReplicaDatabase(DatabaseFile file, int recentMax, Schema schema) {
    this.file = file;
    AppliedStateRow written = AppliedStateRow.read(file.writer());
    this.table = new BloomFilteredOperationTable(file.writer(), file.reader(), written);
    this.value = new OrderingState(table, written.sequence(), written.digest(), this::executed);
    value.openWork().observe(changed::add);
    TableWriteSchedule schedule = new TableWriteSchedule(file.owner(), recentMax);
    this.writer = new DiskWriter(file, schema, schedule, written, table, value);
    this.recovered = writer.recover();
    this.members = recovered.members();
    this.timestamps = recovered.replica();
    file.reader().rollback();
    publish();
  }

  /**
   * Opens the database in this directory, or creates both with a new identity.
   *
   * @param newIncarnation called only for a new database; must never return the same number twice
   * @throws DatabaseRefusedException in use, of another name, of another version, or not a database
   * @throws DamagedRecordException a row that is needed at the start is damaged
   */
  public static ReplicaDatabase open(Path directory, String name, LongSupplier newIncarnation) {
    return open(directory, name, newIncarnation, TableWriteSchedule.RECENT_MAX);
  }

  /**
   * @param recentMax the tables are written after this many executed operations
   */
  public static ReplicaDatabase open(
      Path directory, String name, LongSupplier newIncarnation, int recentMax) {
    return open(directory, name, newIncarnation, recentMax, Schema.CURRENT);
  }

  /** The same, with another schema than this release has. */
  static ReplicaDatabase open(
      Path directory, String name, LongSupplier newIncarnation, int recentMax, Schema schema) {
    return DatabaseFile.open(
        directory,
        name,
        newIncarnation,
        schema,
        file -> new ReplicaDatabase(file, recentMax, schema));
  }

  /** Call this before anything is written. */
  public void observe(WriteListener newListener) {
    writer.observe(newListener);
  }

  /**
   * The tables are written by this executor, one task at a time; without one, by {@link #commit}. A
   * task that has not begun when its result is needed is run by the caller of {@link #commit} or
   * {@link #close}.
   */
  public void writeTablesOn(Executor executor) {
    writer.writeTablesOn(executor);
  }

  /** Call this before anything is written. */
  public void observeChanges(ChangeListener newListener) {
    changed.observe(newListener);
  }

  /**
   * Tells of each row as it is executed, before its commit. Call this before anything is written.
   */
  public void observeExecuted(Consumer<OperationRow> listener) {
    onExecuted = listener;
  }

  /**
   * Answers then include what providers could be asked for. Call this before {@link #newReader}.
   */
  public void askProviders(OpenDataMode mode) {
    providers = mode;
  }

  /**
   * Hides the demo until the cluster has stored its catalogue. Call it before {@link #newReader}.
   */
  public void hideDemo() {
    isDemo = false;
  }

  /** Says that the process was started with a Stripe key. Call it before {@link #newReader}. */
  public void useKeyFileMode(StripeMode mode) {
    keyFileMode = Optional.of(mode);
  }

  /** The state from which a replica manager starts. Every record of the log was verified. */
  public DurableState recover() {
    return recovered;
  }

  /** Whether there was no database before: no earlier start, no snapshot and no backup. */
  public boolean isNew() {
    return file.isNew();
  }

  public Value value() {
    return value;
  }

  public ExecutedOperations executedOperations() {
    return value;
  }

  @Override
  public void append(LogRecord record) {
    writer.requireUsable();
    appended.add(record);
  }

  /** Does nothing: the saved floor is enough, and the rows are deleted when tables are written. */
  @Override
  public void discard(VectorTimestamp floor) {}

  @Override
  public void save(List<Member> newMembers, Timestamps newTimestamps) {
    members = List.copyOf(newMembers);
    timestamps = newTimestamps;
  }

  @Override
  public boolean hasWork() {
    return !appended.isEmpty()
        || value.hasExecutedSinceCommit()
        || rewriting != null
        || writer.hasWork(members, timestamps);
  }

  /** Also throws if a write of the tables has failed meanwhile. */
  @Override
  public void commit() {
    file.reader().rollback(); // A read opens a transaction: end it.
    boolean isForgotten = writer.forgetWritten();
    if (hasWork()) {
      writer.commit(new DiskWriter.Commit(members, timestamps, appended, rewriting));
      rewriting = null;
      appended.clear();
      if (table.openWork().takeRepaired()) {
        value.recent().forgetComputed();
      }
      publish();
      changed.committed(timestamps.value());
      writer.afterCommit();
    } else if (isForgotten) {
      publish();
    }
  }

  /**
   * Replaces a damaged log: the next commit deletes all its rows and writes these records.
   *
   * @param records all records of the core's log, including those since the last commit
   */
  public void rewriteLog(List<LogRecord> records) {
    isLogDamaged = false;
    rewriting = List.copyOf(records);
  }

  /** A row of the log was found damaged. Any thread. */
  public void logIsDamaged() {
    isLogDamaged = true;
  }

  /** Whether {@link #rewriteLog} must be called. */
  public boolean isLogDamaged() {
    return isLogDamaged;
  }

  /**
   * The next commit replaces a damaged row with this one. Returns false if too many repairs wait;
   * the scrubber will find the row again. Any thread.
   */
  public boolean repair(ReplacementOperationRow repair) {
    return writer.repairs().offer(repair);
  }

  /** As {@link #purge(LongPredicate)}, with all room that the file system has. */
  public CompletableFuture<Void> purge() {
    return purge(bytes -> DiskFullCheck.isFreeIn(file.directory(), bytes));
  }

  /**
   * Clears the database's files of everything that was erased or deleted before this call (R29).
   * Replaced databases are deleted. Any thread.
   *
   * <p>The purge advances with the calls of {@link #commit}, which go on meanwhile. It waits until
   * the floor covers what is in the log now. The result fails with a {@link
   * grapevine.protocol.DiskFullException} if the file must be rewritten, and there is no room for
   * twice the database.
   *
   * @param hasRoomFor whether so many bytes of the disk may be used for a while
   */
  public CompletableFuture<Void> purge(LongPredicate hasRoomFor) {
    return writer.purge(hasRoomFor);
  }

  /**
   * Syncs what a purge is writing. Call this often from another thread, until the purge has ended
   * and this returns false.
   */
  public boolean syncPurge() {
    return file.writeback().look();
  }

  /** For a database that nobody else uses: keeps only these records of the log, and purges it. */
  void purgeNow(List<LogRecord> records) {
    rewriteLog(records);
    commit();
    writer.purgeFileNow();
  }

  /** Opens a scrub for one thread. Any thread. Close it before this database. */
  public RowScrubber newScrub() {
    return new RowScrubber(
        file.openReader(), table.openWork()::foundDamaged, table.search()::foundDamaged);
  }

  /**
   * Asks for one step of building the index for searches of orders, which follows the next commit.
   * Returns false if there is nothing to index. Any thread.
   *
   * @param newRowsMin the newest rows wait until there are so many
   * @param runner must run the step on the thread that calls it, and can time it
   */
  public boolean indexOrders(int newRowsMin, Consumer<Runnable> runner) {
    ReadView now = view;
    return now.level() >= FeatureLevel.ORDER_SEARCH_INDEX
        && table.search().requestStep(now.sequence(), newRowsMin, runner);
  }

  /** The sequence number of the newest committed row. Any thread. */
  public long committedSequence() {
    return view.sequence();
  }

  /** For tests and simulations: while true, commits find the disk full. */
  public void pretendFull(boolean isFull) {
    file.writer().pretendFull(isFull);
  }

  /** For tests: limits the pages of the file; 1 means no more than it has. */
  void limitPages(long pages) {
    file.writer().number("PRAGMA max_page_count = " + pages);
    file.writer().rollback();
  }

  /** Opens a reader for one thread. Any thread. Close it before this database. */
  public QueryReader newReader() {
    return new QueryReader(
        file.openReader(),
        () -> view,
        table::mayContain,
        new QueryEngine(
            file.owner(), BuiltInCatalogueSearch.of(isDemo), restaurants, providers, keyFileMode));
  }

  public UnansweredOrders unansweredOrders() {
    return new UnansweredOrders(newReader());
  }

  public ReservationAdjustments adjustments() {
    return new ReservationAdjustments(newReader());
  }

  public OpenDataRequests providerWants() {
    return new OpenDataRequests(newReader());
  }

  /**
   * Copies everything that is committed into a new file, without the identity. Any thread, but the
   * event loop should not wait for this.
   */
  public void copyTo(Path target) {
    DatabaseCopy.make(file.path(), writer.tailRows(), target);
  }

  /** Any thread. */
  public DatabaseChanges.Commit lastCommit() {
    return lastCommit;
  }

  /**
   * Writes into a new file what a copy lacks up to a commit. Any thread.
   *
   * @param since of a copy that was made since this database was opened
   * @return the position for the next call. Empty, and nothing is written, if the tables are beyond
   *     the commit already, or if only a new copy will do
   */
  public Optional<DatabaseChanges.Position> copyChangesTo(
      Path target, DatabaseChanges.Position since, DatabaseChanges.Commit upTo) {
    return DatabaseChanges.write(
        file.path(), writer.tailRows(), table::erasedAt, since, upTo, target);
  }

  /** The value timestamp of the last commit. Readers show at least this. Any thread. */
  public VectorTimestamp committedValue() {
    return view.timestamps().value();
  }

  /** The feature level that the cluster has agreed on, as of the last commit. Any thread. */
  public int level() {
    return view.level();
  }

  /** Number of rows that are in memory, but not in the tables yet. Any thread. */
  public int recentRows() {
    return view.recent().size();
  }

  /** The size of the database on disk. Any thread. */
  public long fileBytes() {
    return file.bytes();
  }

  /** The size of SQLite's write-ahead log. Any thread. */
  public long walBytes() {
    return file.walBytes();
  }

  /** Call this last, if the file is moved after closing; see {@link SqliteConnection}. */
  void gather() {
    writer.gather();
    file.writer().gather();
  }

  /** Closes without a commit, so everything since the last one is lost. */
  @Override
  public void close() {
    try (file) {
      writer.close();
    }
  }

  private void executed(OperationRow row) {
    changed.add(row);
    restaurants.executed(row);
    onExecuted.accept(row);
  }

  /** What readers see now. Any thread. */
  ReadView view() {
    return view;
  }

  private void publish() {
    lastCommit = new DatabaseChanges.Commit(timestamps.value(), value.sequence(), value.digest());
    view =
        new ReadView(
            timestamps,
            members,
            value.sequence(),
            writer.writtenSequence(),
            value.level(),
            value.recent());
  }
}
