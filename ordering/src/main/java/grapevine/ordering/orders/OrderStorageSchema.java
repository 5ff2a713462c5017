package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.payments.Payment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored facts about what orders have reserved and who delivers them, and their keys. These
 * facts and keys are stored on disk, so they must never change.
 */
public final class OrderStorageSchema {

  private OrderStorageSchema() {}

  /** How many orders a restaurant takes for each quarter of an hour; null for no limit. */
  public record QuarterLimitFact(Integer perQuarter) {}

  /**
   * The orders counted for each 15-minute slot of one day. They are sorted, so equal facts have
   * equal bytes.
   */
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
      return orders.getOrDefault(QuarterHour.inDay(quarter), 0);
    }

    QuartersFact plus(long quarter, int count) {
      QuartersFact changed = new QuartersFact(orders);
      changed.orders.merge(QuarterHour.inDay(quarter), count, Integer::sum);
      return changed;
    }
  }

  public static String reservationKey(String orderId) {
    return ForcedStorageSchema.key("reservation", orderId);
  }

  /** The order id in the key of a {@link Reservation}. Empty for any other key. */
  public static Optional<String> orderOfReservation(String key) {
    return ForcedStorageSchema.orderOf("reservation", key);
  }

  public static String quarterLimitKey(String restaurantId) {
    return ForcedStorageSchema.key("quarters", restaurantId);
  }

  /**
   * @param day as {@link QuarterHour#dayOf} counts it
   */
  public static String quartersKey(String restaurantId, long day) {
    return ForcedStorageSchema.key("quarters", restaurantId, Long.toString(day));
  }

  /**
   * The courier who has claimed a delivery.
   *
   * @param courier null if the courier has released it
   * @param publicCourier false for one of the restaurant's own drivers. Null, and then not written,
   *     in older claims
   * @param promises one for each public courier who has claimed it. Not written if there is none
   */
  public record ClaimFact(
      String courier,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean publicCourier,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PayPromise> promises)
      implements ImmutableFact {

    /**
     * Beyond this, the oldest promise is dropped, and by preference one that bars a late pick-up.
     */
    private static final int PROMISES_MAX = 50;

    public ClaimFact {
      promises = promises == null ? List.of() : List.copyOf(promises);
    }

    public ClaimFact(String courier, Boolean publicCourier) {
      this(courier, publicCourier, List.of());
    }

    /** Also for a delivery that nobody has claimed yet. */
    public static ClaimFact in(ForcedState state, String orderId) {
      return state.find(claimKey(orderId), ClaimFact.class).orElse(new ClaimFact(null, null));
    }

    public Optional<PayPromise> promiseTo(String courierId) {
      return promiseTo(courierId, promises);
    }

    /** The same for an order that has only the promises of its claim. */
    static Optional<PayPromise> promiseTo(String courierId, List<PayPromise> promises) {
      return promises.stream().filter(it -> it.courier().equals(courierId)).findFirst();
    }

    public ClaimFact heldBy(String courierId, Boolean isPublic) {
      return new ClaimFact(courierId, isPublic, promises);
    }

    /** The promise replaces an earlier one to the same courier. */
    public ClaimFact with(PayPromise promise) {
      List<PayPromise> all = new ArrayList<>(promises);
      all.removeIf(it -> it.courier().equals(promise.courier()));
      if (all.size() == PROMISES_MAX) {
        all.remove(
            all.stream()
                .filter(it -> it.latePickUpBarred() != null)
                .findFirst()
                .orElse(all.get(0)));
      }
      all.add(promise);
      return new ClaimFact(courier, publicCourier, all);
    }
  }

  public static String claimKey(String orderId) {
    return ForcedStorageSchema.key(ForcedStorageSchema.CLAIM, orderId);
  }

  /** The order id in the key of a claim. Empty for any other key. */
  public static Optional<String> orderOfClaim(String key) {
    return ForcedStorageSchema.orderOf(ForcedStorageSchema.CLAIM, key);
  }

  /**
   * The keys of the rows that people see of an order. The order and its events have one key. Its
   * courier and its payment record are facts.
   */
  public static List<Long> keysOf(String orderId) {
    return List.of(
        IndexKeys.ofOrder(DerivedIds.callIdOf(orderId).orElseThrow()),
        IndexKeys.ofFact(claimKey(orderId)).high(),
        IndexKeys.ofFact(Payment.key(orderId)).high());
  }

  /** The key of the totals of a business day that is cashed up. */
  public static String cashUpKey(String restaurantId, String day) {
    return ForcedStorageSchema.key("cash-up", restaurantId, day);
  }
}
