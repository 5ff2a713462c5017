package grapevine.frontend.api.places;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.common.Json;
import grapevine.common.kitchen.Side;
import grapevine.common.time.HostClock;
import grapevine.frontend.cluster.ClusterView;
import grapevine.frontend.cluster.ReplicaHttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells a postcode provider that fails from one that is only slow. The cluster stores no failures,
 * and any replica manager may have made the call, so this asks all of them. Thread-safe.
 */
@NullMarked
public final class PostcodeProviderStatus {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

  /** Customers who wait at the same time share one round of questions. */
  private static final Duration KEPT = Duration.ofSeconds(1);

  /** An older failure says nothing about the lookup that is under way. */
  private static final Duration FAILURE_AGE_MAX = Duration.ofMinutes(5);

  private final Supplier<CompletableFuture<ClusterView>> view;
  private final ReplicaHttpClient port;
  private final UnaryOperator<String> urlOf;
  private final HostClock clock;
  private @Nullable CompletableFuture<Optional<String>> lastRound;
  private long lastRoundNanos;

  /**
   * @param urlOf gives a replica manager's URL; empty if it is unknown
   */
  public PostcodeProviderStatus(
      Supplier<CompletableFuture<ClusterView>> view,
      ReplicaHttpClient port,
      UnaryOperator<String> urlOf,
      HostClock clock) {
    this.view = view;
    this.port = port;
    this.urlOf = urlOf;
    this.clock = clock;
  }

  /** Why the cluster's last call failed, such as SERVER_ERROR. Empty if that is not known. */
  synchronized CompletableFuture<Optional<String>> failure() {
    if (lastRound == null || clock.nanos() - lastRoundNanos > KEPT.toNanos()) {
      lastRoundNanos = clock.nanos();
      lastRound = view.get().thenCompose(this::askAll).exceptionally(unknown -> Optional.empty());
    }
    return lastRound;
  }

  private CompletableFuture<Optional<String>> askAll(ClusterView seen) {
    List<CompletableFuture<JsonNode>> pages =
        seen.replicas().stream()
            .filter(Side::isHeard)
            .map(replica -> urlOf.apply(replica.name()))
            .filter(url -> !url.isEmpty())
            .map(this::ask)
            .toList();
    return CompletableFuture.allOf(pages.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            done ->
                failureIn(pages.stream().map(CompletableFuture::join).toList(), clock.millis()));
  }

  private CompletableFuture<JsonNode> ask(String url) {
    return port.get(url, "/providers", ANSWER_MAX)
        .thenApply(answer -> Json.read(answer.body(), JsonNode.class))
        .exceptionally(silent -> MissingNode.getInstance());
  }

  /** The newest failure in the replica managers' pages, unless a call has succeeded since. */
  static Optional<String> failureIn(List<JsonNode> pages, long nowMillis) {
    long newestMillis = nowMillis - FAILURE_AGE_MAX.toMillis();
    Optional<String> failure = Optional.empty();
    for (JsonNode page : pages) {
      for (JsonNode each : page.path("providers")) {
        if (!each.path("provider").asText().equals("POSTCODES_IO")) {
          continue;
        }
        if (each.hasNonNull("sinceSuccessMillis")) {
          long succeededAt = nowMillis - each.path("sinceSuccessMillis").asLong();
          failure = succeededAt > newestMillis ? Optional.empty() : failure;
          newestMillis = Math.max(newestMillis, succeededAt);
        }
        if (each.hasNonNull("lastErrorAt")) {
          long failedAt = Instant.parse(each.path("lastErrorAt").asText()).toEpochMilli();
          failure =
              failedAt > newestMillis ? Optional.of(each.path("lastError").asText()) : failure;
          newestMillis = Math.max(newestMillis, failedAt);
        }
      }
    }
    return failure;
  }
}
