package grapevine.ordering.orders;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.orders.Reservation.Portions;
import grapevine.ordering.restaurants.PromisedPortions;
import grapevine.ordering.restaurants.StockStorageSchema;
import grapevine.ordering.restaurants.StockStorageSchema.StockFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the portions of limited dishes (R23). An order for a later day gets {@link
 * PromisedPortions} until the kitchen accepts it. In all methods, {@code laterDayMillis} is as in
 * {@link OrderTiming}.
 */
record StockRules(ForcedState state) {
  /**
   * Until when the promised portions count against an order. Today's orders come first, because the
   * kitchen has not accepted the others. Orders for later days share what is left.
   */
  static long promisesCountUntil(Long laterDayMillis, long nowMillis) {
    return laterDayMillis != null && laterDayMillis > nowMillis ? Long.MAX_VALUE : nowMillis;
  }

  /** The limited ones of these dishes, in the same sequence. */
  List<Portions> portionsOf(String restaurantId, Map<String, Long> dishes, Long laterDayMillis) {
    StockFact stock = StockStorageSchema.stock(state, restaurantId);
    Map<String, Long> ordered = new LinkedHashMap<>(dishes);
    ordered.keySet().removeIf(itemId -> stock.left(itemId) == null);
    List<Portions> portions = new ArrayList<>();
    ordered.forEach(
        (itemId, count) -> {
          int stocktake =
              laterDayMillis == null
                  ? StockStorageSchema.stocktake(state, restaurantId, itemId)
                  : 0;
          portions.add(new Portions(itemId, count, stocktake, laterDayMillis));
        });
    return portions;
  }

  /** The same for a sale that arrives late. A later count has already missed its portions. */
  List<Portions> portionsOf(
      String restaurantId, Map<String, Long> dishes, Long laterDayMillis, long soldAtMillis) {
    long takenAtMillis = laterDayMillis == null ? soldAtMillis : laterDayMillis;
    return portionsOf(restaurantId, dishes, laterDayMillis).stream()
        .filter(
            it ->
                !StockStorageSchema.wasCountedAfter(
                    state, restaurantId, it.itemId(), takenAtMillis))
        .toList();
  }

  /** Empty if all portions are there. */
  Optional<ForcedResult> refusal(Reservation wanted, long nowMillis) {
    StockFact stock = StockStorageSchema.stock(state, wanted.restaurantId());
    for (Portions portions : current(wanted)) {
      long until = promisesCountUntil(portions.laterDayMillis(), nowMillis);
      Map<String, Long> promised = PromisedPortions.of(state, wanted.restaurantId()).dueBy(until);
      Integer left = stock.minus(promised).left(portions.itemId());
      if (left != null && left < portions.count()) {
        return Optional.of(new ForcedResult.SoldOut(portions.itemId(), left));
      }
    }
    return Optional.empty();
  }

  /**
   * @param times 1 to take the portions, -1 to give them back, or 0
   */
  void take(Reservation reservation, int times) {
    StockFact before = StockStorageSchema.stock(state, reservation.restaurantId());
    Map<String, Long> taken = new LinkedHashMap<>();
    for (Portions each : current(reservation)) {
      if (each.laterDayMillis() == null) {
        taken.put(each.itemId(), times * each.count());
      } else {
        PromisedPortions.of(state, reservation.restaurantId())
            .plus(each.itemId(), each.laterDayMillis(), times * each.count())
            .keepIfChanged(state, reservation.restaurantId());
      }
    }
    StockStorageSchema.keepIfChanged(
        state, reservation.restaurantId(), before, before.minus(taken));
  }

  /**
   * Turns the promised portions into portions that are taken now, even if too few are left. The
   * kitchen has agreed to make them.
   */
  Reservation takePromised(Reservation before) {
    String restaurantId = before.restaurantId();
    List<Portions> promised = new ArrayList<>();
    for (Portions each : before.portions()) {
      Long dayMillis = each.laterDayMillis();
      // A count on the day itself has already left these portions out.
      if (dayMillis != null
          && !StockStorageSchema.wasCountedAfter(
              state, restaurantId, each.itemId(), dayMillis - 1)) {
        promised.addAll(portionsOf(restaurantId, Map.of(each.itemId(), each.count()), null));
      }
    }
    Reservation after = before.withoutPromises().plus(promised);
    if (before.reserved().includes(ReservedResources.PORTIONS)) {
      take(before, -1);
      take(after, 1);
    }
    return after;
  }

  /**
   * Leaves out dishes whose portions the restaurant has set since. That number is what it really
   * has: a kitchen that sets 0 and then rejects an order must not get two portions on its menu.
   * Promised portions stay, because a stocktake drops them from {@link PromisedPortions} itself.
   */
  private List<Portions> current(Reservation reservation) {
    return reservation.portions().stream()
        .filter(
            each ->
                each.laterDayMillis() != null
                    || each.stocktake()
                        == StockStorageSchema.stocktake(
                            state, reservation.restaurantId(), each.itemId()))
        .toList();
  }
}
