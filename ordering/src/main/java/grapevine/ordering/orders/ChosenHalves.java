package grapevine.ordering.orders;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.restaurants.HalfAndHalf;
import grapevine.ordering.restaurants.HalfPricing;
import grapevine.ordering.restaurants.MealDeals;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The dishes that one {@link HalfAndHalf half-and-half dish} is made of.
 *
 * @param dishes each of them once
 * @param extraPence what they add to the price that the menu has for the dish in this size
 */
@NullMarked
record ChosenHalves(List<Menu.Entry> dishes, long extraPence) {
  private static final ChosenHalves NONE = new ChosenHalves(List.of(), 0);

  /**
   * Reports to the check if a half has run out in this size.
   *
   * @param size the name of the dish's variant; null if it has none, or none is chosen
   */
  static ChosenHalves of(
      Menu menu,
      Menu.Item dish,
      @Nullable String size,
      ChoiceCheck check,
      FulfilmentType service,
      long atMillis) {
    HalfPricing pricing = HalfAndHalf.pricing(dish.options());
    MealDeals.Part own =
        pricing == null ? null : HalfAndHalf.inSize(menu, dish.id(), size).orElse(null);
    if (pricing == null || own == null) {
      return NONE;
    }
    List<MealDeals.Part> halves = new ArrayList<>();
    for (Selection selection : check.selections()) {
      MenuChoice choice = selection.choice();
      if (choice.halfOf() != null) {
        MealDeals.Part half = HalfAndHalf.inSize(menu, choice.halfOf(), size).orElseThrow();
        halves.add(half);
        if (choice.soldOut() == null && half.soldOutAt(atMillis) != null) {
          check.reportSoldOut(selection);
        }
      }
    }
    if (halves.isEmpty()) {
      return NONE;
    }
    long[] wholePence = halves.stream().mapToLong(half -> half.pence(service)).toArray();
    long pence = pricing.pence(wholePence, check.region().priceStep());
    return new ChosenHalves(
        halves.stream().map(MealDeals.Part::entry).distinct().toList(),
        Math.max(0, pence - own.pence(service)));
  }
}
