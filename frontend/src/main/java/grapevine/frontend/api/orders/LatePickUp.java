package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.RecordLatePickUp;
import grapevine.ordering.orders.OrderStatus;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a public courier earn their pay with a pick-up that arrives after the kitchen has reassigned
 * or cancelled the order. A courier without a connection cannot know of that. The order stays as it
 * is, so the command is still refused.
 */
@NullMarked
record LatePickUp(ApiCallContext call, String orderId) {

  /**
   * Always fails: with the pick-up's own failure, or with a refusal that says what was recorded.
   */
  CompletableFuture<Reply> recordAndRefuse(Throwable failure) {
    ProblemCode code = ExceptionMapper.toProblem(failure).code();
    boolean isLost = code == ProblemCode.ORDER_UNKNOWN || code == ProblemCode.ILLEGAL_MOVE;
    if (!isLost || !call.viewer().deliversForAll() || call.level() < FeatureLevel.COURIER_PAY) {
      return CompletableFuture.failedFuture(failure);
    }
    return call.askIfKnown(new DeliveryQuery.GetCourierPay(orderId, call.viewer().accountId()))
        .thenCompose(
            seen ->
                seen.isPresent() && isInTime(seen.get().answer())
                    ? record(seen.get().answer().status(), failure)
                    : CompletableFuture.failedFuture(failure));
  }

  private boolean isInTime(DeliveryQuery.FoundCourierPay found) {
    Long untilMillis = found.latePickUpUntilMillis();
    return untilMillis != null && call.nowMillis() <= untilMillis;
  }

  private CompletableFuture<Reply> record(OrderStatus status, Throwable failure) {
    RecordLatePickUp pickUp =
        new RecordLatePickUp(orderId, call.viewer().accountId(), call.nowMillis());
    return call.force(call.callIdOfStep("late pick-up"), call.requestHash(new NoFields()), pickUp)
        .thenCompose(
            ruled ->
                CompletableFuture.failedFuture(
                    ruled.result() instanceof ForcedResult.Done ? recorded(status) : failure));
  }

  private static RuntimeException recorded(OrderStatus status) {
    return Problem.of(
            ProblemCode.ILLEGAL_MOVE,
            "The restaurant has reassigned or ended this delivery. Your pick-up still counts for your pay. If you have the food, ring the restaurant.")
        .with("orderStatus", status.publicName())
        .with("pickUpRecorded", true)
        .refused();
  }
}
