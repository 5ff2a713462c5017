package grapevine.frontend.api.payments;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Money;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.PaymentRules;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.RefundableLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Lets owners and operators refund payments. A forced update decides whether enough of the payment
 * is left to refund.
 */
record RefundApi(ClusterEndpointWrapper calls) {
  void addTo(Router router) {
    router
        .bind("refundOrder", calls.write(RefundApi::refund))
        .bind("markRefundRepaid", calls.write(RefundApi::repaid));
  }

  /**
   * @param pence null for all that is left, or for the price of the lines
   * @param lines null, and then not part of the request's hash, for a refund by amount
   * @param deliveryFee true to refund what is left of it; else null, like the lines
   */
  record RefundRequest(
      Long pence,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<RefundedLine> lines,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean deliveryFee) {
    RefundRequest {
      deliveryFee = Boolean.TRUE.equals(deliveryFee) ? true : null;
      if (lines != null) {
        lines = Bounds.list("lines", lines, Bounds.LINES);
        lines.forEach(asked -> Bounds.number("line", asked.line(), 0, Bounds.LINES - 1L));
      }
      if (pence != null) {
        Bounds.number("pence", pence, 1, Bounds.SCALED_PENCE);
      }
      Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    }

    /** What the refund is for; null for a refund by amount. */
    List<RefundedLine> parts() {
      return deliveryFee == null
          ? lines
          : Stream.concat(
                  Stream.ofNullable(lines).flatMap(List::stream),
                  Stream.of(RefundedLine.DELIVERY_FEE))
              .toList();
    }
  }

  private static CompletableFuture<Reply> refund(ApiCallContext call) {
    RefundRequest wish = call.body(RefundRequest.class);
    if (wish.parts() != null && (wish.parts().isEmpty() || wish.pence() != null)) {
      throw invalidLines("Give either pence, or at least one line or the delivery fee.");
    }
    return order(call)
        .thenCompose(
            order ->
                wish.parts() == null
                    ? CompletableFuture.completedFuture(
                        toOperation(call, wish, order, wish.pence(), null))
                    : byLine(call, wish, order))
        .thenCompose(
            refund -> call.force(call.callId(), call.requestHash(call.salted(wish)), refund))
        .thenCompose(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.RefundTooLarge large) {
                throw tooLarge(call, large.leftPence());
              }
              if (ruled.result() instanceof ForcedResult.Superseded) {
                throw ProblemCode.REFUND_CONFLICT.refused();
              }
              ForcedCall.requireDone(ruled.result());
              return OrderApi.changed(call);
            });
  }

  private static CompletableFuture<RefundOrder> byLine(
      ApiCallContext call, RefundRequest wish, Order order) {
    return call.whenOn(wish.deliveryFee() == null ? FeatureLevel.SEVENTH : FeatureLevel.EIGHTH)
        .thenCompose(ready -> call.ask(new LedgerQuery.GetCreditNotes(order.id(), call.viewer())))
        .thenApply(
            seen -> {
              LedgerQuery.Refundable left = seen.answer().refundable();
              String id = call.callId().hex();
              // The first attempt of a retried request has used up the lines.
              boolean isRetry =
                  find(order, id).isPresent()
                      || seen.answer().items().stream().anyMatch(it -> id.equals(it.refundId()));
              Long pence =
                  isRetry || order.refundablePence() == 0
                      ? null
                      : inCoins(order, price(call, wish.parts(), left));
              RefundOrder.ByLine lines = new RefundOrder.ByLine(wish.parts(), left.journalItems());
              return toOperation(call, wish, order, pence, lines);
            });
  }

  /** What goes back in cash is rounded like what came in. */
  private static Long inCoins(Order order, long pence) {
    Integer step = order.payment() == null ? null : order.payment().cashStepPence();
    long rounded = step == null ? 0 : Money.share(pence, 1, step) * step;
    return rounded == 0 || order.payment().onlinePence() > 0
        ? pence
        : Math.min(rounded, order.refundablePence());
  }

  private static long price(
      ApiCallContext call, List<RefundedLine> lines, LedgerQuery.Refundable left) {
    if (left.overpaidPence() > 0) {
      throw refusal(
          left.pence(),
          "The customer is owed {{amount}} for a correction. That amount has to be refunded before any dish.",
          Map.of("amount", call.translator().money(left.overpaidPence())));
    }
    if (lines.stream().map(RefundedLine::line).distinct().count() < lines.size()) {
      throw invalidLines("Each line may appear only once.");
    }
    long pence = 0;
    for (RefundedLine asked : lines) {
      if (asked.equals(RefundedLine.DELIVERY_FEE)) {
        if (left.deliveryPence() == null) {
          throw refusal(left.pence(), "Nothing of the delivery fee is left to refund.", Map.of());
        }
        pence += left.deliveryPence();
        continue;
      }
      RefundableLine line =
          left.lines().stream()
              .filter(each -> each.line() == asked.line())
              .findFirst()
              .orElse(new RefundableLine(asked.line(), 0, 0));
      if (asked.quantity() > line.quantity()) {
        throw refusal(
            left.pence(),
            "Line {{line}} has {{left}} left to refund. The first line is line 0.",
            Map.of("line", asked.line(), "left", line.quantity()));
      }
      pence += line.priceOf(asked.quantity());
    }
    if (pence == 0) {
      throw invalidLines("The customer has paid nothing for these dishes.");
    }
    return pence;
  }

  private static RequestRefused invalidLines(String detail) {
    return ProblemCode.FIELD_INVALID.refusedAt("/lines", detail);
  }

  /**
   * @param pence null for all that is left
   */
  private static RefundOrder toOperation(
      ApiCallContext call, RefundRequest wish, Order order, Long pence, RefundOrder.ByLine lines) {
    String id = call.callId().hex();
    // A retry must get its first answer, although nothing may be left by now.
    long left = find(order, id).map(OrderPayment.Refunded::pence).orElseGet(order::nextRefundPence);
    if (left == 0) {
      throw order.payment() != null && !order.payment().refunds().isEmpty()
          ? tooLarge(call, 0)
          : nothingTaken(order);
    }
    return new RefundOrder(
        order.id(),
        order.restaurantId(),
        id,
        Objects.requireNonNullElse(pence, left),
        order.collectedPence(),
        call.viewer().is(Role.OPERATOR) ? ActorRole.OPERATOR : ActorRole.RESTAURANT,
        wish.reason(),
        call.nowMillis(),
        lines);
  }

  private static RequestRefused tooLarge(ApiCallContext call, long leftPence) {
    return leftPence == 0
        ? refusal(
            0,
            "Nothing more can be refunded: the order is fully refunded, or it already has {{max}} refunds.",
            Map.of("max", PaymentRules.REFUNDS_MAX))
        : refusal(
            leftPence,
            "At most {{amount}} can be refunded. Nothing was refunded.",
            Map.of("amount", call.translator().money(leftPence)));
  }

  private static RequestRefused nothingTaken(Order order) {
    return refusal(
        0,
        order.isPaidOnline()
            ? "The money is only held on the card, and is charged when the food is ready. Remove dishes or cancel the order, or refund it after the charge."
            : "The customer has paid nothing for this order that could be refunded.",
        Map.of());
  }

  private static RequestRefused refusal(long leftPence, String detail, Map<String, ?> values) {
    return Problem.of(ProblemCode.REFUND_TOO_LARGE, detail, values)
        .with("leftPence", leftPence)
        .refused();
  }

  private static CompletableFuture<Reply> repaid(ApiCallContext call) {
    NoFields body = JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    String id = call.request().capture(1);
    return order(call)
        .thenCompose(
            order -> {
              Refund.State state = find(order, id).map(OrderPayment.Refunded::state).orElse(null);
              if (state != Refund.State.FAILED && state != Refund.State.BY_HAND) {
                throw ProblemCode.REFUND_UNKNOWN.refused();
              }
              // It has no effect if somebody else was faster. The answer shows how things stand.
              Long at =
                  call.level() >= FeatureLevel.SEVENTH ? Long.valueOf(call.nowMillis()) : null;
              return call.force(
                  call.callId(), call.requestHash(body), new MarkRefundRepaid(order.id(), id, at));
            })
        .thenCompose(ruled -> OrderApi.changed(call));
  }

  private static Optional<OrderPayment.Refunded> find(Order order, String refundId) {
    return Stream.ofNullable(order.payment())
        .flatMap(payment -> payment.refunds().stream())
        .filter(refund -> refund.id().equals(refundId))
        .findFirst();
  }

  /** The order, if the caller owns its restaurant or is an operator. */
  private static CompletableFuture<Order> order(ApiCallContext call) {
    return call.ask(OrderApi.query(call))
        .thenCompose(
            seen -> {
              Order order = seen.answer().order();
              if (call.viewer().accountId() == null) {
                throw ProblemCode.NOT_ALLOWED.refused(Permission.OWN.rule());
              }
              return CallerPermissions.require(call, Permission.OWN, order.restaurantId())
                  .thenApply(allowed -> order);
            });
  }
}
