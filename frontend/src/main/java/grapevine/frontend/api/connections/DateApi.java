package grapevine.frontend.api.connections;

import grapevine.common.Json;
import grapevine.common.kitchen.Side;
import grapevine.common.machine.DateStatus;
import grapevine.common.region.Phrase;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PrivilegedActionAuditor;
import grapevine.frontend.cluster.ReplicaHttpClient;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/office/date}. Each replica manager has its own clock and keeps its own trusted date
 * (R32), so this asks all that are heard.
 */
record DateApi(ClusterEndpointWrapper calls, ConnectionClient cluster) {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  record Confirmation(@Nullable String date) {}

  record Clock(String name, boolean trusted, String clock, String expected) {}

  record Clocks(boolean trusted, List<Clock> replicaManagers) {}

  void addTo(Router router) {
    router.bind("getDate", calls.endpoint(cluster.operators().office(call -> get())));
    router.bind("confirmDate", calls.endpoint(cluster.operators().office(this::confirm)));
  }

  private CompletableFuture<Reply> get() {
    return askAll(url -> cluster.feed().port().get(url, DateStatus.PATH, PATIENCE))
        .thenApply(clocks -> Reply.json(200, clocks));
  }

  private CompletableFuture<Reply> confirm(ApiCallContext call) {
    LocalDate today = parse(call.body(Confirmation.class));
    byte[] body = Json.bytes(new DateStatus.Confirmation(today.toEpochDay()));
    return PrivilegedActionAuditor.noteDateConfirmation(call, today)
        .thenCompose(
            noted -> askAll(url -> cluster.feed().port().put(url, DateStatus.PATH, body, PATIENCE)))
        .thenApply(clocks -> confirmed(clocks, today));
  }

  private static LocalDate parse(Confirmation confirmation) {
    try {
      return LocalDate.parse(Objects.requireNonNullElse(confirmation.date(), "").strip());
    } catch (DateTimeParseException e) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/date", "date must be a date like 2026-12-24.");
    }
  }

  private static Reply confirmed(Clocks clocks, LocalDate today) {
    for (Clock wrong : clocks.replicaManagers) {
      if (!wrong.trusted) {
        Phrase why =
            Phrase.of(
                "The clock of {{machine}} shows {{shown}}, not {{today}}. Set that clock right. Until then, nothing is deleted by its date.",
                Map.of(
                    "machine",
                    wrong.name,
                    "shown",
                    DateStatus.dayOf(wrong.clock),
                    "today",
                    today.toString()));
        throw Problem.of(ProblemCode.SETTING_REFUSED, why::in).refused();
      }
    }
    return Reply.json(200, clocks);
  }

  private CompletableFuture<Clocks> askAll(
      Function<String, CompletableFuture<ReplicaHttpClient.Answer>> request) {
    return cluster
        .loop()
        .view()
        .thenApply(
            view ->
                view.replicas().stream()
                    .filter(Side::isHeard)
                    .filter(replica -> !cluster.feed().urlOf(replica.name()).isEmpty())
                    .map(replica -> ask(replica.name(), request))
                    .toList())
        .thenCompose(
            asked ->
                CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                    .thenApply(
                        done -> asked.stream().flatMap(each -> each.join().stream()).toList()))
        .thenApply(
            clocks -> {
              if (clocks.isEmpty()) {
                throw ProblemCode.NO_REPLICA_AVAILABLE.refused();
              }
              return new Clocks(clocks.stream().allMatch(Clock::trusted), clocks);
            });
  }

  /** Empty if it cannot be reached, or runs the previous release, which does not know the path. */
  private CompletableFuture<Optional<Clock>> ask(
      String name, Function<String, CompletableFuture<ReplicaHttpClient.Answer>> request) {
    return request
        .apply(cluster.feed().urlOf(name))
        .handle(
            (answer, failure) -> {
              if (failure != null || answer.status() == 403 || answer.status() == 404) {
                return Optional.empty();
              }
              if (answer.status() != 200) {
                throw ProblemCode.NO_REPLICA_AVAILABLE.refused();
              }
              DateStatus status = Json.read(answer.body(), DateStatus.class);
              return Optional.of(
                  new Clock(name, status.trusted(), status.clock(), status.expected()));
            });
  }
}
