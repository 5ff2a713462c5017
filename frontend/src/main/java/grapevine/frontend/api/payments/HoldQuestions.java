package grapevine.frontend.api.payments;

import grapevine.common.LruMaps;
import grapevine.frontend.api.ClusterCall;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The questions that Stripe's events about holds have caused at this front end. Two events and the
 * returning customer tell of each hold at once. One read finds all there is, and each further
 * question would take places in the forced sequence. Thread-safe.
 */
final class HoldQuestions {
  private static final int ORDERS_MAX = 2_000;

  private final Map<String, CompletableFuture<Void>> byOrder = LruMaps.map(ORDERS_MAX);

  /** Asks, unless the question is under way or decided. */
  CompletableFuture<Void> ask(ClusterCall call, String orderId) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletableFuture<Void> own =
        turn.thenCompose(
            go -> StripeEventApi.askProvider(call, orderId, "event/" + orderId + "/hold"));
    CompletableFuture<Void> question =
        byOrder.merge(orderId, own, (known, next) -> stands(known) ? known : next);
    if (question == own) {
      turn.complete(null);
    }
    return question;
  }

  boolean isAsked(String orderId) {
    return stands(byOrder.get(orderId));
  }

  private static boolean stands(CompletableFuture<Void> question) {
    return question != null && !question.isCompletedExceptionally();
  }
}
