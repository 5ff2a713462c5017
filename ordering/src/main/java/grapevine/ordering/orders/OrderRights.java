package grapevine.ordering.orders;

import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import java.util.EnumSet;
import java.util.Set;

/**
 * Decides who may see an order, and in which roles somebody may give commands for it. Only this
 * class decides that. Everybody else gets the answer that there is no such order.
 */
public final class OrderRights {
  private OrderRights() {}

  /**
   * @param customerId the customer who placed the order
   * @param owner the account that owns its restaurant, null when nobody does
   * @param courier the account that has its delivery, null while nobody has
   */
  public static Set<Actor> of(Viewer viewer, String customerId, String owner, String courier) {
    Set<Actor> actors = EnumSet.noneOf(Actor.class);
    if (viewer.customerId().equals(customerId)) {
      actors.add(Actor.CUSTOMER);
    }
    if (viewer.is(Role.RESTAURANT) && viewer.accountId().equals(owner)) {
      actors.add(Actor.RESTAURANT);
    }
    if (viewer.is(Role.COURIER) && viewer.accountId().equals(courier)) {
      actors.add(Actor.COURIER);
    }
    return actors;
  }

  /** Operators may see every order. Front ends let them cancel it. */
  public static boolean isSeenBy(Viewer viewer, Set<Actor> actors) {
    return !actors.isEmpty() || viewer.is(Role.OPERATOR);
  }
}
