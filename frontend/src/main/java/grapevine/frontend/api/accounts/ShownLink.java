package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.concurrent.CompletableFuture;

/**
 * A one-time link as the API shows it, without its secret.
 *
 * @param account the name of the account whose password is reset
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShownLink(
    String id,
    OneTimeLink.Purpose purpose,
    StaffRole job,
    String restaurantId,
    String restaurantName,
    String account,
    String expiresAt) {

  static ShownLink of(String id, OneTimeLink link, String restaurantName, String account) {
    return new ShownLink(
        id,
        link.purpose(),
        link.job(),
        link.restaurantId(),
        restaurantName,
        account,
        Rfc3339.ofMillis(link.expiresAtMillis()));
  }

  /** Gives null if the id is null, and refuses an unknown restaurant. */
  static CompletableFuture<String> restaurantName(ApiCallContext call, String id) {
    return id == null
        ? CompletableFuture.completedFuture(null)
        : call.ask(new RestaurantQuery.GetRestaurant(id, call.nowMillis()))
            .thenApply(seen -> seen.answer().restaurant().name());
  }
}
