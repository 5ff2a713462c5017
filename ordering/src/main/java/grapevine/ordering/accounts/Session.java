package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;

/**
 * The session of a logged-in user.
 *
 * @param id the id of the session, which ends at logout
 * @param customerId the customer id of the account's own orders
 * @param passwordTurn that of the {@link AccountGrants} at the login; null, and then not written,
 *     for 0
 * @param authenticatedAtMillis when the person last typed the password; null only for a tablet. An
 *     older release left it out of some tokens, and those count from their start
 */
public record Session(
    String id,
    String accountId,
    String name,
    Role role,
    String customerId,
    long startedAtMillis,
    long expiresAtMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer passwordTurn,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long authenticatedAtMillis) {
  public Session {
    if (authenticatedAtMillis == null && !Tablet.isId(accountId)) {
      authenticatedAtMillis = startedAtMillis;
    }
  }

  /** A session that has just started. */
  public Session(
      String id,
      String accountId,
      String name,
      Role role,
      String customerId,
      long startedAtMillis,
      long expiresAtMillis,
      Integer passwordTurn) {
    this(
        id,
        accountId,
        name,
        role,
        customerId,
        startedAtMillis,
        expiresAtMillis,
        passwordTurn,
        null);
  }

  public Session authenticatedAt(long millis) {
    return new Session(
        id,
        accountId,
        name,
        role,
        customerId,
        startedAtMillis,
        expiresAtMillis,
        passwordTurn,
        millis);
  }

  public Session until(long millis) {
    return new Session(
        id,
        accountId,
        name,
        role,
        customerId,
        startedAtMillis,
        millis,
        passwordTurn,
        authenticatedAtMillis);
  }

  public Viewer viewer() {
    return new Viewer(customerId, accountId, role);
  }

  /**
   * The call id of the update that ends the session. It is derived from the session's id, so the
   * update can be looked up by it.
   */
  public static Hash128 endCallId(String sessionId) {
    return Hash128.ofText("grapevine/session-end/1", sessionId);
  }
}
