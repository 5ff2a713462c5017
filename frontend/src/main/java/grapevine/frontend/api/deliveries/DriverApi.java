package grapevine.frontend.api.deliveries;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.api.Tap;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.ReleaseDelivery;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AssignDriver;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a restaurant choose which couriers are offered its deliveries, and assign individual
 * deliveries to its own drivers. Changes to driver settings and assignments are causal updates, so
 * they work even when most replica managers are unreachable.
 */
record DriverApi(ClusterEndpointWrapper calls) {

  void addTo(Router router) {
    router
        .bind("getDriverSetting", calls.endpoint(DriverApi::show))
        .bind("setDriverSetting", calls.repeatableWrite(DriverApi::choose))
        .bind("assignDriver", calls.write(DriverApi::handOver))
        .bind("unassignDelivery", calls.write(DriverApi::takeBack));
  }

  record PolicyRequest(DriverPolicy drivers) {
    PolicyRequest {
      Bounds.present("drivers", drivers);
    }
  }

  /**
   * @param driver the name of one of the restaurant's drivers; null for the caller
   */
  record HandOverRequest(String driver) {
    HandOverRequest {
      Bounds.optional("driver", driver, Bounds.NAME_CHARS);
    }
  }

  private static CompletableFuture<Reply> show(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.COOK, id)
        .thenCompose(
            allowed ->
                call.show(
                    new RestaurantQuery.GetDrivers(id), found -> new Shown(id, found.drivers())));
  }

  private record Shown(String restaurantId, DriverPolicy drivers) {}

  private static CompletableFuture<Reply> choose(ApiCallContext call) {
    PolicyRequest body = call.body(PolicyRequest.class);
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.MANAGE, id)
        .thenCompose(allowed -> call.ask(new RestaurantQuery.GetRestaurant(id, call.nowMillis())))
        .thenCompose(
            known ->
                call.update(
                    body, new RestaurantEdit.SetDrivers(id, body.drivers(), call.nowMillis())))
        .thenApply(acknowledged -> Reply.json(200, new Shown(id, body.drivers())));
  }

  private static CompletableFuture<Reply> handOver(ApiCallContext call) {
    HandOverRequest body =
        JsonBody.readOr(call.request(), HandOverRequest.class, new HandOverRequest(null));
    return order(call, OrderStatus.OUT_FOR_DELIVERY)
        .thenCompose(
            order ->
                driver(call, order.restaurantId(), body.driver())
                    .thenCompose(
                        driver ->
                            // With the id, because the hash of a name would outlive its erasure.
                            call.update(
                                new HandOverRequest(driver),
                                new AssignDriver(
                                    order.id(), driver, ActorRole.RESTAURANT, call.nowMillis()))))
        .thenCompose(acknowledged -> OrderApi.changed(call));
  }

  private static CompletableFuture<Reply> takeBack(ApiCallContext call) {
    var unused = JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    return order(call, OrderStatus.READY)
        .thenCompose(order -> call.ask(new DeliveryQuery.GetClaim(order.id())))
        .thenCompose(seen -> takeBack(call, seen.answer(), ActorRole.RESTAURANT))
        .thenCompose(done -> OrderApi.changed(call));
  }

  /** Afterwards nobody has the delivery. To end a claim takes a majority, as it did to make it. */
  static CompletableFuture<Void> takeBack(
      ApiCallContext call, DeliveryQuery.FoundClaim found, ActorRole by) {
    NoFields body = new NoFields();
    String claimant = found.terms().claimant();
    CompletableFuture<Void> unclaimed =
        claimant == null
            ? CompletableFuture.completedFuture(null)
            : release(call, found.orderId(), claimant)
                .thenCompose(
                    release ->
                        call.force(call.callIdOfStep("claim"), call.requestHash(body), release))
                .thenAccept(ruled -> ForcedCall.requireDone(ruled.result()));
    return !found.isHandedOver()
        ? unclaimed
        : unclaimed
            .thenCompose(
                done ->
                    // Not the request's own call id: a retried release uses that for a forced
                    // update, which would replace this one.
                    call.update(
                        call.callIdOfStep("hand-over"),
                        call.requestHash(body),
                        new AssignDriver(found.orderId(), null, by, call.nowMillis())))
            .thenApply(acknowledged -> null);
  }

  /** A courier who cannot have the food yet must not earn the pay once it is ready. */
  private static CompletableFuture<ReleaseDelivery> release(
      ApiCallContext call, String orderId, String claimant) {
    if (call.level() < FeatureLevel.COURIER_PAY) {
      return CompletableFuture.completedFuture(new ReleaseDelivery(orderId, claimant));
    }
    return call.ask(new DeliveryQuery.GetCourierPay(orderId, claimant))
        .thenApply(
            seen ->
                new ReleaseDelivery(
                    orderId,
                    claimant,
                    seen.answer().latePickUpUntilMillis() == null ? true : null));
  }

  /** An accepted delivery of the caller's restaurant, in no later status than this. */
  private static CompletableFuture<Order> order(ApiCallContext call, OrderStatus last) {
    return ReadRetry.ask(
            call, OrderApi.query(call), found -> found.exactStatus() == OrderStatus.PLACED)
        .thenApply(
            seen -> {
              OrderQuery.FoundOrder found = seen.answer();
              if (!found.actors().contains(ActorRole.RESTAURANT)) {
                throw ProblemCode.NOT_ALLOWED.refused(Permission.COOK.rule());
              }
              OrderStatus status = found.exactStatus();
              if (found.order().service() != FulfilmentType.DELIVERY
                  || status == OrderStatus.PLACED
                  || status.isFinal()
                  || status.compareTo(last) > 0) {
                throw Problem.of(ProblemCode.ILLEGAL_MOVE)
                    .with("orderStatus", status.publicName())
                    .refused();
              }
              return found.order();
            });
  }

  private static CompletableFuture<String> driver(
      ApiCallContext call, String restaurantId, String name) {
    if (name == null) {
      return Tap.of(call, restaurantId).thenApply(Tap::author);
    }
    return call.ask(new AccountQuery.FindAccount(name))
        .thenApply(
            seen ->
                Optional.ofNullable(seen.answer().account())
                    .filter(
                        account ->
                            account.standingOrFirst().jobs().get(restaurantId) == StaffRole.DRIVER)
                    .orElseThrow(
                        () ->
                            ProblemCode.FIELD_INVALID.refusedAt(
                                "/driver", "None of the restaurant's drivers has this name."))
                    .id());
  }
}
