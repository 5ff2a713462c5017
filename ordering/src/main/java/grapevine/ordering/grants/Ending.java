package grapevine.ordering.grants;

/**
 * An event that can end access: a column of the table of access. The first four happen to the
 * account that granted an entry, or that has kept it since.
 */
public enum Ending {
  NEW_PASSWORD,
  LOGOUT_EVERYWHERE,
  /** The account was removed from the entry's restaurant, or got a role there that allows less. */
  DISMISSAL,
  DELETED_ACCOUNT,
  /** The entry's restaurant got another owner, or lost its owner. */
  NEW_OWNER,
  RESTORE,
  REVOKED_KIT
}
