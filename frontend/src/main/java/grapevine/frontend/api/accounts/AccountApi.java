package grapevine.frontend.api.accounts;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.IdempotencyKey;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.OperatorRights;
import grapevine.frontend.api.Paging;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.text.TypedText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/accounts}: signing up, and listing and deleting accounts. */
final class AccountApi {
  private final CallHandler calls;
  private final OperatorRights operators;
  private final Passwords passwords;

  AccountApi(CallHandler calls, OperatorRights operators, Passwords passwords) {
    this.calls = calls;
    this.operators = operators;
    this.passwords = passwords;
  }

  void addTo(Router router) {
    router
        .post("/v1/accounts", this::create)
        .get("/v1/accounts", this::list)
        .delete("/v1/accounts/{name}", this::delete);
  }

  /** {@code role} may be left out. */
  record AccountRequest(String name, String password, Role role) {
    AccountRequest {
      Bounds.required("name", name, Bounds.NAME_CHARS);
      Passwords.require(password);
      role = role == null ? Role.CUSTOMER : role;
    }

    @Override
    public String toString() {
      return "account " + name;
    }
  }

  /**
   * The parts of the request that a retry must repeat. The password is left out: the cluster keeps
   * a fast hash of these parts, from which a password could be guessed.
   */
  private record Shape(String name, Role role) {}

  private CompletableFuture<Reply> create(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.of(request);
    return calls.answerFirst(
        request,
        key,
        call -> {
          AccountRequest body = JsonBody.read(request, AccountRequest.class);
          UniqueName name =
              UniqueName.parse(body.name())
                  .orElseThrow(
                      () ->
                          Problem.of(ProblemCode.NAME_INVALID).with("pointer", "/name").refused());
          if (body.role() == Role.RESTAURANT || body.role() == Role.OPERATOR) {
            operators.require(call);
          }
          request.giveUpPlace();
          return passwords
              .hash(body.password())
              .thenCompose(hash -> create(call, key, name, body.role(), hash));
        });
  }

  private CompletableFuture<Reply> create(
      ClusterCall call, IdempotencyKey key, UniqueName name, Role role, PasswordHash hash) {
    Hash128 callId = call.callId(key);
    String accountId = CanonicalHash.accountId(callId);
    return NewName.key(call, NameKind.ACCOUNT, name, accountId)
        .thenCompose(nameKey -> create(call, callId, name, nameKey, role, hash));
  }

  private CompletableFuture<Reply> create(
      ClusterCall call,
      Hash128 callId,
      UniqueName name,
      String nameKey,
      Role role,
      PasswordHash hash) {
    Operation operation =
        new CreateAccount(
            CanonicalHash.accountId(callId),
            name.shown(),
            nameKey,
            role,
            hash,
            guestOf(call),
            calls.nowMillis());
    byte[] shape = Json.bytes(new Shape(name.shown(), role));
    return call.force(callId, CanonicalHash.requestHash(call.request().path(), shape), operation)
        .thenCompose(
            ruled -> {
              ForcedCall.requireDone(ruled.result());
              return call.readBack(new AccountQuery.FindAccount(name.shown()));
            })
        .thenApply(seen -> Reply.json(201, shown(seen.answer().account())));
  }

  /**
   * The guest who signs up, so that the new account keeps the guest's orders; null if an operator
   * or another account creates the account.
   */
  private String guestOf(ClusterCall call) {
    boolean isGuest = call.customer().session().isEmpty() && !operators.hasCredential(call);
    return isGuest ? call.customer().id() : null;
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    parameters.requireOnly(List.of("name", "limit", "cursor"));
    Optional<String> pattern = parameters.text("name");
    if (pattern.filter(text -> TypedText.length(text) > Bounds.NAME_CHARS).isPresent()) {
      throw QueryParameters.refusal("name has at most " + Bounds.NAME_CHARS + " characters.")
          .refused();
    }
    AccountQuery.ListAccounts query =
        new AccountQuery.ListAccounts(
            pattern.orElse(null), Paging.limit(parameters), Paging.cursor(parameters));
    return calls.answer(
        request,
        call -> {
          operators.require(call);
          return call.ask(query).thenApply(seen -> Reply.json(200, shown(seen.answer())));
        });
  }

  private CompletableFuture<Reply> delete(ApiRequest request) {
    IdempotencyKey key = IdempotencyKey.ofOrFresh(request);
    return calls.answerFirst(
        request,
        key,
        call ->
            find(call, request.capture(0))
                .thenCompose(
                    found -> {
                      Account account = requireOwn(call, found);
                      return account.deleted()
                          ? CompletableFuture.completedFuture(deleted(account))
                          : delete(call, key, account);
                    }));
  }

  private Account requireOwn(ClusterCall call, Optional<Account> found) {
    boolean isOwn =
        found.isPresent() && found.get().id().equals(call.customer().viewer().accountId());
    if (!isOwn) {
      operators.require(call);
    }
    return found.orElseThrow(() -> Problem.of(ProblemCode.ACCOUNT_UNKNOWN).refused());
  }

  private CompletableFuture<Reply> delete(ClusterCall call, IdempotencyKey key, Account account) {
    Operation operation = new DeleteAccount(account.id(), calls.nowMillis());
    return ForcedCall.decide(call, key, account.id(), operation, () -> deleted(account));
  }

  private Reply deleted(Account account) {
    calls.sessions().ended(account.id());
    Map<String, Object> deleted = new LinkedHashMap<>();
    deleted.put("id", account.id());
    deleted.put("name", account.name());
    deleted.put("deleted", true);
    return Reply.json(200, deleted);
  }

  /** The account with this name, even if it is deleted. */
  static CompletableFuture<Optional<Account>> find(ClusterCall call, String name) {
    return UniqueName.parse(name).isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : call.ask(new AccountQuery.FindAccount(name))
            .thenApply(seen -> Optional.ofNullable(seen.answer().account()));
  }

  /** The account as clients see it, without the hash of the password. */
  static Map<String, Object> shown(Account account) {
    return shown(account.id(), account.name(), account.role(), account.customerId());
  }

  static Map<String, Object> shown(String id, String name, Role role, String customerId) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("id", id);
    shown.put("name", name);
    shown.put("role", role);
    shown.put("customerId", customerId);
    return shown;
  }

  private static Map<String, Object> shown(AccountQuery.FoundAccounts found) {
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("items", found.page().items().stream().map(AccountApi::listed).toList());
    page.put("nextCursor", found.page().nextCursor());
    return page;
  }

  private static Map<String, Object> listed(Account account) {
    Map<String, Object> listed = shown(account);
    listed.put("createdAt", Rfc3339.ofMillis(account.createdAtMillis()));
    listed.put("deleted", account.deleted());
    return listed;
  }
}
