package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import java.util.Map;

/**
 * The user on whose behalf a query runs. The front end has authenticated this user.
 *
 * @param customerId the customer id of the person's own orders
 * @param accountId null for a guest
 * @param role null for a guest
 * @param rights null, and then not written, if the role says everything
 */
public record Viewer(
    String customerId,
    String accountId,
    Role role,
    @JsonInclude(JsonInclude.Include.NON_NULL) AccountPermissions rights) {
  public Viewer {
    Bounds.required("customerId", customerId, Bounds.ID_CHARS);
    Bounds.optional("accountId", accountId, Bounds.ID_CHARS);
    if ((accountId == null) != (role == null)) {
      throw new IllegalArgumentException("accountId and role must be given together");
    }
  }

  public Viewer(String customerId, String accountId, Role role) {
    this(customerId, accountId, role, null);
  }

  public static Viewer guest(String customerId) {
    return new Viewer(customerId, null, null);
  }

  public boolean is(Role asked) {
    return role == asked;
  }

  public boolean canOwn() {
    return role != null && role.canOwn();
  }

  public Viewer with(AccountPermissions now) {
    return new Viewer(customerId, accountId, role, now);
  }

  /** The viewer's jobs, by restaurant. */
  public Map<String, StaffRole> jobs() {
    return rights == null ? Map.of() : rights.jobs();
  }

  /** Whether this is an owner, an operator, one of a restaurant's staff, or a paired tablet. */
  public boolean worksForRestaurant() {
    return canOwn() || !jobs().isEmpty();
  }

  /** Whether the viewer may take the deliveries that are offered to all. */
  public boolean deliversForAll() {
    return is(Role.COURIER) && (rights == null || !rights.barred());
  }

  public boolean drivesFor(String restaurantId) {
    return jobs().get(restaurantId) == StaffRole.DRIVER;
  }

  /**
   * @param owner the account that owns the restaurant, null when nobody does
   */
  public boolean may(Permission permission, String restaurantId, String owner) {
    return is(Role.OPERATOR) || mayAsInsider(permission, restaurantId, owner);
  }

  /**
   * Whether the viewer would have this permission as a manager, but needs a second factor first.
   */
  public boolean lacksSecondFactorFor(Permission permission, String restaurantId) {
    return permission.comesWith(StaffRole.MANAGER)
        && rights != null
        && rights.secondFactorMissingAt() != null
        && rights.secondFactorMissingAt().contains(restaurantId);
  }

  /** The same as {@link #may}, as the restaurant's owner or one of its staff. */
  public boolean mayAsInsider(Permission permission, String restaurantId, String owner) {
    return (canOwn() && accountId.equals(owner)) || permission.comesWith(jobs().get(restaurantId));
  }
}
