package grapevine.frontend.api;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.audit.AuditedActions;
import grapevine.ordering.audit.AuditedOperation;
import grapevine.ordering.audit.DeclaredActions;
import grapevine.ordering.audit.RecordAction;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.office.RecordConsentExport;
import grapevine.ordering.office.RecordDataExport;
import grapevine.ordering.office.RecordDateConfirmation;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Records privileged actions in the audit log. {@link ApiCallContext} passes every update through
 * this class, so no endpoint can forget to audit one. Some operations always get their entry (see
 * {@link AuditedActions}). Otherwise a request's main update gets the one that the contract
 * declares in {@code x-audit}.
 */
public final class PrivilegedActionAuditor {
  private PrivilegedActionAuditor() {}

  /** The operation as it is sent. */
  static Operation recorded(ApiCallContext call, Hash128 callId, Operation operation) {
    boolean isOperator = call.hasShownCredential() || call.viewer().is(Role.OPERATOR);
    if (AuditedActions.isSpecial(operation, isOperator)) {
      return new AuditedOperation(callId.hex(), by(call), call.nowMillis(), operation);
    }
    return declared(call, callId, operation)
        .<Operation>map(
            action -> new RecordAction(callId.hex(), by(call), call.nowMillis(), action, operation))
        .orElse(operation);
  }

  /**
   * Writes the declared entry of a causal update, which must wait for it. The two cannot be one
   * decision, and an entry without its change does less harm than a change without its entry.
   *
   * @return empty if the update needs no entry
   */
  static Optional<CompletableFuture<Void>> entryBefore(
      ApiCallContext call, Hash128 callId, Hash128 requestHash, Operation operation) {
    return declared(call, callId, operation)
        .map(action -> new RecordAction(callId.hex(), by(call), call.nowMillis(), action, null))
        .map(entry -> call.force(call.callIdOfStep("audit"), requestHash, entry))
        .map(decided -> decided.thenAccept(ruled -> ForcedCall.requireDone(ruled.result())));
  }

  private static Optional<AuditedAction> declared(
      ApiCallContext call, Hash128 callId, Operation operation) {
    for (AuditedAction.Kind kind : call.request().route().rules().auditKinds()) {
      if (kind.isWrittenByContract()
          && kind.level() <= call.level()
          && call.isMainUpdate(callId)
          && (!kind.isOnlyForSensitiveRequests() || RecentPassword.isNeededBy(call.request()))) {
        AuditedAction action = AuditedAction.of(kind, null, restaurantInPath(call), null);
        return Optional.of(DeclaredActions.withDetails(action, operation));
      }
    }
    return Optional.empty();
  }

  /** Null unless the route belongs to one restaurant. */
  private static String restaurantInPath(ApiCallContext call) {
    return call.request().route().path().startsWith("/v1/restaurants/{restaurantId}")
        ? call.request().capture(0)
        : null;
  }

  /**
   * Must complete before an operator gets somebody's data. A read has no key, so those of one
   * minute count as retries.
   *
   * @param accountId null for a guest or a caller
   * @param orderId null if the account was named
   */
  public static CompletableFuture<Void> noteExport(
      ApiCallContext call, String accountId, String orderId) {
    long now = call.nowMillis();
    List<Object> parts =
        Arrays.asList(by(call), accountId, orderId, TimeUnit.MILLISECONDS.toMinutes(now));
    Hash128 id = Hash128.of("grapevine/export/1", Json.bytes(parts));
    return noteRead(call, id, new RecordDataExport(id.hex(), by(call), now, accountId, orderId));
  }

  /** The same, before an account gets a restaurant's mailing list. */
  public static CompletableFuture<Void> noteConsentExport(
      ApiCallContext call, String restaurantId, int customers) {
    long now = call.nowMillis();
    String by = CallerPermissions.requireAccount(call);
    List<Object> parts = List.of(by, restaurantId, customers, TimeUnit.MILLISECONDS.toMinutes(now));
    Hash128 id = Hash128.of("grapevine/consent-export/1", Json.bytes(parts));
    return noteRead(call, id, new RecordConsentExport(id.hex(), by, now, restaurantId, customers));
  }

  /** Must complete before the machines hear the date. Below its level, only their logs have it. */
  public static CompletableFuture<Void> noteDateConfirmation(ApiCallContext call, LocalDate date) {
    if (call.level() < FeatureLevel.TRUSTED_DATE) {
      return CompletableFuture.completedFuture(null);
    }
    long now = call.nowMillis();
    String day = date.toString();
    List<Object> parts = Arrays.asList(by(call), day, TimeUnit.MILLISECONDS.toMinutes(now));
    Hash128 id = Hash128.of("grapevine/date-confirmation/1", Json.bytes(parts));
    return call.force(id, id, new RecordDateConfirmation(id.hex(), by(call), now, day))
        .thenAccept(ruled -> ForcedCall.requireDone(ruled.result()));
  }

  private static CompletableFuture<Void> noteRead(ApiCallContext call, Hash128 id, Operation note) {
    return call.force(id, id, note)
        .exceptionally(PrivilegedActionAuditor::refuseRead)
        .thenAccept(ruled -> ForcedCall.requireDone(ruled.result()));
  }

  /** The outcome of a read is never unknown: nothing was shown, even if the entry still comes. */
  private static ApiCallContext.ForcedOutcome refuseRead(Throwable failure) {
    Problem problem = ExceptionMapper.toProblem(failure);
    throw problem.code() == ProblemCode.OUTCOME_UNKNOWN
        ? ProblemCode.NO_MAJORITY.refused(
            "The export could not be confirmed in the audit log. Try again.")
        : new RequestRefused(problem);
  }

  /** Null if the right comes from the cluster's credential. */
  public static String by(ApiCallContext call) {
    return call.hasShownCredential() && !call.viewer().is(Role.OPERATOR) ? null : call.author();
  }
}
