package grapevine.frontend.api.messages;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.TextPosts.TextRequest;
import grapevine.frontend.api.messages.MessageSender.Address;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.messages.ThreadAndInboxIds;
import java.util.concurrent.CompletableFuture;

/**
 * Sends one message to many accounts: {@code POST /v1/restaurants/{id}/broadcasts} to all customers
 * of a restaurant, and {@code POST /v1/broadcasts} to all couriers.
 *
 * <p>A broadcast is stored as one row in a shared inbox.
 */
record BroadcastApi(ClusterEndpointWrapper calls) {
  void addTo(Router router) {
    router
        .bind("broadcastToCustomers", calls.write(this::toCustomers))
        .bind("broadcastToCouriers", calls.write(this::toCouriers));
  }

  private CompletableFuture<Reply> toCustomers(ApiCallContext call) {
    Viewer viewer = call.viewer();
    CallerPermissions.requireAccount(call);
    TextRequest body = call.body(TextRequest.class);
    String restaurantId = PathIds.restaurant(call.request());
    Address to =
        Address.broadcast(
            ThreadAndInboxIds.toCustomersOf(restaurantId), restaurantId, Role.RESTAURANT);
    return call.ask(new AccountQuery.GetOwner(restaurantId))
        .thenCompose(
            seen -> {
              String owner = seen.answer().accountId();
              CallerPermissions.requireAccount(call);
              if (!viewer.mayAsInsider(Permission.MANAGE, restaurantId, owner)) {
                throw CallerPermissions.refusal(call, Permission.MANAGE, restaurantId);
              }
              return MessageSender.send(call, body, body.text(), to);
            });
  }

  private CompletableFuture<Reply> toCouriers(ApiCallContext call) {
    CallerPermissions.require(call, Role.OPERATOR, "Log in as an operator to do this.");
    TextRequest body = call.body(TextRequest.class);
    Address to = Address.broadcast(ThreadAndInboxIds.TO_COURIERS, null, Role.OPERATOR);
    return MessageSender.send(call, body, body.text(), to);
  }
}
