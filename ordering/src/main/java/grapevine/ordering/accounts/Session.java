package grapevine.ordering.accounts;

import grapevine.common.Hash128;
import java.nio.charset.StandardCharsets;

/**
 * The session of somebody who has logged in.
 *
 * @param id the id of the session, which ends at logout
 * @param customerId the customer id of the account's own orders
 */
public record Session(
    String id,
    String accountId,
    String name,
    Role role,
    String customerId,
    long startedAtMillis,
    long expiresAtMillis) {
  public Viewer viewer() {
    return new Viewer(customerId, accountId, role);
  }

  /**
   * The call id of the update that ends the session. It is derived from the session's id, so the
   * update can be looked up by it.
   */
  public static Hash128 endCallId(String sessionId) {
    return Hash128.of("grapevine/session-end/1", sessionId.getBytes(StandardCharsets.UTF_8));
  }
}
