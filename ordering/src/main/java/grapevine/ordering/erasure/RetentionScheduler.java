package grapevine.ordering.erasure;

import grapevine.common.upkeep.TrustedDate;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.state.CommittedState;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a member requests the erasure of orders that are older than the retention period.
 * Not thread-safe.
 *
 * <p>Orders are erased daily, and soon after an operator shortens the retention period. If an
 * operator lengthens the period, a running erasure skips the orders that are no longer due.
 */
final class RetentionScheduler {
  /** The pause after a search that has found nothing due. */
  private static final long REST_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final MemberId me;
  private final ErasureRowFinder finder;
  private long searchedAtMillis;
  private int searchedMonths;
  private boolean isSearching;

  RetentionScheduler(MemberId me, ErasureRowFinder finder) {
    this.me = me;
    this.finder = finder;
  }

  /** Whether the last look has left rows unread. */
  boolean isSearching() {
    return isSearching;
  }

  Optional<RequestRetentionErasure> look(CommittedState state, TrustedDate date)
      throws CommittedState.Outdated {
    isSearching = false;
    if (date.isDoubted()) { // R32
      return Optional.empty();
    }
    long nowMillis = date.clockMillis();
    Integer months =
        state
            .fact(SettingsFact.KEY, SettingsFact.class)
            .flatMap(SettingsFact::retentionMonths)
            .orElse(null);
    if (months == null
        || (months == searchedMonths && Math.abs(nowMillis - searchedAtMillis) < REST_MILLIS)) {
      return Optional.empty();
    }
    RetentionState last = RetentionState.in(state::fact);
    if (!last.isOutdated(months, nowMillis)
        || last.hasAsked(me, nowMillis)
        || isOpen(last, state)) {
      return Optional.empty();
    }
    ErasureBatch due = finder.next(RetentionState.dueAt(nowMillis, months), state, nowMillis);
    isSearching = !due.isNone();
    if (due.isNone()) {
      searchedMonths = months;
      searchedAtMillis = nowMillis;
    }
    int majority = (int) state.members().stream().filter(Member::isIn).count() / 2 + 1;
    return due.hasRows()
        ? Optional.of(new RequestRetentionErasure(me.toString(), nowMillis, majority))
        : Optional.empty();
  }

  private static boolean isOpen(RetentionState last, CommittedState state)
      throws CommittedState.Outdated {
    return last.erasureId() != null
        && state.fact(Erasure.key(last.erasureId()), Erasure.class).orElseThrow().stage()
            != Erasure.Stage.COMPLETE;
  }
}
