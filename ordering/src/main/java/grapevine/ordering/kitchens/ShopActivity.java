package grapevine.ordering.kitchens;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantCaches;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListRange;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Whether anybody would notice a short outage of a real shop.
 *
 * @param isOpen whether a restaurant is open, or about to open
 * @param hasOpenOrders whether an unfinished order is due at about this time
 */
@NullMarked
public record ShopActivity(boolean isOpen, boolean hasOpenOrders) {
  private static final long OPENING_MILLIS = Duration.ofMinutes(15).toMillis();
  private static final long PREPARING_MILLIS = Duration.ofHours(1).toMillis();

  /** Some kitchens never mark an order as finished. */
  private static final long FORGOTTEN_MILLIS = Duration.ofHours(3).toMillis();

  /** Reads every restaurant until one is open. */
  public static ShopActivity in(CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    RestaurantCaches caches = new RestaurantCaches();
    RestaurantReader restaurants =
        new RestaurantReader(state, caches, BuiltInCatalogueSearch.of(false).in(state).catalogue());
    boolean isOpen = false;
    boolean hasOpenOrders = false;
    for (String id : caches.profiled().ids(state)) {
      long orders = IndexKeys.ofRestaurant(id);
      hasOpenOrders =
          hasOpenOrders
              || isAnyDue(state, orders, nowMillis)
              || isAnyDue(state, IndexKeys.forLater(orders), nowMillis);
      isOpen = isOpen || isOpen(restaurants.card(id).map(card -> card.restaurant()), nowMillis);
    }
    return new ShopActivity(isOpen, hasOpenOrders);
  }

  private static boolean isOpen(Optional<Restaurant> restaurant, long nowMillis) {
    return restaurant
        .filter(it -> it.isOpenAt(nowMillis) || it.isOpenAt(nowMillis + OPENING_MILLIS))
        .isPresent();
  }

  private static boolean isAnyDue(CommittedState state, long list, long nowMillis)
      throws CommittedState.Outdated {
    ListCursor latest = ListCursor.endOf(nowMillis + PREPARING_MILLIS);
    WorkListRange due = new WorkListRange(list, latest, nowMillis - FORGOTTEN_MILLIS, true);
    return !state.listed(due, 1).isEmpty();
  }
}
