package grapevine.frontend.api.deliveries;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.CallerRights;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.api.orders.ShownOrder;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.places.Position;
import grapevine.ordering.restaurants.Drivers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Couriers list offers, and the deliveries that they have or had. */
public record DeliveryApi(CallHandler calls, OpenDataQueries openData) {
  public void addTo(Router router) {
    router
        .get(
            "/v1/deliveries",
            this::deliveries,
            "mine",
            "restaurantId",
            "postcode",
            "withinMetres",
            "limit",
            "cursor")
        .get("/v1/deliveries/history", this::history, "limit", "cursor");
    new ClaimApi(calls).addTo(router);
    new DriverApi(calls).addTo(router);
  }

  /** The area around a postcode, as it was typed. */
  public CompletableFuture<OfferArea> area(ClusterCall call, String postcode, int metres) {
    PlaceQuery.GetPostcode query =
        new PlaceQuery.GetPostcode(PostcodeField.require(postcode), calls.nowMillis());
    return call.whenOn(OfferCell.LEVEL)
        .thenCompose(ready -> openData.ask(call, query))
        .thenApply(seen -> seen.answer().place())
        .thenApply(
            place -> new OfferArea(new Position(place.latitude(), place.longitude()), metres));
  }

  private CompletableFuture<Reply> deliveries(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    boolean isMine = parameters.flag("mine");
    String restaurantId = parameters.text("restaurantId").orElse(null);
    if (restaurantId != null && (isMine || restaurantId.length() > Bounds.ID_CHARS)) {
      throw QueryParameters.refusal(
          "restaurantId must be an id, and cannot be combined with mine=true.");
    }
    int limit = Paging.limit(parameters);
    String cursor = Paging.cursor(parameters);
    Optional<String> postcode = parameters.text("postcode");
    if (postcode.isPresent() && (isMine || restaurantId != null)) {
      throw QueryParameters.refusal("postcode cannot be combined with mine=true or restaurantId.");
    }
    if (postcode.isPresent()) {
      return near(request, postcode.get(), limit, cursor);
    }
    if (parameters.sent("withinMetres").isPresent()) {
      throw QueryParameters.refusal("withinMetres needs a postcode.");
    }
    return calls.answer(
        request,
        call -> {
          String courier = CallerRights.requireCourier(call);
          if (isMine) {
            return OrderApi.list(
                call,
                new DeliveryQuery.ListClaimed(courier, limit, cursor, call.viewer().rights()));
          }
          boolean isOwn = restaurantId != null && call.viewer().drivesFor(restaurantId);
          if (!isOwn) {
            CallerRights.requireApprovedCourier(call);
          }
          return OrderApi.list(
              call,
              new DeliveryQuery.ListOffers(
                  restaurantId, limit, cursor, calls.nowMillis(), isOwn ? true : null));
        });
  }

  private CompletableFuture<Reply> near(
      ApiRequest request, String postcode, int limit, String cursor) {
    int metres =
        request
            .parameters()
            .number(
                "withinMetres", OfferArea.METRES_USUAL, OfferArea.METRES_MIN, OfferArea.METRES_MAX);
    return calls.answer(
        request,
        call -> {
          CallerRights.requireApprovedCourier(call);
          return area(call, postcode, metres)
              .thenCompose(
                  area ->
                      call.ask(
                          new DeliveryQuery.ListOffersNear(area, limit, cursor, calls.nowMillis())))
              .thenApply(seen -> Reply.json(200, ShownOrder.of(seen.answer(), seen.durability())));
        });
  }

  private CompletableFuture<Reply> history(ApiRequest request) {
    int limit = Paging.limit(request.parameters());
    String cursor = Paging.cursor(request.parameters());
    return calls.answer(
        request,
        call -> {
          String courier = CallerRights.requireCourier(call);
          return call.whenOn(Drivers.LEVEL)
              .thenCompose(
                  ready ->
                      OrderApi.list(call, new DeliveryQuery.ListDelivered(courier, limit, cursor)));
        });
  }
}
