package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.orders.HandOver;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.SettleDiscrepancy;
import grapevine.ordering.takings.VoidDecision;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a manager settle a discrepancy, which can mean choosing a hand-over or allowing a void (T6,
 * T9).
 */
@NullMarked
public record SettlementApi(ClusterEndpointWrapper calls) {
  public void addTo(Router router) {
    router.bind("settleDiscrepancy", calls.repeatableWrite(SettlementApi::settle));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Settlement(HandOver.@Nullable Ruling happened, @Nullable VoidDecision decision) {}

  private static CompletableFuture<Reply> settle(ApiCallContext call) {
    Settlement body = JsonBody.readOr(call.request(), Settlement.class, new Settlement(null, null));
    String restaurantId = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.MANAGE, restaurantId)
        .thenCompose(allowed -> settle(call, restaurantId, body));
  }

  /** The settlement comes last, so that the item stays open until all its effects are recorded. */
  private static CompletableFuture<Reply> settle(
      ApiCallContext call, String restaurantId, Settlement body) {
    Hash128 id =
        Hash128.parseBase32(call.request().capture(1))
            .orElseThrow(ProblemCode.DISCREPANCY_UNKNOWN::refused);
    long now = call.nowMillis();
    Operation settlement =
        new SettleDiscrepancy(restaurantId, body.happened(), body.decision(), call.author(), now);
    Hash128 callId = SettleDiscrepancy.callIdFor(id);
    LedgerQuery.DecidedVoid decided =
        body.decision() == null
            ? null
            : new LedgerQuery.DecidedVoid(body.decision(), call.viewer());
    return afterVoiding(
            call,
            new LedgerQuery.PrepareSettlement(restaurantId, id, body.happened(), decided, now))
        .thenCompose(
            prepared -> {
              if (prepared.earlier() != null) {
                return CompletableFuture.completedFuture(
                    new Settlement(prepared.earlier().happened(), prepared.earlier().decision()));
              }
              return update(call, step(callId, "cash"), body, prepared.lateCash())
                  .thenCompose(
                      done -> update(call, step(callId, "hand-over"), body, prepared.handOver()))
                  .thenCompose(
                      done -> update(call, step(callId, "removal"), body, prepared.removal()))
                  .thenCompose(done -> update(call, callId, body, settlement))
                  .thenApply(done -> body);
            })
        .thenApply(settled -> Reply.json(200, settled));
  }

  /** Voids the sale if the settlement says so, and gives what is left to do. */
  private static CompletableFuture<LedgerQuery.PreparedSettlement> afterVoiding(
      ApiCallContext call, LedgerQuery.PrepareSettlement query) {
    return call.ask(query)
        .thenCompose(
            seen -> {
              Operation voiding = seen.answer().voiding();
              if (voiding == null) {
                return CompletableFuture.completedFuture(seen.answer());
              }
              // The void names the version of its account, so two of them cannot both count.
              Hash128 hash = Hash128.of("grapevine/allowed-void/1", Json.bytes(voiding));
              return call.force(hash, hash, voiding)
                  .thenCompose(
                      ruled -> {
                        if (ruled.result() instanceof ForcedResult.AccountChanged
                            || ruled.result() instanceof ForcedResult.Superseded) {
                          throw ProblemCode.ORDER_CHANGED.refused();
                        }
                        ForcedCall.requireDone(ruled.result());
                        return ApiCallContext.afterAWrite(call.ask(query));
                      })
                  .thenApply(again -> again.answer());
            });
  }

  private static Hash128 step(Hash128 settlement, String name) {
    return Hash128.ofText("grapevine/settlement-step/1", settlement.hex(), name);
  }

  private static CompletableFuture<?> update(
      ApiCallContext call, Hash128 callId, Settlement body, @Nullable Operation operation) {
    return operation == null
        ? CompletableFuture.completedFuture(null)
        : call.update(callId, call.requestHash(body), operation);
  }
}
