package grapevine.frontend.api.accounts;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.RegisterName;
import grapevine.ordering.accounts.UniqueName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/names}: registers a name. The first to ask for it keeps it for ever. */
final class NameApi {
  private final CallHandler calls;

  NameApi(CallHandler calls) {
    this.calls = calls;
  }

  void addTo(Router router) {
    router.post("/v1/names", this::register);
  }

  record NameRequest(NameKind kind, String name) {
    NameRequest {
      if (kind == null || name == null) {
        throw new IllegalArgumentException("kind (ACCOUNT or RESTAURANT) and name are required");
      }
      Bounds.optional("name", name, Bounds.NAME_CHARS);
    }
  }

  private CompletableFuture<Reply> register(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answerFirst(
        request,
        key,
        call -> {
          NameRequest body = JsonBody.read(request, NameRequest.class);
          UniqueName name =
              UniqueName.parse(body.name())
                  .orElseThrow(
                      () ->
                          Problem.of(ProblemCode.NAME_INVALID).with("pointer", "/name").refused());
          String owner = call.customer().id();
          return NewName.key(call, body.kind(), name, owner)
              .thenCompose(
                  nameKey ->
                      ForcedCall.decide(
                          call,
                          key,
                          body,
                          new RegisterName(body.kind(), name.shown(), nameKey, owner),
                          () -> Reply.json(201, registered(body.kind(), name, owner))));
        });
  }

  private static Map<String, Object> registered(NameKind kind, UniqueName name, String owner) {
    Map<String, Object> registered = new LinkedHashMap<>();
    registered.put("kind", kind);
    registered.put("name", name.shown());
    registered.put("owner", owner);
    return registered;
  }
}
