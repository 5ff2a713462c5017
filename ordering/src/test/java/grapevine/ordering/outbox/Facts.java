package grapevine.ordering.outbox;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.answer.RowsInMemory;
import grapevine.ordering.execution.ForcedRules;
import grapevine.ordering.state.CommittedState;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Facts in memory, with the lists that they stand in. Decisions are made at once. */
final class Facts implements ForcedState {
  private static final LogRecord BY =
      new LogRecord(
          new Dot(MemberId.FORCED, 1),
          new Update(new CallId(0, 1), Token.EMPTY, 1, 0, Payload.EMPTY));
  private static final Timestamps TIMESTAMPS =
      new Timestamps(VectorTimestamp.ZERO, VectorTimestamp.ZERO, VectorTimestamp.ZERO, 0, 0, 1);

  private final Map<String, byte[]> values = new HashMap<>();
  private final RowsInMemory rows = new RowsInMemory();

  static Task task(String id, String receiver) {
    return new Task(id, Task.Kind.WEBHOOK, receiver, "subject", null);
  }

  @Override
  public Optional<byte[]> get(String key) {
    return Optional.ofNullable(values.get(key));
  }

  @Override
  public void put(String key, byte[] fact) {
    values.put(key, fact);
    rows.putFact(key, fact, BY);
  }

  Action action(String id) {
    return find(Action.key(id), Action.class).orElseThrow();
  }

  ForcedResult decide(Update update) {
    return ForcedRules.decide(update.callId(), update.operation(), this).result();
  }

  CommittedState state() {
    return rows.stateAt(TIMESTAMPS);
  }
}
