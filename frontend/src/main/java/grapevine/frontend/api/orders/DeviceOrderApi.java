package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.orders.ChargedPrices;
import grapevine.ordering.orders.DeviceSale;
import grapevine.ordering.orders.LateSalePricing;
import grapevine.ordering.orders.OrderQuery.PreparedOrder;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.Quote;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;

/**
 * {@code POST /v1/device-orders}: records an order that staff have taken on a device, perhaps hours
 * ago. If the menu agrees, it is placed like any other. Otherwise it is recorded as it was charged,
 * because the customer has paid, or the food is being cooked.
 */
@NullMarked
record DeviceOrderApi(PlaceOrderApi placing) {
  CompletableFuture<Reply> answer(ApiCallContext call) {
    DeviceOrderRequest request = call.body(DeviceOrderRequest.class);
    OrderRequest order = request.order();
    if (request.telephone() != null) {
      OrderValidation.requireCaller(order);
    }
    if (request.charged() == null) {
      OrderValidation.require(call, order);
    }
    Hash128 callId = DerivedIds.deviceCallId(order.restaurantId(), call.idempotencyKey());
    return StaffOrderApi.allowed(call, order.restaurantId(), FeatureLevel.NINTH)
        .thenCompose(
            ready -> {
              OrderToPlace placement =
                  OrderToPlace.ofDevice(call, request, callId, placing.callers());
              return placing
                  .prepare(call, placement)
                  .thenCompose(seen -> place(call, placement, seen, request));
            });
  }

  private CompletableFuture<Reply> place(
      ApiCallContext call,
      OrderToPlace placement,
      QueryResult<PreparedOrder> seen,
      DeviceOrderRequest request) {
    PreparedOrder prepared = seen.answer();
    ChargedPrices charged = request.charged();
    if (charged == null || prepared.existing() != null) {
      return placing.carryOut(call, placement, seen);
    }
    LateSalePricing late = new LateSalePricing(placement.basket(), charged, prepared.quote());
    DeviceSale sale = late.sale(request.sequence());
    Quote asCharged = late.quote(placement.atMillis());
    OrderToPlace recorded =
        placement.recording(sale, charged.cashStepPence(), asCharged.totalPence());
    if (!prepared.quote().orderable()
        || !asCharged.lines().equals(prepared.quote().lines())
        || !Objects.equals(asCharged.addedTax(), prepared.quote().addedTax())) {
      return PlaceOrderApi.update(call, recorded, prepared.at(asCharged));
    }
    return CompletableFuture.completedFuture(seen)
        .thenCompose(same -> placing.carryOut(call, recorded, same))
        .exceptionallyCompose(
            failure ->
                isAboutTheOrder(failure)
                    ? PlaceOrderApi.update(call, recorded, prepared.at(asCharged))
                    : CompletableFuture.failedFuture(failure));
  }

  /** False if the cluster is only busy or out of reach, so that the device tries again. */
  private static boolean isAboutTheOrder(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RequestRefused refused
        && (refused.problem().code().status() < 500
            || refused.problem().code() == ProblemCode.NO_MAJORITY);
  }
}
