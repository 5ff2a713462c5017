package grapevine.ordering.accounts;

/** What an account is for. Everybody may order, whatever the role. */
public enum Role {
  CUSTOMER,
  /** Sees and moves the orders of the restaurants that it owns, and edits their menus. */
  RESTAURANT,
  COURIER,
  OPERATOR;

  /** An operator can, so that the owner of the only restaurant needs one account. */
  public boolean canOwn() {
    return this == RESTAURANT || this == OPERATOR;
  }
}
