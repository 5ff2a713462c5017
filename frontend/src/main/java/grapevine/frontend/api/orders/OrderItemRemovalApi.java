package grapevine.frontend.api.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.PinCheck;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.api.Tap;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderContents;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.Shown;
import grapevine.ordering.orders.VoidTap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * {@code POST /v1/orders/{id}/shorten}: lets the kitchen remove sold-out dishes from an accepted
 * order. An operator can also remove dishes from a completed order, to correct it. {@code
 * fail-id-check} removes what is for adults only when the order is handed over.
 */
record OrderItemRemovalApi(ClusterEndpointWrapper calls, PinCheck pins) {
  private static final Set<OrderStatus> FROM =
      EnumSet.of(OrderStatus.ACCEPTED, OrderStatus.PREPARING, OrderStatus.READY);
  private static final Set<OrderStatus> AT_HAND_OVER =
      EnumSet.of(OrderStatus.READY, OrderStatus.OUT_FOR_DELIVERY);

  /**
   * @param lines how many are left of each line that becomes shorter
   * @param shown only its amendments count. It is not written if it is null, because stored request
   *     hashes depend on that
   */
  record Body(
      List<RemoveOrderItems.RemainingQuantity> lines,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_NULL) Shown shown) {
    Body {
      if (lines == null || lines.isEmpty()) {
        throw new IllegalArgumentException(
            "lines is required: the remaining quantity of each changed order line");
      }
      Bounds.optional("reason", reason, Bounds.NOTE_CHARS);
    }

    Map<Integer, Integer> left() {
      return lines.stream()
          .collect(
              Collectors.toMap(
                  RemoveOrderItems.RemainingQuantity::line,
                  RemoveOrderItems.RemainingQuantity::quantity,
                  Math::min));
    }
  }

  void addTo(Router router) {
    router
        .bind("removeOrderItems", calls.write(this::answer))
        .bind("failIdCheck", calls.write(this::failIdCheck));
  }

  private CompletableFuture<Reply> answer(ApiCallContext call) {
    Body body = call.body(Body.class);
    OrderQuery.GetOrder order = OrderApi.query(call);
    return ReadRetry.ask(call, order, found -> found.exactStatus() == OrderStatus.PLACED)
        .thenCompose(seen -> shorten(call, body, seen));
  }

  private CompletableFuture<Reply> shorten(
      ApiCallContext call, Body body, QueryResult<OrderQuery.FoundOrder> seen) {
    OrderQuery.FoundOrder found = seen.answer();
    Order order = found.order();
    boolean isCorrection = OrderCommandApi.isCorrection(call, found);
    if (!isCorrection && !found.actors().contains(ActorRole.RESTAURANT)) {
      throw OrderCommandApi.refusal(ProblemCode.NOT_ALLOWED, order);
    }
    requireLines(body, order);
    requireSameDishes(call, body, found);
    OrderContents after = OrderContents.of(order).withLeft(body.left());
    if (after.lines().equals(order.lines())) {
      return unchanged(seen);
    }
    if (isCorrection) {
      new CommandBody(body, body.reason(), null).requireReason();
    } else if (!FROM.contains(found.exactStatus())) {
      throw found.exactStatus() == OrderStatus.PLACED
          ? OrderCommandApi.tooEarly(order, OrderStatus.ACCEPTED)
          : OrderCommandApi.refusal(ProblemCode.ILLEGAL_MOVE, order);
    }
    if (after.subtotalPence() == 0) {
      throw invalid("This would remove every dish from the order. Cancel the order instead.");
    }
    RemoveOrderItems facts =
        new RemoveOrderItems(
                order.id(),
                body.lines(),
                body.reason(),
                call.nowMillis(),
                isCorrection ? true : null,
                null,
                order.amendmentIds())
            .madeAt(call.level());
    return isCorrection
        ? OrderCommandApi.send(call, "shorten", body, facts, order)
            .thenCompose(durability -> OrderApi.changed(call))
        : remove(call, "shorten", body, facts, order, after);
  }

  private CompletableFuture<Reply> failIdCheck(ApiCallContext call) {
    NoFields body = JsonBody.readOr(call.request(), NoFields.class, new NoFields());
    return ReadRetry.ask(call, OrderApi.query(call), OrderItemRemovalApi::isBeforeHandOver)
        .thenCompose(seen -> removeAdultsOnly(call, body, seen));
  }

  private static boolean isBeforeHandOver(OrderQuery.FoundOrder found) {
    return !found.exactStatus().isFinal() && !AT_HAND_OVER.contains(found.exactStatus());
  }

  private CompletableFuture<Reply> removeAdultsOnly(
      ApiCallContext call, NoFields body, QueryResult<OrderQuery.FoundOrder> seen) {
    OrderQuery.FoundOrder found = seen.answer();
    Order order = found.order();
    ActorRole by =
        found.actors().contains(ActorRole.RESTAURANT) ? ActorRole.RESTAURANT : ActorRole.COURIER;
    if (!found.actors().contains(by)) {
      throw OrderCommandApi.refusal(ProblemCode.NOT_ALLOWED, order);
    }
    if (!order.hasAdultsOnly()) {
      return unchanged(seen);
    }
    if (!AT_HAND_OVER.contains(found.exactStatus())) {
      throw isBeforeHandOver(found)
          ? OrderCommandApi.tooEarly(order, OrderStatus.READY)
          : OrderCommandApi.refusal(ProblemCode.ILLEGAL_MOVE, order);
    }
    OrderContents after = OrderContents.of(order).withoutAdultsOnly();
    if (after.subtotalPence() == 0) {
      throw Problem.of(
              ProblemCode.ILLEGAL_MOVE,
              "Everything in this order is for adults only. Cancel the order, or report that it could not be delivered.")
          .with("orderStatus", order.status())
          .refused();
    }
    RemoveOrderItems facts =
        RemoveOrderItems.failedIdCheck(order.id(), by, call.nowMillis()).madeAt(call.level());
    return remove(call, "fail-id-check", body, facts, order, after);
  }

  /** A repeated request must hear again that the dishes are still in the sale. */
  private static CompletableFuture<Reply> unchanged(QueryResult<OrderQuery.FoundOrder> seen) {
    return CompletableFuture.completedFuture(
        OrderApi.unchanged(seen, seen.answer().order().removedDishesCount()));
  }

  /** The kitchen loses the dishes at once, also if their money has to wait for a manager (T9). */
  private CompletableFuture<Reply> remove(
      ApiCallContext call,
      String word,
      Object body,
      RemoveOrderItems removal,
      Order order,
      OrderContents after) {
    return waitingTap(call, order, order.totalPence() - after.totalPence())
        .thenCompose(
            waiting -> {
              RemoveOrderItems facts =
                  waiting.map(tap -> removal.with(tap, removal.atMillis())).orElse(removal);
              return OrderCommandApi.send(call, word, body, facts, null)
                  .thenCompose(durability -> OrderApi.changed(call, waiting.isPresent()));
            });
  }

  private CompletableFuture<Optional<VoidTap>> waitingTap(
      ApiCallContext call, Order order, long pence) {
    if (!order.isPaidSale()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return Tap.of(call, order.restaurantId())
        .thenCompose(tap -> pins.requireIfGiven(call, tap, order).thenApply(checked -> tap))
        .thenCompose(tap -> new SaleVoid(call, tap, order, null).leaveRemovalToManager(pence));
  }

  private static void requireLines(Body body, Order order) {
    for (RemoveOrderItems.RemainingQuantity left : body.lines()) {
      if (left.line() >= order.lines().size()) {
        throw invalid("The order has no line " + left.line() + ". The first one is line 0.");
      }
    }
  }

  private static void requireSameDishes(
      ApiCallContext call, Body body, OrderQuery.FoundOrder found) {
    Order order = found.order();
    // Until the upgrade is finished, the answer does not say which amendments were concurrent.
    boolean mayAnyAddedLineHaveMoved =
        call.level() < FeatureLevel.AMBIGUOUS_LINES
            && body.shown != null
            && body.shown.amendments() != null;
    Integer first =
        mayAnyAddedLineHaveMoved
            ? Integer.valueOf(order.placedLineCount())
            : found.firstAmbiguousLine();
    if (body.lines.stream()
        .anyMatch(it -> Shown.mayMeanAnotherDish(body.shown, it.line(), order, first))) {
      throw OrderApi.refused(call, order, Shown.LINES_MOVED);
    }
  }

  private static RequestRefused invalid(String detail) {
    return ProblemCode.FIELD_INVALID.refusedAt("/lines", detail);
  }
}
