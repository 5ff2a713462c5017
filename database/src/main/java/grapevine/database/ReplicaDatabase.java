package grapevine.database;

import grapevine.ordering.ProviderMode;
import grapevine.ordering.answer.ProviderWants;
import grapevine.ordering.answer.QueryAnswering;
import grapevine.ordering.answer.RestaurantMemory;
import grapevine.ordering.answer.UnansweredOrders;
import grapevine.ordering.catalogue.CatalogueQueries;
import grapevine.ordering.state.ChangeListener;
import grapevine.ordering.state.ChangedKeys;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.OrderingState;
import grapevine.ordering.state.ReadView;
import grapevine.protocol.DiskFullException;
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
import java.util.function.LongSupplier;

/**
 * A replica manager's database file. Used by the event loop; methods marked "any thread" are
 * thread-safe.
 *
 * <p>A {@link #commit} writes everything since the last one as one row of the log. The tables are
 * updated later, once for many commits. Until then, new rows of the state are in memory. After a
 * crash their records are executed again from the log.
 */
public final class ReplicaDatabase implements Journal, AutoCloseable {
  private final DatabaseFile file;
  private final TableSchedule schedule;
  private final Schema schema;
  private final SqliteConnection connection;
  private final MemberTable memberTable;
  private final LogTable log;
  private final ValueTable table;
  private final OrderingState value;
  private final ChangedKeys changed = new ChangedKeys();
  private final RestaurantMemory restaurants = new RestaurantMemory();
  private final DurableState recovered;
  private final List<LogRecord> appended = new ArrayList<>();
  private List<Member> members;
  private List<Member> committedMembers;
  private Timestamps timestamps;
  private Timestamps committed;
  private final Repairs repairs;
  private volatile boolean isLogDamaged;
  private List<LogRecord> rewriting;
  private StateRow written;
  private long tablesNanos;
  private volatile ReadView view;
  private volatile int level;
  private volatile ProviderMode providers = ProviderMode.OFFLINE;
  private volatile boolean isDemo = true;
  private WriteListener listener = WriteListener.NONE;

  private ReplicaDatabase(DatabaseFile file, int recentMax, Schema schema) {
    this.file = file;
    this.schema = schema;
    this.schedule = new TableSchedule(file.owner(), recentMax);
    this.connection = file.writer();
    this.memberTable = new MemberTable(connection);
    this.written = StateRow.read(connection);
    this.timestamps = written.timestamps();
    this.members = memberTable.read();
    this.committedMembers = members;
    this.log = new LogTable(connection, written.logFirst());
    this.table =
        new ValueTable(new OperationTable(connection, new MemberDictionary(connection)), written);
    this.value = new OrderingState(table, written.sequence(), written.digest(), this::executed);
    value.openWork().observe(changed::add);
    this.repairs = new Repairs(table);
    this.recovered = recoverLog();
    Schema.requireKnown(value.level());
    this.committed = timestamps;
    value.committed();
    publish();
    connection.commit(); // The lists of open work may be new.
    // A newer release may have added steps to a level that the cluster has already reached.
    while (schema.takeStep(connection, level)) {
      connection.commit();
    }
    connection.rollback(); // Reading has opened a transaction, too.
  }

  /**
   * Opens the database in this directory, or creates both with a new identity.
   *
   * @param newIncarnation called only for a new database; must never return the same number twice
   * @throws DatabaseRefusedException in use, of another name, of another version, or not a database
   * @throws DamagedRecordException a row that is needed at the start is damaged
   */
  public static ReplicaDatabase open(Path directory, String name, LongSupplier newIncarnation) {
    return open(directory, name, newIncarnation, TableSchedule.RECENT_MAX);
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
    listener = newListener;
  }

  /** Call this before anything is written. */
  public void observeChanges(ChangeListener newListener) {
    changed.observe(newListener);
  }

  /**
   * Answers then include what providers could be asked for. Call this before {@link #newReader}.
   */
  public void askProviders(ProviderMode mode) {
    providers = mode;
  }

  /** Answers then show nothing invented. Call this before {@link #newReader}. */
  public void hideDemo() {
    isDemo = false;
  }

  /** The state from which a replica manager starts. Every record of the log was verified. */
  public DurableState recover() {
    return recovered;
  }

  public Value value() {
    return value;
  }

  public ExecutedOperations executedOperations() {
    return value;
  }

  @Override
  public void append(LogRecord record) {
    connection.requireUsable();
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
        || repairs.isAny()
        || table.openWork().isRebuildDue()
        || !timestamps.equals(committed)
        || !members.equals(committedMembers);
  }

  @Override
  public void commit() {
    if (!hasWork()) {
      connection.rollback(); // A read also opens a transaction: end it.
      return;
    }
    long beganNanos = System.nanoTime();
    int records = appended.size();
    Optional<StateRow> tables;
    try {
      tables = write();
      connection.commit();
    } catch (DiskFullException e) {
      rollBack();
      throw e;
    }
    log.committed();
    value.committed();
    tables.ifPresent(this::forgetWritten);
    listener.repaired(repairs.committed(), rewriting != null);
    rewriting = null;
    appended.clear();
    committed = timestamps;
    committedMembers = members;
    publish();
    changed.committed(timestamps.value());
    listener.committed(System.nanoTime() - beganNanos, records);
  }

  /** Returns the new state of the tables, if they were written too. */
  private Optional<StateRow> write() {
    Schema.requireKnown(value.level());
    if (!members.equals(committedMembers)) {
      memberTable.replace(members);
    }
    repairs.write();
    if (value.level() > level) {
      takeSteps(); // in the same commit, so that no older release opens the database afterwards
    }
    if (rewriting != null) {
      log.rewrite(timestamps, rewriting);
    } else {
      log.append(timestamps, appended, value.executedSinceCommit());
    }
    long commits = log.last() - written.logWritten();
    boolean isTablesDue =
        rewriting != null
            || table.openWork().isRebuildDue()
            || schedule.isDue(written.sequence(), value.sequence(), commits, members);
    return isTablesDue ? Optional.of(writeTables()) : Optional.empty();
  }

  private void takeSteps() {
    boolean isMore = true;
    while (isMore) {
      isMore = schema.takeStep(connection, value.level());
    }
  }

  // Everything stays in memory, so the next try writes the same again.
  private void rollBack() {
    connection.abandon();
    log.rolledBack();
    table.rolledBack();
  }

  private void forgetWritten(StateRow tables) {
    listener.tablesWritten(tablesNanos, value.recent().size());
    written = tables;
    table.committed(value.recent());
    value.forgetWritten();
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
  public boolean repair(OperationRepair repair) {
    return repairs.offer(repair);
  }

  /** Opens a scrub for one thread. Any thread. Close it before this database. */
  public RowScrub newScrub() {
    return new RowScrub(file.openReader(), table.openWork()::foundDamaged);
  }

  /** For tests and simulations: while true, commits find the disk full. */
  public void pretendFull(boolean isFull) {
    connection.pretendFull(isFull);
  }

  /** For tests: limits the pages of the file; 1 means no more than it has. */
  void limitPages(long pages) {
    connection.number("PRAGMA max_page_count = " + pages);
    connection.rollback();
  }

  /** Opens a reader for one thread. Any thread. Close it before this database. */
  public QueryReader newReader() {
    return new QueryReader(
        file.openReader(),
        () -> view,
        table::mayContain,
        new QueryAnswering(file.owner(), CatalogueQueries.of(isDemo), restaurants, providers));
  }

  public UnansweredOrders unansweredOrders() {
    return new UnansweredOrders(newReader());
  }

  public ProviderWants providerWants() {
    return new ProviderWants(newReader());
  }

  /**
   * Copies everything that is committed into a new file, without the identity. Any thread, but the
   * event loop should not wait for this.
   */
  public void copyTo(Path target) {
    DatabaseCopy.make(file.path(), target);
  }

  /** The value timestamp of the last commit. Readers show at least this. Any thread. */
  public VectorTimestamp committedValue() {
    return view.timestamps().value();
  }

  /** The feature level that the cluster has agreed on, as of the last commit. Any thread. */
  public int level() {
    return level;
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
    connection.gather();
  }

  /** Closes without a commit, so everything since the last one is lost. */
  @Override
  public void close() {
    file.close();
  }

  private StateRow writeTables() {
    long beganNanos = System.nanoTime();
    if (rewriting == null) {
      log.discard(timestamps.floor());
    }
    StateRow tables =
        new StateRow(timestamps, value.digest(), value.sequence(), log.first(), log.last());
    table.write(value.recent(), tables, value.openWork().hasOrphans());
    tables.write(connection);
    tablesNanos = System.nanoTime() - beganNanos;
    return tables;
  }

  private void executed(OperationRow row) {
    changed.add(row);
    restaurants.executed(row);
  }

  private void publish() {
    view =
        new ReadView(
            timestamps, value.sequence(), written.sequence(), value.level(), value.recent());
    level = value.level();
  }

  private DurableState recoverLog() {
    RecoveredLog recoveredLog = new RecoveredLog();
    for (LogTable.Recovered batch : log.recover(written.logWritten())) {
      batch.executed().forEach(value::executeAgain);
      timestamps = batch.timestamps();
      recoveredLog.add(batch.appended());
    }
    return new DurableState(
        file.owner(), members, timestamps, recoveredLog.above(timestamps.floor()));
  }
}
