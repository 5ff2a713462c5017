package grapevine.frontend.api.messages;

import grapevine.common.Hash128;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.Posts;
import grapevine.frontend.api.Posts.TextRequest;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.messages.Notice;
import grapevine.ordering.messages.PostNotice;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/notices}: the notice board, which everybody can read and write. */
final class NoticeApi {
  private final CallHandler calls;

  NoticeApi(CallHandler calls) {
    this.calls = calls;
  }

  void addTo(Router router) {
    router.get("/v1/notices", this::list).post("/v1/notices", this::post);
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(List.of("limit", "cursor"));
    MessageQuery.ListNotices query =
        new MessageQuery.ListNotices(Paging.limit(parameters), Paging.cursor(parameters));
    return calls.answer(
        request, call -> call.ask(query).thenApply(seen -> Reply.json(200, seen.answer().page())));
  }

  private CompletableFuture<Reply> post(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answerFirst(
        request,
        key,
        call -> {
          TextRequest body = JsonBody.read(request, TextRequest.class);
          Hash128 callId = call.callId(key);
          PostNotice facts = new PostNotice(Posts.author(call), body.text(), calls.nowMillis());
          return Posts.post(
              call,
              key,
              body,
              facts,
              Notice.of(callId, facts),
              new MessageQuery.GetNotice(Notice.idOf(callId)),
              answer -> answer.notice());
        });
  }
}
