package grapevine.ordering.orders;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.orders.Reservation.Portions;
import grapevine.ordering.restaurants.StockStorageSchema;
import grapevine.ordering.restaurants.StockStorageSchema.StockFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the portions of limited dishes (R23). */
record StockRules(ForcedState state) {
  /** The limited ones of these dishes, in the same sequence. */
  List<Portions> portionsOf(String restaurantId, Map<String, Long> dishes) {
    StockFact stock = StockStorageSchema.stock(state, restaurantId);
    Map<String, Long> ordered = new LinkedHashMap<>(dishes);
    ordered.keySet().removeIf(itemId -> stock.left(itemId) == null);
    List<Portions> portions = new ArrayList<>();
    ordered.forEach(
        (itemId, count) ->
            portions.add(
                new Portions(
                    itemId, count, StockStorageSchema.stocktake(state, restaurantId, itemId))));
    return portions;
  }

  /** The same for a sale that arrives late. A later count has already missed its portions. */
  List<Portions> portionsOf(String restaurantId, Map<String, Long> dishes, long soldAtMillis) {
    return portionsOf(restaurantId, dishes).stream()
        .filter(
            it ->
                !StockStorageSchema.wasCountedAfter(state, restaurantId, it.itemId(), soldAtMillis))
        .toList();
  }

  /** Empty if all portions are there. */
  Optional<ForcedResult> refusal(Reservation wanted) {
    StockFact stock = StockStorageSchema.stock(state, wanted.restaurantId());
    for (Portions portions : current(wanted)) {
      int left = stock.left(portions.itemId());
      if (left < portions.count()) {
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
    current(reservation).forEach(each -> taken.put(each.itemId(), times * each.count()));
    StockStorageSchema.keepIfChanged(
        state, reservation.restaurantId(), before, before.minus(taken));
  }

  /**
   * Leaves out dishes whose portions the restaurant has set since. That number is what it really
   * has: a kitchen that sets 0 and then rejects an order must not get two portions on its menu.
   */
  private List<Portions> current(Reservation reservation) {
    return reservation.portions().stream()
        .filter(
            each ->
                each.stocktake()
                    == StockStorageSchema.stocktake(
                        state, reservation.restaurantId(), each.itemId()))
        .toList();
  }
}
