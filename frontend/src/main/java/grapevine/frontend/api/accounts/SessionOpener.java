package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.ApiRequest;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.KnownDevice;
import grapevine.ordering.accounts.RestoreMark;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.accounts.Tablet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Opens a session for somebody who has just given the password, and makes a login's answer. */
@NullMarked
public record SessionOpener(SessionSigner signer) {
  private static final String DEVICE = "Grapevine-Device";

  /** The answer to a login. Another answer includes these fields with {@code JsonUnwrapped}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LoggedIn(
      String session,
      String expiresAt,
      AccountApi.Shown account,
      @Nullable String authenticatedAt,
      @Nullable String device) {}

  public CompletableFuture<Session> open(ApiCallContext call, Account account) {
    return open(call, "s-" + UUID.randomUUID(), account, call.nowMillis());
  }

  /**
   * @param sessionId gets the {@link RestoreMark} added, so that the next restore ends the session
   * @param account read after any change that has ended its sessions
   */
  public CompletableFuture<Session> open(
      ApiCallContext call, String sessionId, Account account, long nowMillis) {
    return call.ask(RestoreMark.QUERY)
        .thenApply(seen -> RestoreMark.addTo(sessionId, seen.answer().accountId()))
        .thenApply(markedId -> sessionOf(markedId, account, nowMillis));
  }

  private static Session sessionOf(String sessionId, Account account, long nowMillis) {
    int turn = account.standingOrFirst().passwordTurn();
    return new Session(
        sessionId,
        account.id(),
        account.name(),
        account.role(),
        account.customerId(),
        nowMillis,
        nowMillis + SessionSigner.LIFETIME_MILLIS,
        turn == 0 ? null : turn);
  }

  public LoggedIn loggedIn(ApiRequest request, Session session) {
    Long authenticatedAt = session.authenticatedAtMillis();
    return new LoggedIn(
        signer.sign(session),
        Rfc3339.ofMillis(session.expiresAtMillis()),
        accountOf(session),
        authenticatedAt == null ? null : Rfc3339.ofMillis(authenticatedAt),
        // A tablet has no password.
        Tablet.isId(session.accountId()) ? null : signer.sign(deviceOf(request).with(session)));
  }

  KnownDevice deviceOf(ApiRequest request) {
    return request.header(DEVICE).map(signer::deviceOf).orElse(KnownDevice.NONE);
  }

  static AccountApi.Shown accountOf(Session session) {
    return new AccountApi.Shown(
        session.accountId(), session.name(), session.role(), session.customerId());
  }
}
