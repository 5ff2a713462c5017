package grapevine.simulator.disk;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedState;
import grapevine.ordering.Query;
import grapevine.ordering.answer.QueryResult;
import grapevine.ordering.answer.RowsInMemory;
import grapevine.ordering.execution.ForcedRules;
import grapevine.ordering.outbox.LastBatchResult;
import grapevine.protocol.CallId;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.ExecutedOperations;
import grapevine.protocol.ExecutedOperations.Execution;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An in-memory disk with a simplified application state. The fields of this class contain the
 * committed state, and only a commit changes them.
 */
public final class MemoryDisk extends JournalInMemory {
  private final OrderQueryReferenceModel orders = new OrderQueryReferenceModel();
  // The same rows for the real readers, which answer the queries that OrderQueryReferenceModel does
  // not.
  private final RowsInMemory rows = new RowsInMemory();
  // The results of forced updates. Both maps are only accessed by key.
  private final Map<String, byte[]> facts = new LinkedHashMap<>();
  private final Map<CallId, Value.Decision> decisions = new LinkedHashMap<>();
  private long digest;

  /** Creates an empty disk for a replica manager with this identity. */
  public MemoryDisk(MemberId me) {
    super(me);
  }

  @Override
  Opened newProcess() {
    return new OpenValue();
  }

  @Override
  public Disk copyFor(MemberId member) {
    MemoryDisk copy = new MemoryDisk(member);
    copyJournalTo(copy);
    orders.eachRow(copy.orders::put);
    copy.rows.putAll(rows);
    copy.facts.putAll(facts);
    copy.decisions.putAll(decisions);
    copy.digest = digest;
    return copy;
  }

  private final class OpenValue extends Opened implements Value, ExecutedOperations, ForcedState {
    private final Map<CallId, ExecutedCallRow> newRows = new LinkedHashMap<>();
    private final List<Runnable> newShown = new ArrayList<>();
    private final Map<String, byte[]> newFacts = new LinkedHashMap<>();
    private final Map<CallId, Value.Decision> newDecisions = new LinkedHashMap<>();
    private long newDigest = digest;
    private LogRecord deciding;

    @Override
    public Value value() {
      return this;
    }

    @Override
    public ExecutedOperations executedOperations() {
      return this;
    }

    @Override
    boolean isValueChanged() {
      return !newRows.isEmpty() || !newDecisions.isEmpty() || !newFacts.isEmpty();
    }

    @Override
    void commitValue() {
      newRows.values().forEach(orders::put);
      newRows.clear();
      newShown.forEach(Runnable::run);
      newShown.clear();
      facts.putAll(newFacts);
      newFacts.clear();
      decisions.putAll(newDecisions);
      newDecisions.clear();
      digest = newDigest;
    }

    @Override
    public Optional<Execution> find(CallId callId) {
      return Optional.ofNullable(row(callId))
          .map(row -> new Execution(row.dot(), row.requestHash(), row.contentHash()));
    }

    @Override
    public void apply(LogRecord record) {
      keep(record);
    }

    @Override
    public void reconcile(LogRecord record) {
      if (row(record.callId()) == null) {
        throw new IllegalStateException("never applied: the call id of " + record.dot());
      }
      keep(record);
    }

    @Override
    public Decision decide(LogRecord record) {
      Optional<Decision> before = decision(record.callId());
      if (before.isPresent()) {
        return before.get();
      }
      deciding = record;
      ForcedRules.Outcome ruling =
          ForcedRules.decide(record.callId(), record.update().operation(), this);
      Decision decision =
          new Decision(record.update().requestHash(), Payload.of(Json.bytes(ruling.result())));
      if (LastBatchResult.isFor(record.callId(), this::level)) {
        LastBatchResult.keep(record.callId(), ruling.result(), this);
        return decision;
      }
      newDecisions.put(record.callId(), decision);
      newDigest += Payload.of(record.callId() + " " + decision.result()).fingerprint(0);
      if (ruling.getsRow()) {
        keep(ruling.rowOf(record));
      }
      return decision;
    }

    @Override
    public Optional<Decision> decision(CallId callId) {
      if (LastBatchResult.isFor(callId, this::level)) {
        return LastBatchResult.decision(callId, this::get);
      }
      Decision decision = newDecisions.getOrDefault(callId, decisions.get(callId));
      return Optional.ofNullable(decision);
    }

    @Override
    public Optional<byte[]> get(String key) {
      return Optional.ofNullable(newFacts.getOrDefault(key, facts.get(key)));
    }

    @Override
    public void put(String key, byte[] fact) {
      get(key).ifPresent(old -> newDigest -= digestOf(key, old));
      newFacts.put(key, fact);
      LogRecord by = deciding;
      newShown.add(() -> rows.putFact(key, fact, by));
      newDigest += digestOf(key, fact);
    }

    private long digestOf(String key, byte[] fact) {
      return Payload.of(fact).fingerprint(Payload.of(key).fingerprint(0));
    }

    @Override
    public long digest() {
      return newDigest;
    }

    @Override
    public QueryResult answer(Payload payload) {
      requireOpen();
      Query<?> query = Json.read(payload.bytes(), Query.class);
      Timestamps timestamps = saved().timestamps();
      if (!orders.answers(query)) {
        return rows.answer(payload, me, timestamps);
      }
      // R6a: the durability is 2 only if another member holds all own records that are shown.
      int durability = timestamps.value().get(me) <= timestamps.confirmed() ? 2 : 1;
      Answer answer =
          orders.answer(
              query, new OrderQueryReferenceModel.Safety(timestamps.settled(), durability));
      byte[] json = Json.bytes(answer, FeatureLevel.viewOf(rows.stateAt(timestamps).level()));
      return new QueryResult(
          Payload.of(json), timestamps.value(), timestamps.lamport(), durability);
    }

    @Override
    public OpenOrderListReader lists() {
      return OpenOrderListReader.inMemory(() -> rows.stateAt(saved().timestamps()));
    }

    private ExecutedCallRow row(CallId callId) {
      ExecutedCallRow row = newRows.get(callId);
      return row != null ? row : orders.find(callId);
    }

    private void keep(LogRecord record) {
      ExecutedCallRow row = ExecutedCallRow.of(record);
      ExecutedCallRow known = row(row.callId());
      if (known != null && !row.isKeptOver(known)) {
        return;
      }
      newRows.put(row.callId(), row);
      newShown.add(() -> rows.put(record));
      long replaced = known == null ? 0 : known.digest();
      newDigest += row.digest() - replaced;
    }
  }
}
