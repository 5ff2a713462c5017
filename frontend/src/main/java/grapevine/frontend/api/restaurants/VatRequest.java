package grapevine.frontend.api.restaurants;

import grapevine.ordering.Bounds;
import grapevine.ordering.TaxRate;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.Vat;
import grapevine.ordering.text.VatNumberParser;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The body of a request that edits VAT settings. Fields that the request omits keep their value,
 * and an empty string clears a field.
 *
 * @param rates applied in order, so that a later rate can override an earlier one
 */
record VatRequest(String number, String name, String address, List<Rate> rates) {
  VatRequest {
    rates = Bounds.list("rates", rates, Bounds.MENU_DISHES + Bounds.DISHES_ADDED + 1);
  }

  enum Target {
    ALL_DISHES,
    HEADING,
    DISH,
    DELIVERY
  }

  /**
   * @param which the heading, or the dish's id
   * @param percent null takes the statement back
   */
  record Rate(Target of, String which, Integer percent) {
    Rate {
      Bounds.present("of", of);
      Bounds.optional("which", which, Bounds.NAME_CHARS);
    }
  }

  Vat onto(Vat now, RestaurantConfiguration kitchen) {
    Set<String> ids = new HashSet<>();
    kitchen.dishes().forEach(dish -> ids.add(dish.id()));
    Map<String, TaxRate> percents = new TreeMap<>(now.percents());
    percents.keySet().retainAll(ids);
    Map<String, List<StaffDishView>> headings =
        MenuSorting.byHeading(kitchen.dishes(), StaffDishView::category);
    TaxRate delivery = now.deliveryPercent();
    for (int i = 0; i < rates.size(); i++) {
      Rate rate = rates.get(i);
      String pointer = "/rates/" + i;
      check(rate, pointer);
      TaxRate stated = rate.percent == null ? null : TaxRate.ofPercent(rate.percent);
      if (rate.of == Target.DELIVERY) {
        delivery = stated;
      } else {
        for (String id : dishes(rate, headings, ids, pointer + "/which")) {
          percents.compute(id, (any, before) -> stated);
        }
      }
    }
    Vat vat =
        new Vat(
            number == null ? now.number() : typedNumber(),
            RestaurantEditErrors.text(
                "/name", name, Optional.ofNullable(now.name()), Bounds.NAME_CHARS),
            RestaurantEditErrors.text(
                "/address", address, Optional.ofNullable(now.address()), Bounds.NOTE_CHARS),
            delivery,
            percents);
    RestaurantEditErrors.unless(
        vat.number() == null || vat.address() != null || kitchen.profile().address() != null,
        "/address",
        "A VAT receipt needs your address, and your profile has none. Enter the address here.");
    return vat;
  }

  private static void check(Rate rate, String pointer) {
    RestaurantEditErrors.unless(
        rate != null && (rate.percent == null || Vat.PERCENTS.contains(rate.percent)),
        pointer + "/percent",
        "The VAT rate must be 20, 5 or 0.");
    RestaurantEditErrors.unless(
        (rate.which != null) == (rate.of == Target.HEADING || rate.of == Target.DISH),
        pointer + "/which",
        "'which' is required if the rate is for a heading or a dish, and not allowed otherwise.");
  }

  private static Collection<String> dishes(
      Rate rate, Map<String, List<StaffDishView>> headings, Set<String> all, String pointer) {
    if (rate.of == Target.ALL_DISHES) {
      return all;
    }
    if (rate.of == Target.DISH) {
      RestaurantEditErrors.unless(
          all.contains(rate.which), pointer, "The menu has no dish with this id.");
      return List.of(rate.which);
    }
    List<StaffDishView> found = headings.get(MenuSorting.key(rate.which));
    RestaurantEditErrors.unless(
        found != null, pointer, "The menu has no heading \"" + rate.which + "\".");
    return found.stream().map(StaffDishView::id).toList();
  }

  private String typedNumber() {
    Optional<String> parsed = VatNumberParser.parse(number);
    RestaurantEditErrors.unless(
        number.isBlank() || parsed.isPresent(),
        "/number",
        "A UK VAT number has 9 digits, or 12 for a branch. Write it like GB 123 4567 89.");
    return parsed.orElse(null);
  }
}
