package grapevine.frontend.api.accounts;

import grapevine.common.Hash128;
import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.secondfactor.AppSecret;
import grapevine.frontend.secondfactor.RecoveryCodes;
import grapevine.frontend.secondfactor.TypedCode;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import grapevine.ordering.secondfactor.UseCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One request's attempt to use up a code. It needs no majority: see {@link UseCode}.
 *
 * @param validIds the call ids of the code's use, if the code is right at this time; else empty
 * @param earlierIds those of the last minutes, in which only a retry may repeat the code
 */
@NullMarked
record CodeUse(ApiCallContext call, List<Hash128> validIds, List<Hash128> earlierIds) {
  /** For how long a retry can repeat the code of its first attempt. */
  static final long RETRY_MILLIS = TimeUnit.MINUTES.toMillis(10);

  /** The phone's clock may be this many steps behind the server's, or ahead of it. */
  private static final int DRIFT_STEPS = 1;

  enum Result {
    ACCEPTED,
    USED_BEFORE,
    WRONG
  }

  static CodeUse ofAppCode(
      ApiCallContext call, AppSecret secret, SecretBox.Sealed sealed, TypedCode code) {
    long now = AppSecret.stepAt(call.nowMillis());
    long oldest = AppSecret.stepAt(call.nowMillis() - RETRY_MILLIS) - DRIFT_STEPS;
    Function<List<Long>, List<Hash128>> ids =
        steps -> steps.stream().map(step -> UseCode.idOfAppCode(sealed, step)).toList();
    return new CodeUse(
        call,
        ids.apply(secret.stepsWith(code, now - DRIFT_STEPS, now + DRIFT_STEPS)),
        ids.apply(secret.stepsWith(code, oldest, now - DRIFT_STEPS - 1)));
  }

  static CodeUse ofRecoveryCode(ApiCallContext call, Account account, TypedCode code) {
    Hash128 hash = RecoveryCodes.hashOf(code, account.id());
    boolean isKnown = account.secondFactor().orElseThrow().recoveryCodes().contains(hash);
    return new CodeUse(
        call, isKnown ? List.of(UseCode.idOfRecoveryCode(hash)) : List.of(), List.of());
  }

  /** Whether an earlier attempt of this request has used the code. */
  CompletableFuture<Boolean> isRetry() {
    return records().thenApply(this::isRetry);
  }

  /** An accepted code is on disk when this completes. */
  CompletableFuture<Result> record() {
    return records()
        .thenCompose(
            found -> {
              if (isRetry(found)) {
                return CompletableFuture.completedFuture(Result.ACCEPTED);
              }
              if (!found.records().isEmpty()) {
                return CompletableFuture.completedFuture(Result.USED_BEFORE);
              }
              if (validIds.isEmpty()) {
                return CompletableFuture.completedFuture(Result.WRONG);
              }
              Hash128 request = request();
              return take(call, validIds.get(0), request, new UseCode(request, call.nowMillis()))
                  .thenApply(isFirst -> isFirst ? Result.ACCEPTED : Result.USED_BEFORE);
            });
  }

  /** Makes a causal update. Gives false if another request has taken its call id. */
  static CompletableFuture<Boolean> take(
      ApiCallContext call, Hash128 callId, Hash128 request, Operation operation) {
    return call.update(callId, request, operation)
        .thenApply(acknowledged -> true)
        .exceptionallyCompose(
            failure ->
                ExceptionMapper.toProblem(failure).code() == ProblemCode.IDEMPOTENCY_KEY_REUSED
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<SecondFactorQuery.FoundCodeRecords> records() {
    List<Hash128> ids = Stream.concat(validIds.stream(), earlierIds.stream()).toList();
    return call.ask(new SecondFactorQuery.GetCodeRecords(ids)).thenApply(seen -> seen.answer());
  }

  private boolean isRetry(SecondFactorQuery.FoundCodeRecords found) {
    Hash128 request = request();
    return found.records().stream()
        .map(SecondFactorQuery.FoundCodeRecords.CodeRecord::use)
        .anyMatch(
            use ->
                use != null
                    && use.request().equals(request)
                    && Math.abs(call.nowMillis() - use.atMillis()) < RETRY_MILLIS);
  }

  /** A request without an idempotency key is nobody's retry. */
  private Hash128 request() {
    ApiRequest request = call.request();
    return Hash128.ofText(
        "grapevine/code-request/1", request.path(), IdempotencyKey.ofOrFresh(request).text());
  }
}
