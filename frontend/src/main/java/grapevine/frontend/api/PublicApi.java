package grapevine.frontend.api;

import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestSigner;
import grapevine.common.security.TokenSigner;
import grapevine.frontend.api.accounts.AccountApi;
import grapevine.frontend.api.accounts.NameApi;
import grapevine.frontend.api.accounts.OwnerApi;
import grapevine.frontend.api.accounts.Passwords;
import grapevine.frontend.api.accounts.SessionApi;
import grapevine.frontend.api.cluster.ClusterActions;
import grapevine.frontend.api.cluster.ClusterApi;
import grapevine.frontend.api.cluster.ClusterFeed;
import grapevine.frontend.api.cluster.ClusterLive;
import grapevine.frontend.api.cluster.ClusterSteps;
import grapevine.frontend.api.cluster.MetricsApi;
import grapevine.frontend.api.cluster.TestOrders;
import grapevine.frontend.api.deliveries.WorkApi;
import grapevine.frontend.api.messages.BroadcastApi;
import grapevine.frontend.api.messages.MessageApi;
import grapevine.frontend.api.messages.NoticeApi;
import grapevine.frontend.api.messages.OrderMessages;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.api.orders.QuoteApi;
import grapevine.frontend.api.orders.ShownOrder;
import grapevine.frontend.api.orders.SlotApi;
import grapevine.frontend.api.places.LiveData;
import grapevine.frontend.api.places.PlaceApi;
import grapevine.frontend.api.restaurants.FavouriteApi;
import grapevine.frontend.api.restaurants.KitchenApi;
import grapevine.frontend.api.restaurants.MenuFileApi;
import grapevine.frontend.api.restaurants.ProfileApi;
import grapevine.frontend.api.restaurants.RestaurantApi;
import grapevine.frontend.api.restaurants.StockApi;
import grapevine.frontend.api.reviews.ReviewApi;
import grapevine.frontend.api.takings.LedgerApi;
import grapevine.frontend.api.vouchers.VoucherApi;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.http.Admission;
import grapevine.frontend.http.RequestMetrics;
import grapevine.frontend.http.Router;
import grapevine.frontend.metrics.FrontEndMetrics;
import grapevine.frontend.watch.LiveStreams;
import grapevine.ordering.accounts.SessionSigner;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Builds the router with all paths of API v1. */
public final class PublicApi {
  private PublicApi() {}

  /** The event streams, which show orders and tokens as the rest of the API does. */
  public static LiveStreams streams(FrontEndLoop loop, ClusterKey key, LongSupplier nowMillis) {
    return new LiveStreams(
        loop,
        (order, durability) -> Json.bytes(ShownOrder.of(order, durability)),
        new CausalTokens(new TokenSigner(key), nowMillis)::sign,
        nowMillis);
  }

  /**
   * @param nowMillis the clock for the times in orders
   */
  public static Router router(
      FrontEndLoop loop,
      FrontEndMetrics metrics,
      RequestMetrics requests,
      Admission admission,
      LiveStreams streams,
      ClusterFeed feed,
      UnaryOperator<String> urlOfReplica,
      ClusterKey key,
      LongSupplier nowMillis) {
    SessionSigner signer = new SessionSigner(key);
    CausalTokens tokens = new CausalTokens(new TokenSigner(key), nowMillis);
    Authenticator authenticator = new Authenticator(new GuestSigner(key), signer, nowMillis);
    CallHandler calls =
        new CallHandler(loop, authenticator, new SessionChecks(nowMillis), tokens, admission);
    OperatorRights operators = new OperatorRights(key);
    Passwords passwords = new Passwords();
    Router router = new Router(requests);
    LiveData open = new LiveData(nowMillis);
    new RestaurantApi(calls, open, nowMillis).addTo(router);
    new ProfileApi(calls, operators, open, nowMillis).addTo(router);
    new PlaceApi(calls, open, nowMillis).addTo(router);
    new QuoteApi(calls, nowMillis).addTo(router);
    new NoticeApi(calls, nowMillis).addTo(router);
    new OrderMessages(calls, nowMillis).addTo(router);
    new MessageApi(calls, nowMillis).addTo(router);
    new BroadcastApi(calls, nowMillis).addTo(router);
    new ReviewApi(calls, nowMillis).addTo(router);
    WorkApi work = new WorkApi(calls, open, nowMillis);
    work.addTo(router);
    new WatchApi(calls, streams, new WatchRights(work)).addTo(router);
    new FavouriteApi(calls, nowMillis).addTo(router);
    new OrderApi(calls, nowMillis).addTo(router);
    new NameApi(calls).addTo(router);
    new StockApi(calls, operators, nowMillis).addTo(router);
    new SlotApi(calls, operators, nowMillis).addTo(router);
    new KitchenApi(calls, nowMillis).addTo(router);
    new MenuFileApi(calls, nowMillis).addTo(router);
    new VoucherApi(calls, operators).addTo(router);
    new AccountApi(calls, operators, passwords, nowMillis).addTo(router);
    new SessionApi(calls, passwords, signer, nowMillis).addTo(router);
    new OwnerApi(calls, operators, nowMillis).addTo(router);

    new LedgerApi(calls, nowMillis).addTo(router);
    new ClusterApi(loop, urlOfReplica).addTo(router);
    new ClusterLive(loop, feed, tokens, nowMillis).addTo(router);
    new ClusterActions(calls, operators, feed).addTo(router);
    new ClusterSteps(loop, feed, nowMillis).addTo(router);
    new TestOrders(calls, nowMillis).addTo(router);
    new MetricsApi(loop, metrics, key).addTo(router);
    new ContractApi().addTo(router);
    new WebPages().addTo(router);
    return router;
  }
}
