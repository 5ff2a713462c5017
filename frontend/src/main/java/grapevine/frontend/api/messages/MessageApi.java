package grapevine.frontend.api.messages;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.CallerRights;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.Posts;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.messages.MarkRead;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.messages.ThreadKind;
import grapevine.ordering.messages.Threads;
import grapevine.ordering.text.TypedText;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/messages}: messages between accounts, and the caller's inbox. */
final class MessageApi {
  private final CallHandler calls;

  MessageApi(CallHandler calls) {
    this.calls = calls;
  }

  void addTo(Router router) {
    router
        .get("/v1/messages", this::list)
        .post("/v1/messages", this::post)
        .post("/v1/messages/read", this::markRead);
  }

  /**
   * @param to the name of an account
   */
  record MessageRequest(String to, String text) {
    MessageRequest {
      requireName("to", to);
      Posts.requireText(text);
    }
  }

  /** The ids of messages to mark as read. */
  record ReadRequest(List<String> ids) {
    ReadRequest {
      if (ids == null || ids.isEmpty() || ids.size() > Bounds.MESSAGES) {
        throw new IllegalArgumentException("ids must have 1 to " + Bounds.MESSAGES + " entries");
      }
      for (String id : ids) {
        requireName("ids", id);
      }
      ids = List.copyOf(new TreeSet<>(ids));
    }
  }

  private static void requireName(String field, String text) {
    Bounds.required(field, text, Bounds.NAME_CHARS);
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(List.of("unread", "with", "limit", "cursor"));
    boolean unread = parameters.flag("unread");
    int limit = Paging.limit(parameters);
    String cursor = Paging.cursor(parameters);
    String with = parameters.text("with").orElse(null);
    if (with != null && (unread || TypedText.length(with) > Bounds.NAME_CHARS)) {
      throw QueryParameters.refusal(
              "with must be the name of an account, and cannot be combined with unread.")
          .refused();
    }
    return calls.answer(
        request,
        call -> {
          String accountId = CallerRights.requireAccount(call);
          return with == null
              ? page(
                  call,
                  new MessageQuery.ListMessages(call.customer().viewer(), unread, limit, cursor))
              : accountOf(call, with)
                  .thenCompose(
                      other ->
                          page(
                              call,
                              new MessageQuery.ListConversation(accountId, other, limit, cursor)));
        });
  }

  private static CompletableFuture<Reply> page(
      ClusterCall call, Query<MessageQuery.FoundMessages> query) {
    return call.ask(query).thenApply(seen -> Reply.json(200, seen.answer().page()));
  }

  private CompletableFuture<Reply> post(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answer(
        request,
        call -> {
          String accountId = CallerRights.requireAccount(call);
          MessageRequest body = JsonBody.read(request, MessageRequest.class);
          return accountOf(call, body.to())
              .thenCompose(
                  to ->
                      SendMessage.send(
                          call,
                          key,
                          body,
                          body.text(),
                          new SendMessage.Address(
                              ThreadKind.DIRECT,
                              Threads.between(accountId, to),
                              Threads.inboxOf(to),
                              null,
                              call.customer().viewer().role())));
        });
  }

  private static CompletableFuture<String> accountOf(ClusterCall call, String name) {
    if (UniqueName.parse(name).isEmpty()) {
      throw Problem.of(ProblemCode.ACCOUNT_UNKNOWN).refused();
    }
    return call.ask(new AccountQuery.GetName(NameKind.ACCOUNT, name))
        .thenApply(
            seen -> {
              String owner = seen.answer().owner();
              if (owner == null) {
                throw Problem.of(ProblemCode.ACCOUNT_UNKNOWN).refused();
              }
              return owner;
            });
  }

  /** Marks messages as read. Those that are read already are not written again. */
  private CompletableFuture<Reply> markRead(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answer(
        request,
        call -> {
          String accountId = CallerRights.requireAccount(call);
          ReadRequest body = JsonBody.read(request, ReadRequest.class);
          Reply done = Reply.json(200, Map.of("ids", body.ids()));
          return call.ask(new MessageQuery.FindUnread(call.customer().viewer(), body.ids()))
              .thenCompose(
                  seen -> {
                    List<String> unread = seen.answer().ids();
                    if (unread.isEmpty()) {
                      return CompletableFuture.completedFuture(done);
                    }
                    Operation facts =
                        new MarkRead(Threads.inboxOf(accountId), unread, calls.nowMillis());
                    return call.update(call.callId(key), Posts.requestHash(call, body), facts)
                        .thenApply(acknowledged -> done);
                  });
        });
  }
}
