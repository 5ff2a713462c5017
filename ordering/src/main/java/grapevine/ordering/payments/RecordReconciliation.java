package grapevine.ordering.payments;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/** Forced update: stores the progress that an attempt has made in reconciling an account. */
public record RecordReconciliation(Reconciliation comparison) implements ForcedOperation {
  public RecordReconciliation {
    Bounds.present("comparison", comparison);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = Reconciliation.key(comparison.account());
    if (state.get(key).isEmpty()) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(key, comparison);
    return ForcedResult.DONE;
  }
}
