package grapevine.ordering.erasure;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.cluster.ErasureProgress;

/**
 * Forced update: a member reports its progress with all erasures.
 *
 * @param member with its incarnation
 */
public record ConfirmErasures(String member, ErasureProgress.Confirmed confirmed)
    implements ForcedOperation {

  public ConfirmErasures {
    Bounds.required("member", member, Bounds.ID_CHARS);
    Bounds.present("confirmed", confirmed);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    state.keep(ErasureProgress.KEY, ErasureProgress.in(state).with(member, confirmed));
    return ForcedResult.DONE;
  }
}
