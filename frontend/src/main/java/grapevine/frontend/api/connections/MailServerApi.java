package grapevine.frontend.api.connections;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.connections.ConnectionClient.WinningOption;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.frontend.http.Router;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.SetMailServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** {@code /v1/office/mail-server}: the SMTP server through which the cluster sends its mail. */
record MailServerApi(ClusterEndpointWrapper calls, ConnectionClient cluster, SecretBox box) {
  void addTo(Router router) {
    router
        .bind("getMailServer", calls.endpoint(cluster.operators().office(this::show)))
        .bind("setMailServer", calls.firstRepeatableWrite(cluster.operators().office(this::set)))
        .bind(
            "removeMailServer",
            calls.firstRepeatableWrite(cluster.operators().office(this::remove)));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record ShownServer(
      String host, int port, MailServer.Encryption encryption, @Nullable String user) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      ConnectionState state, @Nullable ShownServer server, List<WinningOption> overriddenBy) {}

  private CompletableFuture<Reply> show(ApiCallContext call) {
    return cluster.stored(call).thenCompose(this::reply);
  }

  private CompletableFuture<Reply> set(ApiCallContext call) {
    MailServer server = call.body(MailServerEdit.class).sealedWith(box);
    boolean keepsPassword = server.user() != null && server.password() == null;
    return cluster
        .stored(call)
        .thenCompose(
            stored -> {
              if (keepsPassword && stateOf(stored.mailServer()) != ConnectionState.STORED) {
                throw passwordNeeded("Enter the password of this user.");
              }
              return decide(call, new SetMailServer(server));
            });
  }

  private CompletableFuture<Reply> remove(ApiCallContext call) {
    return decide(call, new SetMailServer(null));
  }

  /** The request's hash is stored, so it is made from the sealed password. */
  private CompletableFuture<Reply> decide(ApiCallContext call, SetMailServer operation) {
    return call.force(call.callId(), call.requestHash(operation), operation)
        .thenCompose(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.Superseded) {
                throw passwordNeeded(
                    "Enter the password. A stored password is never used for another server or user.");
              }
              ForcedCall.requireDone(ruled.result());
              return call.readBack(new Connections.GetConnections());
            })
        .thenCompose(seen -> reply(seen.answer().connections()));
  }

  private CompletableFuture<Reply> reply(Connections stored) {
    MailServer server = stored.mailServer();
    ShownServer shown =
        server == null
            ? null
            : new ShownServer(server.host(), server.port(), server.encryption(), server.user());
    return cluster
        .members()
        .thenApply(all -> WinningOption.of(all, ConnectionOptions::mailServer, "--mail-server"))
        .thenApply(options -> Reply.json(200, new Shown(stateOf(server), shown, options)));
  }

  private ConnectionState stateOf(@Nullable MailServer server) {
    if (server == null) {
      return ConnectionState.NONE;
    }
    return server.password() == null || box.hasKeyOf(server.password())
        ? ConnectionState.STORED
        : ConnectionState.UNREADABLE;
  }

  private static RequestRefused passwordNeeded(String detail) {
    return ProblemCode.FIELD_INVALID.refusedAt("/password", detail);
  }
}
