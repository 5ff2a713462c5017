package grapevine.ordering.office;

import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountPage;
import grapevine.ordering.accounts.Approval;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.payments.Comparison;
import grapevine.ordering.payments.MoneyCase;
import grapevine.ordering.places.Postcode;
import java.util.List;

/**
 * The operators' queries, and their answers. Front ends check who asks. A page can be empty
 * although more follow. In each answer, {@code looked} counts what was looked at, and {@code
 * nextCursor} is null on the last page.
 */
public sealed interface OfficeQuery<A extends Answer> extends Query<A> {

  /**
   * @param text empty for all
   */
  record SeekRestaurants(String text, String cursor) implements OfficeQuery<SoughtRestaurants> {
    public SeekRestaurants {
      require(text, cursor);
    }
  }

  /**
   * @param owner the name of the account; null if there is none, like address, postcode and phone
   */
  record Entry(
      String id,
      String name,
      String address,
      Postcode postcode,
      String phone,
      boolean listed,
      String owner) {}

  record SoughtRestaurants(List<Entry> items, String nextCursor, int looked) implements Answer {
    public SoughtRestaurants {
      items = List.copyOf(items);
    }
  }

  /**
   * Accounts that are not deleted, the one that changed last first.
   *
   * @param text empty for all
   * @param approval for only the couriers who have it; else null
   */
  record SeekAccounts(String text, Approval approval, String cursor)
      implements OfficeQuery<SoughtAccounts> {
    public SeekAccounts {
      require(text, cursor);
    }
  }

  record SoughtAccounts(AccountPage page, int looked) implements Answer {}

  /**
   * Orders, restaurant by restaurant, and the newest of each first.
   *
   * @param text empty for all
   * @param restaurantId null for all
   * @param sinceMillis leaves out orders that were due earlier
   */
  record SeekOrders(String text, String restaurantId, long sinceMillis, String cursor)
      implements OfficeQuery<SoughtOrders> {
    public SeekOrders {
      require(text, cursor);
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  /** The open orders that are stuck for this reason, the oldest of each restaurant first. */
  record SeekStuck(Stuck reason, long atMillis, String cursor)
      implements OfficeQuery<SoughtOrders> {
    public SeekStuck {
      Bounds.present("reason", reason);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  /**
   * @param restaurantsLeft how many are still to be looked at, wholly or in part
   */
  record SoughtOrders(OrderPage page, int looked, int restaurantsLeft) implements Answer {}

  /**
   * The orders whose money needs a person, the newest case first.
   *
   * @param restaurantId null for all
   */
  record ListCases(String restaurantId, String cursor) implements OfficeQuery<FoundCases> {
    public ListCases {
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  /**
   * @param restaurantId null if the cluster does not know the order
   * @param restaurantName also null if the order was never paid
   * @param unpaidPence as in {@link Order}
   * @param cases those that nobody has ticked off
   */
  record Troubled(
      String orderId,
      String restaurantId,
      String restaurantName,
      long unpaidPence,
      long sinceMillis,
      List<MoneyCase> cases) {
    public Troubled {
      cases = List.copyOf(cases);
    }
  }

  record FoundCases(List<Troubled> items, String nextCursor) implements Answer {
    public FoundCases {
      items = List.copyOf(items);
    }
  }

  record ListComparisons(String cursor) implements OfficeQuery<FoundComparisons> {
    public ListComparisons {
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  /**
   * @param last null before the first run has ended
   * @param nextAtMillis null while a run is under way
   * @param failure the provider's words, if the last try has failed; else null
   */
  record Compared(String account, Comparison.Report last, Long nextAtMillis, String failure) {}

  record FoundComparisons(List<Compared> items, String nextCursor) implements Answer {
    public FoundComparisons {
      items = List.copyOf(items);
    }
  }

  /**
   * The record of special rights, the newest entry first.
   *
   * @param kind null for all
   */
  record ListRecord(Deed.Kind kind, int limit, String cursor) implements OfficeQuery<FoundRecord> {
    public ListRecord {
      Bounds.page(limit, cursor);
    }
  }

  /**
   * The names are today's, so an erasure needs to change no entry. Null without an id, or if
   * erased.
   */
  record NamedEntry(
      String id, RecordEntry entry, String byName, String accountName, String restaurantName) {}

  record FoundRecord(List<NamedEntry> items, String nextCursor) implements Answer {
    public FoundRecord {
      items = List.copyOf(items);
    }
  }

  private static void require(String text, String cursor) {
    Bounds.present("text", text);
    Bounds.optional("text", text, Bounds.NAME_CHARS);
    Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
  }
}
