package grapevine.ordering.accounts;

/** What somebody does at a restaurant that belongs to another. See {@link Permission}. */
public enum StaffRole {
  MANAGER,
  COOK,
  DRIVER
}
