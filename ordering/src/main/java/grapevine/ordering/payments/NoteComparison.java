package grapevine.ordering.payments;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;

/** Forced: how far a try has brought the comparison of an account. */
public record NoteComparison(Comparison comparison) implements ForcedOperation {
  static final OperationType TYPE = new OperationType("note-comparison", NoteComparison.class);

  public NoteComparison {
    Bounds.present("comparison", comparison);
  }

  @Override
  public int level() {
    return FeatureLevel.SIXTH;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = Comparison.key(comparison.account());
    if (state.get(key).isEmpty()) {
      return ForcedResult.OVERTAKEN;
    }
    state.keep(key, comparison);
    return ForcedResult.DONE;
  }
}
