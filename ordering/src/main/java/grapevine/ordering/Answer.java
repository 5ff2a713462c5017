package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import java.util.List;

/**
 * What a replica manager answers to a {@link Query}. The wrapper and its type tag stay inside the
 * cluster; clients get the wrapped body, which has API v1's shape.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "a")
public sealed interface Answer {
  record FoundRestaurants(RestaurantPage page) implements Answer {}

  /**
   * @param profile null from a replica manager of feature level 1
   */
  record FoundRestaurant(
      RestaurantSummary restaurant,
      @JsonView(FeatureLevel.Second.class) @JsonInclude(JsonInclude.Include.NON_NULL)
          RestaurantProfile profile)
      implements Answer {}

  record FoundMenu(Menu menu) implements Answer {}

  @JsonTypeName("quote")
  record Quoted(Quote quote) implements Answer {}

  /**
   * The answer to {@link Query.PrepareOrder}. {@code existing} is the order that an earlier call
   * with the same key has placed. It is null if there is none, or if it was not looked up. {@code
   * existingRequestHash} distinguishes a retry from a reused key. If there is neither such an order
   * nor such a restaurant, the answer is {@link NotFound} instead.
   *
   * @param mustBeForced whether the basket has limited portions or a limited voucher, so that the
   *     order must be decided in the forced sequence, or has been already
   * @param voucherUse how often the basket's built-in voucher may be used. The order will contain
   *     this. Null, and then not written, if there is no limit, or if the cluster's feature level
   *     is too low
   * @param voucher the code of the voucher that was meant, if the basket has it with other dashes;
   *     null, and then not written, in all other cases
   * @param pickUp where a courier picks the order up; null, and then not written, for a collection
   *     and below feature level 6
   */
  record Prepared(
      Order existing,
      Hash128 existingRequestHash,
      Quote quote,
      String restaurantName,
      boolean mustBeForced,
      @JsonInclude(JsonInclude.Include.NON_NULL) VoucherUse voucherUse,
      @JsonInclude(JsonInclude.Include.NON_NULL) String voucher,
      @JsonInclude(JsonInclude.Include.NON_NULL) Position pickUp)
      implements Answer {
    /** For a basket in which nothing is limited. */
    public Prepared(
        Order existing, Hash128 existingRequestHash, Quote quote, String restaurantName) {
      this(existing, existingRequestHash, quote, restaurantName, false, null, null, null);
    }
  }

  /**
   * {@code exactStatus} distinguishes the two cancellations. The public status does not.
   *
   * @param customerId the customer who placed the order
   * @param actors the roles in which the viewer may act on the order, sorted; empty for an operator
   *     who may only read it
   */
  record FoundOrder(Order order, OrderStatus exactStatus, String customerId, List<Actor> actors)
      implements Answer {
    public FoundOrder {
      actors = List.copyOf(actors);
    }
  }

  record FoundOrders(OrderPage page) implements Answer {}

  /**
   * @param metres the distance of each order of the page
   */
  record FoundOffers(OrderPage page, List<Integer> metres) implements Answer {
    public FoundOffers {
      metres = List.copyOf(metres);
    }
  }

  /**
   * @param sights of the things that were asked for first, at least one: as many as fit
   */
  record FoundWatched(List<Sight> sights, List<Sight.Body> bodies) implements Answer {
    public FoundWatched {
      sights = List.copyOf(sights);
      bodies = List.copyOf(bodies);
    }
  }

  record FoundTakings(Takings takings) implements Answer {}

  /** {@code owner} is null while the name is free. */
  record FoundName(NameKind kind, String name, String owner) implements Answer {}

  /** {@code courier} is null while nobody has the delivery. */
  record FoundClaim(String orderId, Service service, OrderStatus status, String courier)
      implements Answer {}

  record FoundStock(String restaurantId, List<StockLevel> items) implements Answer {
    public FoundStock {
      items = List.copyOf(items);
    }
  }

  /** {@code portions} is null if the dish is not limited. */
  record StockLevel(String itemId, Integer portions) {}

  /** For a built-in voucher only the code is filled in, because its terms are of another kind. */
  record FoundVoucher(String code, boolean builtIn, long discountPence, int limit, int used)
      implements Answer {}

  record FoundNotices(NoticePage page) implements Answer {}

  record FoundNotice(Notice notice) implements Answer {}

  /**
   * @param actors the roles in which the viewer may act
   * @param review null while there is none
   */
  record FoundOrderPart(
      String orderId, String restaurantId, OrderStatus status, List<Actor> actors, Review review)
      implements Answer {
    public FoundOrderPart {
      actors = List.copyOf(actors);
    }
  }

  record FoundMessages(MessagePage page) implements Answer {}

  record FoundMessage(Message message) implements Answer {}

  record FoundUnread(List<String> ids) implements Answer {
    public FoundUnread {
      ids = List.copyOf(ids);
    }
  }

  record FoundReviews(ReviewPage page) implements Answer {}

  /** {@code code} is one of API v1's, such as RESTAURANT_UNKNOWN. */
  record NotFound(String code, String detail) implements Answer {}

  /** A well-formed question that makes no sense, such as a cursor of another query. */
  record Invalid(String code, String pointer, String detail) implements Answer {}

  /** {@code account} is null if no account has this name. It can be a deleted account. */
  record FoundAccount(Account account) implements Answer {}

  /** {@code role} is the role of the account; null if the account does not exist or was deleted. */
  record FoundSession(boolean ended, Role role) implements Answer {}

  record FoundAccounts(AccountPage page) implements Answer {}

  /** {@code accountId} is null if nobody owns the restaurant. */
  record FoundOwner(String restaurantId, String accountId) implements Answer {}

  record FoundOwned(String accountId, List<String> restaurantIds) implements Answer {
    public FoundOwned {
      restaurantIds = List.copyOf(restaurantIds);
    }
  }

  /**
   * @param perQuarter null if the restaurant does not limit its orders
   */
  record FoundSlots(String restaurantId, Integer perQuarter, List<Slot> slots) implements Answer {
    public FoundSlots {
      slots = List.copyOf(slots);
    }
  }

  record FoundKitchen(Kitchen kitchen) implements Answer {}

  record FoundBasket(Basket basket) implements Answer {}

  record FoundPostcode(PostcodePlace place) implements Answer {}

  record FoundPostcodes(List<Postcode> items) implements Answer {
    public FoundPostcodes {
      items = List.copyOf(items);
    }
  }

  /**
   * What has to happen to an order's reservation (invariant 31).
   *
   * @param adjustment null if it is right, or the order has none
   * @param isReady false while the order has to settle first
   */
  record FoundAdjustment(AdjustReservation adjustment, boolean isReady) implements Answer {}

  /**
   * An answer from the data that is known now. Providers could be asked for better data, because
   * this replica manager uses them.
   *
   * @param answer any other answer
   * @param wants the requests to providers, which the front end sends as updates
   */
  record Awaiting(Answer answer, List<ProviderFact.Want> wants) implements Answer {
    public Awaiting {
      wants = List.copyOf(wants);
    }
  }
}
