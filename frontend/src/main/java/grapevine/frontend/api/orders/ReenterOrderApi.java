package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * {@code POST /v1/orders/{id}/reenter}: enters an expired order again as a telephone order, at the
 * prices that its customer has agreed to. The new id follows from the old one, so two tablets enter
 * it once.
 */
@NullMarked
record ReenterOrderApi(PlaceOrderApi placing) {
  CompletableFuture<Reply> answer(ApiCallContext call) {
    String orderId = PathIds.order(call.request());
    JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    return call.ask(OrderApi.query(call))
        .thenCompose(
            seen -> {
              List<ActorRole> actors = OrderCommandApi.actors(call, seen.answer());
              if (!actors.contains(ActorRole.RESTAURANT) && !actors.contains(ActorRole.OPERATOR)) {
                throw OrderCommandApi.refusal(ProblemCode.NOT_ALLOWED, seen.answer().order());
              }
              return call.whenOn(FeatureLevel.NINTH);
            })
        .thenCompose(
            allowed -> call.ask(new OrderQuery.GetOrder(orderId, asOperator(call.viewer()))))
        .thenCompose(seen -> reenter(call, seen.answer()));
  }

  /**
   * The order is read a second time, once the caller is known to be allowed. A kitchen does not see
   * every note for the door, but the new order's courier needs it.
   */
  private static Viewer asOperator(Viewer staff) {
    return new Viewer(staff.customerId(), staff.accountId(), Role.OPERATOR);
  }

  private CompletableFuture<Reply> reenter(ApiCallContext call, OrderQuery.FoundOrder found) {
    Order order = found.order();
    boolean isAsPlaced =
        !order.wasShortened() && order.amendments().isEmpty() && order.erased() == null;
    if (found.exactStatus() != OrderStatus.EXPIRED || order.isHidden() || !isAsPlaced) {
      throw OrderCommandApi.refusal(ProblemCode.ILLEGAL_MOVE, order);
    }
    Hash128 callId = Hash128.ofText("grapevine/call/reenter/1", order.id());
    OrderToPlace placement =
        OrderToPlace.ofStaff(
            call, requestOf(order), null, placing.callers(), callId, callId, call.nowMillis());
    return placing
        .prepare(call, placement)
        .thenCompose(
            seen -> {
              OrderQuery.PreparedOrder prepared = seen.answer();
              if (prepared.existing() != null) {
                return placing.carryOut(call, placement, seen);
              }
              Quote agreed =
                  Quote.of(
                      order,
                      prepared
                          .quote()
                          .arrivalOr(placement.basket().wantedAtMillis(), placement.atMillis()));
              return PlaceOrderApi.update(call, placement, prepared.at(agreed));
            });
  }

  /** An online payment has gone back, so the customer pays in person. */
  private static OrderRequest requestOf(Order order) {
    PaymentMethod method = order.payment() == null ? null : order.payment().method();
    return new OrderRequest(
        order.restaurantId(),
        order.service(),
        order.postcode() == null ? null : order.postcode().text(),
        order.lines().stream()
            .map(it -> new BasketLine(it.itemId(), it.quantity(), List.of()))
            .toList(),
        null,
        order.tipPence(),
        order.deliverTo(),
        order.note(),
        null,
        order.wantedAt(),
        order.doorNote(),
        method == PaymentMethod.ONLINE ? null : method);
  }
}
