package grapevine.ordering.accounts;

/** The type of an account. Accounts of every role may place orders. */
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
