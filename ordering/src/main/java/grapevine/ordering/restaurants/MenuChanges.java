package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The dishes and option groups that a {@link RestaurantEdit.SetMenu} adds or changes, as it has
 * seen them. It only repeats the others, so they keep their concurrent edits.
 */
@NullMarked
public record MenuChanges(List<ChangedDish> dishes, List<ChangedGroup> groups) {
  /**
   * @param before null if the dish is new, or is replaced completely
   */
  public record ChangedDish(
      String itemId, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DishDetails before) {
    public ChangedDish {
      Bounds.required("itemId", itemId, Bounds.ID_CHARS);
    }
  }

  /**
   * @param before null if the group is new, or is replaced completely
   */
  public record ChangedGroup(
      String groupId, @JsonInclude(JsonInclude.Include.NON_NULL) Menu.@Nullable Option before) {
    public ChangedGroup {
      Bounds.required("groupId", groupId, Bounds.ID_CHARS);
    }
  }

  public MenuChanges {
    dishes = Bounds.list("dishes", dishes, Bounds.STORED_DISHES);
    groups = Bounds.list("groups", groups, Bounds.OPTION_GROUPS);
  }

  public static MenuChanges between(RestaurantConfiguration seen, RestaurantEdit.SetMenu menu) {
    Map<String, DishDetails> seenDishes = new HashMap<>();
    seen.dishes().forEach(dish -> seenDishes.put(dish.id(), dish.detailsWithOptions()));
    List<ChangedDish> dishes = new ArrayList<>();
    for (RestaurantEdit.MenuDish dish : menu.dishes()) {
      DishDetails before = seenDishes.get(dish.itemId());
      if (!dish.details().equals(before)) {
        dishes.add(new ChangedDish(dish.itemId(), before));
      }
    }
    List<ChangedGroup> groups = new ArrayList<>();
    for (Menu.Option group : menu.optionGroups()) {
      Menu.Option before = seen.optionGroup(group.id()).map(Menu.Option::asStored).orElse(null);
      if (!group.equals(before)) {
        groups.add(new ChangedGroup(group.id(), before));
      }
    }
    return new MenuChanges(dishes, groups);
  }

  /** A much smaller form, in which each changed dish and group is replaced completely. */
  public MenuChanges onlyIds() {
    return new MenuChanges(
        dishes.stream().map(dish -> new ChangedDish(dish.itemId, null)).toList(),
        groups.stream().map(group -> new ChangedGroup(group.groupId, null)).toList());
  }
}
