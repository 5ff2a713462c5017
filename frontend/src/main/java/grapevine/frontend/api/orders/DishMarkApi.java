package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.api.Tap;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.CommandAuthorization;
import grapevine.ordering.orders.Cooking;
import grapevine.ordering.orders.MarkDishes;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTransition.Verdict;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** {@code POST /v1/orders/{id}/mark}: lets a station say how far its dishes are (invariant 41). */
@NullMarked
final class DishMarkApi {
  private DishMarkApi() {}

  record Request(SortedMap<String, Integer> steps) {
    Request {
      steps = MarkDishes.checked(steps);
    }
  }

  static CompletableFuture<Reply> mark(ApiCallContext call) {
    Request body = call.body(Request.class);
    return ReadRetry.ask(
            call, OrderApi.query(call), found -> found.exactStatus() == OrderStatus.PLACED)
        .thenCompose(
            seen ->
                isInKitchen(seen.answer())
                    ? markIfNew(call, body, seen)
                    : CompletableFuture.completedFuture(OrderApi.unchanged(seen)));
  }

  /** Whether the command READY has to name the dishes that it is for. */
  static boolean needsMarks(ApiCallContext call, Order order, CommandAuthorization ready) {
    boolean isReopened =
        ready.verdict() == Verdict.ALREADY_DONE && Cooking.of(order).reopened() != null;
    return (ready.verdict() == Verdict.LEGAL || isReopened)
        && !Cooking.isPlain(order)
        && call.level() >= FeatureLevel.STATIONS;
  }

  static CompletableFuture<Reply> declareReady(ApiCallContext call, CommandBody body, Order order) {
    return tapMillis(call, order)
        .thenCompose(at -> write(call, "ready", body.body(), body.declaringReady(order, at)));
  }

  /** False if the food has left, so that a late tap has nothing to add. Throws other refusals. */
  private static boolean isInKitchen(OrderQuery.FoundOrder found) {
    OrderStatus status = found.exactStatus();
    if (!found.actors().contains(ActorRole.RESTAURANT)) {
      throw OrderCommandApi.refusal(ProblemCode.NOT_ALLOWED, found.order());
    }
    if (status.compareTo(OrderStatus.ACCEPTED) < 0) {
      throw OrderCommandApi.tooEarly(found.order(), OrderStatus.ACCEPTED);
    }
    if (status.isLost()) {
      throw OrderCommandApi.refusal(ProblemCode.ILLEGAL_MOVE, found.order());
    }
    return status.compareTo(OrderStatus.READY) <= 0;
  }

  private static CompletableFuture<Reply> markIfNew(
      ApiCallContext call, Request body, QueryResult<OrderQuery.FoundOrder> seen) {
    Order order = seen.answer().order();
    return tapMillis(call, order)
        .thenCompose(
            at ->
                Cooking.mark(order, body.steps, at)
                    .map(mark -> write(call, "mark", body, mark))
                    .orElseGet(() -> CompletableFuture.completedFuture(OrderApi.unchanged(seen))));
  }

  private static CompletableFuture<Long> tapMillis(ApiCallContext call, Order order) {
    return Tap.of(call, order.restaurantId())
        .thenApply(tap -> OrderCommandApi.stepMillis(call, tap, order));
  }

  private static CompletableFuture<Reply> write(
      ApiCallContext call, String word, Object body, MarkDishes mark) {
    return OrderCommandApi.send(call, word, body, mark, null)
        .thenCompose(durability -> OrderApi.changed(call));
  }
}
