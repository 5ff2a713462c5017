package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.GrantWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.access.Grantor;
import grapevine.ordering.access.KeepAccess;
import grapevine.ordering.access.ListAccess;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/access}: lists who has access to a restaurant or to the whole site, and keeps the
 * entries that an owner has checked. Each kind of entry is removed through its own route.
 */
@NullMarked
record AccessApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  /** Managers cannot list these elsewhere either. A webhook's address can hold a secret. */
  private static final Set<AccessKind> ONLY_FOR_OWNERS =
      Set.of(AccessKind.INVITATION, AccessKind.WEBHOOK);

  void addTo(Router router) {
    router
        .bind("listAccess", calls.endpoint(this::list), "restaurantId")
        .bind("keepAccess", calls.firstWrite(this::keep));
  }

  /**
   * @param restaurantId null for the entries of the whole site
   */
  record KeepRequest(@Nullable String restaurantId, List<Kept> entries) {
    KeepRequest {
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("entries", entries);
      entries = Bounds.list("entries", entries, KeepAccess.ENTRIES_MAX);
    }
  }

  record Kept(AccessKind kind, String id) {
    Kept {
      Bounds.present("kind", kind);
      Bounds.required("id", id, Bounds.ID_CHARS);
    }
  }

  private record Listing(List<ShownAccess> items) {}

  private CompletableFuture<Reply> list(ApiCallContext call) {
    // An empty parameter must not stand for the whole site.
    String restaurantId =
        call.request().parameters().sent("restaurantId").map(PathIds::restaurant).orElse(null);
    return checkRequest(call, Permission.MANAGE, restaurantId)
        .thenCompose(checked -> questions(call, restaurantId))
        .thenApply(questions -> listing(call, questions, restaurantId));
  }

  /** Entries that need no check any more are skipped, so a second tap succeeds too. */
  private CompletableFuture<Reply> keep(ApiCallContext call) {
    KeepRequest body = call.body(KeepRequest.class);
    return checkRequest(call, Permission.OWN, body.restaurantId())
        .thenCompose(checked -> questions(call, body.restaurantId()))
        .thenCompose(questions -> keep(call, body, questions))
        .thenCompose(done -> ApiCallContext.afterAWrite(questions(call, body.restaurantId())))
        .thenApply(questions -> listing(call, questions, body.restaurantId()));
  }

  private static CompletableFuture<Void> keep(
      ApiCallContext call, KeepRequest body, AccessQuestions questions) {
    Set<Kept> wanted = Set.copyOf(body.entries());
    List<AccessEntry> kept =
        questions.at(body.restaurantId()).stream()
            .map(ListAccess.Item::entry)
            .filter(questions::isQuestioned)
            .filter(entry -> wanted.contains(new Kept(entry.kind(), entry.id())))
            .toList();
    Grantor keeper = GrantWrapper.grantor(call);
    CompletableFuture<Void> allowed =
        keeper == null || kept.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : QuestionedKeeper.clearOrRefuse(call, keeper.accountId(), questions);
    return allowed.thenCompose(done -> ForcedCall.decide(call, body, new KeepAccess(kept, keeper)));
  }

  /** Checks the caller, and that the restaurant exists. */
  private CompletableFuture<?> checkRequest(
      ApiCallContext call, Permission permission, @Nullable String restaurantId) {
    CompletableFuture<Void> allowed =
        operators.requireForRestaurantOrSite(call, permission, restaurantId);
    return restaurantId == null
        ? allowed
        : allowed.thenCompose(done -> ShownLink.restaurantName(call, restaurantId));
  }

  private static CompletableFuture<AccessQuestions> questions(
      ApiCallContext call, @Nullable String restaurantId) {
    List<String> restaurants = restaurantId == null ? List.of() : List.of(restaurantId);
    return call.ask(AccessQuestions.query(restaurants, call.nowMillis()))
        .thenApply(seen -> new AccessQuestions(seen.answer()));
  }

  private Reply listing(
      ApiCallContext call, AccessQuestions questions, @Nullable String restaurantId) {
    List<ListAccess.Item> items = questions.at(restaurantId);
    boolean isOwner =
        operators.isOperator(call)
            || items.stream()
                .map(ListAccess.Item::entry)
                .anyMatch(
                    it ->
                        it.kind() == AccessKind.OWNER && it.id().equals(call.viewer().accountId()));
    return Reply.json(
        200,
        new Listing(
            items.stream()
                .filter(item -> isOwner || !ONLY_FOR_OWNERS.contains(item.entry().kind()))
                .map(questions::shown)
                .toList()));
  }
}
