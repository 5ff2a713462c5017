package grapevine.ordering.grants;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedState;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link AccessHistory} while a forced update is decided. Below feature level 12 it
 * writes nothing, because members of the previous release would not (R26).
 */
public record AccessRecorder(ForcedState state) {
  /**
   * @param by null for the cluster's credential
   * @param atMillis null if it is not known
   */
  public void granted(AccessEntry entry, @Nullable String by, @Nullable Long atMillis) {
    String audience = entry.kind() == AccessKind.OPERATOR ? Grant.OPERATORS : null;
    keep(entry.grantKey(), new Grant(by, atMillis, null, history().newestTurn(), false, audience));
  }

  /** Answers the endings so far. An entry that has ended stays ended. */
  public void kept(AccessEntry entry, @Nullable String by) {
    if (!history().hasEnded(entry, null)) {
      Grant old = history().grantOf(entry);
      keep(
          entry.grantKey(),
          new Grant(old.by(), old.atMillis(), by, history().newestTurn(), false, old.audience()));
    }
  }

  /** Ends one entry that has no other way to be removed. */
  public void end(AccessEntry entry) {
    Grant old = history().grantOf(entry);
    keep(
        entry.grantKey(),
        new Grant(old.by(), old.atMillis(), old.keptBy(), old.turn(), true, old.audience()));
  }

  /** Notes an ending of this account, this restaurant, or both. One of the cluster has neither. */
  public void happened(Ending ending, @Nullable String accountId, @Nullable String restaurantId) {
    keep(
        AccessHistory.keyOf(ending, accountId, restaurantId).orElseThrow(),
        new AccessHistory.Turn(nextTurn()));
  }

  public void dismissed(String accountId, String restaurantId, boolean wasManager) {
    happened(Ending.DISMISSAL, accountId, restaurantId);
    if (wasManager) {
      happened(Ending.DISMISSAL, AccessHistory.ANY_MANAGER, restaurantId);
    }
  }

  /** Lists a removal, so that a restore repeats it. */
  public void removed(Removal removal) {
    keep(removal.key(), new Removal.Stored(removal.inTurn(nextTurn()), Removal.ALL));
  }

  /**
   * Lists a removal that a restore has repeated. It keeps its turn, so that a later restore knows
   * that it is done. All later turns are higher, so that they replace it in the list.
   */
  public void repeated(Removal removal) {
    long newest = Math.max(history().newestTurn(), removal.turn());
    keep(AccessHistory.NEWEST_KEY, new AccessHistory.Turn(newest));
    keep(removal.key(), new Removal.Stored(removal, Removal.ALL));
  }

  private long nextTurn() {
    long next = history().newestTurn() + 1;
    keep(AccessHistory.NEWEST_KEY, new AccessHistory.Turn(next));
    return next;
  }

  private AccessHistory<RuntimeException> history() {
    return new AccessHistory<RuntimeException>(state::find);
  }

  private void keep(String key, Record fact) {
    if (state.level() >= FeatureLevel.ACCESS_GRANTS) {
      state.keep(key, fact);
    }
  }
}
