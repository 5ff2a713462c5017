package grapevine.frontend.api.deliveries;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.CallerRights;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.api.orders.ReadRetry;
import grapevine.frontend.api.orders.ShownOrder;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Operation;
import grapevine.ordering.Service;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.deliveries.ReleaseDelivery;
import grapevine.ordering.places.OfferCell;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.places.Position;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Couriers list offers and their own deliveries, and claim or release one. Only one courier can
 * have a delivery.
 */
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
        .post("/v1/orders/{id}/claim", calls.firstWrite(call -> claimOrRelease(call, true)))
        .post("/v1/orders/{id}/release", calls.firstWrite(call -> claimOrRelease(call, false)));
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
          return OrderApi.list(
              call,
              isMine
                  ? new DeliveryQuery.ListClaimed(courier, limit, cursor)
                  : new DeliveryQuery.ListOffers(restaurantId, limit, cursor, calls.nowMillis()));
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
          CallerRights.requireCourier(call);
          return area(call, postcode, metres)
              .thenCompose(
                  area ->
                      call.ask(
                          new DeliveryQuery.ListOffersNear(area, limit, cursor, calls.nowMillis())))
              .thenApply(seen -> Reply.json(200, ShownOrder.of(seen.answer(), seen.durability())));
        });
  }

  private CompletableFuture<Reply> claimOrRelease(ClusterCall call, boolean isClaim) {
    NoFields body = JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    String courier = CallerRights.requireCourier(call);
    String orderId = PathIds.order(call.request());
    return ReadRetry.ask(call, new DeliveryQuery.GetClaim(orderId), found -> false)
        .thenCompose(
            seen -> {
              DeliveryQuery.FoundClaim found = seen.answer();
              if (isClaim) {
                requireClaimable(found, courier);
              }
              Operation operation =
                  isClaim
                      ? new ClaimDelivery(found.orderId(), courier)
                      : new ReleaseDelivery(found.orderId(), courier);
              Claimed shown =
                  new Claimed(
                      found.orderId(), found.status().publicName(), isClaim ? courier : null);
              return ForcedCall.decide(call, body, operation)
                  .thenApply(done -> Reply.json(200, shown));
            });
  }

  /** The courier who has the delivery may claim it again at any time, so that retries succeed. */
  private static void requireClaimable(DeliveryQuery.FoundClaim found, String courier) {
    boolean isOver = found.service() != Service.DELIVERY || found.status().isFinal();
    if (isOver && !courier.equals(found.courier())) {
      throw Problem.of(ProblemCode.ILLEGAL_MOVE)
          .with("orderStatus", found.status().publicName())
          .refused();
    }
  }

  private record Claimed(String id, String status, String courier) {}
}
