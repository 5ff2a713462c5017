package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;

/**
 * The person who asks. The front end has verified who it is.
 *
 * @param customerId the customer id of the person's own orders
 * @param accountId null for a guest
 * @param role null for a guest
 */
public record Viewer(String customerId, String accountId, Role role) {
  public Viewer {
    Bounds.required("customerId", customerId, Bounds.ID_CHARS);
    Bounds.optional("accountId", accountId, Bounds.ID_CHARS);
    if ((accountId == null) != (role == null)) {
      throw new IllegalArgumentException("accountId and role come together");
    }
  }

  public static Viewer guest(String customerId) {
    return new Viewer(customerId, null, null);
  }

  public boolean is(Role asked) {
    return role == asked;
  }

  /**
   * Whether the viewer runs a restaurant: may see its orders, and decide what it sells, when and
   * for how much.
   *
   * @param owner the account that owns it, null when nobody does
   */
  public boolean runs(String owner) {
    return is(Role.OPERATOR) || (is(Role.RESTAURANT) && accountId.equals(owner));
  }
}
