package grapevine.frontend.fake;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.Answer;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.Query;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.answer.QueryEngine;
import grapevine.ordering.erasure.Eraser;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.places.OpenDataFetchUpdate;
import grapevine.ordering.places.OpenDataFetchUpdate.PostcodeResolved;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.state.ChangeListener;
import grapevine.ordering.state.ChangedKeys;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.TableRowReader;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.Value;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The real ordering state, in memory. All fake replica managers share it, as if gossip took no
 * time.
 */
final class SharedState implements CommittedStateSource {
  /** The origin of operations that no fake replica manager has stamped. */
  static final MemberId ELSEWHERE = new MemberId("elsewhere", 1);

  /** The number of queries before the provider has answered. */
  private static final int PATIENCE = 3;

  private final OrderingState value = new OrderingState(RowsOnDisk.NONE, 0, 0, this::executed);
  private final Eraser eraser = new Eraser(ELSEWHERE);
  private final ChangedKeys changed = new ChangedKeys();
  private QueryCaches memory = new QueryCaches();
  private BuiltInCatalogueSearch catalogue = SmallCatalogue.WITH_CHOICES;
  private VectorTimestamp executed = VectorTimestamp.ZERO;
  private int level = FeatureLevel.KNOWN;
  private long lamport;
  private long made;
  private long calls;
  private PostcodeResolved told;
  private int queriesSinceWanted;
  private Runnable news;
  private Runnable overtaking = () -> {};
  private int queriesUntilNews;

  /**
   * @param isKnown whether it was decided before this call
   */
  record Decided(Value.Decision decision, boolean isKnown) {}

  private void executed(OperationRow row) {
    memory.executed(row);
    changed.add(row);
  }

  /** Answers as a cluster of this feature level. */
  synchronized void hasLevel(int agreed) {
    level = agreed;
  }

  synchronized VectorTimestamp executed() {
    return executed;
  }

  /** The listener gets the keys of each change. */
  synchronized void observe(Consumer<List<Long>> listener) {
    value.openWork().observe(changed::add);
    changed.observe(
        new ChangeListener() {
          @Override
          public boolean isListening() {
            return true;
          }

          @Override
          public void changed(List<Long> keys, VectorTimestamp value) {
            listener.accept(keys);
          }
        });
  }

  /** Continues with another catalogue, like a new release. */
  synchronized void install(BuiltInCatalogueSearch newCatalogue) {
    catalogue = newCatalogue;
    memory = new QueryCaches();
  }

  /** Executes a record. Other records of the same update change nothing. */
  synchronized void execute(LogRecord record) {
    value.executeAgain(record);
    executed = executed.merge(VectorTimestamp.of(record.dot()));
    lamport = Math.max(lamport, record.update().lamport());
    changed.committed(executed);
  }

  /** Runs this just before the next forced update is decided, as if it had come in between. */
  synchronized void beforeNextDecision(Runnable first) {
    overtaking = first;
  }

  /** Decides a forced update once for each call id. */
  synchronized Decided decide(Update update) {
    Runnable first = overtaking;
    overtaking = () -> {};
    first.run();
    boolean isKnown = value.decision(update.callId()).isPresent();
    if (!isKnown) {
      executed = executed.withForced(forced() + 1);
      lamport = Math.max(lamport, update.lamport());
    }
    Dot dot = new Dot(MemberId.FORCED, forced());
    Value.Decision decision = value.decide(new LogRecord(dot, update));
    changed.committed(executed);
    return new Decided(decision, isKnown);
  }

  /** Executes an operation as if it came from another front end. */
  synchronized void make(Operation operation) {
    make(newCallId(), operation);
  }

  /** The same with a call id that others know. */
  synchronized void make(CallId callId, Operation operation) {
    execute(new LogRecord(new Dot(ELSEWHERE, ++made), update(callId, operation)));
  }

  /** Decides a forced update as if it came from another front end. */
  synchronized Value.Decision force(Operation operation) {
    return decide(update(newCallId(), operation)).decision();
  }

  private CallId newCallId() {
    return new CallId(0, ++calls);
  }

  private Update update(CallId callId, Operation operation) {
    Payload payload = Payload.of(Json.bytes(operation));
    return new Update(callId, Token.EMPTY, lamport + 1, payload.fingerprint(0), payload);
  }

  /** All executed records, in sequence. */
  synchronized List<LogRecord> log() {
    return value.executedSinceCommit();
  }

  /** The number of decided forced updates. */
  synchronized long forced() {
    return executed.forced();
  }

  /** The highest lamport executed. */
  synchronized long lamport() {
    return lamport;
  }

  synchronized int count(Set<OperationKind> kinds) {
    return Math.toIntExact(
        value.recent().all().stream()
            .filter(row -> kinds.contains(row.indexEntry().kind()))
            .count());
  }

  /**
   * Asks a provider for postcodes from now on. It knows only this one, and tells it some queries
   * after a postcode was wanted.
   */
  synchronized void askProvider(PostcodeResolved known) {
    told = known;
  }

  /** Runs this after so many queries, as if gossip took that long. */
  synchronized void hear(Runnable later, int queries) {
    news = later;
    queriesUntilNews = queries;
  }

  private void hearNews() {
    if (news != null && --queriesUntilNews < 0) {
      Runnable heard = news;
      news = null;
      heard.run();
    }
  }

  private void hearProvider() {
    boolean isWanted =
        told != null && count(Set.of(OpenDataFetchUpdate.PostcodeRequested.KIND)) > 0;
    if (isWanted && ++queriesSinceWanted == PATIENCE) {
      make(told);
    }
  }

  synchronized Answer answer(Query<?> query) {
    return Json.read(answer(Payload.of(Json.bytes(query))).bytes(), Answer.class);
  }

  synchronized Payload answer(Payload query) {
    hearProvider();
    hearNews();
    OpenDataMode providers = told == null ? OpenDataMode.OFFLINE : OpenDataMode.AUTO;
    QueryEngine answering = new QueryEngine(ELSEWHERE, catalogue, memory, providers);
    return newest(state -> answering.answer(query, state)).answer();
  }

  /** Lets the eraser of a member without peers propose one step. Returns false if it has none. */
  synchronized boolean erase(long nowMillis) {
    Optional<Update> step =
        newest(state -> eraser.look(state, List.of(ELSEWHERE), TrustedDate.of(nowMillis)));
    step.ifPresent(this::decide);
    return step.isPresent();
  }

  /** The newest row of each call id, as the disk would hold it. */
  synchronized List<OperationRow> rows() {
    Map<CallId, OperationRow> newest = new TreeMap<>();
    value
        .recent()
        .all()
        .forEach(
            row -> newest.merge(row.callId(), row, (a, b) -> a.sequence() > b.sequence() ? a : b));
    return newest.values().stream().filter(row -> !row.isRemoved()).toList();
  }

  @Override
  public synchronized <T> T newest(Reading<T> reading) {
    // Everything is settled at once, because all replica managers have the same data.
    Timestamps timestamps =
        new Timestamps(executed, VectorTimestamp.ZERO, executed, made, made, lamport);
    ReadView view = new ReadView(timestamps, List.of(), value.sequence(), 0, level, value.recent());
    try {
      return reading.of(new CommittedState(TableRowReader.NONE, view));
    } catch (CommittedState.Outdated impossible) {
      throw new IllegalStateException("no table can be newer", impossible);
    }
  }

  @Override
  public void close() {}
}
