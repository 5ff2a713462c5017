package grapevine.ordering.connections;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: stores the connection to Stripe. Only the first update for a revision wins, so its
 * sender may then delete all other webhook endpoints that it has seen.
 *
 * @param revision the {@link Connections#stripeRevision} that it is based on
 * @param stripe null to remove the key
 * @param endsOnlinePayments whether it also switches online payments off, because no key is left
 */
public record SetStripeConnection(
    long revision, @Nullable StripeConnection stripe, boolean endsOnlinePayments)
    implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("set-stripe-connection", SetStripeConnection.class);

  public static final ChangeSettings PAYMENTS_OFF =
      new ChangeSettings(null, null, null, null, false, null, null, null);

  @Override
  public ForcedResult decide(ForcedState state) {
    Connections before = Connections.in(state);
    if (before.stripeRevision() != revision) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(
        Connections.KEY,
        new Connections(before.mailServer(), stripe, revision + 1, before.safeguards()));
    StripeConnection old = before.stripe();
    if (old != null && (stripe == null || !stripe.key().equals(old.key()))) {
      new AccessRecorder(state).recordRemoval(Removal.ofCluster(Removal.Kind.STRIPE_KEY));
    }
    return endsOnlinePayments ? PAYMENTS_OFF.decide(state) : ForcedResult.DONE;
  }
}
