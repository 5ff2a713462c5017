package grapevine.ordering.office;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountPage;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.payments.PaymentIssue;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.places.Postcode;
import java.util.List;

/**
 * The queries of the operators' back office, and their answers. Front ends check the caller's
 * permissions. A page of search results can be empty although more pages follow. In each answer,
 * {@code looked} is the number of items scanned, and {@code nextCursor} is null on the last page.
 */
public sealed interface OfficeQuery<A extends Answer> extends Query<A> {

  /**
   * @param text empty for all
   */
  @JsonTypeName("seek-restaurants")
  record SearchRestaurants(String text, String cursor) implements OfficeQuery<RestaurantResults> {
    public SearchRestaurants {
      require(text, cursor);
    }
  }

  /**
   * @param owner the name of the account; null if there is none, like address, postcode and phone
   */
  record RestaurantResult(
      String id,
      String name,
      String address,
      Postcode postcode,
      String phone,
      boolean listed,
      String owner) {}

  @JsonTypeName("sought-restaurants")
  record RestaurantResults(List<RestaurantResult> items, String nextCursor, int looked)
      implements Answer {
    public RestaurantResults {
      items = List.copyOf(items);
    }
  }

  /**
   * Searches accounts that are not deleted, most recently changed first.
   *
   * @param text empty for all
   * @param approval for only the couriers who have it; else null
   */
  @JsonTypeName("seek-accounts")
  record SearchAccounts(String text, CourierApproval approval, String cursor)
      implements OfficeQuery<AccountResults> {
    public SearchAccounts {
      require(text, cursor);
    }
  }

  @JsonTypeName("sought-accounts")
  record AccountResults(AccountPage page, int looked) implements Answer {}

  /**
   * Searches orders one restaurant at a time, newest first within each restaurant.
   *
   * @param text empty for all
   * @param restaurantId null for all
   * @param sinceMillis leaves out orders that were due earlier
   */
  @JsonTypeName("seek-orders")
  record SearchOrders(String text, String restaurantId, long sinceMillis, String cursor)
      implements OfficeQuery<OrderResults> {
    public SearchOrders {
      require(text, cursor);
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  /** The open orders that are stuck for this reason, the oldest of each restaurant first. */
  @JsonTypeName("seek-stuck")
  record SearchStuckOrders(StuckReason reason, long atMillis, String cursor)
      implements OfficeQuery<OrderResults> {
    public SearchStuckOrders {
      Bounds.present("reason", reason);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  /**
   * @param restaurantsLeft how many are still to be looked at, wholly or in part
   */
  @JsonTypeName("sought-orders")
  record OrderResults(OrderPage page, int looked, int restaurantsLeft) implements Answer {}

  /**
   * Lists the orders with payment issues that need manual attention, newest issue first.
   *
   * @param restaurantId null for all
   */
  @JsonTypeName("list-cases")
  record ListPaymentIssues(String restaurantId, String cursor)
      implements OfficeQuery<FoundPaymentIssues> {
    public ListPaymentIssues {
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  /**
   * @param restaurantId null if the cluster does not know the order
   * @param restaurantName also null if the order was never paid
   * @param unpaidPence as in {@link Order}
   * @param cases those that nobody has ticked off
   * @param test as in {@link Order}
   */
  record OrderWithIssues(
      String orderId,
      String restaurantId,
      String restaurantName,
      long unpaidPence,
      long sinceMillis,
      List<PaymentIssue> cases,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean test) {
    public OrderWithIssues {
      cases = List.copyOf(cases);
    }
  }

  @JsonTypeName("cases")
  record FoundPaymentIssues(List<OrderWithIssues> items, String nextCursor) implements Answer {
    public FoundPaymentIssues {
      items = List.copyOf(items);
    }
  }

  @JsonTypeName("list-comparisons")
  record ListReconciliations(String cursor) implements OfficeQuery<FoundReconciliations> {
    public ListReconciliations {
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
    }
  }

  /**
   * @param last null before the first run has ended
   * @param nextAtMillis null while a run is under way
   * @param failure the provider's words, if the last attempt has failed; else null
   */
  record ReconciliationStatus(
      String account, Reconciliation.Report last, Long nextAtMillis, String failure) {}

  @JsonTypeName("comparisons")
  record FoundReconciliations(List<ReconciliationStatus> items, String nextCursor)
      implements Answer {
    public FoundReconciliations {
      items = List.copyOf(items);
    }
  }

  /**
   * Lists the audit log, newest entry first.
   *
   * @param kind null for all
   */
  @JsonTypeName("list-record")
  record ListAuditLog(AuditedAction.Kind kind, int limit, String cursor)
      implements OfficeQuery<FoundAuditLog> {
    public ListAuditLog {
      Bounds.page(limit, cursor);
    }
  }

  /**
   * An audit entry with the current names for its ids. Names are looked up when the entry is read,
   * so an erasure need not change any entry. A name is null if there is no id, or if it was erased.
   */
  record NamedAuditEntry(
      String id, AuditEntry entry, String byName, String accountName, String restaurantName) {}

  @JsonTypeName("record")
  record FoundAuditLog(List<NamedAuditEntry> items, String nextCursor) implements Answer {
    public FoundAuditLog {
      items = List.copyOf(items);
    }
  }

  private static void require(String text, String cursor) {
    Bounds.present("text", text);
    Bounds.optional("text", text, Bounds.NAME_CHARS);
    Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
  }
}
