package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.LogOutEverywhere;
import grapevine.ordering.accounts.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Ends the sessions of the caller's account. */
@NullMarked
record LogoutEverywhereApi(ClusterEndpointWrapper calls) {
  void addTo(Router router) {
    router.bind("logOutEverywhere", calls.repeatableWrite(this::logOutEverywhere));
  }

  private CompletableFuture<Reply> logOutEverywhere(ApiCallContext call) {
    String accountId = CallerPermissions.requireAccount(call);
    Session session = call.customer().session().orElseThrow();
    LogOutEverywhere operation =
        new LogOutEverywhere(accountId, session.id(), session.passwordTurn());
    return ForcedCall.decide(call, operation, operation)
        .thenRun(() -> calls.sessions().changed(accountId))
        .thenCompose(
            done -> AccessToCheck.ofAccount(call, accountId, session.role(), call.viewer().jobs()))
        .thenApply(toCheck -> Reply.json(200, new LoggedOut(true, toCheck)));
  }

  private record LoggedOut(boolean loggedOut, List<ShownAccess> toCheck) {}
}
