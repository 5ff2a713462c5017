package grapevine.frontend.api.connections;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.kitchen.Side;
import grapevine.common.machine.OfficeCall;
import grapevine.common.machine.OfficeCall.Kind;
import grapevine.common.region.Language;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PrivilegedActionAuditor;
import grapevine.frontend.cluster.ClusterView;
import grapevine.frontend.cluster.ReplicaHttpClient;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.protocol.LastKnownReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /v1/office/problems} and {@code /v1/office/backups}. A machine of {@code serve} does the
 * work, so this only checks the caller and passes the request on. Each can be repeated without
 * harm: a revocation ends the session or credential that has asked for it.
 */
record SafeguardsApi(ClusterEndpointWrapper calls, ConnectionClient cluster) {
  private static final Logger LOG = LoggerFactory.getLogger(SafeguardsApi.class);

  record Ping(@Nullable String url) {}

  void addTo(Router router) {
    bind(router, "listProblems", call -> ask(call, Kind.PROBLEMS));
    bind(router, "setPing", call -> ask(call, Kind.SET_PING, null, call.body(Ping.class).url()));
    bind(router, "getBackups", call -> ask(call, Kind.BACKUPS));
    bind(router, "setBackups", this::setBackups);
    bind(router, "declineBackups", call -> ask(call, Kind.DECLINE_BACKUPS));
    bind(router, "fetchEmergencyKit", call -> ask(call, Kind.KIT));
    bind(router, "revokeEmergencyKit", call -> ask(call, Kind.REVOKE_KIT));
    bind(router, "startDrill", call -> ask(call, Kind.DRILL));
  }

  private void bind(Router router, String operationId, ClusterEndpointWrapper.Work work) {
    router.bind(operationId, calls.endpoint(cluster.operators().office(work)));
  }

  private CompletableFuture<Reply> setBackups(ApiCallContext call) {
    return ask(call, Kind.SET_BACKUPS, call.body(OfficeCall.BackupEdit.class), null);
  }

  private CompletableFuture<Reply> ask(ApiCallContext call, Kind kind) {
    return ask(call, kind, null, null);
  }

  private CompletableFuture<Reply> ask(
      ApiCallContext call,
      Kind kind,
      OfficeCall.@Nullable BackupEdit backups,
      @Nullable String pingUrl) {
    Language language = call.request().language();
    String tag = language.equals(Language.english()) ? null : language.tag();
    byte[] request =
        Json.bytes(new OfficeCall(kind, PrivilegedActionAuditor.by(call), backups, pingUrl, tag));
    return cluster
        .loop()
        .view()
        .thenApply(this::nearestUrl)
        .thenCompose(url -> send(url, request, kind == Kind.PROBLEMS || kind == Kind.BACKUPS))
        .thenApply(answer -> reply(kind, answer));
  }

  /** The front end fe2 runs on the same machine as rm2. */
  private String nearestUrl(ClusterView view) {
    String own = cluster.loop().name().replaceFirst("^fe", "rm");
    return view.replicas().stream()
        .filter(Side::isHeard)
        .map(LastKnownReplicaState::name)
        .sorted(Comparator.comparing(name -> !name.equals(own)))
        .map(cluster.feed()::urlOf)
        .filter(url -> !url.isEmpty())
        .findFirst()
        .orElseThrow(ProblemCode.NO_REPLICA_AVAILABLE::refused);
  }

  private CompletableFuture<ReplicaHttpClient.Answer> send(
      String url, byte[] request, boolean isRead) {
    return cluster
        .feed()
        .port()
        .post(url, OfficeCall.PATH, request, ConnectionClient.CHANGE_MAX)
        .exceptionally(
            failure -> {
              LOG.warn(
                  "the machine at {} has not answered the office: {}", url, failure.toString());
              throw isRead || ReplicaHttpClient.isUnreached(failure)
                  ? ProblemCode.NO_REPLICA_AVAILABLE.refused()
                  : ProblemCode.OUTCOME_UNKNOWN.refused(
                      "The machine did not answer in time. Repeat the request.");
            });
  }

  private static Reply reply(Kind kind, ReplicaHttpClient.Answer answer) {
    JsonNode body = Json.read(answer.body(), JsonNode.class);
    // A replica manager answers 403 without encryption, and 404 without serve.
    boolean isAvailable = answer.status() != 403 && answer.status() != 404;
    if (answer.status() == 200) {
      return Reply.json(200, body);
    }
    if (isAvailable) {
      ProblemCode code =
          answer.status() == 409 ? ProblemCode.SETTING_REFUSED : ProblemCode.INTERNAL_ERROR;
      throw code.refused(body.path("detail").asText());
    }
    return switch (kind) {
      case PROBLEMS -> Reply.json(200, Map.of("available", false, "problems", List.of()));
      case BACKUPS -> Reply.json(200, Map.of("available", false));
      default ->
          throw ProblemCode.SETTING_REFUSED.refused(
              "This needs a shop that runs with 'grapevine serve'.");
    };
  }
}
