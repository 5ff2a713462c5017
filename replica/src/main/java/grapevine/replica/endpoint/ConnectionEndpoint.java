package grapevine.replica.endpoint;

import grapevine.common.Json;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.StripeChange;
import grapevine.replica.connections.StripeConnector;
import org.jspecify.annotations.NullMarked;

/** Serves the office's pages for mail and Stripe, on behalf of a front end. */
@NullMarked
public record ConnectionEndpoint(
    ConnectionOptions options, StripeConnector stripe, ClusterFeatureLevel level) {
  void change(byte[] body, HttpExchange exchange) {
    if (level.agreed() < FeatureLevel.EIGHTH) { // R26
      exchange.refuse(503, "UPGRADE_UNDER_WAY", "The cluster is being upgraded. Try again later.");
      return;
    }
    StripeChange change = Json.read(body, StripeChange.class);
    try {
      exchange.give(stripe.carryOut(change));
    } catch (StripeConnector.Refused refused) {
      refused.problem(change).write(exchange.response(), exchange.callback());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      exchange.refuse(504, "OUTCOME_UNKNOWN", "The replica manager is stopping. Try again.");
    }
  }
}
