package grapevine.ordering.grants;

import static grapevine.ordering.grants.Outcome.ASKS;
import static grapevine.ordering.grants.Outcome.ENDS;
import static grapevine.ordering.grants.Outcome.FADES;
import static grapevine.ordering.grants.Outcome.STAYS;

import java.util.List;

/**
 * The table of access. A row is something that lets somebody in, or sends the shop's data out. Its
 * cells are in the order of {@link Ending}. What serves only a person ends at once. What the shop
 * needs keeps working, and the owner is asked about it.
 *
 * <p>{@link AccessHistory} applies the rows from PIN to OWNER, and RECOVERY_CODE. The others follow
 * from signatures and roles. {@code AccessTableTest} holds a real server to all of them.
 */
public enum AccessKind {
  /**
   * A login. Its signature, the account's password turn and the restore's mark enforce this row.
   */
  SESSION(ENDS, ENDS, STAYS, ENDS, STAYS, ENDS, ENDS),
  /** A device that has logged in before. It only has its own count of wrong passwords. */
  KNOWN_DEVICE(ENDS, ENDS, STAYS, ENDS, STAYS, STAYS, ENDS),
  /** A kitchen's notifications on one device. They follow the session and its role. */
  PUSH_SUBSCRIPTION(ENDS, ENDS, ENDS, ENDS, STAYS, ENDS, STAYS),
  PIN(ENDS, ENDS, ENDS, ENDS, STAYS, STAYS, ENDS),
  INVITATION(ENDS, ENDS, ENDS, ENDS, ENDS, ENDS, ENDS),
  /** It also ends with the password that it would reset. */
  RESET_LINK(ENDS, ENDS, STAYS, ENDS, STAYS, ENDS, ENDS),
  TABLET(ASKS, ASKS, ASKS, ASKS, ASKS, ASKS, ENDS),
  /** A person's role at a restaurant. Whoever invited the person has granted it. */
  STAFF(ASKS, ASKS, ASKS, ASKS, ASKS, ASKS, ASKS),
  /** An operator's account. */
  OPERATOR(ASKS, ASKS, STAYS, ASKS, STAYS, ASKS, ASKS),
  /** Deleting the owner's account also counts as a new owner. */
  WEBHOOK(ASKS, ASKS, ASKS, ASKS, ENDS, ASKS, ASKS),
  /** It asks after a deletion, so that removing an operator answers no question about it. */
  OWNER(STAYS, STAYS, STAYS, ASKS, ENDS, STAYS, STAYS),
  COURIER_APPROVAL(STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, STAYS),
  /** A customer's identity without an account. */
  GUEST(STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, FADES),
  /** The link in an email that shows one order. */
  ORDER_LINK(STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, FADES),
  /** The link that confirms an email address. */
  CONFIRMATION_LINK(STAYS, STAYS, STAYS, ENDS, STAYS, STAYS, ENDS),
  /**
   * An account's confirmed address, which gets the links that reset its password. Its {@link
   * AddressQuestion} is put to the person, and not to an owner.
   */
  EMAIL_ADDRESS(ASKS, ASKS, STAYS, ENDS, STAYS, STAYS, STAYS),
  /** The secret that an account shares with an authenticator app. */
  SECOND_FACTOR(STAYS, STAYS, STAYS, ENDS, STAYS, STAYS, STAYS),
  /** A restore can forget which recovery codes were used, so it ends them all. */
  RECOVERY_CODE(STAYS, STAYS, STAYS, ENDS, STAYS, ENDS, STAYS),
  UNSUBSCRIBE_LINK(STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, STAYS),
  /** The code with which a machine joins the shop. */
  JOIN_CODE(STAYS, STAYS, STAYS, STAYS, STAYS, ENDS, ENDS),
  /** The emergency kit, the cluster's credential, and all else that the key opens. */
  CLUSTER_KEY(STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, ENDS),
  /** The mail server, the Stripe key, the destination of backups and the ping URL. */
  CONNECTION(STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, STAYS);

  // List.of cannot be changed.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<Outcome> outcomes;

  AccessKind(Outcome... outcomes) {
    if (outcomes.length != Ending.values().length) {
      throw new IllegalArgumentException("a row needs one cell for each ending");
    }
    this.outcomes = List.of(outcomes);
  }

  /** Whether any ending asks about it. */
  public boolean canBeQuestioned() {
    return outcomes.contains(ASKS);
  }

  // The cells are in the order of the endings.
  @SuppressWarnings("EnumOrdinal")
  public Outcome after(Ending ending) {
    return outcomes.get(ending.ordinal());
  }
}
