package grapevine.frontend.api;

import grapevine.common.LruMaps;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.accounts.Viewer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks that a signed session is still valid, since the user may have logged out or the account
 * may have been deleted, and loads the account's current permissions. The results of session checks
 * are cached for a few seconds, but changes made through this front end take effect here
 * immediately. Thread-safe.
 */
public final class SessionChecks {
  static final long AGE_MILLIS_MAX = 5_000;
  static final int ENTRIES_MAX = 10_000;

  private final LongSupplier nowMillis;

  /**
   * @param changes the count of changes when the cluster was asked
   */
  private record Check(long atMillis, long changes, Viewer viewer) {}

  /** When each session was last found valid, by its id. */
  private final Map<String, Check> valid = LruMaps.map(ENTRIES_MAX);

  /** The number of each account's last change at this front end. */
  private final Map<String, Long> changed = LruMaps.map(ENTRIES_MAX);

  private long changes;

  /** When the sessions expire that this front end has seen renewed, by their ids. */
  private final Map<String, Long> renewed = LruMaps.map(ENTRIES_MAX);

  /** The ids of sessions and accounts that ended at this front end. */
  private final Map<String, Boolean> ended = LruMaps.map(ENTRIES_MAX);

  public SessionChecks(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }

  /** Gives who the session's user is now. Fails if the session is not valid. */
  CompletableFuture<Viewer> check(ApiCallContext call, Session session) {
    return check(session, () -> ask(call, session));
  }

  CompletableFuture<Viewer> check(
      Session session, Supplier<CompletableFuture<AccountQuery.FoundSession>> cluster) {
    long now = nowMillis.getAsLong();
    synchronized (this) {
      if (ended.get(session.id()) != null || ended.get(session.accountId()) != null) {
        throw refusal();
      }
      noteRenewal(session);
      Check last = valid.get(session.id());
      Long change = changed.get(session.accountId());
      boolean isFresh =
          last != null
              && now >= last.atMillis
              && now - last.atMillis < AGE_MILLIS_MAX
              && (change == null || change <= last.changes);
      if (isFresh) {
        return CompletableFuture.completedFuture(last.viewer);
      }
    }
    return checkAgain(session, cluster);
  }

  /** The same, but always asks the cluster. */
  public CompletableFuture<Viewer> checkAgain(ApiCallContext call, Session session) {
    return checkAgain(session, () -> ask(call, session));
  }

  private CompletableFuture<Viewer> checkAgain(
      Session session, Supplier<CompletableFuture<AccountQuery.FoundSession>> cluster) {
    long now = nowMillis.getAsLong();
    long before = changes();
    return cluster.get().thenApply(found -> store(found, session, now, before));
  }

  private static CompletableFuture<AccountQuery.FoundSession> ask(
      ApiCallContext call, Session session) {
    return call.ask(new AccountQuery.GetSession(session)).thenApply(seen -> seen.answer());
  }

  private synchronized long changes() {
    return changes;
  }

  private synchronized Viewer store(
      AccountQuery.FoundSession found, Session session, long now, long before) {
    if (found.ended() || found.role() != session.role()) {
      valid.remove(session.id());
      if (found.equals(AccountQuery.FoundSession.KIT_REVOKED) && Tablet.isId(session.accountId())) {
        throw kitRevoked();
      }
      // A tablet deletes its customers' details only if it was removed, not if a restore forgot it.
      throw found.ended() && Tablet.isId(session.accountId()) ? tabletRemoved() : refusal();
    }
    Viewer viewer = session.viewer().with(found.rights());
    valid.put(session.id(), new Check(now, before, viewer));
    return viewer;
  }

  /**
   * @param id the id of a session or an account
   */
  public synchronized void ended(String id) {
    valid.remove(id);
    ended.put(id, true);
  }

  /** The account's password or rights have changed, so its sessions are checked again. */
  public synchronized void changed(String accountId) {
    changed.put(accountId, ++changes);
  }

  /**
   * By the session's last check, however old. An open page of the staff is checked all the time.
   */
  synchronized boolean isOfStaff(Session session) {
    Check last = valid.get(session.id());
    return last != null && last.viewer.worksForRestaurant();
  }

  /** Remembers the session's end, if a renewal has put it off. */
  public synchronized void noteRenewal(Session session) {
    if (session.expiresAtMillis() > session.startedAtMillis() + SessionSigner.LIFETIME_MILLIS) {
      renewed.put(session.id(), expiryMillis(session));
    }
  }

  /** When the session expires, with the renewals that this front end has seen. */
  public synchronized long expiryMillis(Session session) {
    Long later = renewed.get(session.id());
    return later == null ? session.expiresAtMillis() : Math.max(later, session.expiresAtMillis());
  }

  /** Always fails, and says whether the tablet was also removed. */
  static <T> CompletableFuture<T> refuseAfterRevocation(ApiCallContext call, Session tablet) {
    return ask(call, tablet)
        .thenApply(
            found -> {
              throw found.ended() && !found.equals(AccountQuery.FoundSession.KIT_REVOKED)
                  ? tabletRemoved()
                  : kitRevoked();
            });
  }

  private static RuntimeException tabletRemoved() {
    return Problem.of(ProblemCode.SESSION_INVALID, "This tablet was removed. Pair it again.")
        .with("tabletRemoved", true)
        .refused();
  }

  /** Such a tablet keeps its sales, and sends them when it is paired again. */
  static RuntimeException kitRevoked() {
    return Problem.of(
            ProblemCode.SESSION_INVALID,
            "The emergency kit was revoked, which unpairs all tablets. Pair this one again.")
        .with("kitRevoked", true)
        .refused();
  }

  private static RuntimeException refusal() {
    return ProblemCode.SESSION_INVALID.refused(
        "The session has ended, or its account was deleted. Log in again.");
  }
}
