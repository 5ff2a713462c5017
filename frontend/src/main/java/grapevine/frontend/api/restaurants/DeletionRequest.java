package grapevine.frontend.api.restaurants;

import grapevine.common.Json;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantEdit.MenuDish;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.WithdrawnDishes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The body of a request that deletes withdrawn dishes. It deletes all of them or none. */
@NullMarked
record DeletionRequest(List<String> itemIds) {
  DeletionRequest {
    itemIds = Bounds.texts("itemIds", itemIds, Bounds.STORED_DISHES, Bounds.ID_CHARS);
  }

  /** Empty if the menu has none of the dishes, as after a retry. */
  Optional<RestaurantEdit.SetMenu> onto(RestaurantConfiguration kitchen, long atMillis) {
    Set<String> wanted = new HashSet<>(itemIds);
    List<MenuDish> all = kitchen.dishes().stream().map(StaffDishView::asMenuDish).toList();
    List<Menu.Option> groups = kitchen.optionGroups().stream().map(Menu.Option::asStored).toList();
    DishDeletion deletion = new DishDeletion(all, groups);
    deletion.delete(itemIds);
    for (MenuDish dish : all.stream().filter(it -> wanted.contains(it.itemId())).toList()) {
      RestaurantEditErrors.unless(
          !dish.dish().onMenu(),
          "/itemIds",
          "{{dish}} is on the menu. Take it off before you delete it.",
          Map.of("dish", dish.dish().name()));
      List<String> offering = deletion.offering(dish.itemId());
      RestaurantEditErrors.unless(
          offering.isEmpty(),
          "/itemIds",
          "{{dish}} is a choice of {{other}}. Remove it there before you delete it.",
          Map.of("dish", dish.dish().name(), "other", offering.isEmpty() ? "" : offering.get(0)));
    }
    List<MenuDish> left = deletion.remaining();
    if (left.size() == all.size()) {
      return Optional.empty();
    }
    if (left.size() > Bounds.STORED_DISHES
        || Json.bytes(List.of(left, groups)).length > MenuSize.EDIT_BYTES_MAX
        || kitchen.headings().size() > Bounds.LIMITED_HEADINGS) {
      throw ProblemCode.MENU_FULL.refused(
          "The rest of the menu would be too large to save. Delete more dishes at once.");
    }
    return Optional.of(
        new RestaurantEdit.SetMenu(
            kitchen.restaurantId(),
            left,
            atMillis,
            groups,
            kitchen.headings(),
            WithdrawnDishes.after(kitchen, left)));
  }
}
