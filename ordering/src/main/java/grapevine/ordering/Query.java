package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/**
 * A question about the replicated state. If the answer depends on the time, the query contains the
 * time as {@code atMillis}. Replica managers do not read a clock to answer, so two of them give the
 * same answer.
 *
 * @param <A> the type of a successful answer. A query that fails gets {@link Answer.NotFound} or
 *     {@link Answer.Invalid}
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "ask")
public sealed interface Query<A extends Answer> {
  int DEFAULT_LIMIT = 20;
  int MAX_LIMIT = 100;

  /**
   * Restaurants that deliver to a postcode. {@code cuisine}, {@code q} and {@code cursor} may be
   * null: no filter, first page.
   */
  record FindRestaurants(
      Postcode postcode,
      String cuisine,
      String q,
      boolean openNow,
      RestaurantSort sort,
      int limit,
      String cursor,
      long atMillis)
      implements Query<Answer.FoundRestaurants> {
    public FindRestaurants {
      if (postcode == null || sort == null) {
        throw new IllegalArgumentException("postcode and sort are required");
      }
      Bounds.optional("cuisine", cuisine, Bounds.NAME_CHARS);
      Bounds.optional("q", q, Bounds.NAME_CHARS);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
      requireLimit(limit);
    }
  }

  record GetRestaurant(String restaurantId, long atMillis)
      implements Query<Answer.FoundRestaurant> {}

  record GetMenu(String restaurantId, long atMillis) implements Query<Answer.FoundMenu> {}

  /**
   * @param customerId whose uses of the voucher count; null, and then not written, without a
   *     voucher and below {@link #CUSTOMER_LEVEL}
   */
  record GetQuote(
      QuoteRequest request,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) String customerId)
      implements Query<Answer.Quoted> {
    public static final int CUSTOMER_LEVEL = 6;

    public GetQuote(QuoteRequest request, long atMillis) {
      this(request, atMillis, null);
    }
  }

  /**
   * Asked before an order is placed. The answer contains the quote whose prices the order will
   * keep, and the order itself if it exists already. If the basket can be ordered by a causal
   * update, the existing order is looked up only if {@code thorough} is set. The update itself
   * would find it, so the front end must know it earlier only if it is about to refuse the order.
   */
  record PrepareOrder(
      String orderId, String customerId, QuoteRequest request, long atMillis, boolean thorough)
      implements Query<Answer.Prepared> {}

  /** If the viewer may not see the order, the answer is the same as for an unknown order. */
  record GetOrder(String orderId, Viewer viewer) implements Query<Answer.FoundOrder> {
    public GetOrder {
      if (viewer == null) {
        throw new IllegalArgumentException("viewer is required");
      }
    }

    /** Asks as a customer without an account. */
    public GetOrder(String orderId, String customerId) {
      this(orderId, Viewer.guest(customerId));
    }
  }

  /** A customer's own orders, newest first. */
  record ListOrders(String customerId, int limit, String cursor)
      implements Query<Answer.FoundOrders> {
    public ListOrders {
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
      requireLimit(limit);
    }
  }

  /** The owner of a name, if it has one. */
  record GetName(NameKind kind, String name) implements Query<Answer.FoundName> {
    public GetName {
      if (kind == null) {
        throw new IllegalArgumentException("kind is required: ACCOUNT or RESTAURANT");
      }
      Bounds.required("name", name, Bounds.NAME_CHARS);
    }
  }

  /**
   * Which courier has claimed the delivery of an order. This works for the order of any customer.
   */
  record GetClaim(String orderId) implements Query<Answer.FoundClaim> {}

  /** What has to happen to an order's reservation. Needs {@link Reservation#LEVEL}. */
  record GetAdjustment(String orderId) implements Query<Answer.FoundAdjustment> {
    public GetAdjustment {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    }
  }

  /** How many portions are left of these dishes. Without ids: of all dishes that are limited. */
  record GetStock(String restaurantId, List<String> itemIds) implements Query<Answer.FoundStock> {
    public GetStock {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      itemIds = Bounds.list("itemIds", itemIds, Bounds.LIMITED_ITEMS);
    }
  }

  record GetVoucher(String code) implements Query<Answer.FoundVoucher> {
    public GetVoucher {
      Bounds.required("code", code, Bounds.ID_CHARS);
    }
  }

  /**
   * A restaurant's orders, the newest first, for its owner and for operators.
   *
   * @param later true for open orders that the kitchen need not see yet, the next one first; else
   *     null, and then not written
   * @param atMillis open orders for later than this time are left out; null, and then not written,
   *     to leave out none
   */
  record ListInbox(
      String restaurantId,
      Viewer viewer,
      boolean openOnly,
      int limit,
      String cursor,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean later,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long atMillis)
      implements Query<Answer.FoundOrders> {
    public ListInbox(
        String restaurantId, Viewer viewer, boolean openOnly, int limit, String cursor) {
      this(restaurantId, viewer, openOnly, limit, cursor, null, null);
    }

    public ListInbox {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      if (viewer == null) {
        throw new IllegalArgumentException("viewer is required");
      }
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
      requireLimit(limit);
      if (later != null && atMillis == null) {
        throw new IllegalArgumentException("later needs atMillis");
      }
    }
  }

  /** More queries of kitchens and couriers. */
  sealed interface OfWork<A extends Answer> extends Query<A>
      permits GetTakings, ListOffersNear, ReadWatched {}

  /**
   * Deliveries that a courier can claim, from the last day. The list of all restaurants starts with
   * the order that was accepted last. The list of one restaurant starts with the order that was
   * placed last.
   *
   * @param restaurantId null for all restaurants
   */
  record ListOffers(String restaurantId, int limit, String cursor, long atMillis)
      implements Query<Answer.FoundOrders> {
    public ListOffers {
      Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
      requireLimit(limit);
    }
  }

  /** Deliveries that a courier has claimed and not finished, the newest claim first. */
  record ListClaimed(String courier, int limit, String cursor)
      implements Query<Answer.FoundOrders> {
    public ListClaimed {
      Bounds.required("courier", courier, Bounds.ID_CHARS);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
      requireLimit(limit);
    }
  }

  sealed interface OfAccounts<A extends Answer> extends Query<A> {}

  /** The account with this name, with the data needed to log in. It can be a deleted account. */
  record FindAccount(String name) implements OfAccounts<Answer.FoundAccount> {
    public FindAccount {
      Bounds.required("name", name, Bounds.NAME_CHARS);
    }
  }

  /** Whether a session was ended by logout, and the role of its account. */
  record GetSession(String sessionId, String accountId) implements OfAccounts<Answer.FoundSession> {
    public GetSession {
      Bounds.required("sessionId", sessionId, Bounds.ID_CHARS);
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    }
  }

  /**
   * Accounts, the one that changed last first.
   *
   * @param pattern see {@link NamePattern}; null for all
   */
  record ListAccounts(String pattern, int limit, String cursor)
      implements OfAccounts<Answer.FoundAccounts> {
    public ListAccounts {
      Bounds.optional("pattern", pattern, Bounds.NAME_CHARS);
      Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
      requireLimit(limit);
    }
  }

  /** Which account owns a restaurant. */
  record GetOwner(String restaurantId) implements OfAccounts<Answer.FoundOwner> {
    public GetOwner {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  /** The restaurants of an account. */
  record GetOwned(String accountId) implements OfAccounts<Answer.FoundOwned> {
    public GetOwned {
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    }
  }

  /** Queries about notices, messages and reviews. */
  sealed interface Talk<A extends Answer> extends Query<A> {}

  record ListNotices(int limit, String cursor) implements Talk<Answer.FoundNotices> {
    public ListNotices {
      requirePage(limit, cursor);
    }
  }

  record GetNotice(String id) implements Talk<Answer.FoundNotice> {
    public GetNotice {
      Bounds.required("id", id, Bounds.ID_CHARS);
    }
  }

  /**
   * The roles in which the viewer may act on an order. If the viewer may not see the order, the
   * answer is the same as for an unknown order.
   */
  record GetOrderPart(String orderId, Viewer viewer) implements Talk<Answer.FoundOrderPart> {
    public GetOrderPart {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
      requireViewer(viewer);
    }
  }

  record ListOrderMessages(String orderId, Viewer viewer, int limit, String cursor)
      implements Talk<Answer.FoundMessages> {
    public ListOrderMessages {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
      requireViewer(viewer);
      requirePage(limit, cursor);
    }
  }

  /** The messages between two accounts. */
  record ListConversation(String accountId, String otherId, int limit, String cursor)
      implements Talk<Answer.FoundMessages> {
    public ListConversation {
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
      Bounds.required("otherId", otherId, Bounds.ID_CHARS);
      requirePage(limit, cursor);
    }
  }

  /**
   * Messages to an account, or to a group that it belongs to: all couriers, or the customers of a
   * restaurant.
   */
  record ListMessages(Viewer viewer, boolean unread, int limit, String cursor)
      implements Talk<Answer.FoundMessages> {
    public ListMessages {
      requireAccount(viewer);
      requirePage(limit, cursor);
    }
  }

  /** Used only by front ends, to return a message that was just sent. */
  record GetMessage(String id) implements Talk<Answer.FoundMessage> {
    public GetMessage {
      Bounds.required("id", id, Bounds.ID_CHARS);
    }
  }

  /** Which of these are in the viewer's inbox and not marked as read. */
  record FindUnread(Viewer viewer, List<String> ids) implements Talk<Answer.FoundUnread> {
    public FindUnread {
      requireAccount(viewer);
      ids = Bounds.list("ids", ids, Bounds.MESSAGES);
    }
  }

  record ListReviews(String restaurantId, int limit, String cursor)
      implements Talk<Answer.FoundReviews> {
    public ListReviews {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      requirePage(limit, cursor);
    }
  }

  /** Queries about restaurants as their owners run them now. */
  sealed interface OfKitchen<A extends Answer> extends Query<A> {}

  /** How a restaurant is run, for its owner and for operators. */
  record GetKitchen(String restaurantId, Viewer viewer) implements OfKitchen<Answer.FoundKitchen> {
    public GetKitchen {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      requireViewer(viewer);
    }
  }

  /** All favourites of a customer, the newest first. They are few, so there are no pages. */
  record ListFavourites(String customerId, long atMillis)
      implements OfKitchen<Answer.FoundRestaurants> {
    public ListFavourites {
      Bounds.required("customerId", customerId, Bounds.ID_CHARS);
    }
  }

  /** An order of the customer, as a basket of today's menu. */
  record GetBasket(String orderId, String customerId) implements OfKitchen<Answer.FoundBasket> {
    public GetBasket {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
      Bounds.required("customerId", customerId, Bounds.ID_CHARS);
    }
  }

  /**
   * The quarters of an hour between two times for which a restaurant takes orders.
   *
   * @param postcode where the food is delivered to; null if the customer collects it
   */
  record ListSlots(
      String restaurantId,
      Postcode postcode,
      long fromMillis,
      long untilMillis,
      int limit,
      long atMillis)
      implements OfKitchen<Answer.FoundSlots> {
    public ListSlots {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      requireLimit(limit);
    }
  }

  /** Queries about postcodes. */
  sealed interface OfPlaces<A extends Answer> extends Query<A> {}

  record GetPostcode(Postcode postcode, long atMillis) implements OfPlaces<Answer.FoundPostcode> {
    public GetPostcode {
      if (postcode == null) {
        throw new IllegalArgumentException("postcode is required");
      }
    }
  }

  /**
   * Known postcodes that begin with the prefix, in alphabetical order.
   *
   * @param prefix capital letters and digits; spaces do not count
   */
  record ListPostcodes(String prefix, int limit) implements OfPlaces<Answer.FoundPostcodes> {
    public ListPostcodes {
      Bounds.required("prefix", prefix, Bounds.NAME_CHARS);
      requireLimit(limit);
    }
  }

  private static void requireViewer(Viewer viewer) {
    if (viewer == null) {
      throw new IllegalArgumentException("viewer is required");
    }
  }

  private static void requireAccount(Viewer viewer) {
    if (viewer == null || viewer.accountId() == null) {
      throw new IllegalArgumentException("viewer must have an account");
    }
  }

  private static void requirePage(int limit, String cursor) {
    requireLimit(limit);
    Bounds.optional("cursor", cursor, Bounds.CURSOR_CHARS);
  }

  private static void requireLimit(int limit) {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new IllegalArgumentException("limit must be from 1 to " + MAX_LIMIT);
    }
  }
}
