package grapevine.frontend.api.orders;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.limits.SetUnpaidLimits;
import grapevine.ordering.limits.UnpaidLimits;
import grapevine.ordering.orders.LimitQuery;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** {@code /v1/restaurants/{id}/unpaid-limits}: shows and replaces the limits on unpaid orders. */
@NullMarked
record UnpaidLimitsApi(ClusterEndpointWrapper calls) {
  void addTo(Router router) {
    router
        .bind("getUnpaidLimits", calls.endpoint(UnpaidLimitsApi::show))
        .bind("setUnpaidLimits", calls.repeatableWrite(UnpaidLimitsApi::replace));
  }

  /** For managers. Refuses the request if there is no such restaurant. */
  static CompletableFuture<LimitQuery.FoundLimitsAndBlocks> read(ApiCallContext call, String id) {
    return CallerPermissions.require(call, Permission.MANAGE, id)
        .thenCompose(allowed -> call.whenOn(FeatureLevel.UNPAID_LIMITS))
        .thenCompose(ready -> call.ask(new LimitQuery.GetLimitsAndBlocks(id)))
        .thenApply(ApiCallContext.QueryResult::answer);
  }

  private static CompletableFuture<Reply> show(ApiCallContext call) {
    return read(call, PathIds.restaurant(call.request()))
        .thenApply(found -> call.withCurrency(found.limits()));
  }

  private static CompletableFuture<Reply> replace(ApiCallContext call) {
    UnpaidLimits limits = call.body(UnpaidLimits.class);
    requireAllFields(call.body(JsonNode.class));
    String id = PathIds.restaurant(call.request());
    return read(call, id)
        .thenCompose(
            known -> call.update(limits, new SetUnpaidLimits(id, limits, call.nowMillis())))
        .thenApply(written -> call.withCurrency(limits));
  }

  /** A forgotten field must not remove a limit. */
  private static void requireAllFields(JsonNode body) {
    for (String field : List.of("perCustomer", "perNumber", "perAddress", "doorTotalPence")) {
      if (!body.has(field)) {
        throw ProblemCode.FIELD_INVALID.refusedAt(
            "/" + field, "{{field}} is required. Send null for no limit.", Map.of("field", field));
      }
    }
  }
}
