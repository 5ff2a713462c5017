package grapevine.frontend.api;

import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that the caller has an account or a required role. The response is 401 if the caller is
 * not logged in, and 403 if the account lacks the permission.
 */
public final class CallerPermissions {
  /** The values of the contract's x-roles that include a paired tablet. */
  private static final Set<String> ROLES_OF_TABLETS =
      Set.of("anybody", "its-tablet", "its-cook", "its-courier");

  private CallerPermissions() {}

  /**
   * Keeps a paired tablet from the operations that the contract does not give to tablets (T1). The
   * endpoint still checks that the restaurant or the order is the tablet's own.
   */
  static void requireForTablets(ApiCallContext call) {
    if (Collections.disjoint(call.request().route().roles(), ROLES_OF_TABLETS)) {
      requirePerson(call);
    }
  }

  /** Refuses a paired tablet, which has no password, addresses, messages or orders of its own. */
  public static void requirePerson(ApiCallContext call) {
    if (call.tablet().isPresent()) {
      throw ProblemCode.NOT_ALLOWED.refused("A tablet cannot do this. Log in with your password.");
    }
  }

  /** Requires a login and returns the account's id. */
  public static String requireAccount(ApiCallContext call) {
    String accountId = call.viewer().accountId();
    if (accountId == null) {
      throw ProblemCode.LOGIN_REQUIRED.refused();
    }
    return accountId;
  }

  /** Requires a courier's account and returns its id. */
  public static String requireCourier(ApiCallContext call) {
    return require(call, Role.COURIER, "Only couriers can do this. Log in with a courier account.");
  }

  /** Requires a courier who may take the deliveries that are offered to all. */
  public static void requireApprovedCourier(ApiCallContext call) {
    requireCourier(call);
    if (!call.viewer().deliversForAll()) {
      throw ProblemCode.NOT_APPROVED.refused();
    }
  }

  /** Requires an account that has this permission at the restaurant. */
  public static CompletableFuture<Void> require(
      ApiCallContext call, Permission permission, String restaurantId) {
    requireAccount(call);
    Viewer viewer = call.viewer();
    if (viewer.may(permission, restaurantId, null)) {
      return CompletableFuture.completedFuture(null);
    }
    return call.ask(new AccountQuery.GetOwner(restaurantId))
        .thenAccept(
            seen -> {
              if (!viewer.may(permission, restaurantId, seen.answer().accountId())) {
                throw refusal(call, permission, restaurantId);
              }
            });
  }

  /** For an account that lacks this permission. A manager may only lack a second factor. */
  public static RuntimeException refusal(
      ApiCallContext call, Permission permission, String restaurantId) {
    return call.viewer().lacksSecondFactorFor(permission, restaurantId)
        ? ProblemCode.SECOND_FACTOR_REQUIRED.refused(Permission.SECOND_FACTOR_RULE)
        : ProblemCode.NOT_ALLOWED.refused(permission.rule());
  }

  /** Requires an account with this role and returns its id. */
  public static String require(ApiCallContext call, Role role, String otherwise) {
    require(call, call.viewer().is(role), otherwise);
    return call.viewer().accountId();
  }

  public static void require(ApiCallContext call, boolean isAllowed, String otherwise) {
    if (!isAllowed) {
      boolean isGuest = call.viewer().accountId() == null;
      ProblemCode code = isGuest ? ProblemCode.LOGIN_REQUIRED : ProblemCode.NOT_ALLOWED;
      throw Problem.of(code, otherwise).refused();
    }
  }
}
