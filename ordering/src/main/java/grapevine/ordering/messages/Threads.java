package grapevine.ordering.messages;

/**
 * The names of the threads and inboxes under which messages are indexed. They are on disks, so they
 * must never change.
 */
public final class Threads {
  /** The inbox that all couriers share. */
  public static final String TO_COURIERS = "couriers";

  private Threads() {}

  public static String ofOrder(String orderId) {
    return word("order", orderId);
  }

  /** The thread between two accounts. It has the same name for both of them. */
  public static String between(String account, String other) {
    return account.compareTo(other) <= 0
        ? word("direct", account, other)
        : word("direct", other, account);
  }

  public static String inboxOf(String accountId) {
    return word("account", accountId);
  }

  /** The inbox that all customers of a restaurant share. */
  public static String toCustomersOf(String restaurantId) {
    return word("customers", restaurantId);
  }

  // The parts are escaped, so different lists of parts have different names.
  private static String word(String kind, String... parts) {
    StringBuilder word = new StringBuilder(kind);
    for (String part : parts) {
      word.append('/').append(part.replace("%", "%25").replace("/", "%2F"));
    }
    return word.toString();
  }
}
