package grapevine.frontend.api.deliveries;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.CallerRights;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.orders.ShownOrder;
import grapevine.frontend.api.places.LiveData;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.api.restaurants.RestaurantApi;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.Watched;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.places.Position;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Lists of orders for kitchens and couriers. */
public final class WorkApi {
  private final CallHandler calls;
  private final LiveData live;
  private final LongSupplier nowMillis;

  public WorkApi(CallHandler calls, LiveData live, LongSupplier nowMillis) {
    this.live = live;
    this.calls = calls;
    this.nowMillis = nowMillis;
  }

  public void addTo(Router router) {
    router.get("/v1/restaurants/{id}/orders", this::inbox).get("/v1/deliveries", this::deliveries);
  }

  private CompletableFuture<Reply> inbox(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(List.of("status", "limit", "cursor"));
    Watched.Board board = board(request);
    String cursor = Paging.cursor(parameters);
    return list(
        request,
        call -> {
          CallerRights.requireAccount(call);
          return board.query(call.customer().viewer(), cursor, nowMillis.getAsLong(), call.level());
        });
  }

  /** Which orders of a restaurant are asked for. */
  public static Watched.Board board(ApiRequest request) {
    String restaurantId = RestaurantApi.restaurantId(request);
    Watched.Status status =
        switch (request.parameters().text("status").orElse("open")) {
          case "open" -> Watched.Status.OPEN;
          case "later" -> Watched.Status.LATER;
          case "all" -> Watched.Status.ALL;
          default -> throw QueryParameters.refusal("status must be open, later or all.").refused();
        };
    return new Watched.Board(restaurantId, status, Paging.limit(request.parameters()));
  }

  /** The area around a postcode, as it was typed. */
  public CompletableFuture<OfferArea> area(ClusterCall call, String postcode, int metres) {
    PlaceQuery.GetPostcode query =
        new PlaceQuery.GetPostcode(PostcodeField.require(postcode), nowMillis.getAsLong());
    return call.whenOn(OfferCell.LEVEL)
        .thenCompose(ready -> live.ask(call, query))
        .thenApply(seen -> seen.answer().place())
        .thenApply(
            place -> new OfferArea(new Position(place.latitude(), place.longitude()), metres));
  }

  private CompletableFuture<Reply> deliveries(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(
        List.of("mine", "restaurantId", "postcode", "withinMetres", "limit", "cursor"));
    boolean isMine = parameters.flag("mine");
    String restaurantId = parameters.text("restaurantId").orElse(null);
    if (restaurantId != null && (isMine || restaurantId.length() > Bounds.ID_CHARS)) {
      throw QueryParameters.refusal(
              "restaurantId must be an id, and cannot be combined with mine=true.")
          .refused();
    }
    int limit = Paging.limit(parameters);
    String cursor = Paging.cursor(parameters);
    Optional<String> postcode = parameters.text("postcode");
    if (postcode.isPresent() && (isMine || restaurantId != null)) {
      throw QueryParameters.refusal("postcode cannot be combined with mine=true or restaurantId.")
          .refused();
    }
    if (postcode.isPresent()) {
      return near(request, postcode.get(), limit, cursor);
    }
    if (parameters.sent("withinMetres").isPresent()) {
      throw QueryParameters.refusal("withinMetres needs a postcode.").refused();
    }
    return list(
        request,
        call -> {
          String courier = Deliveries.requireCourier(call);
          return isMine
              ? new DeliveryQuery.ListClaimed(courier, limit, cursor)
              : new DeliveryQuery.ListOffers(restaurantId, limit, cursor, nowMillis.getAsLong());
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
          Deliveries.requireCourier(call);
          return area(call, postcode, metres)
              .thenCompose(
                  area ->
                      call.ask(
                          new DeliveryQuery.ListOffersNear(
                              area, limit, cursor, nowMillis.getAsLong())))
              .thenApply(seen -> Reply.json(200, ShownOrder.of(seen.answer(), seen.durability())));
        });
  }

  private CompletableFuture<Reply> list(
      ApiRequest request, Function<ClusterCall, Query<OrderQuery.FoundOrders>> question) {
    return calls.answer(
        request,
        call ->
            call.ask(question.apply(call))
                .thenApply(
                    seen ->
                        Reply.json(200, ShownOrder.of(seen.answer().page(), seen.durability()))));
  }
}
