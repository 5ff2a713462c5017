package grapevine.frontend.fake;

import grapevine.common.Json;
import grapevine.ordering.Causes;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.answer.CommittedStates;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Attempt;
import grapevine.ordering.outbox.Outbox;
import grapevine.ordering.outbox.OutboxEffect;
import grapevine.ordering.outbox.OutboxInput;
import grapevine.ordering.outbox.OutboxReader;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.ordering.outbox.Performers;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The real outbox, as the only member of a fake cluster runs it. It works on the test's thread. */
public final class FakeOutbox {
  private static final MemberId ME = new MemberId("rm1", 1);
  private static final int BATCHES_MAX = 10_000;

  private final SharedState state;
  private final Performers performers;
  private final LongSupplier nowMillis;
  private final Outbox outbox;
  private final OutboxReader reader;

  FakeOutbox(SharedState state, Performers performers, LongSupplier nowMillis) {
    this.state = state;
    this.performers = performers;
    this.nowMillis = nowMillis;
    this.outbox = new Outbox(ME, state.forced(), performers.kinds(), OutboxSettings.STANDARD);
    this.reader = new OutboxReader(outbox, Causes.ALL);
  }

  /** Proposes and performs until nothing more is due. Returns the tries that it has made. */
  public List<OutboxInput.Performed> run() {
    List<OutboxInput.Performed> tries = new ArrayList<>();
    for (int batches = 0; batches < BATCHES_MAX; batches++) {
      long now = nowMillis.getAsLong();
      Optional<Update> batch = state.newest(committed -> reader.look(committed, List.of(ME), now));
      if (batch.isEmpty()) {
        return tries;
      }
      ForcedResult result =
          Json.read(state.decide(batch.get()).decision().result().bytes(), ForcedResult.class);
      for (OutboxEffect effect :
          outbox.step(new OutboxInput.Decided(now, batch.get().callId(), result))) {
        tries.add(perform(((OutboxEffect.Perform) effect).action()));
      }
    }
    throw new AssertionError("the outbox does not come to rest");
  }

  /** What performers read. */
  public CommittedStates states() {
    return state;
  }

  private OutboxInput.Performed perform(Action action) {
    // What a performer throws fails the test.
    Attempt attempt =
        performers.byKind().get(action.task().kind()).perform(action, state, nowMillis.getAsLong());
    var performed = new OutboxInput.Performed(nowMillis.getAsLong(), action, attempt);
    outbox.step(performed);
    return performed;
  }
}
