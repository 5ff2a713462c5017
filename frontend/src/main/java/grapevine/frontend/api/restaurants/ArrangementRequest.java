package grapevine.frontend.api.restaurants;

import grapevine.common.Json;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.restaurants.Availability;
import grapevine.ordering.restaurants.HeadingRules;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantEdit.MenuDish;
import grapevine.ordering.restaurants.StaffDishView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The body of a request that sorts and renames a menu's headings, and sorts their dishes. It finds
 * a heading by its dishes, not by its old name, so a repeated request changes nothing more.
 */
record ArrangementRequest(List<Heading> headings) {

  /** A heading's wanted name, and its first dishes in their wanted order. */
  record Heading(String name, List<String> itemIds) {}

  RestaurantEdit.SetMenu onto(RestaurantConfiguration kitchen, long atMillis) {
    RestaurantEditErrors.unless(headings != null, "/headings", "This list is required.");
    Map<String, List<StaffDishView>> unnamed =
        MenuSorting.byHeading(kitchen.dishes(), StaffDishView::category);
    List<List<StaffDishView>> named = new ArrayList<>();
    for (int i = 0; i < headings.size(); i++) {
      named.add(take(i, kitchen, unnamed));
    }
    Map<String, Availability> before = new HashMap<>();
    kitchen.headings().forEach(it -> before.put(MenuSorting.key(it.name()), it.availability()));
    // Headings without rules are listed too, because an older edit would apply to them otherwise.
    Map<String, HeadingRules> rules = new LinkedHashMap<>();
    List<MenuDish> dishes = new ArrayList<>();
    named.addAll(unnamed.values());
    for (int i = 0; i < named.size(); i++) {
      String old = named.get(i).get(0).category();
      String pointer = "/headings/" + i + "/name";
      boolean isNamed = i < headings.size();
      String name =
          isNamed ? DishRequest.text(pointer, headings.get(i).name, Optional.empty()) : old;
      String key = MenuSorting.key(name);
      RestaurantEditErrors.unless(
          !rules.containsKey(key) && !(isNamed && unnamed.containsKey(key)),
          pointer,
          "Two categories cannot have the same name.");
      rules.put(
          key,
          new HeadingRules(name, before.getOrDefault(MenuSorting.key(old), Availability.ALWAYS)));
      for (StaffDishView dish : named.get(i)) {
        dishes.add(new MenuDish(dish.id(), dish.detailsWithOptions().under(name)));
      }
    }
    for (HeadingRules old : kitchen.headings()) {
      rules.putIfAbsent(
          MenuSorting.key(old.name()), new HeadingRules(old.name(), Availability.ALWAYS));
    }
    if (dishes.size() > Bounds.STORED_DISHES || rules.size() > Bounds.LIMITED_HEADINGS) {
      throw tooLarge();
    }
    RestaurantEdit.SetMenu edit =
        new RestaurantEdit.SetMenu(
            kitchen.restaurantId(),
            dishes,
            atMillis,
            kitchen.optionGroups().stream().map(Menu.Option::asStored).toList(),
            List.copyOf(rules.values()),
            kitchen.withdrawn());
    if (Json.bytes(edit).length > MenuSize.EDIT_BYTES_MAX) {
      throw tooLarge();
    }
    return edit;
  }

  /** Removes a heading from {@code unnamed}, and returns all its dishes in their new order. */
  private List<StaffDishView> take(
      int index, RestaurantConfiguration kitchen, Map<String, List<StaffDishView>> unnamed) {
    List<String> ids = headings.get(index) == null ? null : headings.get(index).itemIds;
    Map<String, StaffDishView> others = new LinkedHashMap<>();
    if (ids != null && !ids.isEmpty()) {
      kitchen
          .dish(ids.get(0))
          .map(first -> unnamed.remove(MenuSorting.key(first.category())))
          .ifPresent(all -> all.forEach(dish -> others.put(dish.id(), dish)));
    }
    RestaurantEditErrors.unless(
        !others.isEmpty() && others.keySet().containsAll(ids),
        "/headings/" + index + "/itemIds",
        "List each category once, with dishes that it has now. If the menu has changed, reload it.");
    List<StaffDishView> dishes = new ArrayList<>();
    ids.stream().distinct().forEach(id -> dishes.add(others.remove(id)));
    dishes.addAll(others.values());
    return dishes;
  }

  private static RuntimeException tooLarge() {
    return ProblemCode.MENU_FULL.refused(
        "This menu has too many categories or is too large to be rearranged in one step.");
  }
}
