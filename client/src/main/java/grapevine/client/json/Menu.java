package grapevine.client.json;

import java.util.List;
import java.util.Map;

/**
 * A restaurant's menu. {@code demo} means that its dishes are invented.
 *
 * @param orderedAhead by dish: how many of its limited portions are ordered for later days
 */
public record Menu(
    List<Category> categories, boolean demo, boolean taxAdded, Map<String, Long> orderedAhead) {
  public Menu {
    orderedAhead = orderedAhead == null ? Map.of() : orderedAhead;
  }

  public record Category(String name, List<Dish> items, Dish.Availability availability) {}

  /** All dishes, in the order of the menu. */
  public List<Dish> dishes() {
    return categories.stream().flatMap(category -> category.items.stream()).toList();
  }
}
