package grapevine.frontend.api.connections;

import grapevine.common.region.Phrase;
import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PrivilegedActionAuditor;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.connections.StripeChange.Kind;
import grapevine.ordering.connections.StripeConnection;
import grapevine.stripe.StripeCredentials;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/office/stripe}: the cluster's Stripe key. The front end seals a pasted key, and a
 * replica manager does the rest. Every request here can be repeated without harm.
 */
record StripeConnectionApi(
    ClusterEndpointWrapper calls,
    ConnectionClient cluster,
    SecretBox box,
    boolean hasSigningSecret) {
  private static final String ABANDON = "abandonOpenPayments";
  private static final Duration LOOK_PAUSE = Duration.ofMillis(100);
  private static final int LOOKS_MAX = 30;

  void addTo(Router router) {
    router
        .bind("getStripeConnection", calls.endpoint(cluster.operators().office(this::show)))
        .bind("connectStripe", calls.endpoint(cluster.operators().office(this::connect)), ABANDON)
        .bind(
            "testStripe",
            calls.endpoint(cluster.operators().office(this::test)),
            StripeChange.ACCOUNT)
        .bind(
            "disconnectStripe",
            calls.endpoint(cluster.operators().office(call -> change(call, Kind.REMOVE, null, ""))),
            ABANDON);
  }

  record PastedKey(@Nullable String key) {
    @Override
    public String toString() {
      return "a Stripe key";
    }
  }

  private CompletableFuture<Reply> show(ApiCallContext call) {
    return status(call).thenApply(status -> Reply.json(200, status.shown(box, null)));
  }

  private CompletableFuture<Reply> connect(ApiCallContext call) {
    String pasted = Objects.requireNonNullElse(call.body(PastedKey.class).key(), "");
    String key;
    try {
      key = StripeCredentials.keyIn(pasted);
    } catch (IllegalArgumentException e) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/key", Phrase.of(e)::in);
    }
    return change(call, Kind.CONNECT, box.seal(StripeConnection.KEY_PURPOSE, key), "");
  }

  private CompletableFuture<Reply> test(ApiCallContext call) {
    String account = call.request().parameters().text(StripeChange.ACCOUNT).orElse("");
    if (!account.isEmpty() && !account.matches(StripeChange.ACCOUNT_ID)) {
      throw QueryParameters.refusal("account must begin with acct_.");
    }
    return change(call, Kind.TEST, null, account);
  }

  private CompletableFuture<Reply> change(
      ApiCallContext call, Kind kind, SecretBox.@Nullable Sealed key, String account) {
    boolean abandons = call.request().parameters().flag(ABANDON);
    return call.isMajorityHeard()
        .thenCompose(
            isHeard -> {
              if (!isHeard) {
                throw ProblemCode.NO_MAJORITY.refused();
              }
              return status(call);
            })
        .thenCompose(
            before ->
                cluster
                    .change(
                        new StripeChange(
                            kind,
                            key,
                            before.events().orElse(null),
                            abandons,
                            before.stored().stripeRevision(),
                            PrivilegedActionAuditor.by(call)),
                        account,
                        call.request().language(),
                        before.members())
                    .thenCompose(done -> reply(call, before, done, LOOKS_MAX)));
  }

  /** The caller's token does not cover an update that a replica manager has made, so this waits. */
  private CompletableFuture<Reply> reply(
      ApiCallContext call, StripeStatus before, StripeChange.Done done, int looksLeft) {
    return call.readBack(new Connections.GetConnections())
        .thenCompose(
            seen -> {
              Connections stored = seen.answer().connections();
              if (stored.stripeRevision() >= done.revision()) {
                Object shown = before.with(stored).shown(box, done.warning());
                return CompletableFuture.completedFuture(Reply.json(200, shown));
              }
              if (looksLeft == 0) {
                throw ProblemCode.OUTCOME_UNKNOWN.refused();
              }
              return call.after(LOOK_PAUSE)
                  .thenCompose(paused -> reply(call, before, done, looksLeft - 1));
            });
  }

  private CompletableFuture<StripeStatus> status(ApiCallContext call) {
    String url = cluster.loop().url();
    return call.settings()
        .thenCompose(
            settings ->
                cluster
                    .stored(call)
                    .thenCombine(
                        cluster.members(),
                        (stored, members) ->
                            new StripeStatus(stored, settings, members, url, hasSigningSecret)));
  }
}
