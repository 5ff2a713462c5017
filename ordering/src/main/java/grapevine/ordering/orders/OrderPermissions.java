package grapevine.ordering.orders;

import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides who may see an order, and in which roles a user may give commands for it; no other class
 * decides this. Users who may not see an order are told that the order does not exist.
 *
 * @param owner the account that owns the restaurant, null when nobody does
 * @param byAccount as in {@link OrderPrivacySettings}
 * @param courier the account that has the delivery, null while nobody has
 * @param inHouse as in {@link Order#staysInHouse}
 * @param hidden as in {@link Order#isUnknownToStaff}
 */
public record OrderPermissions(
    String restaurantId,
    String owner,
    String customerId,
    boolean byAccount,
    String courier,
    boolean inHouse,
    boolean hidden) {
  public static OrderPermissions of(
      Order order, String owner, String customerId, boolean byAccount) {
    return new OrderPermissions(
        order.restaurantId(),
        owner,
        customerId,
        byAccount,
        order.courier(),
        order.staysInHouse(),
        order.isUnknownToStaff());
  }

  public Set<ActorRole> actors(Viewer viewer) {
    Set<ActorRole> actors = EnumSet.noneOf(ActorRole.class);
    if (viewer.customerId().equals(customerId) && (!byAccount || viewer.accountId() != null)) {
      actors.add(ActorRole.CUSTOMER);
    }
    if (hidden) {
      return actors;
    }
    if (viewer.mayAsInsider(Permission.COOK, restaurantId, owner)) {
      actors.add(ActorRole.RESTAURANT);
    }
    // The kitchen can speak for its own driver, who may have no phone at hand.
    if (isCourier(viewer)
        || (actors.contains(ActorRole.RESTAURANT) && inHouse && courier != null)) {
      actors.add(ActorRole.COURIER);
    }
    return actors;
  }

  /** The same rule for a courier's list of deliveries. */
  public static boolean isCarriedBy(Order order, String courier, AccountPermissions rights) {
    return of(order, null, null, false)
        .isCourier(new Viewer(courier, courier, Role.COURIER, rights));
  }

  /** Whether the viewer has the delivery, and is still allowed to. */
  private boolean isCourier(Viewer viewer) {
    return courier != null
        && courier.equals(viewer.accountId())
        && (viewer.drivesFor(restaurantId) || (viewer.deliversForAll() && !inHouse));
  }

  /** Empty if the viewer may not see the order. Operators see all but unpaid ones. */
  public Optional<OrderFieldVisibility> view(Viewer viewer) {
    Set<ActorRole> actors = actors(viewer);
    return actors.isEmpty() && (hidden || !viewer.is(Role.OPERATOR))
        ? Optional.empty()
        : Optional.of(OrderFieldVisibility.of(viewer, actors));
  }

  /** The order as the viewer gets it. Empty if the viewer may not see it. */
  public Optional<OrderQuery.FoundOrder> found(Viewer viewer, Order order, OrderStatus status) {
    List<ActorRole> actors = List.copyOf(actors(viewer));
    return view(viewer)
        .map(view -> new OrderQuery.FoundOrder(view.show(order), status, customerId, actors));
  }
}
