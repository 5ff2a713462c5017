package grapevine.frontend.fake;

import grapevine.common.Json;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformers;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.Outbox;
import grapevine.ordering.outbox.OutboxEffect;
import grapevine.ordering.outbox.OutboxInput;
import grapevine.ordering.outbox.OutboxReader;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.ordering.registry.OutboxTriggers;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The real outbox, as the only member of a fake cluster runs it. It works on the test's thread. */
public final class FakeOutbox {
  /** The fake cluster's timestamps are those of this member. */
  private static final MemberId ME = SharedState.ELSEWHERE;

  private static final int LOOKS_MAX = 10_000;
  private static final Logger LOG = LoggerFactory.getLogger(FakeOutbox.class);

  /** The standard ones, but all is saved at once, because the clock of a test stands still. */
  static final OutboxSettings AT_ONCE =
      new OutboxSettings(60_000, 2_000, 3_000, 1_000, 3_000, 0, 0, 16, 96);

  private final SharedState state;
  private final ActionPerformers performers;
  private final LongSupplier nowMillis;
  private final Outbox outbox;
  private final OutboxReader reader;

  FakeOutbox(
      SharedState state,
      ActionPerformers performers,
      LongSupplier nowMillis,
      OutboxSettings settings) {
    this.state = state;
    this.performers = performers;
    this.nowMillis = nowMillis;
    this.outbox = new Outbox(ME, state.forced(), performers.kinds(), settings);
    this.reader = new OutboxReader(outbox, OutboxTriggers.ALL);
  }

  /** Proposes and performs until nothing more is due. Returns the tries that it has made. */
  public List<OutboxInput.Performed> run() {
    List<OutboxInput.Performed> tries = new ArrayList<>();
    for (int looks = 0; looks < LOOKS_MAX; looks++) {
      List<OutboxEffect> effects = look();
      if (effects.isEmpty()) {
        return tries;
      }
      tries.addAll(carryOut(effects));
    }
    throw new AssertionError("the outbox does not come to rest");
  }

  /** Makes one look, and does nothing of what it asks for. */
  public List<OutboxEffect> look() {
    return state.newest(committed -> reader.look(committed, List.of(ME), nowMillis.getAsLong()));
  }

  /** Returns the tries that it has made. */
  public List<OutboxInput.Performed> carryOut(List<OutboxEffect> effects) {
    List<OutboxInput.Performed> tries = new ArrayList<>();
    for (OutboxEffect effect : effects) {
      if (effect instanceof OutboxEffect.Propose propose) {
        Update batch = propose.update();
        ForcedResult result =
            Json.read(state.decide(batch).decision().result().bytes(), ForcedResult.class);
        tries.addAll(
            carryOut(
                outbox.step(
                    new OutboxInput.Decided(nowMillis.getAsLong(), batch.callId(), result))));
      } else {
        tries.add(perform(((OutboxEffect.Perform) effect).action()));
      }
    }
    return tries;
  }

  /** What performers read. */
  public CommittedStateSource states() {
    return state;
  }

  private OutboxInput.Performed perform(Action action) {
    // What a performer throws fails the test.
    AttemptResult attempt =
        performers.byKind().get(action.task().kind()).perform(action, state, nowMillis.getAsLong());
    if (attempt.note() != null) {
      // Otherwise a call that has timed out would show only as a wrong state, many steps later.
      LOG.info("{} ended as {}: {}", action.task().id(), attempt.ending(), attempt.note());
    }
    var performed = new OutboxInput.Performed(nowMillis.getAsLong(), action, attempt);
    outbox.step(performed);
    return performed;
  }
}
