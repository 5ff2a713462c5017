package grapevine.ordering.contacts;

import grapevine.common.Hash128;
import grapevine.ordering.Subjects;

/** The keys under which contacts are indexed. They are on disks, so they must never change. */
public final class ContactKeys {
  /** The e-mail addresses and subscriptions of all customers. */
  static final long CUSTOMERS = Subjects.of("contacts/customers");

  static final long COURIERS = Subjects.of("contacts/couriers");

  private ContactKeys() {}

  public static long ofPerson(String person) {
    return Subjects.of("contacts/person/" + person);
  }

  static long ofKitchen(String restaurantId) {
    return Subjects.of("contacts/kitchen/" + restaurantId);
  }

  /** An id that shows nothing of what it is made from. */
  static String id(String prefix, String text) {
    return prefix + "_" + Hash128.ofText("grapevine/contact/1", text).base32();
  }
}
