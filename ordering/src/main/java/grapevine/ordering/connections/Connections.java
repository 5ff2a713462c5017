package grapevine.ordering.connections;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedState;
import grapevine.ordering.Query;
import grapevine.ordering.state.CommittedState;
import org.jspecify.annotations.Nullable;

/**
 * A stored fact: the cluster's mail server, its connection to Stripe, and its safeguards.
 *
 * @param stripeRevision counts the decisions about Stripe, so that one that is based on an older
 *     state can be refused
 */
public record Connections(
    @Nullable MailServer mailServer,
    @Nullable StripeConnection stripe,
    long stripeRevision,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Safeguards safeguards) {
  static final String KEY = "connections";
  private static final Connections NONE = new Connections(null, null, 0, null);

  public record GetConnections() implements Query<FoundConnections> {}

  /** Front ends face the internet, so they get none of the passwords and keys. */
  public record FoundConnections(Connections connections) implements Answer {
    public static FoundConnections in(CommittedState committed) throws CommittedState.Outdated {
      Connections all = Connections.in(committed);
      return new FoundConnections(
          new Connections(
              all.mailServer == null ? null : all.mailServer.withPasswordWithheld(),
              all.stripe == null ? null : all.stripe.withKeyWithheld(),
              all.stripeRevision,
              all.safeguards == null ? null : all.safeguards.withSecretWithheld()));
    }
  }

  public Safeguards safeguardsOrNone() {
    return safeguards == null ? Safeguards.NONE : safeguards;
  }

  public static Connections in(ForcedState state) {
    return state.find(KEY, Connections.class).orElse(NONE);
  }

  public static Connections in(CommittedState committed) throws CommittedState.Outdated {
    return committed.cached(KEY, () -> committed.fact(KEY, Connections.class)).orElse(NONE);
  }
}
