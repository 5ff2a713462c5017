package grapevine.ordering.contacts;

import grapevine.common.Hash128;
import grapevine.ordering.IndexKeys;

/**
 * The keys under which contacts are indexed. The keys are stored on disk, so they must never
 * change.
 */
public final class ContactKeys {
  /** The email addresses and subscriptions of all customers. */
  static final long CUSTOMERS = IndexKeys.of("contacts/customers");

  static final long COURIERS = IndexKeys.of("contacts/couriers");

  private ContactKeys() {}

  public static long ofPerson(String person) {
    return IndexKeys.of("contacts/person/" + person);
  }

  static long ofKitchen(String restaurantId) {
    return IndexKeys.of("contacts/kitchen/" + restaurantId);
  }

  /** The register of one address on a restaurant's mailing list. */
  public static long ofConsent(String restaurantId, String email) {
    return IndexKeys.of("consent/" + restaurantId + "/" + email);
  }

  public static long ofMailingList(String restaurantId) {
    return IndexKeys.of("contacts/mailing-list/" + restaurantId);
  }

  /** The work list of a person's agreements and withdrawals. */
  public static long consentsOf(String person) {
    return IndexKeys.of("contacts/consents/" + person);
  }

  /** An id that shows nothing of what it is made from. */
  static String id(String prefix, String text) {
    return prefix + "_" + Hash128.ofText("grapevine/contact/1", text).base32();
  }
}
