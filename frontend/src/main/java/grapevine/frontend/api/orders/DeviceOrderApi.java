package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.api.Tap;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.orders.ChargedPrices;
import grapevine.ordering.orders.DeviceSale;
import grapevine.ordering.orders.LateSalePricing;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderQuery.PreparedOrder;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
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
    return StaffOrderApi.allowed(call, order.restaurantId())
        .thenCompose(allowed -> Tap.of(call, order.restaurantId()))
        .thenApply(tap -> request.timed(tap, call.nowMillis()))
        .thenCompose(tap -> placeOnce(call, request, tap));
  }

  /** A tablet may send a tap again without the customer's details, which makes it another body. */
  private CompletableFuture<Reply> placeOnce(
      ApiCallContext call, DeviceOrderRequest request, Tap tap) {
    Hash128 callId = DerivedIds.deviceCallId(request.order().restaurantId(), call.idempotencyKey());
    OrderToPlace placement =
        OrderToPlace.ofDevice(call, request, callId, placing.callers(), tap.atMillis())
            .checkedBy(call, placing.addresses());
    Supplier<CompletableFuture<Reply>> anew =
        () ->
            placing
                .prepare(call, placement)
                .thenCompose(seen -> place(call, placement, seen, request, tap));
    if (!tap.isFromLog() || !tap.isLate()) {
      return anew.get();
    }
    return call.askIfKnown(new OrderQuery.GetOrder(placement.orderId(), call.viewer()))
        .thenCompose(
            known ->
                known
                    .map(seen -> PlaceOrderApi.replayed(seen.answer().order(), seen.durability()))
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(anew));
  }

  private CompletableFuture<Reply> place(
      ApiCallContext call,
      OrderToPlace placement,
      QueryResult<PreparedOrder> seen,
      DeviceOrderRequest request,
      Tap tap) {
    PreparedOrder prepared = seen.answer();
    ChargedPrices charged = request.charged();
    if (charged == null || prepared.existing() != null) {
      return placing.carryOut(call, placement, seen);
    }
    String restaurantId = placement.basket().restaurantId();
    return StaffVoucherCheck.issue(call, restaurantId, placement.channel(), prepared.quote())
        .thenCompose(
            barred -> {
              if (barred.isPresent()) {
                // The discount has been given, so it is recorded as the restaurant's own.
                OrderToPlace plain = placement.withoutVoucher();
                return placing
                    .prepare(call, plain)
                    .thenCompose(again -> place(call, plain, again, request, tap));
              }
              LateSalePricing late =
                  new LateSalePricing(placement.basket(), charged, prepared.quote());
              return withAllRates(call, placement, late)
                  .thenApply(rated -> rated.quote(placement.atMillis()))
                  .thenCompose(
                      asCharged -> placeAsCharged(call, placement, seen, request, tap, asCharged));
            });
  }

  private static CompletableFuture<LateSalePricing> withAllRates(
      ApiCallContext call, OrderToPlace placement, LateSalePricing late) {
    if (!late.needsWithdrawnRates()) {
      return CompletableFuture.completedFuture(late);
    }
    String id = placement.basket().restaurantId();
    return call.ask(new RestaurantQuery.GetVat(id))
        .thenCompose(
            vat ->
                call.ask(new RestaurantQuery.GetKitchen(id, call.viewer()))
                    .thenApply(
                        menu -> {
                          late.addWithdrawnRates(
                              menu.answer().kitchen(),
                              vat.answer().vat(),
                              placement.channel(),
                              placement.atMillis(),
                              call.region());
                          return late;
                        }));
  }

  private CompletableFuture<Reply> placeAsCharged(
      ApiCallContext call,
      OrderToPlace placement,
      QueryResult<PreparedOrder> seen,
      DeviceOrderRequest request,
      Tap tap,
      Quote asCharged) {
    ChargedPrices charged = Objects.requireNonNull(request.charged());
    DeviceSale sale = new DeviceSale(request.sequence(), 0, 0, request.takenOffline(tap));
    OrderToPlace recorded =
        placement.recording(sale, charged.cashStepPence(), asCharged.totalPence());
    return new DeviceOrderCheck(call, tap, recorded, seen.answer(), charged)
        .run()
        .thenCompose(checked -> record(call, recorded, seen, asCharged));
  }

  private CompletableFuture<Reply> record(
      ApiCallContext call,
      OrderToPlace recorded,
      QueryResult<PreparedOrder> seen,
      Quote asCharged) {
    PreparedOrder prepared = seen.answer();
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
  static boolean isAboutTheOrder(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RequestRefused refused
        && (refused.problem().code().status() < 500
            || refused.problem().code() == ProblemCode.NO_MAJORITY);
  }
}
