package grapevine.frontend.api.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.cluster.ReplicaHttpClient;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards an operator's command to one replica manager: a change of its status, or faults to
 * inject if it was started with --chaos. In playground mode, anyone may do both. Each command is
 * logged.
 */
record ReplicaControlApi(
    ClusterEndpointWrapper calls, OperatorPermissions operators, LiveViewFeed feed) {
  /**
   * Each command has a TLS handshake, which takes seconds between processes that have just started
   * on a busy machine. The terminal client waits for five.
   */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(4);

  private static final int DELAY_MILLIS_MAX = 10_000;
  private static final int PEERS_MAX = 64;
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaControlApi.class);

  enum WantedStatus {
    ACTIVE,
    OVERLOADED,
    OFFLINE,
    /** The replica manager decides by its own load. */
    AUTO
  }

  record StatusRequest(WantedStatus status) {
    StatusRequest {
      if (status == null) {
        throw new IllegalArgumentException("status is required");
      }
    }
  }

  /**
   * The faults to inject into a replica manager. Omitted faults are stopped, so an empty request
   * stops all of them.
   */
  record ChaosRequest(
      Boolean killed, Boolean gossipPaused, List<String> cut, Map<String, Integer> delayMillis) {
    ChaosRequest {
      killed = Boolean.TRUE.equals(killed);
      gossipPaused = Boolean.TRUE.equals(gossipPaused);
      cut = cut == null ? List.of() : List.copyOf(cut);
      delayMillis = delayMillis == null ? Map.of() : delayMillis;
      if (cut.size() > PEERS_MAX || delayMillis.size() > PEERS_MAX) {
        throw new IllegalArgumentException("list at most " + PEERS_MAX + " peers");
      }
      for (Integer millis : delayMillis.values()) {
        if (millis == null || millis < 1 || millis > DELAY_MILLIS_MAX) {
          throw new IllegalArgumentException(
              "a delay must be from 1 to " + DELAY_MILLIS_MAX + " ms");
        }
      }
    }
  }

  void addTo(Router router) {
    router.bind("setReplicaStatus", this::setStatus).bind("setReplicaFaults", this::setChaos);
  }

  private CompletableFuture<Reply> setStatus(ApiRequest request) {
    return instruct(
        request,
        "/admin/status",
        StatusRequest.class,
        page -> Map.of("status", page.path("orderedStatus").asText()));
  }

  private CompletableFuture<Reply> setChaos(ApiRequest request) {
    return instruct(request, "/admin/chaos", ChaosRequest.class, page -> Map.of("chaos", page));
  }

  private <T> CompletableFuture<Reply> instruct(
      ApiRequest request,
      String path,
      Class<T> type,
      Function<JsonNode, Map<String, Object>> shown) {
    String name = request.capture(0);
    boolean isForAll = feed.isPlayground();
    return calls.answer(
        request,
        call -> {
          if (!isForAll) {
            operators.require(call);
          }
          T body = JsonBody.read(request, type);
          String url = feed.urlOf(name);
          if (url.isEmpty()) {
            throw ProblemCode.REPLICA_UNKNOWN.refused();
          }
          String account = call.viewer().accountId();
          LOG.warn(
              "{} instructs {}: {}",
              account != null
                  ? "account " + account
                  : isForAll ? "somebody" : "a holder of the cluster's key",
              name,
              body);
          return feed.port()
              .put(url, path, Json.bytes(body), ANSWER_MAX)
              .exceptionally(failure -> failed(name, failure))
              .thenApply(answer -> Reply.json(200, shown.apply(page(name, answer))));
        });
  }

  private static ReplicaHttpClient.Answer failed(String name, Throwable failure) {
    if (ReplicaHttpClient.isUnreached(failure)) {
      throw ProblemCode.NO_REPLICA_AVAILABLE.refused(
          name
              + " cannot be reached. Nothing was changed. Check the replica manager's log, and restart it.");
    }
    throw ProblemCode.OUTCOME_UNKNOWN.refused(
        name + " did not answer in time. Check GET /v1/cluster, and repeat if needed.");
  }

  private static JsonNode page(String name, ReplicaHttpClient.Answer answer) {
    if (answer.status() == 200) {
      return Json.read(answer.body(), JsonNode.class);
    }
    if (answer.status() == 403) {
      throw ProblemCode.CHAOS_OFF.refused();
    }
    throw ProblemCode.NO_REPLICA_AVAILABLE.refused(
        name
            + " refused ("
            + answer.status()
            + "). Nothing was changed. Check the replica manager's log.");
  }
}
