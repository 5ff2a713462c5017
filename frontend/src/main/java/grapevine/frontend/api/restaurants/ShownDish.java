package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.MenuRates;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.TaxedItem;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * A dish as the API shows it to staff.
 *
 * @param needsTaxRate whether the dish is off sale until somebody chooses its rate
 * @param choicesNeedingTaxRate the ids of its choices that are off sale for the same reason
 */
@NullMarked
record ShownDish(
    @JsonUnwrapped StaffDishView dish,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean needsTaxRate,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> choicesNeedingTaxRate) {
  static CompletableFuture<ShownDish> read(
      ApiCallContext call, RestaurantConfiguration kitchen, StaffDishView dish) {
    return VatApi.rates(call, kitchen.restaurantId()).thenApply(rates -> of(dish, kitchen, rates));
  }

  static ShownDish of(StaffDishView dish, RestaurantConfiguration kitchen, MenuRates rates) {
    return of(dish, kitchen, rates.offSaleIn(kitchen));
  }

  static List<ShownDish> all(RestaurantConfiguration kitchen, MenuRates rates) {
    Set<TaxedItem> offSale = rates.offSaleIn(kitchen);
    return kitchen.dishes().stream().map(dish -> of(dish, kitchen, offSale)).toList();
  }

  private static ShownDish of(
      StaffDishView dish, RestaurantConfiguration kitchen, Set<TaxedItem> offSale) {
    List<String> choices =
        kitchen.optionsOf(dish).stream()
            .flatMap(option -> option.choices().stream())
            .map(MenuChoice::id)
            .filter(id -> offSale.contains(new TaxedItem(dish.id(), id)))
            .toList();
    return new ShownDish(dish, offSale.contains(TaxedItem.dish(dish.id())), choices);
  }
}
