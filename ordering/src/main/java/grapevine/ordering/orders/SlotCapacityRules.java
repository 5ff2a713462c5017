package grapevine.ordering.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.orders.OrderStorageSchema.QuarterLimitFact;
import grapevine.ordering.orders.OrderStorageSchema.QuartersFact;
import java.util.Optional;

/**
 * Decides whether a restaurant takes one more order for a quarter of an hour, and counts it (R23).
 * New orders are counted against their time slot only while the restaurant has a slot limit; see
 * {@link ReserveSlots}.
 */
record SlotCapacityRules(ForcedState state) {
  /** Empty unless the order is to be counted. */
  Optional<Long> quarterOf(PlaceOrder order) {
    return Optional.ofNullable(order.timing())
        .filter(timing -> order.counter() == null && isLimited(order.restaurantId()))
        .map(timing -> timing.quarter(order.placedAtMillis()));
  }

  /** Staff may exceed the limit, because they know what their kitchen can do. */
  static boolean mayOverbook(Channel channel, int level) {
    return channel != Channel.ONLINE && level >= FeatureLevel.OVERBOOKING;
  }

  boolean isLimited(String restaurantId) {
    return limit(restaurantId).isPresent();
  }

  /** Empty if there is a place for the order. */
  Optional<ForcedResult> refusal(Reservation wanted) {
    Long quarter = wanted.quarter();
    Optional<Integer> limit = quarter == null ? Optional.empty() : limit(wanted.restaurantId());
    boolean isFull = limit.isPresent() && orders(wanted).taken(quarter) >= limit.get();
    return isFull ? Optional.of(new ForcedResult.SlotFull(quarter)) : Optional.empty();
  }

  /**
   * @param times 1 to take the place, -1 to give it back, or 0
   */
  void take(Reservation reservation, int times) {
    if (reservation.quarter() != null && times != 0) {
      state.keep(key(reservation), orders(reservation).plus(reservation.quarter(), times));
    }
  }

  private Optional<Integer> limit(String restaurantId) {
    return state
        .find(OrderStorageSchema.quarterLimitKey(restaurantId), QuarterLimitFact.class)
        .map(QuarterLimitFact::perQuarter);
  }

  private QuartersFact orders(Reservation reservation) {
    return state.find(key(reservation), QuartersFact.class).orElse(QuartersFact.NONE);
  }

  private static String key(Reservation reservation) {
    return OrderStorageSchema.quartersKey(
        reservation.restaurantId(), QuarterHour.dayOf(reservation.quarter()));
  }
}
