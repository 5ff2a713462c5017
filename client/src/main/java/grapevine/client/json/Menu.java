package grapevine.client.json;

import java.util.List;

/** A restaurant's menu. {@code demo} means that its dishes are invented. */
public record Menu(List<Category> categories, boolean demo, boolean taxAdded) {
  public record Category(String name, List<Dish> items, Dish.Availability availability) {}

  /** All dishes, in the order of the menu. */
  public List<Dish> dishes() {
    return categories.stream().flatMap(category -> category.items.stream()).toList();
  }
}
