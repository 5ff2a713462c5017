package grapevine.frontend.api.erasure;

import grapevine.common.InvalidFieldException;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.accounts.PasswordCheck;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.erasure.ErasureQuery;
import grapevine.ordering.erasure.ErasureQuery.FoundErasure;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.erasure.RequestErasure;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * {@code /v1/erasures}: requests the erasure of a person's data, and shows the progress of the
 * erasure.
 */
public record ErasureApi(
    ClusterEndpointWrapper calls, OperatorPermissions operators, PasswordCheck passwords) {
  public void addTo(Router router) {
    router
        .bind("requestErasure", calls.lastWrite(this::repeat, this::ask))
        .bind("listErasures", this::list, "limit", "cursor")
        .bind("getErasure", calls.anybody(this::show));
    new ErasurePreviewApi(calls, operators).addTo(router);
  }

  /**
   * The body of an erasure request. If it names no account and no orders, the caller's own data is
   * erased.
   */
  record RequestBody(
      String password, String code, String account, List<String> orderIds, Boolean wholeCustomer) {
    RequestBody {
      Bounds.optional("code", code, Bounds.NAME_CHARS);
      Bounds.optional("password", password, Bounds.NOTE_CHARS);
      if (account != null) {
        account = Bounds.required("account", account.strip(), Bounds.NAME_CHARS);
      }
      if (orderIds != null) {
        orderIds =
            Bounds.list("orderIds", orderIds, ErasureScope.IDS_MAX).stream()
                .map(id -> Bounds.required("orderIds", id, Bounds.ID_CHARS).strip())
                .toList();
        if (orderIds.isEmpty()) {
          throw new InvalidFieldException("orderIds", "Specify at least one order in orderIds.");
        }
      } else if (wholeCustomer != null) {
        throw new InvalidFieldException("orderIds", "wholeCustomer needs orderIds.");
      }
      if (Stream.of(password, account, orderIds).filter(Objects::nonNull).count() > 1) {
        throw new IllegalArgumentException(
            "Send only one of the fields password, account and orderIds.");
      }
    }

    boolean isOwn() {
      return account == null && orderIds == null;
    }

    ErasureQuery.FindScope toQuery() {
      return new ErasureQuery.FindScope(account, orderIds, Boolean.TRUE.equals(wholeCustomer));
    }

    @Override
    public String toString() {
      return "erasure request";
    }
  }

  private record Shown(
      String id,
      String kind,
      Erasure.Stage stage,
      String askedAt,
      String completedAt,
      long orders,
      List<String> missing,
      int openOrderCount,
      List<String> openOrders) {}

  private record Page(List<Shown> items, String nextCursor) {}

  /** What the caller's own guest id or session opens. */
  static ErasureScope ownScope(ApiCallContext call) {
    Viewer viewer = call.viewer();
    return viewer.accountId() == null
        ? ErasureScope.ofGuest(viewer.customerId())
        : ErasureScope.ofAccount(viewer.accountId());
  }

  /** Answers a retry. By then the session can have ended, and the name can be gone. */
  private CompletableFuture<Optional<Reply>> repeat(ApiCallContext call) {
    RequestBody wish = wish(call);
    return call.askIfKnown(query(call, idOf(call)))
        .thenCompose(
            seen ->
                seen.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.<Reply>empty())
                    : repeat(call, wish, seen.get().answer()).thenApply(Optional::of));
  }

  private CompletableFuture<Reply> repeat(
      ApiCallContext call, RequestBody wish, FoundErasure first) {
    return isSame(call, wish, first.erasure().scope())
        .thenApply(
            isSame -> {
              if (!isSame) {
                throw ProblemCode.IDEMPOTENCY_KEY_REUSED.refused();
              }
              return Reply.json(202, shown(call, first));
            });
  }

  /** No hash of the request is kept, because it would allow a guess at the name. */
  private CompletableFuture<Boolean> isSame(
      ApiCallContext call, RequestBody wish, ErasureScope first) {
    if (wish.isOwn()) {
      return CompletableFuture.completedFuture(first.equals(ownScope(call)));
    }
    operators.require(call);
    return call.askIfKnown(wish.toQuery())
        .thenApply(
            now ->
                now.isEmpty()
                    ? wish.account() != null && first.accountId() != null
                    : first.covers(now.get().answer().scope()));
  }

  private CompletableFuture<Reply> ask(ApiCallContext call) {
    return scope(call, wish(call))
        .thenCompose(
            scope ->
                call.ask(new ErasureQuery.CheckScope(scope, call.nowMillis()))
                    .thenCompose(seen -> begin(call, scope, seen.answer())))
        .thenApply(found -> Reply.json(202, shown(call, found)));
  }

  private static RequestBody wish(ApiCallContext call) {
    return call.body(RequestBody.class);
  }

  private CompletableFuture<ErasureScope> scope(ApiCallContext call, RequestBody wish) {
    if (!wish.isOwn()) {
      operators.require(call);
      return call.ask(wish.toQuery()).thenApply(seen -> seen.answer().scope());
    }
    Optional<Session> session = call.customer().session();
    if (session.isEmpty()) {
      // Otherwise somebody whose login is lost would take the account for erased.
      if (wish.password() != null) {
        throw ProblemCode.LOGIN_REQUIRED.refused("Log in to erase your account.");
      }
      if (operators.hasCredential(call)) {
        throw ProblemCode.FIELD_INVALID.refusedAt(
            "/account",
            "Specify what to erase with either the field account or the field orderIds.");
      }
      return CompletableFuture.completedFuture(ownScope(call));
    }
    if (wish.password() == null) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/password", "Enter the password of your account.");
    }
    return passwords
        .require(call, session.get().name(), wish.password(), wish.code())
        .thenApply(right -> ownScope(call));
  }

  private CompletableFuture<FoundErasure> begin(
      ApiCallContext call, ErasureScope scope, ErasureQuery.ScopeCheckResult checked) {
    if (checked.open() != null) {
      return CompletableFuture.completedFuture(checked.open());
    }
    if (!checked.takingOrders().isEmpty()) {
      throw Problem.of(
              ProblemCode.ERASURE_BLOCKED,
              "This account owns {{restaurants}}, which would continue to take orders. Unlist the restaurant first, or ask an operator to transfer it to a different owner.",
              Map.of("restaurants", String.join(", ", checked.takingOrders())))
          .refused();
    }
    // Whoever has the cluster's credential can create the next operator.
    if (checked.lastOperator()
        && scope.accountId().equals(call.viewer().accountId())
        && !operators.hasCredential(call)) {
      throw ProblemCode.ERASURE_BLOCKED.refused(
          "No other operator was found. Invite a second operator first, or ask another operator to erase your account.");
    }
    return force(call, scope)
        .thenCompose(done -> call.readBack(query(call, idOf(call))))
        .thenApply(ApiCallContext.QueryResult::answer);
  }

  private static CompletableFuture<Void> force(ApiCallContext call, ErasureScope scope) {
    return ForcedCall.decide(call, scope, new RequestErasure(idOf(call), scope, call.nowMillis()));
  }

  private CompletableFuture<Reply> show(ApiCallContext call) {
    String id = call.request().capture(0);
    if (id.isBlank() || id.length() > Bounds.ID_CHARS) {
      throw ProblemCode.ERASURE_UNKNOWN.refused();
    }
    return call.show(query(call, id), found -> shown(call, found));
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    ErasureQuery.ListErasures query =
        new ErasureQuery.ListErasures(
            Paging.limit(parameters), Paging.cursor(parameters), calls.nowMillis());
    return calls.answer(
        request, operators.office(call -> call.show(query, found -> page(call, found))));
  }

  private Page page(ApiCallContext call, ErasureQuery.FoundErasures found) {
    return new Page(
        found.items().stream().map(each -> shown(call, each)).toList(), found.nextCursor());
  }

  private Shown shown(ApiCallContext call, FoundErasure found) {
    Erasure erasure = found.erasure();
    boolean seesOrders = operators.isOperator(call) || erasure.scope().equals(ownScope(call));
    return new Shown(
        erasure.id(),
        erasure.scope().beforeMillis() == null ? "PERSON" : "RETENTION",
        erasure.stage(),
        Rfc3339.ofMillis(erasure.askedAtMillis()),
        erasure.completedAtMillis().map(Rfc3339::ofMillis).orElse(null),
        erasure.orders(),
        found.missing(),
        found.openOrders().size(),
        seesOrders ? found.openOrders() : List.of());
  }

  private static String idOf(ApiCallContext call) {
    return "e-" + call.callId().base32();
  }

  private static ErasureQuery.GetErasure query(ApiCallContext call, String id) {
    return new ErasureQuery.GetErasure(id, call.nowMillis());
  }
}
