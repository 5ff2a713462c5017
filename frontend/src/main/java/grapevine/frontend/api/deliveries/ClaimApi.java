package grapevine.frontend.api.deliveries;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.ReleaseDelivery;
import grapevine.ordering.marketplace.CourierPay;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.orders.ActorRole;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a courier claim a delivery or release it again. Only one courier can have a delivery at a
 * time.
 */
record ClaimApi(ClusterEndpointWrapper calls) {
  void addTo(Router router) {
    router
        .bind("claimDelivery", calls.firstWrite(ClaimApi::claim))
        .bind("releaseDelivery", calls.firstWrite(ClaimApi::release));
  }

  /**
   * @param courierPay what the courier was shown; null if the client does not say
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ClaimRequest(CourierPay courierPay) {}

  private record Claimed(String id, String status, String courier) {}

  /**
   * Claims or releases a delivery, and returns the courier who has it afterwards, or null if none
   * does.
   */
  private interface Step {
    CompletableFuture<String> take(ApiCallContext call, DeliveryQuery.FoundClaim found);
  }

  private static CompletableFuture<Reply> claim(ApiCallContext call) {
    ClaimRequest body = JsonBody.readOr(call.request(), ClaimRequest.class, new ClaimRequest(null));
    return withClaim(call, (same, found) -> claim(call, body, found));
  }

  private static CompletableFuture<Reply> release(ApiCallContext call) {
    var unused = JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    return withClaim(call, ClaimApi::release);
  }

  private static CompletableFuture<Reply> withClaim(ApiCallContext call, Step step) {
    CallerPermissions.requireCourier(call);
    return ReadRetry.ask(
            call, new DeliveryQuery.GetClaim(PathIds.order(call.request())), found -> false)
        .thenApply(ApiCallContext.QueryResult::answer)
        .thenCompose(
            found ->
                step.take(call, found)
                    .thenApply(
                        courier ->
                            Reply.json(
                                200,
                                new Claimed(
                                    found.orderId(), found.status().publicName(), courier))));
  }

  /** The courier who has the delivery may claim it again at any time, so that retries succeed. */
  private static CompletableFuture<String> claim(
      ApiCallContext call, ClaimRequest body, DeliveryQuery.FoundClaim found) {
    String courier = call.viewer().accountId();
    if (!found.terms().admit(call.viewer(), call.nowMillis())) {
      CallerPermissions.requireApprovedCourier(call);
      throw ProblemCode.NOT_ALLOWED.refused(
          "Only the restaurant's own drivers can claim this delivery.");
    }
    boolean isMine = courier.equals(found.courier());
    if (!isMine && (found.service() != FulfilmentType.DELIVERY || found.status().isFinal())) {
      throw Problem.of(ProblemCode.ILLEGAL_MOVE)
          .with("orderStatus", found.status().publicName())
          .refused();
    }
    if (found.isHandedOver()) {
      return isMine
          ? CompletableFuture.completedFuture(courier)
          : CompletableFuture.failedFuture(ProblemCode.CLAIM_LOST.refused());
    }
    boolean isPublic = !call.viewer().drivesFor(found.terms().restaurantId());
    return offer(call, found.orderId(), isPublic)
        .thenCompose(
            offer -> {
              if (found.courier() == null) {
                requireShown(call, body.courierPay(), offer);
              }
              return ForcedCall.decide(
                  call, body, new ClaimDelivery(found.orderId(), courier, isPublic, offer));
            })
        .thenApply(done -> courier);
  }

  /** Gives null if the order promises the caller nothing. */
  private static CompletableFuture<PayPromise> offer(
      ApiCallContext call, String orderId, boolean isPublic) {
    return !isPublic || call.level() < FeatureLevel.COURIER_PAY
        ? CompletableFuture.completedFuture(null)
        : call.ask(new DeliveryQuery.GetCourierPay(orderId, call.viewer().accountId()))
            .thenApply(seen -> seen.answer().offer());
  }

  private static void requireShown(ApiCallContext call, CourierPay shown, PayPromise offer) {
    CourierPay pay = offer == null ? CourierPay.NOTHING : DeliveryEarning.of(offer, false, 0).pay();
    if (shown != null && !shown.equals(pay)) {
      throw Problem.of(
              ProblemCode.ORDER_CHANGED,
              "This delivery now pays {{amount}}, so you have not claimed it. Claim it again if you want it.",
              Map.of("amount", call.translator().money(pay.totalPence())))
          .refused();
    }
  }

  private static CompletableFuture<String> release(
      ApiCallContext call, DeliveryQuery.FoundClaim found) {
    String courier = call.viewer().accountId();
    boolean isMine = courier.equals(found.courier());
    if (!isMine) {
      requireAnyWork(call);
    }
    CompletableFuture<Void> released =
        found.isHandedOver() && isMine
            ? DriverApi.takeBack(call, found, ActorRole.COURIER)
            : ForcedCall.decide(
                call,
                new NoFields(),
                new ReleaseDelivery(
                    found.orderId(),
                    courier,
                    call.level() < FeatureLevel.COURIER_PAY ? null : true));
    return released.thenApply(done -> null);
  }

  private static void requireAnyWork(ApiCallContext call) {
    if (call.viewer().jobs().isEmpty()) {
      CallerPermissions.requireApprovedCourier(call);
    }
  }
}
