package grapevine.ordering;

import grapevine.common.Json;
import grapevine.ordering.ForcedFacts.StockFact;
import grapevine.ordering.ForcedFacts.StocktakeFact;
import grapevine.ordering.Reservation.Portions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the portions of limited dishes (R23). */
final class StockRules {
  private final ForcedState state;

  StockRules(ForcedState state) {
    this.state = state;
  }

  ForcedResult set(Operation.SetStock set) {
    StockFact before = stock(set.restaurantId());
    StockFact after = before.with(set.itemId(), set.portions());
    if (after.portions().size() > Bounds.LIMITED_ITEMS) {
      return new ForcedResult.NotUnderstood();
    }
    putIfChanged(set.restaurantId(), before, after);
    if (ForcedFacts.level(state) >= Reservation.LEVEL) {
      state.put(
          ForcedFacts.stocktakeKey(set.restaurantId(), set.itemId()),
          Json.bytes(new StocktakeFact(stocktake(set.restaurantId(), set.itemId()) + 1)));
    }
    return new ForcedResult.Done();
  }

  /** The limited dishes of an order, in the sequence of its lines. */
  List<Portions> portionsOf(Operation.PlaceOrder order) {
    StockFact stock = stock(order.restaurantId());
    Map<String, Long> ordered = new LinkedHashMap<>();
    order.lines().forEach(line -> ordered.merge(line.itemId(), (long) line.quantity(), Long::sum));
    ordered.keySet().removeIf(itemId -> stock.left(itemId) == null);
    List<Portions> portions = new ArrayList<>();
    ordered.forEach(
        (itemId, count) ->
            portions.add(new Portions(itemId, count, stocktake(order.restaurantId(), itemId))));
    return portions;
  }

  /** Empty if all portions are there. */
  Optional<ForcedResult> refusal(Reservation wanted) {
    StockFact stock = stock(wanted.restaurantId());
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
    StockFact before = stock(reservation.restaurantId());
    Map<String, Long> taken = new LinkedHashMap<>();
    current(reservation).forEach(each -> taken.put(each.itemId(), times * each.count()));
    putIfChanged(reservation.restaurantId(), before, before.minus(taken));
  }

  /**
   * Leaves out dishes whose portions the restaurant has set since. That number is what it really
   * has: a kitchen that sets 0 and then rejects an order must not get two portions on its menu.
   */
  private List<Portions> current(Reservation reservation) {
    return reservation.portions().stream()
        .filter(each -> each.stocktake() == stocktake(reservation.restaurantId(), each.itemId()))
        .toList();
  }

  private int stocktake(String restaurantId, String itemId) {
    return ForcedFacts.find(
            state, ForcedFacts.stocktakeKey(restaurantId, itemId), StocktakeFact.class)
        .map(StocktakeFact::number)
        .orElse(0);
  }

  private StockFact stock(String restaurantId) {
    return ForcedFacts.find(state, ForcedFacts.stockKey(restaurantId), StockFact.class)
        .orElse(StockFact.NONE);
  }

  private void putIfChanged(String restaurantId, StockFact before, StockFact after) {
    if (!before.equals(after)) {
      state.put(ForcedFacts.stockKey(restaurantId), Json.bytes(after));
    }
  }
}
