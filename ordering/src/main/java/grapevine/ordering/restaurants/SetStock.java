package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.migration.OldDecisions;
import grapevine.ordering.restaurants.StockStorageSchema.StockFact;
import grapevine.ordering.restaurants.StockStorageSchema.StocktakeFact;

/**
 * Forced update: sets how many portions of a dish are left.
 *
 * @param portions null for no limit
 * @param atMillis when they were counted; null, and then not written, in old updates
 */
public record SetStock(
    String restaurantId,
    String itemId,
    Integer portions,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long atMillis)
    implements ForcedOperation {

  public SetStock {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.required("itemId", itemId, Bounds.ID_CHARS);
    if (portions != null && (portions < 0 || portions > Bounds.PORTIONS)) {
      throw new IllegalArgumentException("portions must be from 0 to " + Bounds.PORTIONS);
    }
  }

  /** A count without a time. */
  public SetStock(String restaurantId, String itemId, Integer portions) {
    this(restaurantId, itemId, portions, null);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    StockFact before = StockStorageSchema.stock(state, restaurantId);
    StockFact after = before.with(itemId, portions);
    if (after.portions().size() > Bounds.LIMITED_ITEMS) {
      return new ForcedResult.NotUnderstood();
    }
    StockStorageSchema.keepIfChanged(state, restaurantId, before, after);
    if (atMillis != null) {
      // The new count is what is left to sell after today's orders.
      PromisedPortions.of(state, restaurantId)
          .without(
              it ->
                  it.dayMillis() <= atMillis
                      && (it.itemId().equals(itemId) || after.left(it.itemId()) == null))
          .keepIfChanged(state, restaurantId);
    }
    if (OldDecisions.stocktakesAreCounted(state)) {
      state.keep(
          StockStorageSchema.stocktakeKey(restaurantId, itemId),
          new StocktakeFact(
              StockStorageSchema.stocktake(state, restaurantId, itemId) + 1, atMillis));
    }
    return ForcedResult.DONE;
  }
}
