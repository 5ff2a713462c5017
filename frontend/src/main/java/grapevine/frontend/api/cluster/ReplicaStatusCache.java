package grapevine.frontend.api.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.frontend.cluster.ReplicaHttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Caches the latest status page of each replica manager for the live view, keeping only the public
 * fields. At most one request to each replica manager is in flight. Thread-safe.
 */
final class ReplicaStatusCache {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(1);
  private static final List<String> SHOWN =
      List.of(
          "orderedStatus",
          "confirmed",
          "degraded",
          "starting",
          "diverged",
          "inputsWaiting",
          "callsRefused",
          "callsTooLate",
          "peers",
          "executed",
          "callsAnswered",
          "p95Micros",
          "callsOfFrontEnds",
          "held",
          "chaos",
          "chaosDropped");

  private final ReplicaHttpClient port;
  private final UnaryOperator<String> urlOf;
  private final Map<String, ObjectNode> newest = new ConcurrentSkipListMap<>();
  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final AtomicLong version = new AtomicLong();

  ReplicaStatusCache(ReplicaHttpClient port, UnaryOperator<String> urlOf) {
    this.port = port;
    this.urlOf = urlOf;
  }

  /** Fetches the pages of these replica managers, unless a request is open, and forgets others. */
  void refresh(List<String> names) {
    newest.keySet().retainAll(names);
    for (String name : names) {
      String url = urlOf.apply(name);
      if (!url.isEmpty() && asked.add(name)) {
        var unused = fetch(name, url).whenComplete((page, failure) -> store(name, page, failure));
      }
    }
  }

  /** The pages by name, without replica managers whose last request failed. */
  Map<String, ObjectNode> pages() {
    return newest;
  }

  void forget() {
    newest.clear();
  }

  /** Grows with each request that ends. */
  long version() {
    return version.get();
  }

  private void store(String name, ObjectNode page, Throwable failure) {
    if (failure == null) {
      newest.put(name, page);
    } else {
      newest.remove(name);
    }
    version.incrementAndGet();
    asked.remove(name);
  }

  private CompletableFuture<ObjectNode> fetch(String name, String url) {
    CompletableFuture<ReplicaHttpClient.Answer> status = port.get(url, "/status", ANSWER_MAX);
    CompletableFuture<ReplicaHttpClient.Answer> providers = port.get(url, "/providers", ANSWER_MAX);
    return status.thenCombine(
        providers, (page, others) -> shown(name, parsed(page), parsed(others)));
  }

  private static ObjectNode shown(String name, ObjectNode page, ObjectNode others) {
    // Another replica manager may have taken over the address.
    if (!page.path("name").asText().equals(name)) {
      throw new IllegalStateException("another process answers at the address of " + name);
    }
    page.retain(SHOWN);
    var breakers = page.putArray("providers");
    for (JsonNode each : others.path("providers")) {
      breakers
          .addObject()
          .put("provider", each.path("provider").asText())
          .put("state", each.path("state").asText());
    }
    return page;
  }

  private static ObjectNode parsed(ReplicaHttpClient.Answer answer) {
    try {
      if (answer.status() == 200
          && Json.read(answer.body(), JsonNode.class) instanceof ObjectNode page) {
        return page;
      }
    } catch (InvalidJsonException e) {
      throw new IllegalStateException("not a status page", e);
    }
    throw new IllegalStateException("the status page answered " + answer.status());
  }
}
