package grapevine.frontend.api;

import grapevine.common.Json;
import grapevine.frontend.http.Reply;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The last step of a request that needs a forced update. */
public final class ForcedCall {
  private ForcedCall() {}

  /**
   * @param body the parsed body; a retry must have an equal one
   * @param done the reply if the update succeeded
   */
  public static CompletableFuture<Reply> decide(
      ClusterCall call,
      IdempotencyKey key,
      Object body,
      Operation operation,
      Supplier<Reply> done) {
    return call.force(
            call.callId(key),
            CanonicalHash.requestHash(call.request().path(), Json.bytes(body)),
            operation)
        .thenApply(
            ruled -> {
              ForcedRefusals.requireDone(ruled.result());
              return done.get();
            });
  }
}
