package grapevine.ordering.answer;

import grapevine.ordering.orders.OrderAnswerCache;
import grapevine.ordering.restaurants.RestaurantCaches;
import grapevine.ordering.reviews.Rating;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.ReadCache;
import grapevine.ordering.takings.TakingsCache;

/**
 * Holds the caches of all features that the query threads of a replica manager share. Thread-safe.
 */
public final class QueryCaches {
  private final RestaurantCaches restaurants = new RestaurantCaches();

  /** A rating is computed from hundreds of rows, so every restaurant's rating is kept. */
  private final ReadCache<String, Rating> ratings =
      ReadCache.ofAll(any -> true, (id, sequence) -> {});

  private final TakingsCache takings = new TakingsCache();
  private final OrderAnswerCache orders = new OrderAnswerCache();

  /** The writer calls this for each row, before it publishes a view with it. */
  public void executed(OperationRow row) {
    restaurants.executed(row);
  }

  public RestaurantCaches restaurants() {
    return restaurants;
  }

  ReadCache<String, Rating> ratings() {
    return ratings;
  }

  TakingsCache takings() {
    return takings;
  }

  OrderAnswerCache orders() {
    return orders;
  }
}
