package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.util.List;
import java.util.Locale;

/**
 * An update of the replicated state. It contains all facts, such as prices, names and times. So
 * executing it needs no clock and no other process, and has the same result at every replica
 * manager.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "op")
public sealed interface Operation {
  /** The feature level from which on uses of vouchers are counted for each customer. */
  int VOUCHER_USE_LEVEL = 2;

  /** Empty if this is not about an order. */
  default String orderId() {
    return "";
  }

  /** The feature level that the cluster must have before this can be sent (R26). */
  default int level() {
    return NewRules.levelOf(this);
  }

  /** Empty if this is not about a customer. */
  default String customerId() {
    return "";
  }

  /**
   * A new order with the prices that the customer has agreed to. {@code postcode} and {@code
   * deliverTo} may be null for COLLECTION.
   *
   * @param voucherUse how often the order's built-in voucher may be used; null, and then not
   *     written, if it has no limit or is not built in
   * @param timing null, and then not written, below feature level 3
   * @param pickUp where the restaurant is; null, and then not written, for a collection and below
   *     feature level 6
   */
  record PlaceOrder(
      String orderId,
      String customerId,
      Hash128 requestHash,
      long placedAtMillis,
      String restaurantId,
      String restaurantName,
      Service service,
      Postcode postcode,
      List<QuotedLine> lines,
      long subtotalPence,
      long discountPence,
      long deliveryFeePence,
      long serviceFeePence,
      long tipPence,
      long totalPence,
      String voucher,
      DeliverTo deliverTo,
      String note,
      @JsonInclude(JsonInclude.Include.NON_NULL) VoucherUse voucherUse,
      @JsonInclude(JsonInclude.Include.NON_NULL) Timing timing,
      @JsonInclude(JsonInclude.Include.NON_NULL) Position pickUp)
      implements Operation {
    public PlaceOrder {
      lines = List.copyOf(lines);
    }

    @Override
    public int level() {
      if (pickUp != null) {
        return OfferArea.LEVEL;
      }
      int ofLines = lines.stream().mapToInt(QuotedLine::level).max().orElse(FeatureLevel.FIRST);
      if (timing != null) {
        return Math.max(ofLines, Timing.LEVEL);
      }
      return voucherUse == null ? Math.max(ofLines, NewRules.levelOf(this)) : VOUCHER_USE_LEVEL;
    }
  }

  /**
   * A change of an order, such as accept or cancel. The front end has checked that it is allowed.
   * Concurrent changes are merged by {@link OrderStatus#join}. {@code customerId} is the order's
   * owner, {@code by} the role of the person who makes the change.
   *
   * @param readyAtMillis when the restaurant expects the order to be ready; null, and then not
   *     written, if it gave no time
   * @param dueAtMillis when couriers have to see an order for later that was accepted early; null,
   *     and then not written, for all others
   */
  record OrderCommand(
      String orderId,
      String customerId,
      Actor by,
      OrderCommandKind kind,
      String reason,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long readyAtMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long dueAtMillis)
      implements Operation {
    public OrderCommand {
      if (!CommandRuling.isEverAllowed(kind, by)) {
        throw new IllegalArgumentException(by + " may not " + kind.word() + " an order");
      }
      Bounds.optional("reason", reason, Bounds.NOTE_CHARS);
      if (kind == OrderCommandKind.DELAY && readyAtMillis == null) {
        throw new IllegalArgumentException("readyAtMillis is required to delay an order");
      }
    }

    /** A command without a time at which the order will be ready. */
    public OrderCommand(
        String orderId,
        String customerId,
        Actor by,
        OrderCommandKind kind,
        String reason,
        long atMillis) {
      this(orderId, customerId, by, kind, reason, atMillis, null, null);
    }

    @Override
    public int level() {
      boolean isNew =
          dueAtMillis != null || kind == OrderCommandKind.DECLINE || by == Actor.OPERATOR;
      return isNew ? Timing.LEVEL : NewRules.levelOf(this);
    }

    /** The status to join with the order's. A delay has the lowest, so it changes nothing. */
    public OrderStatus target() {
      return OrderMove.of(kind, by).map(OrderMove::to).orElse(OrderStatus.PLACED);
    }

    /** The event that people see in the order's history. */
    public Order.Event event() {
      return new Order.Event(
          kind == OrderCommandKind.DELAY ? "DELAYED" : target().publicName(),
          Rfc3339.ofMillis(atMillis),
          by.name().toLowerCase(Locale.ROOT),
          reason);
    }
  }

  /**
   * Forced: gives a name to its first owner for ever.
   *
   * @param name as it is shown
   * @param key the same for names that are too similar to have two owners. The front end computes
   *     it, because different Java releases could treat upper and lower case differently
   */
  record RegisterName(NameKind kind, String name, String key, String owner) implements Operation {
    public RegisterName {
      if (kind == null) {
        throw new IllegalArgumentException("kind is required: ACCOUNT or RESTAURANT");
      }
      Bounds.required("name", name, Bounds.NAME_CHARS);
      Bounds.required("key", key, 2 * Bounds.NAME_CHARS);
      Bounds.required("owner", owner, Bounds.ID_CHARS);
    }

    public RegisterName(NameKind kind, UniqueName name, String owner) {
      this(kind, name.shown(), name.key(), owner);
    }
  }

  /** Forced: gives the delivery to this courier until the courier releases it. */
  record ClaimDelivery(String orderId, String courier) implements Operation {
    public ClaimDelivery {
      requireOrderId(orderId);
      Bounds.required("courier", courier, Bounds.ID_CHARS);
    }
  }

  /** Forced: the courier gives the delivery back. */
  record ReleaseDelivery(String orderId, String courier) implements Operation {
    public ReleaseDelivery {
      requireOrderId(orderId);
      Bounds.required("courier", courier, Bounds.ID_CHARS);
    }
  }

  /**
   * Forced: sets how many portions of a dish are left.
   *
   * @param portions null for no limit
   */
  record SetStock(String restaurantId, String itemId, Integer portions) implements Operation {
    public SetStock {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.required("itemId", itemId, Bounds.ID_CHARS);
      if (portions != null && (portions < 0 || portions > Bounds.PORTIONS)) {
        throw new IllegalArgumentException("portions must be from 0 to " + Bounds.PORTIONS);
      }
    }
  }

  /**
   * Forced: creates a voucher that all customers together may use {@code limit} times.
   *
   * @param each how often one customer may use it; null, and then not written, for no limit
   * @param spelled true if the code is also kept without its dashes; else null, and not written
   */
  record IssueVoucher(
      String code,
      long discountPence,
      int limit,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer each,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean spelled)
      implements Operation {
    public static final int SPELLED_LEVEL = 6;

    public IssueVoucher {
      code = VoucherCode.require(code);
      Bounds.number("discountPence", discountPence, 1, Bounds.PENCE);
      Bounds.number("limit", limit, 1, Bounds.VOUCHER_USES);
      VoucherUse.requireUses("each", each);
    }

    public IssueVoucher(String code, long discountPence, int limit) {
      this(code, discountPence, limit, null);
    }

    public IssueVoucher(String code, long discountPence, int limit, Integer each) {
      this(code, discountPence, limit, each, null);
    }

    @Override
    public int level() {
      if (spelled != null) {
        return SPELLED_LEVEL;
      }
      return each == null ? FeatureLevel.FIRST : VOUCHER_USE_LEVEL;
    }
  }

  /** Changes of an order besides its status. */
  sealed interface OfOrders extends Operation permits ShortenOrder, AdjustReservation {}

  /** How many orders a restaurant takes at a time. */
  sealed interface OfQuarters extends Operation permits SetQuarterLimit, ReservePlaces {}

  /** Operations on the cluster itself. */
  sealed interface OfCluster extends Operation permits RaiseLevel, RetireProcess {
    /**
     * The call id depends only on the operation. So it is decided once, even if it is proposed
     * several times.
     *
     * @param purpose keeps the call ids of one kind apart from those of others
     */
    default Update toUpdate(String purpose) {
      byte[] body = Json.bytes(this);
      Hash128 hash = Hash128.of(purpose, body);
      CallId callId = hash.toCallId();
      return new Update(callId, Token.EMPTY, 1, hash.low(), Payload.of(body));
    }
  }

  /** Operations on accounts and what they own. All are forced: see {@link AccountRules}. */
  sealed interface OfAccounts extends Operation {}

  /**
   * @param name as it is shown
   * @param key as in {@link RegisterName}
   * @param guestId the guest whose orders the account takes over, unless another account already
   *     has them; null for none
   */
  record CreateAccount(
      String accountId,
      String name,
      String key,
      Role role,
      PasswordHash passwordHash,
      String guestId,
      long createdAtMillis)
      implements OfAccounts {
    public CreateAccount {
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
      Bounds.required("name", name, Bounds.NAME_CHARS);
      Bounds.required("key", key, 2 * Bounds.NAME_CHARS);
      if (role == null || passwordHash == null) {
        throw new IllegalArgumentException("role and passwordHash are required");
      }
      Bounds.optional("guestId", guestId, Bounds.ID_CHARS);
    }
  }

  record DeleteAccount(String accountId, long atMillis) implements OfAccounts {
    public DeleteAccount {
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    }
  }

  /**
   * @param accountId the new owner; null if the restaurant has no owner from now on
   */
  record GiveRestaurant(String restaurantId, String accountId) implements OfAccounts {
    public GiveRestaurant {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.optional("accountId", accountId, Bounds.ID_CHARS);
    }
  }

  /** Ends a session at logout. It is looked up by a call id that is derived from the session id. */
  record EndSession(String sessionId, String accountId, long atMillis) implements Operation {
    public EndSession {
      Bounds.required("sessionId", sessionId, Bounds.ID_CHARS);
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    }
  }

  /** Messages, notices and reviews. All are causal updates: fast, and never refused. */
  sealed interface Talk extends Operation {}

  /** A notice that everybody can read. */
  record PostNotice(Author by, String text, long atMillis) implements Talk {
    public PostNotice {
      requireAuthor(by);
      Bounds.required("text", text, Bounds.TEXT_CHARS);
    }
  }

  /**
   * A message, with the ids of its thread and inbox, as {@link Threads} makes them.
   *
   * @param inbox where it is unread at first; null if it is only in its thread
   * @param about an order or a restaurant, or null
   * @param as the role in which the author writes
   */
  record PostMessage(
      ThreadKind kind,
      String thread,
      String inbox,
      String about,
      Author by,
      Role as,
      String text,
      long atMillis)
      implements Talk {
    public PostMessage {
      if (kind == null || as == null) {
        throw new IllegalArgumentException("kind and as are required");
      }
      Bounds.required("thread", thread, Bounds.THREAD_CHARS);
      Bounds.optional("inbox", inbox, Bounds.THREAD_CHARS);
      Bounds.optional("about", about, Bounds.ID_CHARS);
      requireAuthor(by);
      Bounds.required("text", text, Bounds.TEXT_CHARS);
    }
  }

  /**
   * The owner of an inbox has read these messages. They are named one by one, because a message
   * that arrives later can be listed before one that was read.
   */
  record MarkRead(String inbox, List<String> ids, long atMillis) implements Talk {
    public MarkRead {
      Bounds.required("inbox", inbox, Bounds.THREAD_CHARS);
      ids = Bounds.list("ids", ids, Bounds.MESSAGES);
      ids.forEach(id -> Bounds.required("ids", id, Bounds.ID_CHARS));
    }
  }

  /** A review of an order. If there are several, the newest by (lamport, call id) counts. */
  record WriteReview(
      String orderId, String restaurantId, Author by, int stars, String text, long atMillis)
      implements Talk {
    public WriteReview {
      requireOrderId(orderId);
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      requireAuthor(by);
      if (stars < 1 || stars > Bounds.STARS) {
        throw new IllegalArgumentException("stars must be from 1 to " + Bounds.STARS);
      }
      Bounds.optional("text", text, Bounds.TEXT_CHARS);
    }
  }

  /** Changes of a restaurant's menu, hours and terms. */
  sealed interface OfKitchen extends Operation permits KitchenEdit {}

  /** Requests to providers of open data, and their answers. */
  sealed interface OfProviders extends Operation permits ProviderFact {}

  /**
   * Marks or unmarks a customer's favourite restaurant. If there are several, the newest by
   * (lamport, call id) counts.
   */
  record SetFavourite(String customerId, String restaurantId, boolean on, long atMillis)
      implements Operation {
    public SetFavourite {
      Bounds.required("customerId", customerId, Bounds.ID_CHARS);
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  private static void requireAuthor(Author by) {
    if (by == null) {
      throw new IllegalArgumentException("by is required");
    }
  }

  private static void requireOrderId(String orderId) {
    if (CanonicalHash.parseOrderId(Bounds.required("orderId", orderId, Bounds.ID_CHARS))
        .isEmpty()) {
      throw new IllegalArgumentException("orderId is not the id of an order");
    }
  }
}
