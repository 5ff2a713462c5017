package grapevine.frontend.api.accounts;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Employee;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v1/restaurants/{id}/staff}: lists and changes a restaurant's staff. New staff join
 * through an invitation link ({@link OneTimeLinkApi}).
 */
record StaffApi(ClusterEndpointWrapper calls) {

  void addTo(Router router) {
    router
        .bind("listStaff", calls.endpoint(StaffApi::list))
        .bind(
            "setStaffJob",
            calls.repeatableWrite(call -> set(call, call.body(JobRequest.class).job())))
        .bind("removeStaffMember", calls.repeatableWrite(call -> set(call, null)));
  }

  record JobRequest(StaffRole job) {
    JobRequest {
      Bounds.present("job", job);
    }
  }

  private record Staff(String restaurantId, List<Employee> items) {}

  private record ChangedStaff(
      String restaurantId, List<Employee> items, List<ShownAccess> toCheck) {}

  private static CompletableFuture<Reply> list(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.COOK, id)
        .thenCompose(
            allowed ->
                call.show(new AccountQuery.ListStaff(id), found -> new Staff(id, found.staff())));
  }

  /**
   * @param job null to remove the person
   */
  private CompletableFuture<Reply> set(ApiCallContext call, StaffRole job) {
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.OWN, id)
        .thenCompose(allowed -> call.ask(new RestaurantQuery.GetRestaurant(id, call.nowMillis())))
        .thenCompose(known -> AccountApi.living(call, call.request().capture(1)))
        .thenCompose(
            account -> {
              requirePossible(account, id, job);
              SetStaffRole operation = new SetStaffRole(id, account.id(), job);
              return ForcedCall.decide(call, operation, operation)
                  .thenRun(() -> calls.sessions().changed(account.id()));
            })
        .thenCompose(done -> call.readBack(new AccountQuery.ListStaff(id)))
        .thenCompose(
            seen ->
                AccessToCheck.ofRestaurant(call, id)
                    .thenApply(toCheck -> new ChangedStaff(id, seen.answer().staff(), toCheck)))
        .thenApply(changed -> Reply.json(200, changed));
  }

  /** Nobody becomes staff without accepting an invitation. */
  private static void requirePossible(Account account, String restaurantId, StaffRole job) {
    if (job != null && !account.standingOrFirst().jobs().containsKey(restaurantId)) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/job",
          "This person does not work here. Staff join by accepting an invitation: create a link with POST /v1/links, or under “Invite a team member”, and send it to them.");
    }
    if (job == StaffRole.DRIVER && account.role() != Role.COURIER) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/job",
          "A driver needs a courier account. Send the person an invitation link for drivers.");
    }
  }
}
