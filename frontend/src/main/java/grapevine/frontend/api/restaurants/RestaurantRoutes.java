package grapevine.frontend.api.restaurants;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.OperatorRights;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Router;

/** Adds the routes of restaurants, their menus and their settings. */
public final class RestaurantRoutes {
  private RestaurantRoutes() {}

  public static void addTo(
      Router router, CallHandler calls, OperatorRights operators, OpenDataQueries openData) {
    new RestaurantApi(calls, openData).addTo(router);
    new ProfileApi(calls, operators, openData).addTo(router);
    new FavouriteApi(calls).addTo(router);
    new StockApi(calls, operators).addTo(router);
    new KitchenApi(calls).addTo(router);
    new VatApi(calls).addTo(router);
    new HoursReadingApi(calls).addTo(router);
    new MenuFileApi(calls).addTo(router);
  }
}
