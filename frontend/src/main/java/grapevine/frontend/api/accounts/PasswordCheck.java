package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.UniqueName;
import java.util.concurrent.CompletableFuture;

/** Lets another feature ask for an account's password. A wrong one counts as a failed login. */
public final class PasswordCheck {
  private final Passwords passwords;
  private final LoginAttempts attempts;

  PasswordCheck(Passwords passwords, LoginAttempts attempts) {
    this.passwords = passwords;
    this.attempts = attempts;
  }

  /** Refuses the request at its field {@code password} unless this is the account's. */
  public CompletableFuture<Void> require(ClusterCall call, String name, String password) {
    LoginAttempts.Attempt attempt =
        attempts.begin(call.request().remoteAddress(), UniqueName.parse(name));
    return AccountApi.find(call, name)
        .thenCompose(
            found -> {
              call.request().giveUpPlace();
              return passwords.isRight(
                  password, found.filter(Account::canLogIn).map(Account::passwordHash));
            })
        .whenComplete(
            (isRight, failure) ->
                attempt.ended(LoginAttempts.End.of(Boolean.TRUE.equals(isRight), failure)))
        .thenAccept(
            isRight -> {
              if (!isRight) {
                throw ProblemCode.FIELD_INVALID.refusedAt("/password", "The password is wrong.");
              }
            });
  }
}
