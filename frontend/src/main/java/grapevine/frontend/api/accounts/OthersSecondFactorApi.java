package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.SetSecondFactorRule;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.secondfactor.RemoveSecondFactor;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** An operator resets somebody's second factor, and an owner requires one of the managers. */
@NullMarked
record OthersSecondFactorApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  void addTo(Router router) {
    router
        .bind("resetSecondFactor", calls.firstRepeatableWrite(operators.office(this::reset)))
        .bind("getSecondFactorRule", calls.endpoint(OthersSecondFactorApi::showRule))
        .bind("setSecondFactorRule", calls.repeatableWrite(this::setRule));
  }

  record Rule(@JsonProperty(required = true) boolean requiredOfManagers) {}

  private CompletableFuture<Reply> reset(ApiCallContext call) {
    return byIdOrName(call, call.request().capture(0))
        .thenCompose(
            account -> {
              String id = account.id();
              return ForcedCall.decide(
                      call, id, new RemoveSecondFactor(id, true, SecondFactorApi.notice(call)))
                  .thenRun(() -> calls.sessions().changed(id))
                  .thenCompose(done -> ApiCallContext.afterAWrite(SecondFactorApi.find(call, id)));
            })
        .thenApply(SecondFactorApi::shown);
  }

  private static CompletableFuture<Account> byIdOrName(ApiCallContext call, String text) {
    if (text.isBlank() || text.length() > Bounds.ID_CHARS) {
      return AccountApi.living(call, text);
    }
    return SecondFactorApi.find(call, text)
        .thenCompose(
            found ->
                Optional.ofNullable(found.account())
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> AccountApi.living(call, text)));
  }

  private static CompletableFuture<Reply> showRule(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return requireOwner(call, id)
        .thenCompose(
            allowed ->
                call.show(
                    new SecondFactorQuery.GetSecondFactorRule(id),
                    found -> new Rule(found.requiredOfManagers())));
  }

  private CompletableFuture<Reply> setRule(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return requireOwner(call, id)
        .thenApply(allowed -> call.body(Rule.class))
        .thenCompose(
            rule ->
                ForcedCall.decide(
                        call, rule, new SetSecondFactorRule(id, rule.requiredOfManagers()))
                    .thenCompose(done -> call.readBack(new AccountQuery.ListStaff(id)))
                    .thenApply(
                        seen -> {
                          seen.answer().staff().forEach(one -> calls.sessions().changed(one.id()));
                          return Reply.json(200, rule);
                        }));
  }

  private static CompletableFuture<Void> requireOwner(ApiCallContext call, String restaurantId) {
    return CallerPermissions.require(call, Permission.OWN, restaurantId)
        .thenCompose(
            allowed -> call.ask(new RestaurantQuery.GetRestaurant(restaurantId, call.nowMillis())))
        .thenCompose(known -> call.whenOn(FeatureLevel.SECOND_FACTOR));
  }
}
