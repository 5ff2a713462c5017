package grapevine.ordering.accounts;

/** An employee's role at a restaurant. {@link Permission} says what each role may do. */
public enum StaffRole {
  MANAGER,
  COOK,
  DRIVER;

  /** Whether this role has every permission of the other one. */
  public boolean includes(StaffRole other) {
    return Permission.of(this).containsAll(Permission.of(other));
  }
}
