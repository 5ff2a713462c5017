package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.deliveries.DeductCourierPay;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.takings.MarketplaceTakings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists the deliveries behind a public courier's statement, and lets an operator lower a pay. */
@NullMarked
record CourierPayApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {

  void addTo(Router router) {
    router
        .bind("listStatementDeliveries", calls.endpoint(this::deliveries), "courierId", "cursor")
        .bind("deductCourierPay", calls.firstRepeatableWrite(this::deduct));
  }

  /**
   * @param pence what to take off; 0 restores the pay
   */
  record DeductionRequest(String courierId, long pence, PayPromise.Reason reason) {
    DeductionRequest {
      Bounds.required("courierId", courierId, Bounds.ID_CHARS);
      Bounds.number("pence", pence, 0, Bounds.SCALED_PENCE);
      Bounds.present("reason", reason);
    }
  }

  private record Delivery(
      String orderId,
      String number,
      String day,
      @JsonUnwrapped DeliveryEarning earning,
      long owedPence) {}

  private record Deliveries(
      String restaurantName, List<Delivery> items, @Nullable String nextCursor) {}

  /**
   * Gives the id of a courier who may read their own amounts, or nothing for an operator. Reading
   * them needs the books of every restaurant, so it is not for anybody who has only signed up.
   */
  static CompletableFuture<Optional<String>> courierOrOperator(
      ApiCallContext call, OperatorPermissions operators) {
    if (operators.isOperator(call)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    String id =
        CallerPermissions.require(call, Role.COURIER, "Only operators and couriers can do this.");
    return mayHaveEarned(call, id)
        .thenApply(
            mayHave -> {
              if (!mayHave) {
                throw ProblemCode.NOT_APPROVED.refused();
              }
              return Optional.of(id);
            });
  }

  private static CompletableFuture<Boolean> mayHaveEarned(ApiCallContext call, String courierId) {
    if (call.viewer().deliversForAll()) {
      return CompletableFuture.completedFuture(true);
    }
    return call.ask(new DeliveryQuery.ListDelivered(courierId, 1, null))
        .thenCompose(
            history ->
                !history.answer().page().items().isEmpty()
                        || call.level() < FeatureLevel.COURIER_PAY
                    ? CompletableFuture.completedFuture(!history.answer().page().items().isEmpty())
                    : call.ask(new DeliveryQuery.GetCourierApproval(courierId))
                        .thenApply(seen -> seen.answer().approval() == CourierApproval.WITHDRAWN));
  }

  private CompletableFuture<Reply> deliveries(ApiCallContext call) {
    Optional<String> named = call.request().parameters().text("courierId");
    return courierOrOperator(call, operators)
        .thenCompose(
            own -> {
              if (own.isPresent() && named.isPresent() && !own.equals(named)) {
                throw ProblemCode.NOT_ALLOWED.refused(
                    "A courier can read only their own deliveries.");
              }
              return deliveries(call, own.or(() -> named).orElse(null));
            });
  }

  /**
   * @param courierId null for all couriers
   */
  private CompletableFuture<Reply> deliveries(ApiCallContext call, @Nullable String courierId) {
    String restaurantId = PathIds.restaurant(call.request());
    StatementReader reader = StatementReader.ofPath(call, calls, 1);
    int day = call.request().parameters().number("cursor", 1, 1, reader.month().lengthOfMonth());
    return call.whenOn(FeatureLevel.COURIER_PAY)
        .thenCompose(
            on -> call.ask(new RestaurantQuery.GetRestaurant(restaurantId, call.nowMillis())))
        .thenCompose(
            seen ->
                reader
                    .orders(
                        restaurantId,
                        reader.month().atDay(day),
                        order -> !deliveriesOf(order, courierId).isEmpty(),
                        StatementApi.PAGE_ORDERS,
                        new ArrayList<>())
                    .thenApply(
                        orders ->
                            new Deliveries(
                                seen.answer().restaurant().name(),
                                orders.items().stream()
                                    .flatMap(it -> deliveriesOf(it, courierId).stream())
                                    .toList(),
                                orders.nextCursor())))
        .thenApply(call::withCurrency);
  }

  private static List<Delivery> deliveriesOf(
      MarketplaceTakings.OrderRow order, @Nullable String courierId) {
    return order.earnings().stream()
        .filter(it -> courierId == null || it.courierId().equals(courierId))
        .map(
            it ->
                new Delivery(
                    order.orderId(), order.number(), order.day(), it, it.pay().totalPence()))
        .toList();
  }

  private CompletableFuture<Reply> deduct(ApiCallContext call) {
    operators.require(call);
    DeductionRequest body = call.body(DeductionRequest.class);
    String orderId = PathIds.order(call.request());
    DeliveryQuery.GetCourierPay query = new DeliveryQuery.GetCourierPay(orderId, body.courierId());
    PayPromise.Deduction deduction =
        new PayPromise.Deduction(body.pence(), body.reason(), call.nowMillis());
    return call.whenOn(FeatureLevel.COURIER_PAY)
        .thenCompose(on -> call.ask(query))
        .thenCompose(
            seen -> {
              requireEarned(call, body, seen.answer().earned());
              return ForcedCall.decide(
                  call, body, new DeductCourierPay(orderId, body.courierId(), deduction));
            })
        .thenCompose(done -> call.readBack(query))
        .thenApply(seen -> call.withCurrency(seen.answer().earned()));
  }

  private static void requireEarned(
      ApiCallContext call, DeductionRequest body, @Nullable DeliveryEarning earned) {
    if (earned == null) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/courierId", "This courier has earned no promised pay with this order.");
    }
    long mostPence = earned.feePence() + earned.tipPence() + earned.deductedPence();
    if (body.pence() > mostPence) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/pence",
          "At most {{amount}} can be taken off.",
          Map.of("amount", call.translator().money(mostPence)));
    }
  }
}
