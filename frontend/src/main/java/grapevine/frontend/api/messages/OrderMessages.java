package grapevine.frontend.api.messages;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.Posts.TextRequest;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.messages.ThreadKind;
import grapevine.ordering.messages.Threads;
import grapevine.ordering.orders.Actor;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v1/orders/{id}/messages}: messages between an order's customer, its restaurant and the
 * courier who has the delivery. Operators can only read them.
 */
final class OrderMessages {
  private final CallHandler calls;

  OrderMessages(CallHandler calls) {
    this.calls = calls;
  }

  void addTo(Router router) {
    router.get("/v1/orders/{id}/messages", this::list).post("/v1/orders/{id}/messages", this::post);
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(List.of("limit", "cursor"));
    int limit = Paging.limit(parameters);
    String cursor = Paging.cursor(parameters);
    return calls.answer(
        request,
        call ->
            call.ask(
                    new MessageQuery.ListOrderMessages(
                        PathIds.order(request), call.customer().viewer(), limit, cursor))
                .thenApply(seen -> Reply.json(200, ShownMessage.of(seen.answer().page()))));
  }

  private CompletableFuture<Reply> post(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answer(
        request,
        call -> {
          TextRequest body = JsonBody.read(request, TextRequest.class);
          String orderId = PathIds.order(request);
          return call.ask(new MessageQuery.GetOrderPart(orderId, call.customer().viewer()))
              .thenCompose(
                  seen ->
                      SendMessage.send(
                          call, key, body, body.text(), address(orderId, seen.answer())));
        });
  }

  private static SendMessage.Address address(String orderId, MessageQuery.FoundOrderPart part) {
    if (part.actors().isEmpty()) {
      throw Problem.of(
              ProblemCode.NOT_ALLOWED,
              "Only the order's customer, restaurant and courier can write here.")
          .refused();
    }
    Role as = role(part.actors().get(0));
    return new SendMessage.Address(ThreadKind.ORDER, Threads.ofOrder(orderId), null, orderId, as);
  }

  private static Role role(Actor actor) {
    return switch (actor) {
      case CUSTOMER -> Role.CUSTOMER;
      case RESTAURANT -> Role.RESTAURANT;
      case COURIER -> Role.COURIER;
      case SYSTEM, OPERATOR -> throw new IllegalStateException("no viewer acts as " + actor);
    };
  }
}
