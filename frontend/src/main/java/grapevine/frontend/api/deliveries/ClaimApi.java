package grapevine.frontend.api.deliveries;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.CallerRights;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.JsonBody.NoFields;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.orders.ReadRetry;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Operation;
import grapevine.ordering.Service;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.ReleaseDelivery;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * {@code POST /v1/orders/{id}/claim} and {@code /release}: a courier claims a delivery or gives it
 * back. Only one courier can have it.
 */
final class ClaimApi {
  private final CallHandler calls;

  ClaimApi(CallHandler calls) {
    this.calls = calls;
  }

  void addTo(Router router) {
    router
        .post("/v1/orders/{id}/claim", request -> answer(request, true))
        .post("/v1/orders/{id}/release", request -> answer(request, false));
  }

  private CompletableFuture<Reply> answer(ApiRequest request, boolean isClaim) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answerFirst(
        request,
        key,
        call -> {
          NoFields body = JsonBody.readOr(request, NoFields.class, new NoFields());
          String courier = CallerRights.requireCourier(call);
          String orderId = PathIds.order(request);
          return ReadRetry.ask(call, new DeliveryQuery.GetClaim(orderId), found -> false)
              .thenCompose(
                  seen -> {
                    DeliveryQuery.FoundClaim found = seen.answer();
                    if (isClaim) {
                      requireClaimable(found, courier);
                    }
                    return decide(call, key, body, found, courier, isClaim);
                  });
        });
  }

  /** The courier who has the delivery may claim it again at any time, so that retries succeed. */
  private static void requireClaimable(DeliveryQuery.FoundClaim found, String courier) {
    boolean isOver = found.service() != Service.DELIVERY || found.status().isFinal();
    if (isOver && !courier.equals(found.courier())) {
      throw Problem.of(ProblemCode.ILLEGAL_MOVE)
          .with("orderStatus", found.status().publicName())
          .refused();
    }
  }

  private static CompletableFuture<Reply> decide(
      ClusterCall call,
      IdempotencyKey key,
      NoFields body,
      DeliveryQuery.FoundClaim found,
      String courier,
      boolean isClaim) {
    Operation operation =
        isClaim
            ? new ClaimDelivery(found.orderId(), courier)
            : new ReleaseDelivery(found.orderId(), courier);
    return ForcedCall.decide(
        call,
        key,
        body,
        operation,
        () -> Reply.json(200, claimed(found, isClaim ? courier : null)));
  }

  private static Map<String, Object> claimed(DeliveryQuery.FoundClaim found, String courier) {
    Map<String, Object> claimed = new LinkedHashMap<>();
    claimed.put("id", found.orderId());
    claimed.put("status", found.status().publicName());
    claimed.put("courier", courier);
    return claimed;
  }
}
