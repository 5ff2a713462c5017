package grapevine.ordering.office;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: records in the audit log that an operator has said which day it is.
 *
 * @param by the account; null for the cluster's credential
 * @param date as in 2026-01-07
 */
@NullMarked
public record RecordDateConfirmation(
    String entryId, @Nullable String by, long atMillis, String date) implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("note-date-confirmation", RecordDateConfirmation.class)
          .since(FeatureLevel.TRUSTED_DATE);

  public RecordDateConfirmation {
    Bounds.required("entryId", entryId, Bounds.ID_CHARS);
    Bounds.optional("by", by, Bounds.ID_CHARS);
    Bounds.required("date", date, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    AuditedAction confirmation =
        AuditedAction.of(AuditedAction.Kind.DATE_CONFIRMED, null, null, null).with("day", date);
    new AuditEntry(by, atMillis, confirmation).keep(entryId, state);
    return ForcedResult.DONE;
  }
}
