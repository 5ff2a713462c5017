package grapevine.frontend.api;

import grapevine.common.security.ClusterKey;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the caller is an operator: either an account with the operator role, or a client that
 * sends the cluster's credential, which is needed to create the first operator. The cluster's
 * credential is sent in its own header, because {@code Authorization} carries the session.
 */
public record OperatorPermissions(ClusterKey key) {
  static final String HEADER = "Grapevine-Credential";

  public void require(ApiCallContext call) {
    CallerPermissions.require(
        call,
        isOperator(call),
        "Only operators can do this. Log in as an operator, or send the cluster's credential in "
            + HEADER
            + ".");
  }

  /** Requires an operator, or somebody of the restaurant who has this permission. */
  public CompletableFuture<Void> require(
      ApiCallContext call, Permission permission, String restaurantId) {
    return hasCredential(call)
        ? CompletableFuture.completedFuture(null)
        : CallerPermissions.require(call, permission, restaurantId);
  }

  /**
   * For something that belongs either to one restaurant or to the whole site.
   *
   * @param restaurantId null for the whole site, which needs an operator
   */
  public CompletableFuture<Void> requireForRestaurantOrSite(
      ApiCallContext call, Permission permission, @Nullable String restaurantId) {
    if (restaurantId != null) {
      return require(call, permission, restaurantId);
    }
    require(call);
    return CompletableFuture.completedFuture(null);
  }

  public boolean isOperator(ApiCallContext call) {
    return hasCredential(call) || call.viewer().is(Role.OPERATOR);
  }

  /**
   * Whether the request has the credential. A wrong one is refused, so that mistakes are noticed.
   */
  public boolean hasCredential(ApiCallContext call) {
    Optional<String> credential = call.request().header(HEADER);
    if (credential.isPresent() && !key.isLinkCredential(credential.get().strip())) {
      throw ProblemCode.CREDENTIAL_REQUIRED.refused(
          "The credential in "
              + HEADER
              + " is wrong. Run ./grapevine credential to print the correct one.");
    }
    credential.ifPresent(right -> call.admitCredential());
    return credential.isPresent();
  }

  /** This needs no replica manager, and takes a wrong credential for none. */
  public boolean hasRightCredential(ApiRequest request) {
    return request.header(HEADER).map(String::strip).filter(key::isLinkCredential).isPresent();
  }

  /** Does the work only for an operator. */
  public ClusterEndpointWrapper.Work office(ClusterEndpointWrapper.Work work) {
    return call -> {
      require(call);
      return work.on(call);
    };
  }
}
