package grapevine.ordering.accounts;

/**
 * An account as the cluster knows it.
 *
 * @param passwordHash only where it was asked for, and never of a deleted account; not for clients
 * @param customerId the customer id of the account's own orders: that of the guest who signed up,
 *     or the account's id
 */
public record Account(
    String id,
    String name,
    Role role,
    PasswordHash passwordHash,
    String customerId,
    long createdAtMillis,
    boolean deleted) {
  public Account withoutHash() {
    return new Account(id, name, role, null, customerId, createdAtMillis, deleted);
  }

  /** Whether somebody can log in. */
  public boolean canLogIn() {
    return !deleted && passwordHash != null;
  }
}
