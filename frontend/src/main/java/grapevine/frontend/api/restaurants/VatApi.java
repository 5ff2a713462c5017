package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.TaxRate;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.Vat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Shows and edits a restaurant's VAT settings. Editing VAT settings is a causal update, so it works
 * even when most replica managers are unreachable.
 */
record VatApi(ClusterEndpointWrapper calls) {

  void addTo(Router router) {
    router
        .bind("getVat", calls.endpoint(VatApi::show))
        .bind("setVat", calls.repeatableWrite(VatApi::change));
  }

  /**
   * @param profileAddress what receipts have without {@code address}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String restaurantId,
      String number,
      String name,
      String address,
      String profileAddress,
      TaxRate deliveryPercent,
      List<Dish> dishes) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Dish(String id, String category, String name, TaxRate percent) {}

  private record VatSettings(RestaurantConfiguration kitchen, Vat vat) {
    Reply reply() {
      List<Dish> dishes =
          MenuSorting.byHeading(kitchen.dishes(), StaffDishView::category).values().stream()
              .flatMap(List::stream)
              .map(it -> new Dish(it.id(), it.category(), it.name(), vat.percents().get(it.id())))
              .toList();
      return Reply.json(
          200,
          new Shown(
              kitchen.restaurantId(),
              vat.number(),
              vat.name(),
              vat.address(),
              Vat.addressIn(kitchen.profile()),
              vat.deliveryPercent(),
              dishes));
    }
  }

  private static CompletableFuture<Reply> show(ApiCallContext call) {
    return stated(call).thenApply(VatSettings::reply);
  }

  private static CompletableFuture<Reply> change(ApiCallContext call) {
    VatRequest body = call.body(VatRequest.class);
    return stated(call)
        .thenCompose(
            now -> {
              Vat vat = body.onto(now.vat, now.kitchen);
              return call.update(
                      body, new SetVat(now.kitchen.restaurantId(), vat, call.nowMillis()))
                  .thenCompose(
                      done -> call.readBack(new RestaurantQuery.GetVat(now.kitchen.restaurantId())))
                  .thenApply(seen -> new VatSettings(now.kitchen, seen.answer().vat()).reply());
            });
  }

  private static CompletableFuture<VatSettings> stated(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.MANAGE, id)
        .thenCompose(allowed -> call.whenOn(FeatureLevel.SIXTH))
        .thenCompose(ready -> RestaurantSettingsApi.kitchen(call, id))
        .thenCompose(
            kitchen ->
                call.ask(new RestaurantQuery.GetVat(id))
                    .thenApply(seen -> new VatSettings(kitchen, seen.answer().vat())));
  }
}
