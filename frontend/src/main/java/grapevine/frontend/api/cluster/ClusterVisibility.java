package grapevine.frontend.api.cluster;

import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Endpoint;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Decides who may see the cluster's addresses, releases, timestamps and messages. In the demo and
 * the playground everybody may, and in a real shop only operators. The cluster's credential works
 * even while no replica manager answers.
 */
@NullMarked
record ClusterVisibility(ClusterEndpointWrapper calls, OperatorPermissions operators) {

  CompletableFuture<Boolean> maySee(ApiRequest request) {
    if (operators.hasRightCredential(request)) {
      return CompletableFuture.completedFuture(true);
    }
    return calls
        .showsClusterToAll()
        .thenCompose(
            isForAll ->
                isForAll || request.header("Authorization").isEmpty()
                    ? CompletableFuture.completedFuture(isForAll)
                    : hasOperatorsSession(request))
        .exceptionally(badSession -> false);
  }

  /** Refuses everybody who may not see the cluster. */
  Endpoint guard(Endpoint endpoint) {
    return request ->
        maySee(request)
            .thenCompose(
                maySee -> {
                  if (!maySee) {
                    throw ProblemCode.LOGIN_REQUIRED.refused(
                        "Only operators can do this. Log in as an operator, or send the cluster's credential in Grapevine-Credential.");
                  }
                  return endpoint.answer(request);
                });
  }

  /** The wrapper checks the session as it does for any call. Its reply is not needed. */
  private CompletableFuture<Boolean> hasOperatorsSession(ApiRequest request) {
    return calls
        .answer(
            request,
            operators.office(call -> CompletableFuture.completedFuture(Reply.json(200, Map.of()))))
        .thenApply(reply -> reply.status() == 200);
  }
}
