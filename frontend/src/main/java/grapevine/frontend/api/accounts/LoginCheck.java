package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.KnownDevice;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.mail.MailStorageSchema;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.text.EmailParser;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Finds the account that a login means, by its name or its confirmed email address. A failed login
 * always hashes one password for a name and five for an address, so that its duration reveals
 * neither whether an account has the name or the address, nor how many share the address.
 */
record LoginCheck(PasswordHasher passwords, FailedLoginLimits attempts, MailTokensAndHashes keys) {
  /** Empty if the login has failed. No name has an @, so no text is both a name and an address. */
  CompletableFuture<Optional<Account>> account(
      ApiCallContext call, String typed, String password, KnownDevice device) {
    Optional<String> email = EmailParser.tryParse(typed);
    String emailHash = email.map(it -> keys.hashes(it).address()).orElse(null);
    Supplier<CompletableFuture<List<Account>>> meant =
        () -> email.isPresent() ? holders(call, email.get(), emailHash) : named(call, typed);
    Supplier<CompletableFuture<Optional<Account>>> asStranger =
        () ->
            attempts.login(
                call.request().remoteAddress(),
                typed,
                emailHash,
                () ->
                    meant
                        .get()
                        .thenCompose(
                            accounts -> {
                              call.request().giveUpPlace();
                              return firstRight(accounts, 0, emailHash, password);
                            }),
                Optional::isPresent);
    return device.logins().isEmpty()
        ? asStranger.get()
        : meant
            .get()
            .thenCompose(accounts -> onDevice(call, accounts, password, device, asStranger));
  }

  /**
   * Tries the accounts that this device has logged in to.
   *
   * @param asStranger an ordinary login, in case the caller means another account
   */
  private CompletableFuture<Optional<Account>> onDevice(
      ApiCallContext call,
      List<Account> accounts,
      String password,
      KnownDevice device,
      Supplier<CompletableFuture<Optional<Account>>> asStranger) {
    List<Account> known = accounts.stream().filter(it -> device.loginTo(it).isPresent()).toList();
    if (known.isEmpty()) {
      return asStranger.get();
    }
    call.request().giveUpPlace();
    CompletableFuture<Optional<Account>> found =
        CompletableFuture.completedFuture(Optional.empty());
    for (Account account : known) {
      found = orElse(found, () -> ifRight(account, password, device));
    }
    return known.size() == accounts.size() ? found : orElse(found, asStranger);
  }

  private CompletableFuture<Optional<Account>> ifRight(
      Account account, String password, KnownDevice device) {
    return attempts
        .attemptOnDevice(
            device.loginTo(account).orElseThrow().sessionId(),
            () -> passwords.isRight(password, Optional.ofNullable(account.passwordHash())),
            Boolean::booleanValue)
        .thenApply(isRight -> isRight ? Optional.of(account) : Optional.empty());
  }

  private static CompletableFuture<Optional<Account>> orElse(
      CompletableFuture<Optional<Account>> first,
      Supplier<CompletableFuture<Optional<Account>>> second) {
    return first.thenCompose(
        found -> found.isPresent() ? CompletableFuture.completedFuture(found) : second.get());
  }

  private static CompletableFuture<List<Account>> named(ApiCallContext call, String name) {
    return AccountApi.find(call, name)
        .thenApply(found -> found.filter(Account::canLogIn).stream().toList());
  }

  private static CompletableFuture<List<Account>> holders(
      ApiCallContext call, String email, String emailHash) {
    return call.ask(new MailQuery.FindAddressHolders(emailHash))
        .thenApply(
            seen ->
                seen.answer().holders().stream()
                    .filter(holder -> holder.email().equals(email))
                    .map(MailQuery.AddressHolder::account)
                    .toList());
  }

  private CompletableFuture<Optional<Account>> firstRight(
      List<Account> accounts, int turn, String emailHash, String password) {
    if (turn == (emailHash == null ? 1 : MailStorageSchema.HOLDERS_MAX)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Optional<Account> account = accounts.stream().skip(turn).findFirst();
    return isRight(account, emailHash, password)
        .thenCompose(
            isRight ->
                isRight
                    ? CompletableFuture.completedFuture(account)
                    : firstRight(accounts, turn + 1, emailHash, password));
  }

  private CompletableFuture<Boolean> isRight(
      Optional<Account> account, String emailHash, String password) {
    if (account.isEmpty()) {
      return passwords.isRight(password, Optional.empty());
    }
    return attempts.guess(
        account.get().name(),
        emailHash,
        isAllowed ->
            passwords.isRight(
                password, account.filter(same -> isAllowed).map(Account::passwordHash)));
  }
}
