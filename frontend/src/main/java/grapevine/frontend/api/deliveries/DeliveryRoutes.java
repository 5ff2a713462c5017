package grapevine.frontend.api.deliveries;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Router;

/** Adds the routes of couriers' offers and claims. */
public final class DeliveryRoutes {
  private DeliveryRoutes() {}

  public static void addTo(Router router, CallHandler calls, OpenDataQueries openData) {
    new DeliveryApi(calls, openData).addTo(router);
    new ClaimApi(calls).addTo(router);
  }
}
