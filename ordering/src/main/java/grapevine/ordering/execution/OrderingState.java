package grapevine.ordering.execution;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ForcedStorageSchema.DecisionFact;
import grapevine.ordering.ForcedStorageSchema.LevelFact;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.outbox.LastBatchResult;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RecentRows;
import grapevine.ordering.state.Redaction;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.protocol.CallId;
import grapevine.protocol.ExecutedOperations;
import grapevine.protocol.ExecutedOperations.Execution;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated state: orders, accounts, menus, messages and everything else. The state is a set
 * of rows: one for each executed call id, with its operation unchanged, and one for each {@link
 * Fact} that forced updates have written, with its newest value. The state therefore does not
 * depend on the sequence in which causal updates were executed.
 *
 * <p>New rows stay in memory until they are on disk and {@link #forgetWritten} is called.
 */
public final class OrderingState implements Value, ExecutedOperations {
  private static final Logger LOG = LoggerFactory.getLogger(OrderingState.class);

  private final RowsOnDisk disk;
  private final Consumer<OperationRow> listener;
  private final WorkListUpdater openWork;
  private RecentRows recent = new RecentRows();
  private final List<LogRecord> executedSinceCommit = new ArrayList<>();
  private long sequence;
  private long digest;
  private int level;

  /**
   * @param sequence the number of the last row on disk
   * @param digest the digest of all rows on disk
   * @param listener gets every new row, and before it the one that it replaces, if they differ
   */
  public OrderingState(
      RowsOnDisk disk, long sequence, long digest, Consumer<OperationRow> listener) {
    this.disk = disk;
    this.listener = listener;
    this.openWork = new WorkListUpdater(disk);
    this.sequence = sequence;
    this.digest = digest;
    this.level =
        fact(ForcedStorageSchema.levelKey()).map(OrderingState::levelIn).orElse(FeatureLevel.NONE);
  }

  /** The feature level that the cluster has agreed on (R26). */
  public int level() {
    return level;
  }

  @Override
  public Optional<Execution> find(CallId callId) {
    return row(callId).map(OperationRow::execution);
  }

  @Override
  public void apply(LogRecord record) {
    OperationRow row = OperationRow.of(sequence + 1, record);
    if (row.indexEntry().kind() == OperationKind.IGNORED && !row.isErased() && !isKnown(record)) {
      LOG.warn("operation {} has no effect: this release does not know it", record.callId());
    }
    put(row, Optional.empty());
    executedSinceCommit.add(record);
  }

  private static boolean isKnown(LogRecord record) {
    try {
      return Json.readOwn(record.update().operation().bytes(), Operation.class) != null;
    } catch (RuntimeException e) {
      return false;
    }
  }

  @Override
  public void reconcile(LogRecord record) {
    OperationRow kept = recent.newest(record.callId()).orElseGet(() -> disk.get(record.callId()));
    if (keepSmaller(kept, record)) {
      executedSinceCommit.add(record);
    }
  }

  private boolean keepSmaller(OperationRow kept, LogRecord record) {
    OperationRow variant = OperationRow.of(sequence + 1, record);
    boolean isKept = variant.isKeptOver(kept);
    if (isKept) {
      digest -= kept.hash();
      // It can be of another order or restaurant, which is without it now.
      listener.accept(kept.at(variant.sequence()));
      put(variant, Optional.of(kept));
    }
    return isKept;
  }

  @Override
  public Decision decide(LogRecord record) {
    Optional<Decision> before = decision(record.callId());
    if (before.isPresent()) {
      return before.get();
    }
    FactChanges facts = new FactChanges(this::factRow);
    ForcedRules.Outcome outcome =
        ForcedRules.decide(record.callId(), record.update().operation(), facts);
    DecisionFact decision =
        new DecisionFact(
            record.update().requestHash(),
            outcome.result(),
            outcome.audience(),
            outcome.placedAtMillis());
    if (LastBatchResult.isFor(record.callId(), this::level)) {
      LastBatchResult.keep(record.callId(), outcome.result(), facts);
    } else {
      facts.keep(ForcedStorageSchema.decisionKey(record.callId()), decision);
    }
    // The order comes before its reservation, which WorkListUpdater would otherwise take for an
    // orphan.
    if (outcome.getsRow()) {
      putDecided(outcome.rowOf(record));
    }
    facts.all().forEach((key, value) -> putFact(key, value, record));
    if (!outcome.erases().isEmpty()) {
      erase(outcome.erases(), record);
    }
    executedSinceCommit.add(record);
    return decision(decision);
  }

  @Override
  public Optional<Decision> decision(CallId callId) {
    if (LastBatchResult.isFor(callId, this::level)) {
      return LastBatchResult.decision(callId, this::fact);
    }
    return fact(ForcedStorageSchema.decisionKey(callId))
        .map(bytes -> decision(Json.readOwn(bytes, DecisionFact.class)));
  }

  private static Decision decision(DecisionFact fact) {
    return new Decision(fact.requestHash(), Payload.of(Json.bytes(fact.result())));
  }

  private Optional<byte[]> fact(String key) {
    return factRow(key).map(row -> Fact.valueIn(row, key));
  }

  private void putFact(String key, byte[] value, LogRecord by) {
    Optional<OperationRow> before = factRow(key);
    before.ifPresent(replaced -> digest -= replaced.hash());
    put(Fact.row(sequence + 1, key, value, by), before);
    if (key.equals(ForcedStorageSchema.levelKey())) {
      level = levelIn(value);
    }
  }

  private static int levelIn(byte[] fact) {
    return Json.readOwn(fact, LevelFact.class).level();
  }

  /**
   * Adds the row of an order or event that a forced update has made. If a causal update with the
   * same call id was executed too, the smaller of the two rows is kept, whichever came first (R10,
   * R23).
   */
  private void putDecided(LogRecord record) {
    Optional<OperationRow> kept = row(record.callId());
    if (kept.isEmpty()) {
      put(OperationRow.of(sequence + 1, record), kept);
    } else {
      keepSmaller(kept.get(), record);
    }
  }

  /** R28: puts in place of these rows what {@link Redaction} leaves of them. */
  private void erase(List<CallId> callIds, LogRecord by) {
    Map<Boolean, List<OperationRow>> byIsFact =
        callIds.stream()
            .flatMap(callId -> row(callId).stream())
            .collect(
                Collectors.partitioningBy(row -> row.indexEntry().kind() == OperationKind.FACT));
    for (OperationRow row : byIsFact.get(false)) {
      OperationRow left = Redaction.of(sequence + 1, row);
      digest -= row.hash();
      // An order and its events stay in the lists that are watched. Other rows leave theirs.
      if (left.indexEntry().kind() != row.indexEntry().kind()) {
        listener.accept(row.at(left.sequence()));
      }
      recent.put(left);
      stored(left);
    }
    openWork.erased(byIsFact.get(false), sequence, recent);
    byIsFact.get(true).forEach(fact -> eraseFact(fact, by));
  }

  private void eraseFact(OperationRow row, LogRecord by) {
    String key = Fact.keyIn(row);
    Optional<byte[]> left = Redaction.ofFact(key, Fact.valueIn(row, key));
    if (left.isPresent()) {
      putFact(key, left.get(), by);
    } else {
      digest -= row.hash();
      put(row.removedAt(sequence + 1), Optional.of(row));
    }
  }

  /** Executes a record again after a restart: the log has it, but the tables do not. */
  public void executeAgain(LogRecord record) {
    if (record.origin().equals(MemberId.FORCED)) {
      decide(record);
    } else if (row(record.callId()).isEmpty()) {
      apply(record);
    } else {
      reconcile(record);
    }
  }

  @Override
  public long digest() {
    return digest;
  }

  public long sequence() {
    return sequence;
  }

  public WorkListUpdater openWork() {
    return openWork;
  }

  public RecentRows recent() {
    return recent;
  }

  /** The records that changed the state since the last {@link #committed}, in sequence. */
  public List<LogRecord> executedSinceCommit() {
    return List.copyOf(executedSinceCommit);
  }

  /** A commit has written {@link #executedSinceCommit} to the log. */
  public void committed() {
    executedSinceCommit.clear();
  }

  public boolean hasExecutedSinceCommit() {
    return !executedSinceCommit.isEmpty();
  }

  /** The recent rows do not change any more, so any thread can write them to the tables. */
  public void beginWriting() {
    recent = recent.next();
  }

  /** The tables contain the rows from before {@link #beginWriting} now. */
  public void forgetWritten() {
    recent = recent.withoutOlder();
  }

  private Optional<OperationRow> row(CallId callId) {
    Optional<OperationRow> inMemory = recent.newest(callId);
    return inMemory.isPresent() ? inMemory.filter(row -> !row.isRemoved()) : disk.find(callId);
  }

  private Optional<OperationRow> factRow(String key) {
    CallId callId = Fact.callId(key);
    Optional<OperationRow> known = recent.facts().find(callId, sequence);
    if (known.isPresent()) {
      return known.filter(row -> !row.isRemoved());
    }
    Optional<OperationRow> row = row(callId);
    row.ifPresent(recent.facts()::keep);
    return row;
  }

  private void put(OperationRow row, Optional<OperationRow> replaced) {
    recent.put(row);
    recent.facts().keep(row);
    openWork.executed(row, replaced, recent);
    stored(row);
  }

  private void stored(OperationRow row) {
    listener.accept(row);
    sequence = row.sequence();
    digest += row.hash();
  }
}
