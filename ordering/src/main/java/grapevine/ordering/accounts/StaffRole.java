package grapevine.ordering.accounts;

/** An employee's role at a restaurant. {@link Permission} says what each role may do. */
public enum StaffRole {
  MANAGER,
  COOK,
  DRIVER
}
