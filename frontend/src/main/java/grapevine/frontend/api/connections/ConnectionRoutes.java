package grapevine.frontend.api.connections;

import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.cluster.LiveViewFeed;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.http.Router;

/** Registers the routes for the mail server, the Stripe key, backups, problems and the date. */
public final class ConnectionRoutes {
  private ConnectionRoutes() {}

  /**
   * @param hasSigningSecret whether this front end was started with the secret of Stripe's webhook
   */
  public static void addTo(
      Router router,
      ClusterEndpointWrapper calls,
      OperatorPermissions operators,
      FrontEndLoop loop,
      LiveViewFeed feed,
      boolean hasSigningSecret) {
    SecretBox box = operators.key().secretBox();
    ConnectionClient cluster = new ConnectionClient(operators, loop, feed);
    new MailServerApi(calls, cluster, box).addTo(router);
    new StripeConnectionApi(calls, cluster, box, hasSigningSecret).addTo(router);
    new SafeguardsApi(calls, cluster).addTo(router);
    new DateApi(calls, cluster).addTo(router);
  }
}
