package grapevine.frontend.api.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.frontend.api.CausalTokens;
import grapevine.frontend.api.Futures;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.TimestampNames;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.cluster.ReplicaPort;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Rfc3339;
import grapevine.protocol.Dot;
import grapevine.protocol.Token;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * The data behind the live view: the state of the cluster at {@code /v1/cluster/events}, the
 * content of the caller's causal token at {@code /v1/cluster/token}, and which replica managers
 * have an order at {@code /v1/cluster/orders/{id}}. None of it reveals what was ordered, so
 * everybody may read it.
 */
final class ClusterLive {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(1);
  private static final int FOLLOWED_MAX = 16;

  private final FrontEndLoop loop;
  private final ClusterFeed feed;
  private final CausalTokens tokens;
  private final LongSupplier nowMillis;
  private final Semaphore followed = new Semaphore(FOLLOWED_MAX);

  ClusterLive(FrontEndLoop loop, ClusterFeed feed, CausalTokens tokens, LongSupplier nowMillis) {
    this.loop = loop;
    this.feed = feed;
    this.tokens = tokens;
    this.nowMillis = nowMillis;
  }

  private record RecordEntry(String origin, long number) {}

  /** One replica manager's answer. If it does not answer, only the name is set. */
  private record Place(
      String name,
      boolean answered,
      List<RecordEntry> records,
      Boolean received,
      Boolean applied,
      Boolean knownByAll,
      String receivedAt,
      String appliedAt) {}

  private record OrderProgress(
      String orderId, String at, boolean knownEverywhere, List<Place> replicaManagers) {}

  private record TokenDocument(Map<String, Long> timestamp, List<List<RecordEntry>> pending) {}

  void addTo(Router router) {
    router
        .getOpenStream("/v1/cluster/events", this::watch)
        .getOpen("/v1/cluster/token", this::token)
        .getOpen("/v1/cluster/orders/{id}", this::follow);
  }

  private CompletableFuture<Reply> watch(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    feed.requireRoom();
    return CompletableFuture.completedFuture(Reply.stream(feed::add));
  }

  private CompletableFuture<Reply> token(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    Token token = tokens.of(request).orElse(Token.EMPTY);
    List<List<RecordEntry>> pending =
        token.pending().stream()
            .map(write -> write.dots().stream().map(ClusterLive::entry).toList())
            .toList();
    return CompletableFuture.completedFuture(
        Reply.json(200, new TokenDocument(TimestampNames.of(token.vector()), pending)));
  }

  private static RecordEntry entry(Dot dot) {
    return new RecordEntry(dot.origin().name(), dot.n());
  }

  private CompletableFuture<Reply> follow(ApiRequest request) {
    request.parameters().requireOnly(List.of());
    String orderId = PathIds.order(request);
    Hash128 hash = CanonicalHash.parseOrderId(orderId).orElseThrow();
    String path = String.format("/internal/calls/%016x%016x", hash.high(), hash.low());
    if (!followed.tryAcquire()) {
      throw ProblemCode.OVERLOADED.refused();
    }
    return loop.view()
        .thenCompose(
            view ->
                Futures.all(
                    view.replicas().stream().map(replica -> ask(replica.name(), path)).toList()))
        .whenComplete((places, failure) -> followed.release())
        .thenApply(places -> Reply.json(200, document(orderId, places)));
  }

  private CompletableFuture<Place> ask(String name, String path) {
    String url = feed.urlOf(name);
    if (url.isEmpty()) {
      return CompletableFuture.completedFuture(silent(name));
    }
    return feed.port()
        .get(url, path, ANSWER_MAX)
        .thenApply(answer -> place(name, answer))
        .exceptionally(failure -> silent(name));
  }

  private static Place silent(String name) {
    return new Place(name, false, List.of(), null, null, null, null, null);
  }

  private static Place place(String name, ReplicaPort.Answer answer) {
    JsonNode page =
        answer.status() == 200
            ? Json.read(answer.body(), JsonNode.class)
            : MissingNode.getInstance();
    if (!page.path("name").asText().equals(name)) {
      return silent(name);
    }
    List<RecordEntry> records = new ArrayList<>();
    for (JsonNode each : page.path("records")) {
      records.add(new RecordEntry(each.path("origin").asText(), each.path("number").asLong()));
    }
    return new Place(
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

  private OrderProgress document(String orderId, List<Place> places) {
    if (places.stream().noneMatch(Place::answered)) {
      throw ProblemCode.NO_REPLICA_AVAILABLE.refused();
    }
    boolean isKnown = places.stream().anyMatch(place -> Boolean.TRUE.equals(place.received));
    if (!isKnown) {
      throw ProblemCode.ORDER_UNKNOWN.refused(
          "No replica manager that answers has this order. Check the id, or try again later.");
    }
    boolean isEverywhere = places.stream().allMatch(place -> Boolean.TRUE.equals(place.received));
    return new OrderProgress(
        orderId, Rfc3339.ofMillis(nowMillis.getAsLong()), isEverywhere, places);
  }
}
