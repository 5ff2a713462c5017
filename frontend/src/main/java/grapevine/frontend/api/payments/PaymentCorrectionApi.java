package grapevine.frontend.api.payments;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PaymentPart;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Corrects what an order was paid at the door or the counter, and voids sales. */
@NullMarked
record PaymentCorrectionApi(ClusterEndpointWrapper calls) {
  private static final int CORRECTIONS_MAX = 20;

  void addTo(Router router) {
    router
        .bind("correctPayments", calls.write(PaymentCorrectionApi::correct))
        .bind("voidSale", calls.write(PaymentCorrectionApi::voidSale));
  }

  record Correction(List<PaymentPart> payments) {
    Correction {
      Bounds.present("payments", payments);
      payments = PaymentPart.recorded(payments);
    }
  }

  record Voiding(String reason) {
    Voiding {
      Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    }
  }

  private static CompletableFuture<Reply> correct(ApiCallContext call) {
    Correction body = call.body(Correction.class);
    return order(call, order -> Permission.MANAGE)
        .thenCompose(
            order -> {
              // This also answers a retry.
              if (order.paidAtDoor().equals(body.payments)) {
                return CompletableFuture.completedFuture(null);
              }
              requireCorrectable(order, PaymentPart.sum(body.payments));
              return decide(call, body, order, body.payments, null);
            })
        .thenCompose(done -> OrderApi.changed(call));
  }

  private static void requireCorrectable(Order order, long pence) {
    if (!order.isSold()) {
      throw OrderApi.illegalMove(order, "Payments can be corrected only for a sale that stands.");
    }
    if (corrections(order) >= CORRECTIONS_MAX) {
      throw OrderApi.illegalMove(
          order, "The payments of this order have been corrected too often.");
    }
    if (order.collectedPence() - pence > order.refundablePence()) {
      throw OrderApi.illegalMove(order, "More than that has been refunded already.");
    }
    if (pence > Math.max(order.collectedPence(), order.mostAtDoorPence())) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/payments", "The payments add up to more than the order costs.");
    }
  }

  private static CompletableFuture<Reply> voidSale(ApiCallContext call) {
    Voiding body = call.body(Voiding.class);
    return order(call, order -> isSeller(call, order) ? Permission.COOK : Permission.MANAGE)
        .thenCompose(
            order -> {
              if (!order.wasPaidAtOnce()) {
                throw OrderApi.illegalMove(
                    order, "Only a sale at the counter can be voided. Cancel the order.");
              }
              if (!order.isSold() && order.collectedPence() == 0) {
                return CompletableFuture.completedFuture(null);
              }
              if (!order.payment().refunds().isEmpty()) {
                throw OrderApi.illegalMove(
                    order, "This sale has a refund, so the owner has to refund the rest.");
              }
              return decide(call, body, order, List.of(), body.reason);
            })
        .thenCompose(done -> OrderApi.changed(call));
  }

  private static boolean isSeller(ApiCallContext call, Order order) {
    OrderPayment.Door door = order.payment() == null ? null : order.payment().door();
    return door != null && call.viewer().accountId().equals(door.soldBy());
  }

  /**
   * @param reason null unless the sale is voided
   */
  private static CompletableFuture<Void> decide(
      ApiCallContext call,
      Object body,
      Order order,
      List<PaymentPart> payments,
      @Nullable String reason) {
    CorrectPayments correction =
        new CorrectPayments(
            order.id(),
            order.restaurantId(),
            BusinessDay.at(soldAtMillis(order), call.region().zone()).date().toString(),
            corrections(order) + 1,
            order.paidAtDoor(),
            payments,
            order.isCompleted() || reason != null,
            reason == null ? null : call.viewer().accountId(),
            reason,
            call.nowMillis());
    return call.force(call.callId(), call.requestHash(call.salted(body)), correction)
        .thenAccept(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.Superseded) {
                throw ProblemCode.DAY_CLOSED.refused();
              }
              ForcedCall.requireDone(ruled.result());
            });
  }

  /** An order that is handed over ahead of its day counts on the day of the hand-over. */
  private static long soldAtMillis(Order order) {
    return order.events().stream()
        .filter(event -> event.status().equals(OrderStatus.COMPLETED.publicName()))
        .mapToLong(event -> Rfc3339.toMillis(event.at()))
        .reduce(order.dueAtMillis(), Math::min);
  }

  private static int corrections(Order order) {
    return (int)
        order.events().stream().filter(it -> it.status().equals(CorrectPayments.EVENT)).count();
  }

  private static CompletableFuture<Order> order(
      ApiCallContext call, Function<Order, Permission> needed) {
    return call.whenOn(FeatureLevel.NINTH)
        .thenCompose(ready -> call.ask(OrderApi.query(call)))
        .thenApply(seen -> seen.answer().order())
        .thenCompose(
            order -> {
              if (call.viewer().accountId() == null) {
                throw ProblemCode.NOT_ALLOWED.refused(Permission.MANAGE.rule());
              }
              return CallerPermissions.require(call, needed.apply(order), order.restaurantId())
                  .thenApply(allowed -> order);
            });
  }
}
