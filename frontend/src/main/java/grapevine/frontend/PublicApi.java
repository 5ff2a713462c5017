package grapevine.frontend;

import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestIdSigner;
import grapevine.common.security.TokenSigner;
import grapevine.common.time.Scheduler;
import grapevine.common.tls.VapidKey;
import grapevine.frontend.api.Authenticator;
import grapevine.frontend.api.CausalTokens;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OpenApiSpecApi;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.SessionChecks;
import grapevine.frontend.api.WebPages;
import grapevine.frontend.api.accounts.AccountRoutes;
import grapevine.frontend.api.accounts.PasswordCheck;
import grapevine.frontend.api.cluster.ClusterRoutes;
import grapevine.frontend.api.cluster.LiveViewFeed;
import grapevine.frontend.api.cluster.MetricsApi;
import grapevine.frontend.api.connections.ConnectionRoutes;
import grapevine.frontend.api.contacts.PushKeyApi;
import grapevine.frontend.api.contacts.PushSubscriptionApi;
import grapevine.frontend.api.contacts.SavedAddressApi;
import grapevine.frontend.api.deliveries.DeliveryApi;
import grapevine.frontend.api.erasure.ErasureApi;
import grapevine.frontend.api.erasure.PersonalDataApi;
import grapevine.frontend.api.erasure.PrivacyNoticeApi;
import grapevine.frontend.api.events.WatchApi;
import grapevine.frontend.api.mail.MailRoutes;
import grapevine.frontend.api.messages.MessageRoutes;
import grapevine.frontend.api.office.BackOfficeApi;
import grapevine.frontend.api.orders.OrderRoutes;
import grapevine.frontend.api.orders.OrderScreening;
import grapevine.frontend.api.payments.PaymentRoutes;
import grapevine.frontend.api.photos.PhotoApi;
import grapevine.frontend.api.places.AddressApi;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.api.places.PlaceApi;
import grapevine.frontend.api.places.PostcodeProviderStatus;
import grapevine.frontend.api.restaurants.RestaurantRoutes;
import grapevine.frontend.api.reviews.ReviewApi;
import grapevine.frontend.api.shops.InitialShopSlug;
import grapevine.frontend.api.shops.QrCodeApi;
import grapevine.frontend.api.shops.ShopApi;
import grapevine.frontend.api.shops.ShopPages;
import grapevine.frontend.api.shops.SitemapApi;
import grapevine.frontend.api.tablets.PinApi;
import grapevine.frontend.api.tablets.TabletApi;
import grapevine.frontend.api.takings.AccountingExportApi;
import grapevine.frontend.api.takings.LedgerApi;
import grapevine.frontend.api.takings.MarketplaceTermsApi;
import grapevine.frontend.api.takings.SettlementApi;
import grapevine.frontend.api.takings.StatementApi;
import grapevine.frontend.api.takings.TakingsApi;
import grapevine.frontend.api.vouchers.VoucherApi;
import grapevine.frontend.api.webhooks.WebhookApi;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.cluster.PhotoStore;
import grapevine.frontend.http.AccessSettings;
import grapevine.frontend.http.AdmissionControl;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.OpenApiRoute;
import grapevine.frontend.http.RequestMetrics;
import grapevine.frontend.http.Router;
import grapevine.frontend.metrics.FrontEndMetrics;
import grapevine.frontend.password.Argon2id;
import grapevine.frontend.watch.LiveStreams;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.orders.OrderResponse;
import grapevine.ordering.webhooks.WebhookSecrets;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Builds the router with all paths of API v1. */
final class PublicApi {
  private PublicApi() {}

  /** Loads the classes that the first page would wait for. */
  static void warmUp() {
    ShopPages.warmUp();
  }

  /** The event streams, which show orders and tokens as the rest of the API does. */
  static LiveStreams streams(FrontEndLoop loop, ClusterKey key, Scheduler scheduler) {
    return new LiveStreams(
        loop,
        (order, durability) -> Json.bytes(OrderResponse.of(order, durability)),
        new CausalTokens(new TokenSigner(key), loop.clock()::millis)::sign,
        scheduler);
  }

  static Router router(
      FrontEndLoop loop,
      FrontEndMetrics metrics,
      RequestMetrics requests,
      AdmissionControl admission,
      LiveStreams streams,
      LiveViewFeed feed,
      PhotoStore photos,
      ClusterKey key,
      AccessSettings access,
      Supplier<Argon2id> argon2id) {
    LongSupplier nowMillis = loop.clock()::millis;
    SessionSigner signer = new SessionSigner(key);
    CausalTokens tokens = new CausalTokens(new TokenSigner(key), nowMillis);
    GuestIdSigner guests = new GuestIdSigner(key);
    Authenticator authenticator = new Authenticator(guests, signer, nowMillis);
    SessionChecks sessions = new SessionChecks(nowMillis);
    OperatorPermissions operators = new OperatorPermissions(key);
    ClusterEndpointWrapper calls =
        new ClusterEndpointWrapper(
            loop,
            authenticator,
            sessions,
            operators,
            tokens,
            admission,
            streams.orders(),
            access.isPlayground());

    Predicate<ApiRequest> isOfStaff = request -> authenticator.isOfStaff(request, sessions);
    Router router = new Router(requests, OpenApiRoute.ALL, isOfStaff);
    OpenDataQueries openData =
        new OpenDataQueries(
            loop.clock(),
            new PostcodeProviderStatus(loop::view, feed.port(), feed::urlOf, loop.clock()));
    DeliveryApi deliveries = new DeliveryApi(calls, openData);
    new WatchApi(calls, streams, deliveries, isOfStaff).addTo(router);
    RestaurantRoutes.addTo(router, calls, operators, openData, InitialShopSlug::giveTo);
    new ShopApi(calls, photos).addTo(router);
    AddressApi addresses =
        new AddressApi(calls, loop::view, feed.port(), feed::urlOf, key, loop.clock()::nanos);
    addresses.addTo(router);
    OrderScreening screening = new OrderScreening(calls, guests);
    OrderRoutes.addTo(router, calls, operators, openData, addresses, guests, screening);
    PaymentRoutes.addTo(router, calls, operators, access.stripeEvents(), key, screening);
    ConnectionRoutes.addTo(router, calls, operators, loop, feed, access.stripeEvents().hasSecret());
    deliveries.addTo(router);
    MessageRoutes.addTo(router, calls);
    MailTokensAndHashes mailKeys = new MailTokensAndHashes(key);
    PasswordCheck passwords =
        AccountRoutes.addTo(router, calls, operators, mailKeys, signer, argon2id);
    MailRoutes.addTo(router, calls, operators, passwords, mailKeys);
    new ErasureApi(calls, operators, passwords).addTo(router);
    new PersonalDataApi(calls, operators).addTo(router);
    new PrivacyNoticeApi(calls).addTo(router);
    ClusterRoutes.addTo(router, calls, operators, loop, feed, tokens);
    new PlaceApi(calls, openData).addTo(router);
    new PhotoApi(calls, photos, admission).addTo(router);
    new ReviewApi(calls).addTo(router);
    new VoucherApi(calls, operators).addTo(router);
    new SavedAddressApi(calls).addTo(router);
    new PushSubscriptionApi(calls, deliveries).addTo(router);
    new TakingsApi(calls).addTo(router);
    new LedgerApi(calls).addTo(router);
    new MarketplaceTermsApi(calls, operators).addTo(router);
    new StatementApi(calls, operators).addTo(router);
    new SettlementApi(calls).addTo(router);
    new TabletApi(calls, signer).addTo(router);
    new PinApi(calls, guests).addTo(router);
    new AccountingExportApi(calls).addTo(router);
    new BackOfficeApi(calls, operators).addTo(router);
    new WebhookApi(calls, operators, new WebhookSecrets(key)).addTo(router);
    new PushKeyApi(new VapidKey(key)).addTo(router);
    new MetricsApi(loop, metrics, key).addTo(router);
    new OpenApiSpecApi().addTo(router);
    ShopPages shops = new ShopPages(calls);
    shops.addTo(router);
    new SitemapApi(calls).addTo(router);
    new QrCodeApi(calls).addTo(router);
    new WebPages(calls, shops::home).addTo(router);
    router.requireAllBound();
    return router;
  }
}
