package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Carries a new name of a dish or a variant into meal deals, because tickets show the names of a
 * deal's choices. A choice that the owner has named in another way keeps its name.
 */
public record DishRenaming(StaffDishView before, StaffDishView after) {
  /** The edits by the id of the deal or the shared option group that each one changes. */
  public Map<String, RestaurantEdit> edits(RestaurantConfiguration kitchen, long atMillis) {
    String restaurantId = kitchen.restaurantId();
    Map<String, RestaurantEdit> edits = new TreeMap<>();
    for (StaffDishView deal : kitchen.dishes()) {
      List<Menu.Option> options = deal.options().stream().map(it -> it.map(this::renamed)).toList();
      if (!options.equals(deal.options())) {
        DishDetails details = deal.withOptions(options, deal.optionGroupIds()).detailsWithOptions();
        edits.put(
            deal.id(), new RestaurantEdit.EditDish(restaurantId, deal.id(), details, atMillis));
      }
    }
    for (Menu.Option group : kitchen.optionGroups()) {
      Menu.Option renamed = group.map(this::renamed);
      if (!renamed.equals(group)) {
        edits.put(
            group.id(),
            new RestaurantEdit.SetOptionGroup(restaurantId, group.id(), renamed, atMillis));
      }
    }
    return edits;
  }

  private MenuChoice renamed(MenuChoice choice) {
    Menu.DishReference named = choice.dish();
    if (named == null
        || !named.itemId().equals(before.id())
        || !name(before, named).equals(Optional.of(choice.name()))) {
      return choice;
    }
    return name(after, named)
        .filter(name -> name.length() <= Bounds.NAME_CHARS)
        .map(choice::withName)
        .orElse(choice);
  }

  /** As the menu editor names a choice. Empty if the dish has no such variant. */
  private static Optional<String> name(StaffDishView dish, Menu.DishReference named) {
    return named.variantId() == null
        ? Optional.of(dish.name())
        : Variants.of(dish.options()).stream()
            .filter(variant -> variant.id().equals(named.variantId()))
            .findFirst()
            .map(variant -> dish.name() + " (" + variant.name() + ")");
  }
}
