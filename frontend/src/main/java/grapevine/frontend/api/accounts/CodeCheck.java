package grapevine.frontend.api.accounts;

import grapevine.common.Hash128;
import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.secondfactor.AppSecret;
import grapevine.frontend.secondfactor.TypedCode;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.KnownDevice;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.secondfactor.CountWrongCode;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the code of an account's second factor, once the caller has shown the password or a
 * reset link.
 *
 * <p>Wrong codes of the app are counted for each day, in the cluster. As with passwords, a device
 * that has logged in to the account has its own count, so a thief of the password cannot lock it
 * out. Recovery codes are too long to guess, so they have no limit and always let the owner in.
 */
@NullMarked
public final class CodeCheck {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss z", Locale.ENGLISH);

  private final SecretBox box;
  private final FailedLoginLimits attempts;
  private final SessionOpener opener;

  CodeCheck(SecretBox box, FailedLoginLimits attempts, SessionOpener opener) {
    this.box = box;
    this.attempts = attempts;
    this.opener = opener;
  }

  /** Uses the code up, or refuses the request. An account without a second factor needs none. */
  public CompletableFuture<Void> require(
      ApiCallContext call, Account account, @Nullable String typed) {
    if (account.secondFactor().isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    TypedCode code = TypedCode.of(typed).orElseThrow(ProblemCode.CODE_REQUIRED::refused);
    return code.isFromApp()
        ? requireAppCode(call, account, code)
        : requireRecoveryCode(call, account, code);
  }

  /** Whether an earlier attempt of this request has used the code. This is no guess. */
  CompletableFuture<Boolean> isRetry(ApiCallContext call, Account account, @Nullable String typed) {
    return TypedCode.of(typed)
        .flatMap(
            code ->
                code.isFromApp()
                    ? useOfAppCode(call, account, code)
                    : Optional.of(CodeUse.ofRecoveryCode(call, account, code)))
        .map(CodeUse::isRetry)
        .orElseGet(() -> CompletableFuture.completedFuture(false));
  }

  /**
   * Only a person can tell which clock is wrong. Searching other times for the code would tell a
   * guesser when a guess will be right.
   */
  static void requireAccepted(ApiCallContext call, CodeUse.Result result) {
    if (result == CodeUse.Result.USED_BEFORE) {
      throw ProblemCode.CODE_WRONG.refused(
          "This code was already used. Wait until your app shows the next one.");
    }
    if (result == CodeUse.Result.WRONG) {
      throw Problem.of(
              ProblemCode.CODE_WRONG,
              "The code is wrong or too old. Try again with the one that your app shows now. The server's clock says {{time}}.",
              Map.of(
                  "time", CLOCK.format(Instant.ofEpochMilli(call.nowMillis()).atZone(call.zone()))))
          .with("serverTime", Rfc3339.ofMillis(call.nowMillis()))
          .refused();
    }
  }

  private CompletableFuture<Void> requireAppCode(
      ApiCallContext call, Account account, TypedCode code) {
    CodeUse use =
        useOfAppCode(call, account, code)
            .orElseThrow(
                () ->
                    ProblemCode.CODE_WRONG.refused(
                        "The shop was restored from a backup, and cannot check your app's codes any more. Ask an operator to reset your second factor. If you run the server, use 'grapevine serve --reset-second-factor' there."));
    String guesser = guesser(call, account);
    List<Hash128> places = CountWrongCode.idsOfDay(guesser, call.nowMillis() / DAY_MILLIS);
    return call.ask(new SecondFactorQuery.GetCodeRecords(places))
        .thenApply(seen -> places.stream().filter(id -> !seen.answer().has(id)).toList())
        .thenCompose(
            free -> {
              if (free.isEmpty()) {
                throw tooManyWrong(call);
              }
              // The count in memory also holds back guesses that arrive together.
              return attempts.attemptOnDevice(
                  "code/" + guesser,
                  () -> use.record().thenCompose(result -> counted(call, result, free)),
                  result -> result == CodeUse.Result.ACCEPTED);
            })
        .thenAccept(result -> requireAccepted(call, result));
  }

  private static CompletableFuture<Void> requireRecoveryCode(
      ApiCallContext call, Account account, TypedCode code) {
    return call.ask(new SecondFactorQuery.GetSecondFactor(account.id()))
        .thenCompose(
            seen -> {
              if (seen.answer().recoveryCodesEnded()) {
                throw ProblemCode.CODE_WRONG.refused(
                    "The shop was restored from a backup, which ends all recovery codes. Enter the code from your app, or ask an operator to reset your second factor. If you run the server, use 'grapevine serve --reset-second-factor' there.");
              }
              return CodeUse.ofRecoveryCode(call, account, code).record();
            })
        .thenAccept(
            result -> {
              if (result == CodeUse.Result.USED_BEFORE) {
                throw ProblemCode.CODE_WRONG.refused(
                    "This recovery code was already used. Enter another one.");
              }
              if (result == CodeUse.Result.WRONG) {
                throw ProblemCode.CODE_WRONG.refused(
                    "The code is wrong. Enter the six digits from your app, or one of your newest recovery codes.");
              }
            });
  }

  /** Empty if the shop has lost the secret. */
  private Optional<CodeUse> useOfAppCode(ApiCallContext call, Account account, TypedCode code) {
    return account
        .secondFactor()
        .map(SecondFactor::secret)
        .flatMap(
            sealedSecret ->
                AppSecret.open(sealedSecret, account.id(), box)
                    .map(secret -> CodeUse.ofAppCode(call, secret, sealedSecret, code)));
  }

  /** It has the password's turn, so a new password forgives the wrong codes of its thief. */
  private String guesser(ApiCallContext call, Account account) {
    String device =
        call.customer()
            .session()
            .filter(own -> own.accountId().equals(account.id()))
            .map(Session::id)
            .or(
                () ->
                    opener
                        .deviceOf(call.request())
                        .loginTo(account)
                        .map(KnownDevice.Login::sessionId))
            .orElse("strangers");
    return account.id() + " " + account.standingOrFirst().passwordTurn() + " " + device;
  }

  /** A wrong code takes the first of the free places that no other request has taken meanwhile. */
  private static CompletableFuture<CodeUse.Result> counted(
      ApiCallContext call, CodeUse.Result result, List<Hash128> free) {
    if (result != CodeUse.Result.WRONG || free.isEmpty()) {
      return CompletableFuture.completedFuture(result);
    }
    Hash128 guess = Hash128.ofText("grapevine/code-guess/1", UUID.randomUUID().toString());
    return CodeUse.take(call, free.get(0), guess, new CountWrongCode(call.nowMillis()))
        .thenCompose(
            isTaken ->
                isTaken
                    ? CompletableFuture.completedFuture(result)
                    : counted(call, result, free.subList(1, free.size())));
  }

  private static RuntimeException tooManyWrong(ApiCallContext call) {
    long leftMillis = DAY_MILLIS - call.nowMillis() % DAY_MILLIS;
    return Problem.of(
            ProblemCode.TOO_MANY_ATTEMPTS,
            "There were too many wrong codes today. Use a recovery code, or a device on which you have logged in before, or try again tomorrow. If the wrong codes were not yours, change your password.")
        .withRetryAfterSeconds(
            Math.min(
                TimeUnit.MILLISECONDS.toSeconds(leftMillis) + 1, Problem.RETRY_AFTER_SECONDS_MAX))
        .refused();
  }
}
