package grapevine.ordering.grants;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedState;
import grapevine.ordering.migration.OldDecisions;
import org.jspecify.annotations.Nullable;

/** Writes the {@link AccessHistory} while a forced update is decided. */
public record AccessRecorder(ForcedState state) {
  /**
   * @param by null for the cluster's credential
   * @param atMillis null if it is not known
   */
  public void recordGrant(AccessEntry entry, @Nullable String by, @Nullable Long atMillis) {
    if (entry.kind() == AccessKind.OWNER && state.level() < FeatureLevel.OWNER_GRANTS) {
      return;
    }
    String audience =
        switch (entry.kind()) {
          case OPERATOR -> Grant.OPERATORS;
          case OWNER -> by == null ? null : Grant.OWNERS;
          default -> null;
        };
    store(entry.grantKey(), new Grant(by, atMillis, null, history().newestTurn(), false, audience));
  }

  /** The grant has turn 0, so every restore and revoked kit that is recorded asks about it. */
  public void recordOldOperator(String accountId) {
    String key = new AccessEntry(AccessKind.OPERATOR, accountId, null).grantKey();
    if (state.find(key, Grant.class).isEmpty()) {
      store(key, new Grant(null, null, null, 0, false, Grant.OPERATORS));
    }
  }

  public void recordThatAllOperatorsHaveGrants() {
    store(AccessHistory.ALL_OPERATORS_KEY, new AccessHistory.AllOperators(true));
  }

  /**
   * An owner keeps the entry, so earlier endings no longer ask about it. An ended one stays ended.
   */
  public void recordKept(AccessEntry entry, @Nullable String by) {
    if (!history().hasEnded(entry, null)) {
      Grant old = history().grantOf(entry);
      store(
          entry.grantKey(),
          new Grant(old.by(), old.atMillis(), by, history().newestTurn(), false, old.audience()));
    }
  }

  /** Ends one entry that has no other way to be removed. */
  public void endEntry(AccessEntry entry) {
    Grant old = history().grantOf(entry);
    store(
        entry.grantKey(),
        new Grant(old.by(), old.atMillis(), old.keptBy(), old.turn(), true, old.audience()));
  }

  /** Notes an ending of this account, this restaurant, or both. One of the cluster has neither. */
  public void recordEnding(
      Ending ending, @Nullable String accountId, @Nullable String restaurantId) {
    store(
        AccessHistory.keyOf(ending, accountId, restaurantId).orElseThrow(),
        new AccessHistory.Turn(nextTurn()));
  }

  public void recordDismissal(String accountId, String restaurantId, boolean wasManager) {
    recordEnding(Ending.DISMISSAL, accountId, restaurantId);
    if (wasManager) {
      recordEnding(Ending.DISMISSAL, AccessHistory.ANY_MANAGER, restaurantId);
    }
  }

  /** Lists a removal, so that a restore repeats it. */
  public void recordRemoval(Removal removal) {
    if (state.level() >= removal.kind().level()) {
      store(removal.key(), new Removal.Stored(removal.inTurn(nextTurn()), Removal.ALL));
    }
  }

  /**
   * Lists a removal that a restore has repeated. It keeps its turn, so that a later restore knows
   * that it is done. All later turns are higher, so that they replace it in the list.
   */
  public void recordRepeatedRemoval(Removal removal) {
    long newest = Math.max(history().newestTurn(), removal.turn());
    store(AccessHistory.NEWEST_KEY, new AccessHistory.Turn(newest));
    store(removal.key(), new Removal.Stored(removal, Removal.ALL));
  }

  private long nextTurn() {
    long next = history().newestTurn() + 1;
    store(AccessHistory.NEWEST_KEY, new AccessHistory.Turn(next));
    return next;
  }

  private AccessHistory<RuntimeException> history() {
    return new AccessHistory<RuntimeException>(state::find);
  }

  private void store(String key, Record fact) {
    if (OldDecisions.accessIsRecorded(state)) {
      state.keep(key, fact);
    }
  }
}
