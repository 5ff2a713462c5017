package grapevine.frontend.api;

import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Session;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Checks that a signed session is still valid: its user may have logged out, or the account may be
 * deleted. The cluster is asked again after a few seconds. Sessions that ended at this front end
 * are refused here at once. Thread-safe.
 */
public final class SessionChecks {
  static final long AGE_MILLIS_MAX = 5_000;
  static final int ENTRIES_MAX = 10_000;

  private final LongSupplier nowMillis;

  /** When each session was last found valid, by its id. */
  private final BoundedTable<Long> validAt = new BoundedTable<>(ENTRIES_MAX);

  /** The ids of sessions and accounts that ended at this front end. */
  private final BoundedTable<Boolean> ended = new BoundedTable<>(ENTRIES_MAX);

  public SessionChecks(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }

  /** Completes normally if the session is valid, and fails otherwise. */
  CompletableFuture<Void> check(ClusterCall call, Session session) {
    long now = nowMillis.getAsLong();
    synchronized (this) {
      if (ended.get(session.id()) != null || ended.get(session.accountId()) != null) {
        throw refusal();
      }
      Long checked = validAt.get(session.id());
      if (checked != null && now >= checked && now - checked < AGE_MILLIS_MAX) {
        return CompletableFuture.completedFuture(null);
      }
    }
    return call.ask(new AccountQuery.GetSession(session.id(), session.accountId()))
        .thenAccept(seen -> store(seen.answer(), session, now));
  }

  private synchronized void store(AccountQuery.FoundSession found, Session session, long now) {
    if (found.ended() || found.role() != session.role()) {
      validAt.remove(session.id());
      throw refusal();
    }
    validAt.put(session.id(), now);
  }

  /**
   * @param id the id of a session or an account
   */
  public synchronized void ended(String id) {
    validAt.remove(id);
    ended.put(id, true);
  }

  private static RuntimeException refusal() {
    return ProblemCode.SESSION_INVALID.refused(
        "The session has ended, or its account was deleted. Log in again.");
  }
}
