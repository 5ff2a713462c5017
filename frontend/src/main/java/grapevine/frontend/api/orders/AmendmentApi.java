package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.AmendmentRequest;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** {@code POST /v1/orders/{id}/amend}: lets staff change an order until it is handed over. */
@NullMarked
record AmendmentApi(OpenDataQueries openData) {
  private static final int AMENDMENTS_MAX = 20;

  CompletableFuture<Reply> answer(ApiCallContext call) {
    AmendmentRequest request = call.body(AmendmentRequest.class);
    OrderQuery.PrepareAmendment query =
        new OrderQuery.PrepareAmendment(
            OrderApi.query(call),
            call.callId().hex(),
            request,
            call.nowMillis(),
            call.languageTag());
    return call.whenOn(FeatureLevel.NINTH)
        .thenCompose(ready -> openData.ask(call, query))
        .thenCompose(seen -> amend(call, request, seen.answer()))
        .thenCompose(done -> OrderApi.changed(call));
  }

  private static CompletableFuture<?> amend(
      ApiCallContext call, AmendmentRequest request, OrderQuery.PreparedAmendment prepared) {
    Order order = prepared.found().order();
    if (!prepared.found().actors().contains(ActorRole.RESTAURANT)) {
      throw OrderCommandApi.refusal(ProblemCode.NOT_ALLOWED, order);
    }
    AmendOrder amendment = prepared.amendment();
    // A retry must get its first answer, although the order may be finished by now.
    if (!order.amendmentIds().contains(amendment.id())) {
      requireStage(prepared.found(), amendment);
      requireFields(call, order, amendment);
      if (!prepared.issues().isEmpty()) {
        throw Problem.of(ProblemCode.NOT_ORDERABLE, "The order was not changed.")
            .with("issues", prepared.issues())
            .refused();
      }
    }
    Hash128 requestHash = call.requestHash(call.salted(request));
    return prepared.mustBeForced()
        ? call.force(call.callId(), requestHash, amendment)
            .thenAccept(ruled -> requireDone(ruled.result(), order))
        : call.update(call.callId(), requestHash, amendment);
  }

  private static void requireStage(OrderQuery.FoundOrder found, AmendOrder amendment) {
    Order order = found.order();
    OrderStatus status = found.exactStatus();
    if (status.isFinal()) {
      throw OrderApi.illegalMove(
          order, "This order has ended, so it cannot be changed. Enter a new order.");
    }
    if (status.compareTo(OrderStatus.ACCEPTED) < 0) {
      throw OrderCommandApi.tooEarly(order, OrderStatus.ACCEPTED);
    }
    boolean needsKitchen = !amendment.lines().isEmpty() || amendment.wantedAtMillis() != null;
    if (status == OrderStatus.OUT_FOR_DELIVERY && needsKitchen) {
      throw OrderApi.illegalMove(
          order, "The driver has left. Only the address and the payment method can still change.");
    }
    if (amendment.paymentMethod() != null && !order.payments().isEmpty()) {
      throw OrderApi.illegalMove(
          order, "This order is paid already. If more is due, record the method at the hand-over.");
    }
    if (order.amendments().size() >= AMENDMENTS_MAX
        || order.lines().size() + amendment.lines().size() > Bounds.LINES) {
      throw OrderApi.illegalMove(
          order, "This order has too many changes or dishes. Enter a new order.");
    }
  }

  private static void requireFields(ApiCallContext call, Order order, AmendOrder amendment) {
    if (amendment.deliverTo() != null) {
      OrderValidation.requireRecipient(
          call, order.service(), amendment.deliverTo(), amendment.postcode());
    }
    Long wanted = amendment.wantedAtMillis();
    if (wanted == null) {
      return;
    }
    // The books keep an order under the day for which it was placed.
    ZoneId zone = call.region().zone();
    long oldMillis =
        order.wantedAt() == null ? order.placedAtMillis() : Rfc3339.toMillis(order.wantedAt());
    if (!BusinessDay.at(wanted, zone).equals(BusinessDay.at(oldMillis, zone))) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/wantedAt", "An order cannot move to another day. Cancel it, and enter a new one.");
    }
  }

  private static void requireDone(ForcedResult result, Order order) {
    if (result instanceof ForcedResult.Superseded) {
      throw OrderApi.illegalMove(
          order, "The order has just changed, and no dish was added. Try again.");
    }
    if (result instanceof ForcedResult.SoldOut soldOut) {
      throw Problem.of(ProblemCode.SOLD_OUT, "A dish has just run out. The order was not changed.")
          .with("itemId", soldOut.itemId())
          .with("portionsLeft", soldOut.left())
          .refused();
    }
    ForcedCall.requireDone(result);
  }
}
