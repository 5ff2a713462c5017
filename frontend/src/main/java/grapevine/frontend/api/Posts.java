package grapevine.frontend.api;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.frontend.http.Reply;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Author;
import grapevine.ordering.accounts.Session;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Common parts of the endpoints for messages, notices, reviews and other simple updates. */
public final class Posts {
  private Posts() {}

  /** The body of a request that has only a text. */
  public record TextRequest(String text) {
    public TextRequest {
      requireText(text);
    }
  }

  public static void requireText(String text) {
    Bounds.required("text", text, Bounds.TEXT_CHARS);
  }

  public static void limitText(String text) {
    Bounds.optional("text", text, Bounds.TEXT_CHARS);
  }

  public static Author author(ClusterCall call) {
    return new Author(
        call.customer().id(),
        call.customer().viewer().accountId(),
        call.customer().session().map(Session::name).orElse(null));
  }

  public static Hash128 requestHash(ClusterCall call, Object body) {
    return CanonicalHash.requestHash(call.request().path(), Json.bytes(body));
  }

  /**
   * Makes the update and replies with what it wrote. For a retry, it replies with what the first
   * try wrote.
   *
   * @param shown what this try writes
   * @param written the query for what was written under the call id
   */
  public static <A extends Answer> CompletableFuture<Reply> post(
      ClusterCall call,
      IdempotencyKey key,
      Object body,
      Operation operation,
      Object shown,
      Query<A> written,
      Function<A, Object> read) {
    return call.update(call.callId(key), requestHash(call, body), operation)
        .thenCompose(
            acknowledged ->
                acknowledged.known()
                    ? readBack(call, written, read)
                    : CompletableFuture.completedFuture(Reply.json(201, shown)));
  }

  private static <A extends Answer> CompletableFuture<Reply> readBack(
      ClusterCall call, Query<A> written, Function<A, Object> read) {
    return call.readBack(written).thenApply(seen -> Reply.json(201, read.apply(seen.answer())));
  }
}
