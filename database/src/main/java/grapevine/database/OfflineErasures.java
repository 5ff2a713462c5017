package grapevine.database;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.erasure.ErasureReplay;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadView;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Executes steps, such as those of {@link ErasureReplay}, as forced updates, on the tables of a
 * cluster that has not started yet. The steps run in the caller's transaction.
 */
final class OfflineErasures {
  private final SqliteConnection connection;
  private final BloomFilteredOperationTable table;
  private final OrderingState value;
  private final OperationTable rows;

  interface Reading<T> {
    T from(CommittedState state) throws CommittedState.Outdated;
  }

  OfflineErasures(
      SqliteConnection connection, BloomFilteredOperationTable table, OrderingState value) {
    this.connection = connection;
    this.table = table;
    this.value = value;
    this.rows = new OperationTable(connection, new MemberDictionary(connection));
  }

  /**
   * @param executed what the value has executed; no other record will ever come
   * @return the same with the steps
   */
  VectorTimestamp run(ClusterRestore.Steps steps, VectorTimestamp executed) {
    VectorTimestamp all = executed;
    for (Optional<ForcedOperation> step = read(steps::next, all);
        step.isPresent();
        step = read(steps::next, all)) {
      long n = all.forced() + 1;
      Hash128 callId =
          Hash128.of("grapevine/restore/1", Long.toString(n).getBytes(StandardCharsets.US_ASCII));
      Update update =
          new Update(callId.toCallId(), Token.EMPTY, 1, 0, Payload.of(Json.bytes(step.get())));
      value.decide(new LogRecord(new Dot(MemberId.FORCED, n), update));
      all = all.withForced(n);
    }
    return all;
  }

  /** Writes the tables first, so that memory holds the rows of one step at most. */
  <T> T read(Reading<T> reading, VectorTimestamp all) {
    Timestamps settled = new Timestamps(all, all.withForced(0), all, 0, 0, 0);
    AppliedStateRow written = new AppliedStateRow(settled, value.digest(), value.sequence(), 1, 0);
    table.write(value.recent(), written, value.openWork().hasOrphans());
    written.write(connection);
    table.committed(value.recent());
    value.committed();
    value.beginWriting();
    value.forgetWritten();
    ReadView view =
        new ReadView(
            settled, List.of(), value.sequence(), value.sequence(), value.level(), value.recent());
    try {
      return reading.from(new CommittedState(rows, view));
    } catch (CommittedState.Outdated e) {
      throw new IllegalStateException("the tables were changed by a concurrent writer", e);
    }
  }
}
