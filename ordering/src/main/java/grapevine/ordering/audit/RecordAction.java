package grapevine.ordering.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationType;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.office.AuditEntry;
import grapevine.ordering.office.AuditedAction;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: writes the audit entry that the contract declares for a request. If the request
 * makes a forced update, this one wraps it, so that neither happens without the other.
 *
 * @param by the account; null for the cluster's credential
 * @param action {@link DeclaredActions} adds what only the decision knows
 * @param operation null if the request makes a causal update, which is sent after this one
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RecordAction(
    String entryId,
    @Nullable String by,
    long atMillis,
    AuditedAction action,
    @Nullable Operation operation)
    implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("record-action", RecordAction.class).since(FeatureLevel.DECLARED_AUDIT);

  public RecordAction {
    Bounds.required("entryId", entryId, Bounds.ID_CHARS);
    Bounds.optional("by", by, Bounds.ID_CHARS);
    Bounds.present("action", action);
  }

  @Override
  public boolean isPossible(CallId callId) {
    return operation == null || forced().filter(it -> it.isPossible(callId)).isPresent();
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    AuditEntry declared = new AuditEntry(by, atMillis, action);
    Optional<AuditEntry> entry =
        operation == null
            ? Optional.of(declared)
            : DeclaredActions.inState(declared, operation, state);
    ForcedResult result = forced().map(it -> it.decide(state)).orElse(ForcedResult.DONE);
    if (result instanceof ForcedResult.Done) {
      entry.ifPresent(done -> done.keep(entryId, state));
      DeclaredActions.removalIn(action).ifPresent(new AccessRecorder(state)::recordRemoval);
    }
    return result;
  }

  @Override
  public boolean getsRow(ForcedResult result) {
    return forced().filter(it -> it.getsRow(result)).isPresent();
  }

  @Override
  public @Nullable Operation wrapped() {
    return forced().map(ForcedOperation::wrapped).orElse(operation);
  }

  @Override
  public List<CallId> erases() {
    return forced().map(ForcedOperation::erases).orElse(List.of());
  }

  @Override
  public @Nullable String person() {
    return forced().map(ForcedOperation::person).orElse(null);
  }

  private Optional<ForcedOperation> forced() {
    return operation instanceof ForcedOperation forced ? Optional.of(forced) : Optional.empty();
  }
}
