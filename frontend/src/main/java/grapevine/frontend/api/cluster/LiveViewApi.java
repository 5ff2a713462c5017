package grapevine.frontend.api.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Hash128;
import grapevine.frontend.api.CausalTokens;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.RecordName;
import grapevine.frontend.api.TimestampsByMemberName;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.protocol.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * The endpoints of the live view, the page that shows the cluster in real time: the cluster's state
 * at {@code /v1/cluster/events}, the content of the caller's causal token at {@code
 * /v1/cluster/token}, and the replica managers that have an order at {@code
 * /v1/cluster/orders/{id}}. The live view's endpoints reveal nothing about what was ordered.
 */
final class LiveViewApi {
  private static final int FOLLOWED_MAX = 16;

  private final LiveViewFeed feed;
  private final CausalTokens tokens;
  private final LongSupplier nowMillis;
  private final Semaphore followed = new Semaphore(FOLLOWED_MAX);

  LiveViewApi(LiveViewFeed feed, CausalTokens tokens, LongSupplier nowMillis) {
    this.feed = feed;
    this.tokens = tokens;
    this.nowMillis = nowMillis;
  }

  /** One replica manager's answer. If it does not answer, only the name is set. */
  private record ReplicaOrderState(
      String name,
      boolean answered,
      List<RecordName> records,
      Boolean received,
      Boolean applied,
      Boolean knownByAll,
      String receivedAt,
      String appliedAt) {}

  private record OrderProgress(
      String orderId,
      String at,
      boolean knownEverywhere,
      List<ReplicaOrderState> replicaManagers) {}

  private record TokenDocument(Map<String, Long> timestamp, List<List<RecordName>> pending) {}

  void addTo(Router router, ClusterVisibility visibility) {
    router
        .bindOpenStream("streamCluster", visibility.guard(this::watch))
        .bindOpen("decodeCausalToken", visibility.guard(this::token))
        .bindOpen("getOrderReplication", visibility.guard(this::follow));
  }

  private CompletableFuture<Reply> watch(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    feed.requireRoom();
    return CompletableFuture.completedFuture(Reply.stream(feed::add));
  }

  private CompletableFuture<Reply> token(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    Token token = tokens.of(request).orElse(Token.EMPTY);
    List<List<RecordName>> pending =
        token.pending().stream()
            .map(write -> write.dots().stream().map(RecordName::of).toList())
            .toList();
    return CompletableFuture.completedFuture(
        Reply.json(200, new TokenDocument(TimestampsByMemberName.of(token.vector()), pending)));
  }

  private CompletableFuture<Reply> follow(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    String orderId = PathIds.order(request);
    Hash128 hash = DerivedIds.parseOrderId(orderId).orElseThrow();
    String path = String.format("/internal/calls/%016x%016x", hash.high(), hash.low());
    if (!followed.tryAcquire()) {
      throw ProblemCode.OVERLOADED.refused();
    }
    return feed.askAll(path, LiveViewApi::place)
        .whenComplete((places, failure) -> followed.release())
        .thenApply(places -> Reply.json(200, document(orderId, places)));
  }

  private static ReplicaOrderState place(String name, JsonNode page) {
    if (page.isMissingNode()) {
      return new ReplicaOrderState(name, false, List.of(), null, null, null, null, null);
    }
    List<RecordName> records = new ArrayList<>();
    for (JsonNode each : page.path("records")) {
      records.add(new RecordName(each.path("origin").asText(), each.path("number").asLong()));
    }
    return new ReplicaOrderState(
        name,
        true,
        records,
        page.path("received").asBoolean(),
        page.path("applied").asBoolean(),
        page.path("knownByAll").asBoolean(),
        instant(page.path("receivedAtMillis")),
        instant(page.path("appliedAtMillis")));
  }

  private static String instant(JsonNode millis) {
    return millis.isNumber() ? Rfc3339.ofMillis(millis.asLong()) : null;
  }

  private OrderProgress document(String orderId, List<ReplicaOrderState> places) {
    if (places.stream().noneMatch(ReplicaOrderState::answered)) {
      throw ProblemCode.NO_REPLICA_AVAILABLE.refused();
    }
    boolean isKnown = places.stream().anyMatch(place -> Boolean.TRUE.equals(place.received));
    if (!isKnown) {
      throw ProblemCode.ORDER_UNKNOWN.refused(
          "No reachable replica manager has this order. Check the id, or try again later.");
    }
    boolean isEverywhere = places.stream().allMatch(place -> Boolean.TRUE.equals(place.received));
    return new OrderProgress(
        orderId, Rfc3339.ofMillis(nowMillis.getAsLong()), isEverywhere, places);
  }
}
