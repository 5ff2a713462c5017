package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Account;
import java.util.concurrent.CompletableFuture;

/**
 * Verifies an account's password on behalf of other endpoints. A wrong password counts as a failed
 * login.
 */
public record PasswordCheck(PasswordHasher passwords, FailedLoginLimits attempts) {

  /** Refuses the request at its field {@code password} unless this is the account's. */
  public CompletableFuture<Void> require(ApiCallContext call, String name, String password) {
    return attempts
        .attempt(
            call.request().remoteAddress(),
            name,
            () -> isRight(call, name, password),
            Boolean::booleanValue)
        .thenAccept(
            isRight -> {
              if (!isRight) {
                throw ProblemCode.FIELD_INVALID.refusedAt("/password", "The password is wrong.");
              }
            });
  }

  /** Only somebody who is logged in to the account learns that it has no password. */
  static void requireHasPassword(ApiCallContext call, Account account, String pointer) {
    if (account.needsPasswordReset() && account.id().equals(call.viewer().accountId())) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          pointer,
          "A restore has removed your password, because you changed it after the backup. Use “Forgot your password?”. If you run the server, 'grapevine serve --reset-password' prints a reset link there.");
    }
  }

  private CompletableFuture<Boolean> isRight(ApiCallContext call, String name, String password) {
    return AccountApi.find(call, name)
        .thenCompose(
            found -> {
              found.ifPresent(account -> requireHasPassword(call, account, "/password"));
              call.request().giveUpPlace();
              return passwords.isRight(
                  password, found.filter(Account::canLogIn).map(Account::passwordHash));
            });
  }
}
