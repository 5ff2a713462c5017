package grapevine.frontend.api.cluster;

import grapevine.frontend.api.CausalTokens;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.http.Router;

/** Registers the routes for the cluster's state, its live view and fault injection. */
public final class ClusterRoutes {
  private ClusterRoutes() {}

  public static void addTo(
      Router router,
      ClusterEndpointWrapper calls,
      OperatorPermissions operators,
      FrontEndLoop loop,
      LiveViewFeed feed,
      CausalTokens tokens) {
    ClusterVisibility visibility = new ClusterVisibility(calls, operators);
    new ClusterApi(loop, feed::urlOf, visibility).addTo(router);
    new LiveViewApi(feed, tokens, calls::nowMillis).addTo(router, visibility);
    new ReplicaControlApi(calls, operators, feed).addTo(router);
    new SpaceTimeDiagramApi(feed, calls::nowMillis).addTo(router, visibility);
    new SettingsApi(calls, operators).addTo(router);
    new TestOrderApi(calls).addTo(router, visibility);
  }
}
