package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.Tablet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Verifies an account's password, and the code of its second factor, for other endpoints. A wrong
 * password counts as a failed login, and only against the caller's own device if that is logged in
 * to the account.
 */
public record PasswordCheck(PasswordHasher passwords, FailedLoginLimits attempts, CodeCheck codes) {

  /**
   * Refuses the request at its field {@code password} unless this is the account's, and then asks
   * for the code.
   *
   * @param code null if the request has none
   */
  public CompletableFuture<Void> require(
      ApiCallContext call, String name, String password, String code) {
    return require(call, name, password, code, "/password", "The password is wrong.");
  }

  /** The same for a request that has the current password in its field {@code oldPassword}. */
  CompletableFuture<Void> requireOld(
      ApiCallContext call, String name, String password, String code) {
    return require(call, name, password, code, "/oldPassword", "The old password is wrong.");
  }

  private CompletableFuture<Void> require(
      ApiCallContext call,
      String name,
      String password,
      String code,
      String pointer,
      String refusal) {
    Supplier<CompletableFuture<Optional<Account>>> check =
        () -> ifRight(call, name, password, pointer);
    return call.customer()
        .session()
        // A tablet can have the name of an account.
        .filter(own -> own.name().equals(name) && !Tablet.isId(own.accountId()))
        .map(own -> attempts.attemptOnDevice(own.id(), check, Optional::isPresent))
        .orElseGet(
            () ->
                attempts.attempt(call.request().remoteAddress(), name, check, Optional::isPresent))
        .thenApply(
            account ->
                account.orElseThrow(() -> ProblemCode.FIELD_INVALID.refusedAt(pointer, refusal)))
        .thenCompose(account -> codes.require(call, account, code));
  }

  /** Only somebody who is logged in to the account learns that it has no password. */
  private static void requireHasPassword(ApiCallContext call, Account account, String pointer) {
    if (account.needsPasswordReset() && account.id().equals(call.viewer().accountId())) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          pointer,
          "A restore has removed your password, because you changed it after the backup. Use “Forgot your password?”. If you run the server, 'grapevine serve --reset-password' prints a reset link there.");
    }
  }

  private CompletableFuture<Optional<Account>> ifRight(
      ApiCallContext call, String name, String password, String pointer) {
    return AccountApi.find(call, name)
        .thenCompose(
            found -> {
              found.ifPresent(account -> requireHasPassword(call, account, pointer));
              call.request().giveUpPlace();
              return passwords
                  .isRight(password, found.filter(Account::canLogIn).map(Account::passwordHash))
                  .thenApply(isRight -> found.filter(account -> isRight));
            });
  }
}
