package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OpeningHours;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A restaurant's settings as its staff see them: the built-in data with the owner's edits.
 *
 * @param dishes the built-in ones in the catalogue's order, then those added, the oldest first
 * @param added how many dishes the owner has added
 * @param pausedUntilMillis the end of the pause, which can be in the past; null if there is none
 * @param listed false while the restaurant is off the lists; else null, and not written
 * @param optionGroups the option groups that dishes share
 * @param headings the headings that have hours or services of their own
 * @param withdrawn as in the newest {@link RestaurantEdit.SetMenu}; null if that has none
 */
public record RestaurantConfiguration(
    String restaurantId,
    List<StaffDishView> dishes,
    int added,
    OpeningHours hours,
    Long pausedUntilMillis,
    DeliveryTerms terms,
    @JsonInclude(JsonInclude.Include.NON_NULL) RestaurantProfile profile,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean listed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Menu.Option> optionGroups,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HeadingRules> headings,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
        WithdrawnDishes withdrawn) {
  public RestaurantConfiguration {
    dishes = List.copyOf(dishes);
    listed = Boolean.FALSE.equals(listed) ? false : null;
    optionGroups = optionGroups == null ? List.of() : List.copyOf(optionGroups);
    headings = headings == null ? List.of() : List.copyOf(headings);
  }

  /** A restaurant without shared option groups and rules for headings. */
  public RestaurantConfiguration(
      String restaurantId,
      List<StaffDishView> dishes,
      int added,
      OpeningHours hours,
      Long pausedUntilMillis,
      DeliveryTerms terms,
      RestaurantProfile profile,
      Boolean listed) {
    this(
        restaurantId,
        dishes,
        added,
        hours,
        pausedUntilMillis,
        terms,
        profile,
        listed,
        List.of(),
        List.of(),
        null);
  }

  /** The restaurant at this time: dishes and choices that had run out can be back. */
  public RestaurantConfiguration at(long atMillis) {
    return new RestaurantConfiguration(
        restaurantId,
        dishes.stream().map(dish -> dish.at(atMillis)).toList(),
        added,
        hours,
        pausedUntilMillis,
        terms,
        profile,
        listed,
        optionGroups.stream().map(group -> group.at(atMillis)).toList(),
        headings,
        withdrawn);
  }

  /**
   * The dishes and option groups that an edit leaves, in no particular order. It is the same object
   * if the edit is of something else.
   */
  public RestaurantConfiguration after(RestaurantEdit edit) {
    Map<String, StaffDishView> all = new LinkedHashMap<>();
    dishes.forEach(dish -> all.put(dish.id(), dish));
    Map<String, Menu.Option> groups = new LinkedHashMap<>();
    optionGroups.forEach(group -> groups.put(group.id(), group));
    if (edit instanceof RestaurantEdit.AddDish add) {
      all.putIfAbsent(add.itemId(), StaffDishView.of(add.itemId(), add.dish()));
    } else if (edit instanceof RestaurantEdit.EditDish change) {
      all.computeIfPresent(change.itemId(), (id, old) -> old.editedTo(change.dish()));
    } else if (edit instanceof RestaurantEdit.SetOptionGroup set) {
      groups.compute(set.groupId(), (id, old) -> set.group());
    } else if (edit instanceof RestaurantEdit.SetMenu menu) {
      all.clear();
      menu.dishes().forEach(it -> all.put(it.itemId(), StaffDishView.of(it.itemId(), it.dish())));
      menu.optionGroups().forEach(group -> groups.put(group.id(), group));
    } else {
      return this;
    }
    return with(List.copyOf(all.values()), List.copyOf(groups.values()));
  }

  /** The menu without these dishes and choices. */
  RestaurantConfiguration withoutItems(Set<TaxedItem> gone) {
    if (gone.isEmpty()) {
      return this;
    }
    List<StaffDishView> left = new ArrayList<>();
    for (StaffDishView dish : dishes) {
      if (!gone.contains(TaxedItem.dish(dish.id()))) {
        List<Menu.Option> options = new ArrayList<>();
        for (Menu.Option option : optionsOf(dish)) {
          options.add(
              option.withChoices(
                  option.choices().stream()
                      .filter(choice -> !gone.contains(new TaxedItem(dish.id(), choice.id())))
                      .toList()));
        }
        left.add(options.equals(optionsOf(dish)) ? dish : dish.withOptions(options, List.of()));
      }
    }
    return with(left, optionGroups);
  }

  /** The menu with the dishes and choices that have been taken off it. */
  public RestaurantConfiguration withAllOnMenu() {
    UnaryOperator<Menu.Option> restored = option -> option.map(MenuChoice::backOnMenu);
    return with(
        dishes.stream()
            .map(
                dish ->
                    dish.editedTo(dish.details().backOnMenu())
                        .withOptions(
                            dish.options().stream().map(restored).toList(), dish.optionGroupIds()))
            .toList(),
        optionGroups.stream().map(restored).toList());
  }

  public RestaurantConfiguration with(List<StaffDishView> newDishes, List<Menu.Option> groups) {
    return new RestaurantConfiguration(
        restaurantId,
        newDishes,
        added,
        hours,
        pausedUntilMillis,
        terms,
        profile,
        listed,
        groups,
        headings,
        withdrawn);
  }

  public Optional<Menu.Option> optionGroup(String id) {
    return groupIn(optionGroups, id);
  }

  public List<Menu.Option> optionsOf(StaffDishView dish) {
    return optionsOf(dish.options(), dish.optionGroupIds(), optionGroups);
  }

  /** A dish's own options, and then those of its shared option groups that exist. */
  public static List<Menu.Option> optionsOf(
      List<Menu.Option> own, List<String> groupIds, List<Menu.Option> groups) {
    return Stream.concat(
            own.stream(), groupIds.stream().flatMap(id -> groupIn(groups, id).stream()))
        .toList();
  }

  private static Optional<Menu.Option> groupIn(List<Menu.Option> groups, String id) {
    return groups.stream().filter(group -> group.id().equals(id)).findFirst();
  }

  public Optional<StaffDishView> dish(String id) {
    return dishes.stream().filter(dish -> dish.id().equals(id)).findFirst();
  }

  /**
   * The dishes on the menu, by category. The categories are in the order in which dishes first name
   * them.
   */
  public List<Menu.Category> categories() {
    Map<String, Menu.Option> groups = new HashMap<>();
    optionGroups.forEach(group -> groups.put(group.id(), group.onMenu()));
    Map<String, Availability> limits = new HashMap<>();
    headings.forEach(rules -> limits.put(MenuSorting.key(rules.name()), rules.availability()));
    Map<String, Menu.Item> wholes = new HashMap<>();
    for (StaffDishView dish : dishes) {
      if (dish.onMenu() && HalfAndHalf.pricing(dish.options()) == null) {
        wholes.put(dish.id(), dish.item(groups));
      }
    }
    Function<StaffDishView, Menu.Item> item =
        dish ->
            wholes.containsKey(dish.id())
                ? wholes.get(dish.id())
                : HalfAndHalf.resolved(dish, wholes).item(groups);
    List<Menu.Category> categories = new ArrayList<>();
    for (List<StaffDishView> all :
        MenuSorting.byHeading(dishes, StaffDishView::category).values()) {
      List<StaffDishView> shown = all.stream().filter(StaffDishView::onMenu).toList();
      if (!shown.isEmpty()) {
        categories.add(
            new Menu.Category(
                shown.get(0).category(),
                shown.stream().map(item).toList(),
                limits.get(MenuSorting.key(shown.get(0).category()))));
      }
    }
    return categories;
  }
}
