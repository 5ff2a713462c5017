package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.SetRestaurantOwner;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code PUT /v1/restaurants/{id}/owner}: an operator makes an account the owner of a restaurant.
 */
record OwnerApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  void addTo(Router router) {
    router.bind("setOwner", calls.firstRepeatableWrite(this::give));
  }

  /** The new owner of a restaurant. The field is required; null removes the owner. */
  record OwnerRequest(@JsonProperty(required = true) String account) {
    OwnerRequest {
      Bounds.optional("account", account, Bounds.NAME_CHARS);
    }
  }

  private CompletableFuture<Reply> give(ApiCallContext call) {
    operators.require(call);
    OwnerRequest body = call.body(OwnerRequest.class);
    String restaurantId = PathIds.restaurant(call.request());
    return call.ask(new RestaurantQuery.GetRestaurant(restaurantId, calls.nowMillis()))
        .thenCompose(known -> account(call, body))
        .thenCompose(account -> give(call, body, restaurantId, account));
  }

  private static CompletableFuture<Optional<Account>> account(
      ApiCallContext call, OwnerRequest body) {
    return body.account() == null
        ? CompletableFuture.completedFuture(Optional.empty())
        : AccountApi.find(call, body.account())
            .thenApply(found -> Optional.of(requireRestaurants(found)));
  }

  private static Account requireRestaurants(Optional<Account> found) {
    Account account =
        found
            .filter(known -> !known.deleted())
            .orElseThrow(() -> ProblemCode.ACCOUNT_UNKNOWN.refused());
    if (!account.role().canOwn()) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/account", "Only an account with the role RESTAURANT or OPERATOR can own a restaurant.");
    }
    return account;
  }

  private static CompletableFuture<Reply> give(
      ApiCallContext call, OwnerRequest body, String restaurantId, Optional<Account> account) {
    String accountId = account.map(Account::id).orElse(null);
    return ForcedCall.decide(call, body, new SetRestaurantOwner(restaurantId, accountId))
        .thenCompose(done -> AccessToCheck.ofRestaurant(call, restaurantId))
        .thenApply(
            toCheck ->
                Reply.json(
                    200,
                    new OwnerResponse(
                        restaurantId, account.map(AccountApi::shown).orElse(null), toCheck)));
  }

  private record OwnerResponse(
      String restaurantId, AccountApi.Shown owner, List<ShownAccess> toCheck) {}
}
