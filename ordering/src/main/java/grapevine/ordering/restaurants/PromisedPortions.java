package grapevine.ordering.restaurants;

import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * A stored fact: the portions of a restaurant's limited dishes that were ordered ahead for a later
 * day, in orders that the kitchen has not accepted. They count against the stock only from the
 * start of that day, so a stranger cannot sell a dish out today. A promise stays here until its
 * order is accepted or ends, or its dish is counted on or after its day.
 *
 * @param promises sorted, and at most one for each dish and day
 */
@NullMarked
public record PromisedPortions(List<Promise> promises) {
  public static final PromisedPortions NONE = new PromisedPortions(List.of());

  /**
   * @param dayMillis the start of the business day
   */
  public record Promise(String itemId, long dayMillis, long count) {}

  public PromisedPortions {
    promises = List.copyOf(promises);
  }

  public static String key(String restaurantId) {
    return ForcedStorageSchema.key("promised", restaurantId);
  }

  public static PromisedPortions of(ForcedState state, String restaurantId) {
    return state.find(key(restaurantId), PromisedPortions.class).orElse(NONE);
  }

  /** By dish: the portions for all days that have begun by this time. */
  public Map<String, Long> dueBy(long millis) {
    Map<String, Long> due = new TreeMap<>();
    promises.stream()
        .filter(it -> it.dayMillis <= millis)
        .forEach(it -> due.merge(it.itemId, it.count, Long::sum));
    return due;
  }

  /**
   * @param count below 0 to take a promise back. That changes nothing if it has been dropped
   */
  public PromisedPortions plus(String itemId, long dayMillis, long count) {
    Predicate<Promise> isSame = it -> it.itemId.equals(itemId) && it.dayMillis == dayMillis;
    long sum = count + promises.stream().filter(isSame).mapToLong(Promise::count).sum();
    List<Promise> changed = new ArrayList<>(without(isSame).promises);
    if (sum > 0) {
      changed.add(new Promise(itemId, dayMillis, sum));
    }
    changed.sort(Comparator.comparing(Promise::itemId).thenComparingLong(Promise::dayMillis));
    return new PromisedPortions(changed);
  }

  PromisedPortions without(Predicate<Promise> isDropped) {
    return new PromisedPortions(promises.stream().filter(isDropped.negate()).toList());
  }

  public void keepIfChanged(ForcedState state, String restaurantId) {
    if (!equals(of(state, restaurantId))) {
      state.keep(key(restaurantId), this);
    }
  }
}
