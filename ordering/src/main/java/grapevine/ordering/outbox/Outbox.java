package grapevine.ordering.outbox;

import grapevine.common.Hash128;
import grapevine.ordering.Operation;
import grapevine.ordering.state.Listing;
import grapevine.protocol.CallId;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One member's part in all that the cluster does outside itself. It is a pure state machine, which
 * the simulator runs too. One thread owns it.
 *
 * <p>In each look it picks the listed work whose turn is this member's, and proposes one {@link
 * Batch}: the ends of its tries, the steps of causes, and its takes. It performs an action only
 * when the decision says that it has won the take. It keeps nothing over a restart, because the
 * facts say what is open.
 */
public final class Outbox {
  private final MemberId me;
  private final long run;
  private final Set<Task.Kind> kinds;
  private final OutboxSettings settings;
  private final Selection selection;

  // Both by the call id of the action's row.
  private final Map<CallId, ActionEntry> running = new LinkedHashMap<>();
  private final Map<CallId, EndAction> ends = new LinkedHashMap<>();

  private long batches;
  private Proposal proposal;
  private boolean isAnswerAwaited;

  /**
   * @param takes by their places in the batch: the actions as they are if this member wins them
   */
  private record Proposal(Update update, SortedMap<Integer, Action> takes) {}

  /**
   * @param run differs at each start of the member, so that it never takes the answer to a batch of
   *     an earlier run for a new win
   * @param kinds those for which this member has a performer
   */
  public Outbox(MemberId me, long run, Set<Task.Kind> kinds, OutboxSettings settings) {
    this.me = me;
    this.run = run;
    this.kinds = Set.copyOf(kinds);
    this.settings = settings;
    this.selection = new Selection(me, settings);
  }

  public List<OutboxEffect> step(OutboxInput input) {
    if (input instanceof OutboxInput.Listed listed) {
      return listed.there().contains(me) ? look(listed) : List.of();
    } else if (input instanceof OutboxInput.Found found) {
      return propose(found);
    } else if (input instanceof OutboxInput.Decided decided) {
      return isProposed(decided.batch()) ? perform(decided) : List.of();
    } else if (input instanceof OutboxInput.Undecided undecided) {
      isAnswerAwaited &= !isProposed(undecided.batch());
    } else if (input instanceof OutboxInput.Performed performed) {
      end(performed);
    }
    return List.of();
  }

  /** Whether a batch is not decided yet. Until it is, a look picks no new work. */
  public boolean isProposing() {
    return proposal != null;
  }

  private List<OutboxEffect> look(OutboxInput.Listed listed) {
    if (isProposing()) {
      return isAnswerAwaited ? List.of() : submit();
    }
    List<Listing> causes = selection.causes(listed);
    List<ActionEntry> actions =
        selection.actions(listed, this::mayTake, new Room(settings, running.values()));
    return causes.isEmpty() && actions.isEmpty()
        ? propose(new OutboxInput.Found(listed.nowMillis(), List.of(), List.of()))
        : List.of(new OutboxEffect.Read(causes, actions));
  }

  private boolean mayTake(ActionEntry entry) {
    return kinds.contains(entry.kind())
        && !running.containsKey(entry.row())
        && !ends.containsKey(entry.row());
  }

  /** The takes come last, so that one batch can want an action and take it. */
  private List<OutboxEffect> propose(OutboxInput.Found found) {
    List<Operation> steps = new ArrayList<>(ends.values());
    VectorTimestamp after = VectorTimestamp.ZERO;
    for (Cause.Step step : found.steps()) {
      steps.add(step.operation());
      after = after.merge(step.after());
    }
    SortedMap<Integer, Action> takes = new TreeMap<>();
    long untilMillis = found.nowMillis() + settings.leaseMillis();
    for (Action action : withRoom(found.actions())) {
      takes.put(steps.size(), action.taken(me.name(), untilMillis));
      steps.add(new TakeAction(action.task().id(), action.turn(), me.name(), untilMillis));
    }
    if (steps.isEmpty()) {
      return List.of();
    }
    // What does not fit is found again by a later look.
    Batch.Packed packed = Batch.pack(steps);
    List.copyOf(ends.keySet()).stream().limit(packed.steps()).forEach(ends::remove);
    proposal = new Proposal(update(packed.payload(), after), takes.headMap(packed.steps()));
    return submit();
  }

  private Collection<Action> withRoom(List<Action> actions) {
    Room room = new Room(settings, running.values());
    Map<CallId, Action> admitted = new LinkedHashMap<>();
    for (Action action : actions) {
      ActionEntry entry = ActionEntry.of(action);
      if (mayTake(entry) && !admitted.containsKey(entry.row()) && room.isFreeFor(entry)) {
        room.add(entry);
        admitted.put(entry.row(), action);
      }
    }
    return admitted.values();
  }

  private Update update(Payload batch, VectorTimestamp after) {
    byte[] number = ByteBuffer.allocate(2 * Long.BYTES).putLong(run).putLong(++batches).array();
    Hash128 hash =
        Hash128.of(
            "grapevine/batch/1",
            me.toString().getBytes(StandardCharsets.UTF_8),
            number,
            batch.bytes());
    // R22: with this token, the batch is proposed only when two disks hold what caused it.
    return new Update(hash.toCallId(), new Token(after, List.of(), 0), 1, hash.low(), batch);
  }

  private List<OutboxEffect> submit() {
    isAnswerAwaited = true;
    return List.of(new OutboxEffect.Propose(proposal.update()));
  }

  private boolean isProposed(CallId batch) {
    return isProposing() && proposal.update().callId().equals(batch);
  }

  private List<OutboxEffect> perform(OutboxInput.Decided decided) {
    List<OutboxEffect> effects = new ArrayList<>();
    proposal
        .takes()
        .forEach(
            (place, action) -> {
              // With little of the lease left, another member would soon be at it too.
              boolean isInTime =
                  action.dueAtMillis() - decided.nowMillis() >= settings.leaseMillis() / 2;
              if (Batch.isWon(place, decided.result()) && isInTime) {
                ActionEntry entry = ActionEntry.of(action);
                running.put(entry.row(), entry);
                effects.add(new OutboxEffect.Perform(action));
              }
            });
    proposal = null;
    return effects;
  }

  private void end(OutboxInput.Performed performed) {
    Action action = performed.action();
    CallId row = ActionEntry.of(action).row();
    running.remove(row);
    ends.put(
        row,
        new EndAction(
            action.task().id(), action.turn(), performed.attempt(), performed.nowMillis()));
  }
}
