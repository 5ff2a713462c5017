package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountGrants;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.Session;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code PUT /v1/password}: a user who knows the current password sets a new one. */
record PasswordChangeApi(
    ClusterEndpointWrapper calls, PasswordHasher passwords, FailedLoginLimits attempts) {
  void addTo(Router router) {
    router.bind("changePassword", calls.repeatableWrite(this::answer));
  }

  record Body(String oldPassword, String password) {
    Body {
      Bounds.required("oldPassword", oldPassword, Bounds.NOTE_CHARS);
      PasswordHasher.require(password);
    }

    @Override
    public String toString() {
      return "change of a password";
    }
  }

  CompletableFuture<Reply> answer(ApiCallContext call) {
    CallerPermissions.requireAccount(call);
    Body body = call.body(Body.class);
    Session session = call.customer().session().orElseThrow();
    // Otherwise an open tablet would let anybody guess its password.
    return attempts
        .attemptOnDevice(
            session.id(),
            () ->
                AccountApi.living(call, session.name())
                    .thenCompose(account -> change(call, body, session, account)),
            Boolean::booleanValue)
        .thenCompose(
            isChanged -> {
              if (!isChanged) {
                throw ProblemCode.FIELD_INVALID.refusedAt(
                    "/oldPassword", "The old password is wrong.");
              }
              calls.sessions().changed(session.accountId());
              return AccessToCheck.ofAccount(
                  call, session.accountId(), session.role(), call.viewer().jobs());
            })
        .thenApply(toCheck -> Reply.json(200, new Changed(true, toCheck)));
  }

  private record Changed(boolean changed, List<ShownAccess> toCheck) {}

  /** Gives false if the old password is wrong. */
  private CompletableFuture<Boolean> change(
      ApiCallContext call, Body body, Session session, Account account) {
    PasswordCheck.requireHasPassword(call, account, "/oldPassword");
    call.request().giveUpPlace();
    Optional<PasswordHash> hash = Optional.of(account.passwordHash());
    AccountGrants standing = account.standingOrFirst();
    return passwords
        .isRight(body.oldPassword(), hash)
        .thenCompose(
            isRight -> {
              if (!isRight) {
                boolean mayBeRetry = session.id().equals(standing.keptSession());
                return mayBeRetry
                    ? passwords.isRight(body.password(), hash)
                    : CompletableFuture.completedFuture(false);
              }
              // The request's hash is kept, so it has the turn in place of the passwords.
              return passwords
                  .hash(body.password())
                  .thenApply(
                      next ->
                          new ChangePassword(
                              account.id(), next, standing.passwordTurn(), session.id()))
                  .thenCompose(
                      operation -> ForcedCall.decide(call, standing.passwordTurn(), operation))
                  .thenApply(done -> true);
            });
  }
}
