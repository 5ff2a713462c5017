package grapevine.frontend.api.payments;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.orders.OrderApi;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.books.Balance;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.books.Transfer;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.CorrectionRules;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.Refundable;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.takings.LedgerQuery;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refunds, voids and corrections of payments. This class checks who is asking, and passes the
 * command on. {@link CorrectionRules} decides.
 */
@NullMarked
record CorrectionApi(ClusterEndpointWrapper calls) {
  void addTo(Router router) {
    router
        .bind("refundOrder", calls.write(call -> answer(call, Correction.Refunding.class)))
        .bind("correctPayments", calls.write(call -> answer(call, Correction.OfPayments.class)))
        .bind("voidSale", calls.write(call -> answer(call, Correction.Voiding.class)))
        .bind("createRefundQuote", calls.endpoint(CorrectionApi::quote))
        .bind("markRefundRepaid", calls.write(CorrectionApi::repaid));
  }

  private record RefundQuote(long pence, List<Balance.Way> ways) {}

  /** Without a method, it has the hash that an empty body had in earlier releases. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Repayment(@Nullable PaymentMethod method) {
    Repayment {
      if (method == PaymentMethod.ONLINE) {
        throw new IllegalArgumentException("method must be CASH or CARD_AT_DOOR");
      }
    }
  }

  private static CompletableFuture<Reply> answer(
      ApiCallContext call, Class<? extends Correction> type) {
    Correction request = call.body(type);
    return allowed(call, request)
        .thenCompose(order -> make(call, order, request, 0))
        .thenCompose(done -> OrderApi.changed(call));
  }

  /** Every try has its own call id, which is the same when the client repeats the request. */
  private static CompletableFuture<Void> make(
      ApiCallContext call, Order order, Correction request, int tries) {
    Hash128 callId = tries == 0 ? call.callId() : call.callIdOfStep("try " + tries);
    return prepare(call, order, request, call.callId().hex())
        .thenCompose(
            prepared ->
                prepared.update() == null
                    ? CompletableFuture.completedFuture(ForcedResult.DONE)
                    : call.force(callId, call.requestHash(call.salted(request)), prepared.update())
                        .thenApply(ApiCallContext.ForcedOutcome::result))
        .thenCompose(
            result -> {
              if (CorrectionRules.isRetried(request, result, tries)) {
                return make(call, order, request, tries + 1);
              }
              requireDone(call, order, request, result);
              return CompletableFuture.completedFuture(null);
            });
  }

  private static void requireDone(
      ApiCallContext call, Order order, Correction request, ForcedResult result) {
    boolean isRefund = request instanceof Correction.Refunding;
    if (result instanceof ForcedResult.RefundTooLarge large) {
      throw OrderApi.refused(call, order, CorrectionRules.tooLarge(large.leftPence()));
    }
    if (result instanceof ForcedResult.AccountChanged) {
      throw (isRefund ? ProblemCode.REFUND_CONFLICT : ProblemCode.ORDER_CHANGED).refused();
    }
    if (result instanceof ForcedResult.Superseded) {
      throw (isRefund ? ProblemCode.REFUND_CONFLICT : ProblemCode.DAY_CLOSED).refused();
    }
    ForcedCall.requireDone(result);
  }

  private static CompletableFuture<Reply> quote(ApiCallContext call) {
    Correction request = call.body(Correction.Refunding.class);
    return allowed(call, request)
        .thenCompose(order -> prepare(call, order, request, "quote"))
        .thenApply(
            prepared -> {
              Map<ReportedPaymentMethod, Long> ways = new EnumMap<>(ReportedPaymentMethod.class);
              prepared.transfers().forEach(it -> ways.merge(it.method(), -it.pence(), Long::sum));
              return call.withCurrency(
                  new RefundQuote(
                      -Transfer.sum(prepared.transfers()),
                      ways.entrySet().stream()
                          .map(it -> new Balance.Way(it.getKey(), it.getValue()))
                          .toList()));
            });
  }

  /** Refuses the request if the rules do. */
  private static CompletableFuture<OrderQuery.PreparedCorrection> prepare(
      ApiCallContext call, Order order, Correction request, String id) {
    OrderQuery.PrepareCorrection command =
        new OrderQuery.PrepareCorrection(OrderApi.query(call), id, request, call.nowMillis());
    int level = call.level();
    CompletableFuture<OrderQuery.PreparedCorrection> decided =
        level >= FeatureLevel.TENTH
            ? call.ask(command).thenApply(seen -> seen.answer())
            : refundable(call, order, request)
                .thenApply(
                    left ->
                        new CorrectionRules(order, command, call.zone(), level)
                            .decide(left.orElse(null)));
    return decided.thenApply(
        prepared -> {
          if (prepared.refusal() != null) {
            throw OrderApi.refused(call, order, prepared.refusal());
          }
          return prepared;
        });
  }

  private static CompletableFuture<Optional<Refundable>> refundable(
      ApiCallContext call, Order order, Correction request) {
    return request.namesLines()
        ? call.ask(new LedgerQuery.GetCreditNotes(order.id(), call.viewer()))
            .thenApply(seen -> Optional.of(seen.answer().refundable()))
        : CompletableFuture.completedFuture(Optional.empty());
  }

  /** It has no effect if somebody else was faster. The answer shows how things stand. */
  private static CompletableFuture<Reply> repaid(ApiCallContext call) {
    Repayment body = JsonBody.readOr(call.request(), Repayment.class, new Repayment(null));
    String id = call.request().capture(1);
    return allowed(call, order -> Permission.OWN, Permission.OWN)
        .thenCompose(
            order -> {
              if (order.refunds().stream()
                  .noneMatch(
                      it ->
                          it.id().equals(id)
                              && (it.state() == Refund.State.FAILED
                                  || it.state() == Refund.State.BY_HAND))) {
                throw ProblemCode.REFUND_UNKNOWN.refused();
              }
              Long at =
                  call.level() >= FeatureLevel.SEVENTH ? Long.valueOf(call.nowMillis()) : null;
              return call.force(
                  call.callId(),
                  call.requestHash(body),
                  new MarkRefundRepaid(order.id(), id, at, body.method()));
            })
        .thenCompose(ruled -> OrderApi.changed(call));
  }

  /** The order, if the caller may correct it in this way. Whoever has made a sale may void it. */
  private static CompletableFuture<Order> allowed(ApiCallContext call, Correction request) {
    Permission usual = request instanceof Correction.Refunding ? Permission.OWN : Permission.MANAGE;
    return call.whenOn(request.level())
        .thenCompose(
            ready ->
                allowed(
                    call,
                    order ->
                        request instanceof Correction.Voiding && isSeller(call, order)
                            ? Permission.COOK
                            : usual,
                    usual));
  }

  /**
   * @param usual the permission whose rule a guest is told
   */
  private static CompletableFuture<Order> allowed(
      ApiCallContext call, Function<Order, Permission> needed, Permission usual) {
    return call.ask(OrderApi.query(call))
        .thenApply(seen -> seen.answer().order())
        .thenCompose(
            order -> {
              if (call.viewer().accountId() == null) {
                throw ProblemCode.NOT_ALLOWED.refused(usual.rule());
              }
              return CallerPermissions.require(call, needed.apply(order), order.restaurantId())
                  .thenApply(allowed -> order);
            });
  }

  private static boolean isSeller(ApiCallContext call, Order order) {
    OrderPayment.Door door = order.payment() == null ? null : order.payment().door();
    return door != null && call.viewer().accountId().equals(door.soldBy());
  }
}
