package grapevine.frontend.api.payments;

import grapevine.common.LruMaps;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.api.orders.AvailablePaymentMethods;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.api.orders.OrderScreening;
import grapevine.frontend.api.orders.TestOrderRefusal;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PayAtDoor;
import grapevine.ordering.payments.PaymentMethod;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The endpoints for an order that is awaiting online payment: the customer can have the payment
 * checked, or switch to paying at the door.
 */
final class AwaitingPaymentApi {
  private static final int CHECKS_MAX = 3;
  private static final long SPAN_MILLIS = 15_000;
  private static final int SPANS_MAX = 10_000;

  private final ClusterEndpointWrapper calls;
  private final CardHoldCheckDeduplicator holds;
  private final OrderScreening screening;

  /** How often each order was checked, by order and span of time. */
  private final Map<String, Integer> checks = LruMaps.map(SPANS_MAX);

  AwaitingPaymentApi(
      ClusterEndpointWrapper calls, CardHoldCheckDeduplicator holds, OrderScreening screening) {
    this.calls = calls;
    this.holds = holds;
    this.screening = screening;
  }

  void addTo(Router router) {
    router
        .bind("payAtDoor", calls.write(this::payAtDoor))
        .bind("checkPayment", calls.endpoint(this::check));
  }

  record PayAtDoorRequest(PaymentMethod method) {
    PayAtDoorRequest {
      if (method == null || method == PaymentMethod.ONLINE) {
        throw new IllegalArgumentException("method must be CASH or CARD_AT_DOOR");
      }
    }
  }

  private CompletableFuture<Reply> payAtDoor(ApiCallContext call) {
    PayAtDoorRequest body = call.body(PayAtDoorRequest.class);
    return own(call).thenCompose(seen -> payAtDoor(call, body, seen));
  }

  private CompletableFuture<Reply> payAtDoor(
      ApiCallContext call, PayAtDoorRequest body, QueryResult<OrderQuery.FoundOrder> seen) {
    Order order = seen.answer().order();
    TestOrderRefusal.requireReal(order);
    if (order.payment() != null && order.payment().method() == body.method()) {
      return CompletableFuture.completedFuture(OrderApi.unchanged(seen));
    }
    if (seen.answer().exactStatus() != OrderStatus.AWAITING_PAYMENT) {
      throw Problem.of(ProblemCode.ILLEGAL_MOVE, whyTooLate(seen.answer()))
          .with("orderStatus", order.status())
          .refused();
    }
    return PaymentMethodsApi.terms(call, order.restaurantId())
        .thenCompose(
            terms -> {
              AvailablePaymentMethods.atDoor(terms, null).require(body.method(), call.translator());
              PayAtDoor choice = new PayAtDoor(order.id(), body.method(), call.nowMillis());
              return screening.beforeSwitchingToDoor(call, order, () -> call.update(body, choice));
            })
        .thenCompose(acknowledged -> OrderApi.changed(call));
  }

  private static String whyTooLate(OrderQuery.FoundOrder found) {
    if (found.exactStatus().isLost()) {
      return "This order has ended. Please order again.";
    }
    return found.order().isPaidOnline()
        ? "This order has already been paid online."
        : "This order is already set to be paid at the door.";
  }

  /** The call id names the span and the try, so the bound holds for all front ends together. */
  private CompletableFuture<Reply> check(ApiCallContext call) {
    var unused = JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    return own(call)
        .thenCompose(
            seen -> {
              Order order = seen.answer().order();
              String span = order.id() + "/" + call.nowMillis() / SPAN_MILLIS;
              int count =
                  seen.answer().exactStatus() == OrderStatus.AWAITING_PAYMENT
                      ? checks.merge(span, 1, Integer::sum)
                      : 0;
              boolean isAsked = count == 1 && holds.isAsked(order.id());
              return count == 0 || count > CHECKS_MAX || isAsked
                  ? CompletableFuture.completedFuture(OrderApi.unchanged(seen))
                  : StripeEventApi.askProvider(call, order.id(), "check/" + span + "/" + count)
                      .thenApply(asked -> OrderApi.unchanged(seen));
            });
  }

  private static CompletableFuture<QueryResult<OrderQuery.FoundOrder>> own(ApiCallContext call) {
    return ReadRetry.ask(call, OrderApi.query(call), found -> false)
        .thenApply(
            seen -> {
              if (!seen.answer().actors().contains(ActorRole.CUSTOMER)) {
                throw ProblemCode.NOT_ALLOWED.refused("Only the order's customer can do this.");
              }
              return seen;
            });
  }
}
