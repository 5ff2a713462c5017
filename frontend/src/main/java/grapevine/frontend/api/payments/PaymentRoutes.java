package grapevine.frontend.api.payments;

import grapevine.common.security.ClusterKey;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PinCheck;
import grapevine.frontend.api.orders.OrderScreening;
import grapevine.frontend.http.Router;
import grapevine.stripe.StripeEvents;

/** Registers the routes for payment methods, payments and refunds. */
public final class PaymentRoutes {
  private PaymentRoutes() {}

  public static void addTo(
      Router router,
      ClusterEndpointWrapper calls,
      OperatorPermissions operators,
      StripeEvents events,
      ClusterKey key,
      OrderScreening screening) {
    new PaymentMethodsApi(calls, operators).addTo(router);
    CardHoldCheckDeduplicator holds = new CardHoldCheckDeduplicator();
    new AwaitingPaymentApi(calls, holds, screening).addTo(router);
    new CorrectionApi(calls, new PinCheck(new GuestIdSigner(key))).addTo(router);
    new SurpriseApi(calls).addTo(router);
    new StripeEventApi(calls, events, key.secretBox(), key.clusterId(), holds).addTo(router);
  }
}
