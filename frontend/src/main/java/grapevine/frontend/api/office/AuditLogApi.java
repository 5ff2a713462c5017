package grapevine.frontend.api.office;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.office.AuditEntry;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.orders.OrderNumber;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * {@code GET /v1/record}: reads the audit log, which records who performed each privileged action
 * and when. The API cannot change the log.
 */
record AuditLogApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  void addTo(Router router) {
    router.bind("listAuditLog", this::list, "kind", "limit", "cursor");
  }

  private record Page(List<Shown> items, String nextCursor) {}

  private enum ActorKind {
    ACCOUNT,
    CREDENTIAL,
    CLUSTER
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record ShownActor(ActorKind kind, String id, String name) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record NamedReference(String id, String name) {
    static NamedReference of(String id, String name) {
      return id == null ? null : new NamedReference(id, name);
    }
  }

  private record OrderReference(String id, String number) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String id,
      String at,
      AuditedAction.Kind kind,
      ShownActor by,
      NamedReference account,
      NamedReference restaurant,
      OrderReference order,
      Map<String, JsonNode> details) {
    static Shown of(OfficeQuery.NamedAuditEntry found) {
      AuditEntry entry = found.entry();
      AuditedAction deed = entry.deed();
      ActorKind nobody =
          deed.kind() == AuditedAction.Kind.RETENTION ? ActorKind.CLUSTER : ActorKind.CREDENTIAL;
      String orderId = deed.orderId();
      return new Shown(
          found.id(),
          Rfc3339.ofMillis(entry.atMillis()),
          deed.kind(),
          new ShownActor(
              entry.by() == null ? nobody : ActorKind.ACCOUNT, entry.by(), found.byName()),
          NamedReference.of(deed.accountId(), found.accountName()),
          NamedReference.of(deed.restaurantId(), found.restaurantName()),
          orderId == null ? null : new OrderReference(orderId, OrderNumber.of(orderId)),
          deed.details());
    }
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    OfficeQuery.ListAuditLog query =
        new OfficeQuery.ListAuditLog(
            parameters.choice("kind", AuditedAction.Kind.values()).orElse(null),
            Paging.limit(parameters),
            Paging.cursor(parameters));
    // The previous release cannot read a query that names a new kind.
    int level = query.kind() == null ? FeatureLevel.FLOOR : query.kind().level();
    return calls.answer(
        request,
        operators.office(
            call -> call.whenOn(level).thenCompose(on -> call.show(query, AuditLogApi::page))));
  }

  private static Page page(OfficeQuery.FoundAuditLog found) {
    return new Page(found.items().stream().map(Shown::of).toList(), found.nextCursor());
  }
}
