package grapevine.ordering.erasure;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.RendezvousRanking;
import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.cluster.ErasureProgress;
import grapevine.ordering.limits.EndedBlockFinder;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Drives erasures of personal data forward on one member (R27 to R29). The eraser does no I/O, so
 * the simulator runs it too. On each poll, the eraser reads one committed state and proposes at
 * most one step. An erasure step may be lost or repeated, because the stored facts record the
 * remaining work. Not thread-safe.
 */
public final class Eraser {
  /**
   * Front ends trust a session for five seconds, and a call that they have begun takes two more.
   */
  static final long SESSION_MILLIS = 10_000;

  /** How long a member waits for one that is there, is ranked before it, and takes no step. */
  private static final RendezvousRanking TURNS =
      new RendezvousRanking("grapevine/erasure/1", 5_000);

  /** A member that purges keeps new rows in memory, so retention pauses this long between steps. */
  static final long PURGE_PAUSE_MILLIS = 10_000;

  /** How many erasures one look reads. The next look goes on behind them. */
  private static final int LOOKED_AT_MAX = 16;

  private static final ListCursor BEGINNING = ListCursor.endOf(Long.MIN_VALUE);

  private final MemberId me;
  private final ErasureRowFinder finder;
  private final RetentionScheduler retention;
  private final EndedBlockFinder endedBlocks = new EndedBlockFinder();
  private ListCursor position = BEGINNING;
  private long seenTurn;
  private long seenAtMillis;
  private long purgedTurn;

  // The sessions of accounts that were closed up to the first turn have ended. Those up to the
  // second end after the wait that runs.
  private long waitedTurn;
  private long waitingTurn;
  private long waitBeganMillis;

  public Eraser(MemberId me) {
    this(me, new ErasureRowFinder());
  }

  public Eraser(MemberId me, ErasureRowFinder finder) {
    this.me = me;
    this.finder = finder;
    this.retention = new RetentionScheduler(me, finder);
  }

  /**
   * Returns the forced update to propose, if there is one.
   *
   * @param there the members that this one hears; without this one while it must not act
   */
  public Optional<Update> look(CommittedState state, List<MemberId> there, TrustedDate date)
      throws CommittedState.Outdated {
    if (!date.isDoubted()) {
      finder.noteArrivals(state, date.millis());
    }
    if (!there.contains(me)) {
      return Optional.empty();
    }
    Optional<? extends ForcedOperation> step =
        isAnyOpen(state) ? stepOfOpen(state, there, date) : Optional.empty();
    if (step.isEmpty()) {
      step = retention.look(state, date);
    }
    return (step.isPresent() ? step : endedBlocks.look(state, date)).map(it -> update(it, state));
  }

  /**
   * The turn up to which this member has to purge its files now, if any. It waits for silent
   * members, which still need the logs. The members take turns, because purging slows them.
   */
  public OptionalLong toPurge(CommittedState state, List<MemberId> there)
      throws CommittedState.Outdated {
    ErasureProgress turns = ErasureProgress.in(state::fact);
    List<Member> members = state.members();
    long wanted = turns.toPurge();
    boolean isDue =
        purgedTurn < wanted
            && isAnyOpen(state)
            && turns.behind(members, ErasureProgress.Confirmed::executed, wanted).isEmpty();
    // The one that has purged longest ago comes first, so new erasures keep nobody waiting.
    Optional<MemberId> next =
        turns.behind(members, ErasureProgress.Confirmed::purged, wanted).stream()
            .filter(there::contains)
            .min(Comparator.comparingLong(member -> turns.by(member).purged()));
    return isDue && next.equals(Optional.of(me)) ? OptionalLong.of(wanted) : OptionalLong.empty();
  }

  /** Whether retention needs another look, although no erasure may be open. */
  public boolean isSearching() {
    return retention.isSearching();
  }

  /** This member's files hold nothing that was erased up to this turn. */
  public void purged(long turn) {
    purgedTurn = Math.max(purgedTurn, turn);
  }

  private static boolean isAnyOpen(CommittedState state) throws CommittedState.Outdated {
    return !state.listed(WorkListRange.all(Erasure.OPEN), 1).isEmpty();
  }

  private Optional<? extends ForcedOperation> stepOfOpen(
      CommittedState state, List<MemberId> there, TrustedDate date) throws CommittedState.Outdated {
    long nowMillis = date.clockMillis();
    ErasureProgress turns = ErasureProgress.in(state::fact);
    if (turns.turn() != seenTurn || nowMillis < seenAtMillis) {
      seenTurn = turns.turn();
      seenAtMillis = nowMillis;
    }
    Optional<? extends ForcedOperation> step =
        TURNS.hasCome(me, "", there, nowMillis - seenAtMillis)
            ? nextStep(state, turns, date)
            : Optional.empty();
    return step.isPresent() ? step : confirmation(turns);
  }

  private Optional<ConfirmErasures> confirmation(ErasureProgress turns) {
    ErasureProgress.Confirmed known = turns.by(me);
    ErasureProgress.Confirmed now =
        known.max(new ErasureProgress.Confirmed(turns.toConfirm(), purgedTurn));
    return now.equals(known)
        ? Optional.empty()
        : Optional.of(new ConfirmErasures(me.toString(), now));
  }

  /** Each open erasure gets one step in turn, so that a long one holds up no other. */
  private Optional<? extends ForcedOperation> nextStep(
      CommittedState state, ErasureProgress turns, TrustedDate date)
      throws CommittedState.Outdated {
    List<WorkListEntry> open = openAfter(position, state);
    for (WorkListEntry entry : open.isEmpty() ? openAfter(BEGINNING, state) : open) {
      Optional<? extends ForcedOperation> step = step(entry, state, turns, date);
      position = entry.place();
      if (step.isPresent()) {
        return step;
      }
    }
    return Optional.empty();
  }

  private static List<WorkListEntry> openAfter(ListCursor place, CommittedState state)
      throws CommittedState.Outdated {
    return state.listed(
        new WorkListRange(Erasure.OPEN, place, Long.MAX_VALUE, false), LOOKED_AT_MAX);
  }

  private Optional<? extends ForcedOperation> step(
      WorkListEntry entry, CommittedState state, ErasureProgress turns, TrustedDate date)
      throws CommittedState.Outdated {
    long nowMillis = date.clockMillis();
    Erasure erasure = state.fact(entry, Erasure.class);
    if (erasure.stage() == Erasure.Stage.ERASING) {
      if (erasure.scope().beforeMillis() != null
          && (date.isDoubted() || givesWay(state, nowMillis))) {
        return Optional.empty();
      }
      ErasureScope scope = RetentionState.in(state::fact).trustedScopeOf(erasure, date.millis());
      ErasureBatch remains = finder.next(scope, state, date.earlierMillis());
      if (!remains.isNone()) {
        return remains.toStep(erasure.id(), turns.turn());
      }
    }
    boolean isStageOver =
        switch (erasure.stage()) {
          case ASKED ->
              new PersonalRowFinder(erasure.scope(), state)
                  .openOrders(date.earlierMillis())
                  .isEmpty();
          case GATHERING ->
              (erasure.scope().accountId() == null
                      || haveSessionsEnded(erasure, turns.turn(), nowMillis))
                  && hasWholeCut(entry, state);
          case ERASING -> true;
          case PURGING, COMPLETE -> erasure.missing(turns, state.members()).isEmpty();
        };
    return isStageOver
        ? Optional.of(new AdvanceErasure(erasure.id(), turns.turn(), nowMillis))
        : Optional.empty();
  }

  private boolean givesWay(CommittedState state, long nowMillis) throws CommittedState.Outdated {
    if (nowMillis - seenAtMillis >= PURGE_PAUSE_MILLIS) {
      return false;
    }
    for (WorkListEntry entry : openAfter(BEGINNING, state)) {
      if (state.fact(entry, Erasure.class).stage() == Erasure.Stage.PURGING) {
        return true;
      }
    }
    return false;
  }

  /** R27: this state has every update that any member took before it knew of the erasure. */
  private static boolean hasWholeCut(WorkListEntry erasure, CommittedState state)
      throws CommittedState.Outdated {
    long forced = state.operation(erasure.place().callId()).orElseThrow().dot().n();
    return state.timestamps().settled().forced() >= forced;
  }

  /** Measured on this member's clock alone, because another's can differ by more than the wait. */
  private boolean haveSessionsEnded(Erasure erasure, long turn, long nowMillis) {
    if (nowMillis - waitBeganMillis >= SESSION_MILLIS) {
      waitedTurn = waitingTurn;
    }
    if (nowMillis < waitBeganMillis || (waitedTurn == waitingTurn && waitedTurn < erasure.turn())) {
      waitingTurn = turn;
      waitBeganMillis = nowMillis;
    }
    return erasure.turn() <= waitedTurn;
  }

  /** R27: the step depends on all that its member has executed. That is its cut. */
  private static Update update(ForcedOperation step, CommittedState state) {
    byte[] json = Json.bytes(step);
    // The call id is kept for ever, and the id of a name's row would allow a guess at the name.
    Hash128 hash =
        Hash128.of(
            "grapevine/erasure-step/1",
            step instanceof EraseRows erase
                ? Json.bytes(new EraseRows(erase.id(), erase.turn(), List.of(), 0))
                : json);
    Token cut = new Token(state.timestamps().value(), List.of(), 0);
    return new Update(hash.toCallId(), cut, 1, hash.low(), Payload.of(json));
  }
}
