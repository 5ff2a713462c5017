package grapevine.ordering.outbox;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Subjects;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Listing;
import grapevine.protocol.MemberId;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets an {@link Outbox} look at committed states. Used by the thread that owns the outbox. */
public final class OutboxReader {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxReader.class);

  /** So often an idle member looks whether anything has become due, or has lost its taker. */
  private static final long IDLE_MILLIS = 250;

  private final Outbox outbox;
  private final Map<Long, Cause> causes = new HashMap<>();
  private final List<ListScan> scans = new ArrayList<>();
  private final ListScan wanted = new ListScan(Subjects.ofWantedActions());
  private final ListScan taken = new ListScan(Subjects.ofTakenActions());
  private long wholeLookAtMillis;

  /** The state in which the last look found nothing; -1 if it found something. */
  private long idleSequence = -1;

  public OutboxReader(Outbox outbox, List<Cause> all) {
    this.outbox = outbox;
    for (Cause cause : all) {
      causes.put(cause.list(), cause);
      scans.add(new ListScan(cause.list()));
    }
  }

  /**
   * Makes one look, and returns the batch to propose, if there is one. If it throws {@code
   * Outdated}, the outbox was told nothing.
   *
   * @param there as in {@link OutboxInput.Listed}
   */
  public Optional<Update> look(CommittedState state, List<MemberId> there, long nowMillis)
      throws CommittedState.Outdated {
    if (state.level() < FeatureLevel.SIXTH) {
      return Optional.empty();
    }
    List<OutboxEffect> effects = outbox.step(listed(state, there, nowMillis));
    if (!effects.isEmpty() && effects.get(0) instanceof OutboxEffect.Read read) {
      effects = outbox.step(found(read, state, nowMillis));
    }
    return effects.stream().findFirst().map(effect -> ((OutboxEffect.Propose) effect).update());
  }

  /** For how long the oldest action that nobody has taken is due; 0 if there is none. */
  public long overdueMillis(CommittedState state, long nowMillis) throws CommittedState.Outdated {
    return wanted.oldest(state, nowMillis).map(entry -> nowMillis - entry.atMillis()).orElse(0L);
  }

  private OutboxInput.Listed listed(CommittedState state, List<MemberId> there, long nowMillis)
      throws CommittedState.Outdated {
    boolean isWhole = Math.abs(nowMillis - wholeLookAtMillis) >= IDLE_MILLIS;
    if (outbox.isProposing() || (!isWhole && state.sequence() == idleSequence)) {
      return new OutboxInput.Listed(nowMillis, there, List.of(), List.of(), List.of());
    }
    List<Listing> ofCauses = new ArrayList<>();
    for (ListScan scan : scans) {
      ofCauses.addAll(scan.next(state, Long.MAX_VALUE));
    }
    List<ActionEntry> due = entries(wanted.next(state, nowMillis));
    List<ActionEntry> leased = isWhole ? entries(taken.next(state, Long.MAX_VALUE)) : List.of();
    wholeLookAtMillis = isWhole ? nowMillis : wholeLookAtMillis;
    idleSequence = ofCauses.isEmpty() && due.isEmpty() ? state.sequence() : -1;
    return new OutboxInput.Listed(nowMillis, there, ofCauses, due, leased);
  }

  private static List<ActionEntry> entries(List<Listing> listings) {
    return listings.stream().map(ActionEntry::new).toList();
  }

  /** A row that cannot be read is passed over. Another member does its work after the grace. */
  private OutboxInput.Found found(OutboxEffect.Read read, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    List<Action> actions = new ArrayList<>();
    for (ActionEntry entry : read.actions()) {
      try {
        actions.add(state.fact(entry.listing(), Action.class));
      } catch (RuntimeException e) {
        LOG.warn("the action in row {} is not taken here: {}", entry.row(), e.toString());
      }
    }
    List<Cause.Step> steps = new ArrayList<>();
    Rehearsal rehearsal = new Rehearsal(state);
    for (Listing entry : read.causes()) {
      try {
        causes
            .get(entry.list())
            .find(entry, state, nowMillis)
            .ifPresent(step -> steps.add(rehearsed(step, rehearsal)));
      } catch (RuntimeException e) {
        LOG.error("what follows from row {} is not proposed here", entry.place().callId(), e);
      }
    }
    actions.addAll(rehearsal.wantedBy(nowMillis));
    return new OutboxInput.Found(nowMillis, steps, actions);
  }

  private static Cause.Step rehearsed(Cause.Step step, Rehearsal rehearsal) {
    Batch.requireStep(step.operation());
    step.operation().decide(rehearsal);
    return step;
  }
}
