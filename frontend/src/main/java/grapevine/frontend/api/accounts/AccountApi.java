package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountGrants;
import grapevine.ordering.accounts.AccountPage;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.UniqueName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/accounts}: signing up, and listing, approving and deleting accounts. */
public record AccountApi(
    ClusterEndpointWrapper calls, OperatorPermissions operators, PasswordHasher passwords) {
  void addTo(Router router) {
    router
        .bind("createAccount", calls.firstWrite(this::create))
        .bind("listAccounts", this::list, "name", "limit", "cursor")
        .bind("deleteAccount", calls.firstRepeatableWrite(this::delete))
        .bind("setCourierApproval", calls.firstRepeatableWrite(this::approve));
  }

  /** The body of a sign-up request. The {@code role} is optional. */
  record AccountRequest(String name, String password, Role role) {
    AccountRequest {
      Bounds.required("name", name, Bounds.NAME_CHARS);
      PasswordHasher.require(password);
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
  private record RetryFingerprint(String name, Role role) {}

  record Shown(String id, String name, Role role, String customerId) {}

  /**
   * @param approval null, and then not written, for all but couriers
   */
  record Listed(
      @JsonUnwrapped Shown account,
      String createdAt,
      boolean deleted,
      @JsonInclude(JsonInclude.Include.NON_NULL) CourierApproval approval,
      Map<String, StaffRole> jobs,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean secondFactor) {}

  record ApprovalRequest(@JsonProperty(required = true) boolean approved) {}

  public record Page(List<Listed> items, String nextCursor) {}

  private record Deleted(String id, String name, boolean deleted, List<ShownAccess> toCheck) {}

  private CompletableFuture<Reply> create(ApiCallContext call) {
    AccountRequest body = call.body(AccountRequest.class);
    UniqueName name = UniqueNameKeys.parse(body.name());
    if (body.role() == Role.RESTAURANT || body.role() == Role.OPERATOR) {
      operators.require(call);
    }
    call.request().giveUpPlace();
    return passwords
        .hash(body.password())
        .thenCompose(hash -> create(call, name, body.role(), hash));
  }

  private CompletableFuture<Reply> create(
      ApiCallContext call, UniqueName name, Role role, PasswordHash hash) {
    String id = DerivedIds.accountId(call.callId());
    boolean isApproved = role == Role.COURIER && operators.isOperator(call);
    return UniqueNameKeys.key(call, NameKind.ACCOUNT, name, id)
        .thenApply(
            key ->
                new CreateAccount(
                    id,
                    name.shown(),
                    key,
                    role,
                    hash,
                    guestOf(call),
                    call.nowMillis(),
                    isApproved ? true : null))
        .thenCompose(
            operation ->
                ForcedCall.decide(call, new RetryFingerprint(name.shown(), role), operation))
        .thenCompose(done -> call.readBack(new AccountQuery.FindAccount(name.shown())))
        .thenApply(seen -> Reply.json(201, shown(seen.answer().account())));
  }

  /**
   * The guest who signs up, so that the new account keeps the guest's orders; null if an operator
   * or another account creates the account.
   */
  private String guestOf(ApiCallContext call) {
    boolean isGuest = call.customer().session().isEmpty() && !operators.hasCredential(call);
    return isGuest ? call.customer().id() : null;
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    String pattern = parameters.text("name", Bounds.NAME_CHARS).orElse(null);
    AccountQuery.ListAccounts query =
        new AccountQuery.ListAccounts(pattern, Paging.limit(parameters), Paging.cursor(parameters));
    return calls.answer(
        request,
        call -> {
          operators.require(call);
          return call.show(query, found -> page(found.page()));
        });
  }

  private CompletableFuture<Reply> delete(ApiCallContext call) {
    return find(call, call.request().capture(0))
        .thenCompose(found -> delete(call, requireOwn(call, found)));
  }

  private CompletableFuture<Reply> approve(ApiCallContext call) {
    operators.require(call);
    ApprovalRequest body = call.body(ApprovalRequest.class);
    return living(call, call.request().capture(0))
        .thenCompose(
            account -> {
              if (account.role() != Role.COURIER) {
                throw ProblemCode.ACCOUNT_UNKNOWN.refused("No courier has this name.");
              }
              return ForcedCall.decide(
                      call, body, new ApproveCourier(account.id(), body.approved()))
                  .thenRun(() -> calls.sessions().changed(account.id()))
                  .thenCompose(done -> call.readBack(new AccountQuery.FindAccount(account.name())));
            })
        .thenApply(seen -> Reply.json(200, listed(seen.answer().account())));
  }

  private Account requireOwn(ApiCallContext call, Optional<Account> found) {
    boolean isOwn = found.isPresent() && found.get().id().equals(call.viewer().accountId());
    if (!isOwn) {
      operators.require(call);
    }
    return found.orElseThrow(() -> ProblemCode.ACCOUNT_UNKNOWN.refused());
  }

  private CompletableFuture<Reply> delete(ApiCallContext call, Account account) {
    CompletableFuture<Void> deleted =
        account.deleted()
            ? CompletableFuture.completedFuture(null)
            : ForcedCall.decide(
                call, account.id(), new DeleteAccount(account.id(), call.nowMillis()));
    return deleted
        .thenRun(() -> calls.sessions().ended(account.id()))
        .thenCompose(
            done ->
                AccessToCheck.ofAccount(
                    call, account.id(), account.role(), account.standingOrFirst().jobs()))
        .thenApply(
            toCheck -> Reply.json(200, new Deleted(account.id(), account.name(), true, toCheck)));
  }

  /** The account with this name, even if it is deleted. */
  public static CompletableFuture<Optional<Account>> find(ApiCallContext call, String name) {
    return UniqueName.parse(name).isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : call.ask(new AccountQuery.FindAccount(name))
            .thenApply(seen -> Optional.ofNullable(seen.answer().account()));
  }

  /** Refuses the request unless there is such an account, and it is not deleted. */
  static CompletableFuture<Account> living(ApiCallContext call, String name) {
    return find(call, name)
        .thenApply(
            found ->
                found
                    .filter(account -> !account.deleted())
                    .orElseThrow(() -> ProblemCode.ACCOUNT_UNKNOWN.refused()));
  }

  /** The account as clients see it, without the hash of the password. */
  static Shown shown(Account account) {
    return new Shown(account.id(), account.name(), account.role(), account.customerId());
  }

  public static Page page(AccountPage page) {
    return new Page(page.items().stream().map(AccountApi::listed).toList(), page.nextCursor());
  }

  private static Listed listed(Account account) {
    AccountGrants standing = account.standingOrFirst();
    return new Listed(
        shown(account),
        Rfc3339.ofMillis(account.createdAtMillis()),
        account.deleted(),
        account.role() == Role.COURIER ? standing.approval() : null,
        standing.jobs(),
        account.secondFactor().isPresent());
  }
}
