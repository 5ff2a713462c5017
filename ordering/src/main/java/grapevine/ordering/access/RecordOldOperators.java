package grapevine.ordering.access;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.grants.AccessRecorder;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: records a grant for each of these operators who has none. See {@link
 * OldOperatorSearch}.
 *
 * @param isLast true if the search has now seen every account
 */
@NullMarked
public record RecordOldOperators(List<String> accountIds, boolean isLast)
    implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("record-old-operators", RecordOldOperators.class)
          .since(FeatureLevel.OLD_OPERATOR_GRANTS);

  static final int ACCOUNTS_MAX = 200;

  public RecordOldOperators {
    accountIds = Bounds.list("accountIds", accountIds, ACCOUNTS_MAX);
    accountIds.forEach(id -> Bounds.required("accountIds", id, Bounds.ID_CHARS));
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    AccessRecorder access = new AccessRecorder(state);
    accountIds.forEach(access::recordOldOperator);
    if (isLast) {
      access.recordThatAllOperatorsHaveGrants();
    }
    return ForcedResult.DONE;
  }
}
