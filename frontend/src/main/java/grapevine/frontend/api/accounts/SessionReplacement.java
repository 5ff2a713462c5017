package grapevine.frontend.api.accounts;

import grapevine.common.Hash128;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.http.Endpoint;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.grants.Ending;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Serves a request that ends all sessions of the caller's account, and gives the caller a new one.
 *
 * <p>The new session's id is derived from the old session and the idempotency key, and the account
 * stores it as its kept session. So any front end recognises a retry, although the retry's own
 * session has ended. The next change replaces that id, and the retry then gets nothing.
 */
@NullMarked
record SessionReplacement(
    ClusterEndpointWrapper calls, SessionOpener opener, PasswordCheck passwords) {

  /** The body of such a request. */
  interface Request {
    /** The account's password once the request is done. A retry has to know it. */
    String password();

    @Nullable String code();
  }

  /** What differs between the routes. */
  interface Change<R extends Request> {
    Class<R> requestType();

    Ending ending();

    /** Checks the caller's password and code, and gives the update that ends the sessions. */
    CompletableFuture<Operation> prepare(
        ApiCallContext call, R request, Account account, String newSessionId);

    Object answer(SessionOpener.LoggedIn login, List<ShownAccess> toCheck);
  }

  <R extends Request> Endpoint endpoint(Change<R> change) {
    return calls.lastRepeatableWrite(call -> retry(call, change), call -> replace(call, change));
  }

  private <R extends Request> CompletableFuture<Reply> replace(
      ApiCallContext call, Change<R> change) {
    CallerPermissions.requireAccount(call);
    R request = call.body(change.requestType());
    Session old = call.customer().session().orElseThrow();
    return AccountApi.living(call, old.name())
        .thenCompose(
            account -> {
              // The front end's own check of the session can be some seconds old.
              if (account.standingOrFirst().hasEnded(old.id(), old.passwordTurn())) {
                throw ProblemCode.SESSION_INVALID.refused();
              }
              // The request's hash is stored, so it has the turn in place of the passwords.
              Hash128 requestHash = call.requestHash(account.standingOrFirst().passwordTurn());
              return change
                  .prepare(call, request, account, newSessionId(call))
                  .thenCompose(operation -> call.force(call.callId(), requestHash, operation));
            })
        .thenCompose(
            decided -> {
              ForcedCall.requireDone(decided.result());
              calls.sessions().changed(old.accountId());
              // An earlier attempt has decided it, perhaps with another new password.
              return decided.known() ? retry(call, change) : firstAnswer(call, change);
            })
        .thenApply(reply -> reply.orElseThrow(ProblemCode.SESSION_INVALID::refused));
  }

  private CompletableFuture<Optional<Reply>> firstAnswer(ApiCallContext call, Change<?> change) {
    return ApiCallContext.afterAWrite(changedAccount(call))
        .thenCompose(
            changed ->
                changed.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : answer(call, change, changed.get()));
  }

  /** Empty unless this request has made the account's last change. */
  private CompletableFuture<Optional<Reply>> retry(ApiCallContext call, Change<?> change) {
    return changedAccount(call)
        .thenCompose(
            changed -> {
              if (changed.isEmpty()) {
                return CompletableFuture.completedFuture(Optional.empty());
              }
              Request request = call.body(change.requestType());
              return passwords
                  .require(call, changed.get().name(), request.password(), request.code())
                  .thenCompose(right -> answer(call, change, changed.get()));
            });
  }

  /** The caller's account, if this request has made its last change. */
  private static CompletableFuture<Optional<Account>> changedAccount(ApiCallContext call) {
    Optional<Session> old = call.customer().session();
    if (old.isEmpty() || call.tablet().isPresent()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return AccountApi.find(call, old.get().name())
        .thenApply(
            found ->
                found
                    .filter(account -> !account.deleted())
                    .filter(
                        account ->
                            newSessionId(call).equals(account.standingOrFirst().keptSession())));
  }

  private CompletableFuture<Optional<Reply>> answer(
      ApiCallContext call, Change<?> change, Account account) {
    calls.sessions().changed(account.id());
    return opener
        .open(call, newSessionId(call), account, call.nowMillis())
        .thenApply(session -> opener.loggedIn(call.request(), session))
        .thenCompose(
            login ->
                AccessToCheck.afterOwnEnding(call, account, change.ending())
                    .thenApply(toCheck -> change.answer(login, toCheck)))
        .thenApply(answer -> Optional.of(Reply.json(200, answer)));
  }

  private static String newSessionId(ApiCallContext call) {
    String oldId = call.customer().session().orElseThrow().id();
    return "s-"
        + Hash128.ofText(
                "grapevine/next-session/1", oldId, call.request().path(), call.idempotencyKey())
            .hex();
  }
}
