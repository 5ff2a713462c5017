package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored facts about limited dishes, and their keys. These facts and keys are stored on disk,
 * so they must never change.
 */
public final class StockStorageSchema {

  private StockStorageSchema() {}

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

    /** Whether any dish is limited. */
    @JsonIgnore
    public boolean isLimited() {
      return !portions.isEmpty();
    }

    /** The menu with the portions that are left. */
    public Menu applyTo(Menu menu) {
      return portions.isEmpty() ? menu : menu.map((category, item) -> limited(item));
    }

    private Menu.Item limited(Menu.Item item) {
      Integer left = left(item.id());
      return left == null ? item : item.limitedTo(left);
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

    public StockFact minus(Map<String, Long> ordered) {
      StockFact changed = new StockFact(portions);
      ordered.forEach(
          (itemId, count) ->
              changed.portions.computeIfPresent(
                  itemId, (id, left) -> Math.toIntExact(left - count)));
      return changed;
    }
  }

  /**
   * How often a restaurant has set the portions of a dish.
   *
   * @param atMillis as in the last {@link SetStock}
   */
  public record StocktakeFact(
      int number, @JsonInclude(JsonInclude.Include.NON_NULL) Long atMillis) {}

  public static String stockKey(String restaurantId) {
    return ForcedStorageSchema.key("stock", restaurantId);
  }

  public static String stocktakeKey(String restaurantId, String itemId) {
    return ForcedStorageSchema.key("stocktake", restaurantId, itemId);
  }

  public static StockFact stock(ForcedState state, String restaurantId) {
    return state.find(stockKey(restaurantId), StockFact.class).orElse(StockFact.NONE);
  }

  public static int stocktake(ForcedState state, String restaurantId, String itemId) {
    return state
        .find(stocktakeKey(restaurantId, itemId), StocktakeFact.class)
        .map(StocktakeFact::number)
        .orElse(0);
  }

  /** Whether the dish's portions are known to have been counted after this time. */
  public static boolean wasCountedAfter(
      ForcedState state, String restaurantId, String itemId, long millis) {
    return state
        .find(stocktakeKey(restaurantId, itemId), StocktakeFact.class)
        .filter(count -> count.atMillis != null && count.atMillis > millis)
        .isPresent();
  }

  public static void keepIfChanged(
      ForcedState state, String restaurantId, StockFact before, StockFact after) {
    if (!before.equals(after)) {
      state.keep(stockKey(restaurantId), after);
    }
  }

  /** By limited dish: the {@link PromisedPortions} of the days that begin after this time. */
  static Map<String, Long> orderedAhead(
      String restaurantId, StockFact stock, long millis, FactReader facts)
      throws CommittedState.Outdated {
    if (!stock.isLimited()) {
      return Map.of();
    }
    return facts
        .find(PromisedPortions.key(restaurantId), PromisedPortions.class)
        .orElse(PromisedPortions.NONE)
        .without(it -> it.dayMillis() <= millis || stock.left(it.itemId()) == null)
        .dueBy(Long.MAX_VALUE);
  }

  /** The stock without the {@link PromisedPortions} of the days that have begun by this time. */
  public static StockFact stockOf(String restaurantId, long millis, FactReader facts)
      throws CommittedState.Outdated {
    StockFact stock = facts.find(stockKey(restaurantId), StockFact.class).orElse(StockFact.NONE);
    return stock.isLimited()
        ? facts
            .find(PromisedPortions.key(restaurantId), PromisedPortions.class)
            .map(promised -> stock.minus(promised.dueBy(millis)))
            .orElse(stock)
        : stock;
  }
}
