package grapevine.frontend.api.office;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.office.AuditEntry;
import grapevine.ordering.orders.OrderNumber;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code GET /v1/record}: reads the audit log, which records who performed each privileged action and when. The API cannot change the log. */
record AuditLogApi(CallHandler calls, OperatorPermissions operators) {
  void addTo(Router router) {
    router.get("/v1/record", this::list, "kind", "limit", "cursor");
  }

  private record Page(List<Shown> items, String nextCursor) {}

  private enum Doer {
    ACCOUNT,
    CREDENTIAL,
    CLUSTER
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record By(Doer kind, String id, String name) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Named(String id, String name) {
    static Named of(String id, String name) {
      return id == null ? null : new Named(id, name);
    }
  }

  private record Numbered(String id, String number) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String id,
      String at,
      AuditedAction.Kind kind,
      By by,
      Named account,
      Named restaurant,
      Numbered order,
      Map<String, JsonNode> details) {
    static Shown of(OfficeQuery.NamedAuditEntry found) {
      AuditEntry entry = found.entry();
      AuditedAction deed = entry.deed();
      Doer nobody = deed.kind() == AuditedAction.Kind.RETENTION ? Doer.CLUSTER : Doer.CREDENTIAL;
      String orderId = deed.orderId();
      return new Shown(
          found.id(),
          Rfc3339.ofMillis(entry.atMillis()),
          deed.kind(),
          new By(entry.by() == null ? nobody : Doer.ACCOUNT, entry.by(), found.byName()),
          Named.of(deed.accountId(), found.accountName()),
          Named.of(deed.restaurantId(), found.restaurantName()),
          orderId == null ? null : new Numbered(orderId, OrderNumber.of(orderId)),
          deed.details());
    }
  }

  private CompletableFuture<Reply> list(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    OfficeQuery.ListAuditLog query =
        new OfficeQuery.ListAuditLog(
            BackOfficeApi.choice(parameters, "kind", AuditedAction.Kind.values()).orElse(null),
            Paging.limit(parameters),
            Paging.cursor(parameters));
    return calls.answer(request, operators.office(call -> call.show(query, AuditLogApi::page)));
  }

  private static Page page(OfficeQuery.FoundAuditLog found) {
    return new Page(found.items().stream().map(Shown::of).toList(), found.nextCursor());
  }
}
