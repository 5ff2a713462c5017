package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.protocol.CallId;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The kinds of facts, and the keys under which they are stored. They are on disks, so they must
 * never change.
 */
public final class ForcedFacts {
  private static final String ACCOUNT = "account";

  /** Longer than a certificate is valid, and an invitation before it. */
  private static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(60);

  private ForcedFacts() {}

  /** The owner of a name. */
  public record NameFact(String name, String owner) {}

  /**
   * The courier who has claimed a delivery.
   *
   * @param courier null if the courier has released it
   */
  public record ClaimFact(String courier) {}

  /**
   * The portions that are left of a restaurant's limited dishes. All are in one fact, so a menu
   * needs only one look-up. They are sorted, so equal facts have equal bytes.
   */
  public record StockFact(SortedMap<String, Integer> portions) {
    public static final StockFact NONE = new StockFact(new TreeMap<>());

    public StockFact {
      portions = new TreeMap<>(portions);
    }

    @Override
    public SortedMap<String, Integer> portions() {
      return new TreeMap<>(portions);
    }

    /**
     * Null if the dish is not limited. The count itself is below 0 if portions are owed (invariant
     * 31).
     */
    public Integer left(String itemId) {
      Integer count = portions.get(itemId);
      return count == null ? null : Integer.valueOf(Math.max(0, count));
    }

    StockFact with(String itemId, Integer left) {
      StockFact changed = new StockFact(portions);
      if (left == null) {
        changed.portions.remove(itemId);
      } else {
        changed.portions.put(itemId, left);
      }
      return changed;
    }

    StockFact minus(Map<String, Long> ordered) {
      StockFact changed = new StockFact(portions);
      ordered.forEach(
          (itemId, count) ->
              changed.portions.computeIfPresent(
                  itemId, (id, left) -> Math.toIntExact(left - count)));
      return changed;
    }
  }

  /** How often a restaurant has set the portions of a dish. */
  public record StocktakeFact(int number) {}

  /**
   * The account that owns a restaurant.
   *
   * @param accountId null if the restaurant has no owner any more
   */
  public record OwnerFact(String accountId) {}

  /** An account: the fields of {@link Account} without the id. */
  public record AccountFact(
      String name,
      Role role,
      PasswordHash passwordHash,
      String customerId,
      long createdAtMillis,
      boolean deleted) {
    public Account toAccount(String id) {
      return new Account(id, name, role, passwordHash, customerId, createdAtMillis, deleted);
    }

    AccountFact whenDeleted() {
      return new AccountFact(name, role, null, customerId, createdAtMillis, true);
    }
  }

  /** The account that has taken over a guest's orders. */
  public record GuestFact(String accountId) {}

  /** The restaurants of an account; sorted, so that equal facts have equal bytes. */
  public record OwnedFact(SortedSet<String> restaurantIds) {
    public static final OwnedFact NONE = new OwnedFact(new TreeSet<>());

    public OwnedFact {
      restaurantIds = new TreeSet<>(restaurantIds);
    }

    @Override
    public SortedSet<String> restaurantIds() {
      return new TreeSet<>(restaurantIds);
    }

    OwnedFact with(String restaurantId) {
      OwnedFact changed = new OwnedFact(restaurantIds);
      changed.restaurantIds.add(restaurantId);
      return changed;
    }

    OwnedFact without(String restaurantId) {
      OwnedFact changed = new OwnedFact(restaurantIds);
      changed.restaurantIds.remove(restaurantId);
      return changed;
    }
  }

  /**
   * A voucher that was issued, and how often it was used.
   *
   * @param each how often one customer may use it; null, and then not written, for no limit
   */
  public record VoucherFact(
      long discountPence,
      int limit,
      int used,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer each) {
    public int left() {
      return limit - used;
    }

    /** The discount is never more than the price of the food. */
    public long discountOn(long subtotalPence) {
      return Math.min(discountPence, subtotalPence);
    }

    VoucherFact plus(int uses) {
      return new VoucherFact(discountPence, limit, used + uses, each);
    }
  }

  /** How often a voucher was used, by all or by one customer. */
  public record UsesFact(int uses) {}

  /** How many orders a restaurant takes for each quarter of an hour; null for no limit. */
  public record QuarterLimitFact(Integer perQuarter) {}

  /** The orders for the quarters of one day. They are sorted, so equal facts have equal bytes. */
  public record QuartersFact(SortedMap<Integer, Integer> orders) {
    public static final QuartersFact NONE = new QuartersFact(new TreeMap<>());

    public QuartersFact {
      orders = new TreeMap<>(orders);
    }

    @Override
    public SortedMap<Integer, Integer> orders() {
      return new TreeMap<>(orders);
    }

    /**
     * @param quarter a quarter of this day
     */
    public int taken(long quarter) {
      return orders.getOrDefault(Quarter.inDay(quarter), 0);
    }

    QuartersFact plus(long quarter, int count) {
      QuartersFact changed = new QuartersFact(orders);
      changed.orders.merge(Quarter.inDay(quarter), count, Integer::sum);
      return changed;
    }
  }

  /** The feature level that the cluster has agreed on (R26). */
  public record LevelFact(int level) {
    public static final LevelFact FIRST = new LevelFact(FeatureLevel.FIRST);
  }

  /**
   * Processes that were shut out, and up to when their invitations no longer count. They are
   * sorted, so equal facts have equal bytes.
   *
   * @param processes by role and name, with a blank between
   */
  public record RetiredFact(SortedMap<String, Long> processes) {
    public static final RetiredFact NONE = new RetiredFact(new TreeMap<>());

    public RetiredFact {
      processes = new TreeMap<>(processes);
    }

    @Override
    public SortedMap<String, Long> processes() {
      return new TreeMap<>(processes);
    }

    /** Forgets those whose last certificates have expired since. */
    RetiredFact with(RetireProcess retired) {
      RetiredFact changed = new RetiredFact(processes);
      changed.processes.values().removeIf(at -> at < retired.atMillis() - KEPT_MILLIS);
      changed.processes.merge(
          retired.role().name() + " " + retired.name(), retired.atMillis(), Math::max);
      return changed;
    }
  }

  /** How a call id was decided. */
  public record DecisionFact(long requestHash, ForcedResult result) {}

  public static String nameKey(NameKind kind, String key) {
    return key("name", kind.name(), key);
  }

  public static String claimKey(String orderId) {
    return key("claim", orderId);
  }

  /** The order id in the key of a claim. Empty for any other key. */
  public static Optional<String> orderOfClaim(String key) {
    return orderOf("claim", key);
  }

  public static String reservationKey(String orderId) {
    return key("reservation", orderId);
  }

  /** The order id in the key of a {@link Reservation}. Empty for any other key. */
  public static Optional<String> orderOfReservation(String key) {
    return orderOf("reservation", key);
  }

  private static Optional<String> orderOf(String kind, String key) {
    String prefix = key(kind, "");
    return key.startsWith(prefix) ? Optional.of(key.substring(prefix.length())) : Optional.empty();
  }

  public static String retiredKey() {
    return "retired";
  }

  public static String stockKey(String restaurantId) {
    return key("stock", restaurantId);
  }

  static String stocktakeKey(String restaurantId, String itemId) {
    return key("stocktake", restaurantId, itemId);
  }

  public static String quarterLimitKey(String restaurantId) {
    return key("quarters", restaurantId);
  }

  /**
   * @param day as {@link Quarter#dayOf} counts it
   */
  public static String quartersKey(String restaurantId, long day) {
    return key("quarters", restaurantId, Long.toString(day));
  }

  public static String ownerKey(String restaurantId) {
    return key("owner", restaurantId);
  }

  /**
   * @param code as {@link VoucherCode} spells it
   */
  public static String voucherKey(String code) {
    return key("voucher", code);
  }

  /**
   * @param code as {@link VoucherCode} spells it
   */
  public static String usesKey(String code) {
    return key("uses", code);
  }

  public static String usesKey(String code, String customerId) {
    return key("uses", code, customerId);
  }

  public static String accountKey(String accountId) {
    return key(ACCOUNT, accountId);
  }

  /** The account id in a key of {@link #accountKey}. Empty for any other key. */
  public static Optional<String> accountOf(String key) {
    return key.startsWith(ACCOUNT + '/')
        ? Optional.of(key.substring(ACCOUNT.length() + 1).replace("%2F", "/").replace("%25", "%"))
        : Optional.empty();
  }

  public static String guestKey(String guestId) {
    return key("guest", guestId);
  }

  public static String ownedKey(String accountId) {
    return key("owned", accountId);
  }

  public static String levelKey() {
    return "level";
  }

  public static String decisionKey(CallId callId) {
    return key("decision", callId.toString());
  }

  static int level(ForcedState state) {
    return find(state, levelKey(), LevelFact.class).orElse(LevelFact.FIRST).level();
  }

  public static <T> Optional<T> find(ForcedState state, String key, Class<T> type) {
    return state.get(key).map(bytes -> Json.readOwn(bytes, type));
  }

  // The parts are escaped, so different lists of parts have different keys.
  private static String key(String kind, String... parts) {
    StringBuilder key = new StringBuilder(kind);
    for (String part : parts) {
      key.append('/').append(part.replace("%", "%25").replace("/", "%2F"));
    }
    return key.toString();
  }
}
