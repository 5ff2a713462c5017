package grapevine.frontend.api.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Hash128;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * {@code /v1/cluster/steps}: returns the latest messages and log records of all replica managers,
 * for the space-time diagram in the live view. An update in the diagram is labelled with only part
 * of its order id: enough for viewers to recognise their own orders, and useless for anything else.
 * Thread-safe.
 */
final class SpaceTimeDiagramApi {
  private static final String PATH = "/internal/steps";

  /** All readers get the same answer for so long, so that many of them cost no more than one. */
  private static final long KEPT_MILLIS = 400;

  private static final int TAG_FROM = 2;
  private static final int TAG_TO = 10;

  private final LiveViewFeed feed;
  private final LongSupplier nowMillis;
  private CachedResponse last = new CachedResponse(Long.MIN_VALUE, null);

  private record CachedResponse(long atMillis, CompletableFuture<Reply> answer) {}

  /** The recent steps of one replica manager. They are empty if it does not answer. */
  private record ReplicaSteps(String name, List<JsonNode> steps) {}

  private record Steps(String at, List<ReplicaSteps> replicaManagers) {}

  SpaceTimeDiagramApi(LiveViewFeed feed, LongSupplier nowMillis) {
    this.feed = feed;
    this.nowMillis = nowMillis;
  }

  void addTo(Router router, ClusterVisibility visibility) {
    router.bindOpen("listProtocolSteps", visibility.guard(this::answer));
  }

  private synchronized CompletableFuture<Reply> answer(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    long now = nowMillis.getAsLong();
    if (last.answer == null || Math.abs(now - last.atMillis) >= KEPT_MILLIS) {
      last = new CachedResponse(now, ask());
    }
    return last.answer.copy();
  }

  private CompletableFuture<Reply> ask() {
    return feed.askAll(PATH, SpaceTimeDiagramApi::stepsOf)
        .thenApply(
            found -> Reply.json(200, new Steps(Rfc3339.ofMillis(nowMillis.getAsLong()), found)));
  }

  private static ReplicaSteps stepsOf(String name, JsonNode page) {
    List<JsonNode> steps = new ArrayList<>();
    if (page.path("steps") instanceof ArrayNode found) {
      for (JsonNode step : found) {
        tag(step);
        step.path("records").forEach(SpaceTimeDiagramApi::tag);
        steps.add(step);
      }
    }
    return new ReplicaSteps(name, steps);
  }

  /** Replaces a call id, from which the order id can be made, by a part of the order id. */
  private static void tag(JsonNode named) {
    if (named instanceof ObjectNode object && object.has("update")) {
      String orderId = DerivedIds.orderId(Hash128.ofHex(object.get("update").asText()));
      object.put("update", orderId.substring(TAG_FROM, TAG_TO));
    }
  }
}
