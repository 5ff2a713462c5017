package grapevine.ordering.connections;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;

/** Forced update: stores the next revision of the safeguards. Any other revision is superseded. */
public record SetSafeguards(Safeguards safeguards) implements ForcedOperation {
  public static final OperationType TYPE = new OperationType("set-safeguards", SetSafeguards.class);

  public SetSafeguards {
    Bounds.present("safeguards", safeguards);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Connections before = Connections.in(state);
    if (safeguards.revision() != before.safeguardsOrNone().revision() + 1) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(
        Connections.KEY,
        new Connections(before.mailServer(), before.stripe(), before.stripeRevision(), safeguards));
    String oldPingUrl = before.safeguardsOrNone().pingUrl();
    if (oldPingUrl != null && !oldPingUrl.equals(safeguards.pingUrl())) {
      new AccessRecorder(state).recordRemoval(Removal.ofCluster(Removal.Kind.PING_URL));
    }
    return ForcedResult.DONE;
  }
}
