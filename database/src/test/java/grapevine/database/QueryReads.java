package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.OperationKind;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.OrderSearchIndex;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RecentRows;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.TableRowReader;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records what each sample query reads in one state. If all of a query's reads give the same
 * results in a later state, its answer is the same too, so a test need not ask it again. The reads
 * are observed where queries reach the tables, so this does not rely on the cache dependencies that
 * the queries declare.
 */
final class QueryReads {
  /** The recording shows a wrong sequence number, which reveals an answer that depends on it. */
  private static final long SEQUENCE_AHEAD = 1_000;

  private final CommittedState recorded;

  /** By the name and the arguments of the method that was called. */
  private final Map<List<?>, Observation> observations = new HashMap<>();

  private interface Read<T> {
    T from(CommittedState state) throws CommittedState.Outdated;
  }

  private record Observation(Read<?> read, Object result, Set<Payload> queries) {}

  QueryReads(OneReplica replica) {
    this.recorded = replica.committed();
    long sequence = recorded.sequence() + SEQUENCE_AHEAD;
    ReadView onlyTables =
        new ReadView(
            OneReplica.SEEN,
            OneReplica.MEMBERS,
            sequence,
            sequence,
            recorded.level(),
            new RecentRows());
    for (OneReplica.Exchange expected : replica.answers(OneReplica.QUERIES)) {
      Payload query = expected.query();
      CommittedState state = new CommittedState(new RecordingTables(query, sequence), onlyTables);
      // Each query has new caches, or it could use what an earlier query has read.
      assertThat(OneReplica.ask(query, state.uncached(), new QueryCaches())).isEqualTo(expected);
    }
  }

  /** The queries whose answers may have changed in any of these replicas. */
  List<Payload> affectedIn(List<OneReplica> replicas) {
    Set<Payload> affected = new LinkedHashSet<>();
    for (OneReplica replica : replicas) {
      CommittedState later = replica.committed();
      if (later.level() != recorded.level()) {
        return OneReplica.QUERIES;
      }
      for (Observation observation : observations.values()) {
        if (!result(observation.read, later).equals(observation.result)) {
          affected.addAll(observation.queries);
        }
      }
    }
    return new ArrayList<>(affected);
  }

  private static <T> T result(Read<T> read, CommittedState state) {
    try {
      return read.from(state);
    } catch (CommittedState.Outdated impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** Shows the recorded state as tables, and notes each read of one query. */
  private final class RecordingTables implements TableRowReader {
    private final Payload query;
    private final long sequence;

    RecordingTables(Payload query, long sequence) {
      this.query = query;
      this.sequence = sequence;
    }

    @Override
    public long sequence() {
      return sequence;
    }

    @Override
    public boolean mayHave(CallId callId) {
      return true;
    }

    @Override
    public Optional<OperationRow> find(CallId callId) {
      return observe(List.of("find", callId), state -> state.row(callId));
    }

    @Override
    public List<OperationRow> ordersWithPrefix(long idPrefix) {
      return observe(
          List.of("ordersWithPrefix", idPrefix), state -> state.ordersWithPrefix(idPrefix));
    }

    @Override
    public List<OperationRow> ofSubject(long subject, OperationKind kind) {
      return observe(List.of("ofSubject", subject, kind), state -> state.ofSubject(subject, kind));
    }

    @Override
    public List<OperationRow> orderAndEvents(CallId order) {
      return observe(List.of("orderAndEvents", order), state -> state.orderAndEvents(order));
    }

    @Override
    public List<OperationRow> newest(
        RowIndex index, long key, OperationKind kind, ListCursor after, long limit) {
      return observe(
          List.of("newest", index, key, kind, after, limit),
          state -> state.newest(index, key, kind, after, Math.toIntExact(limit)));
    }

    @Override
    public boolean isAny(RowIndex index, long key) {
      return observe(List.of("isAny", index, key), state -> state.isAny(index, key));
    }

    @Override
    public List<WorkListEntry> listed(WorkListRange range, long limit) {
      return observe(
          List.of("listed", range, limit), state -> state.listed(range, Math.toIntExact(limit)));
    }

    @Override
    public List<OperationRow> between(long after, long upTo, List<OperationKind> kinds) {
      return observe(
          List.of("between", after, upTo, kinds), state -> state.between(after, upTo, kinds));
    }

    @Override
    public OrderSearchIndex searchIndex() {
      return OrderSearchIndex.NONE;
    }

    private <T> T observe(List<?> call, Read<T> read) {
      T result = result(read, recorded);
      observations
          .computeIfAbsent(call, same -> new Observation(read, result, new LinkedHashSet<>()))
          .queries
          .add(query);
      return result;
    }
  }
}
