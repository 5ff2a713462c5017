package grapevine.database;

import grapevine.database.OperationKinds.Generator;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.Operation;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.Drivers;
import grapevine.ordering.restaurants.KitchenEdit;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.SetFavourite;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.restaurants.Vat;
import grapevine.ordering.shops.SetDishPhoto;
import grapevine.ordering.shops.SetLook;
import grapevine.ordering.shops.SetShopAddress;
import java.util.List;
import java.util.Map;

/** How to make an operation of each kind that restaurants are run by, and favourites. */
final class KitchenKinds {
  private static final List<String> OFTEN = List.of("17:00", "00:30");
  private static final List<OpeningHours> HOURS =
      List.of(
          OpeningHours.always(),
          OpeningHours.ofTemplate(Map.of("mon-sun", List.of(OFTEN))),
          OpeningHours.ofTemplate(Map.of()));

  private KitchenKinds() {}

  static void addTo(Map<Class<? extends Operation>, Generator> all) {
    all.put(
        KitchenEdit.AddDish.class,
        (some, call) ->
            new KitchenEdit.AddDish(
                restaurant(some), Universe.dishId(call), dish(some), some.millis()));
    all.put(
        KitchenEdit.EditDish.class,
        (some, call) ->
            new KitchenEdit.EditDish(
                restaurant(some), some.pick(Universe.DISHES), dish(some), some.millis()));
    all.put(
        KitchenEdit.SwitchDish.class,
        (some, call) ->
            new KitchenEdit.SwitchDish(
                restaurant(some),
                some.pick(Universe.DISHES),
                some.chance(0.5),
                some.millis(),
                null));
    all.put(
        KitchenEdit.SetHours.class,
        (some, call) ->
            new KitchenEdit.SetHours(restaurant(some), some.pick(HOURS), some.millis()));
    all.put(
        KitchenEdit.SetPause.class,
        (some, call) ->
            new KitchenEdit.SetPause(
                restaurant(some),
                some.chance(0.3) ? null : Long.valueOf(some.millis() + 1 + some.below(2)),
                some.millis()));
    all.put(
        KitchenEdit.SetTerms.class,
        (some, call) ->
            new KitchenEdit.SetTerms(
                restaurant(some),
                500L * some.below(3),
                List.of(new DeliveryTerms.Band(0, 100L * some.below(3))),
                some.millis()));
    all.put(
        KitchenEdit.SetDrivers.class,
        (some, call) ->
            new KitchenEdit.SetDrivers(
                restaurant(some), some.pick(List.of(Drivers.values())), some.millis()));
    all.put(
        KitchenEdit.SetPaymentMethods.class,
        (some, call) ->
            new KitchenEdit.SetPaymentMethods(
                restaurant(some),
                List.of(PaymentMethod.CASH, some.pick(List.of(PaymentMethod.values()))),
                some.millis()));
    all.put(
        KitchenEdit.SetStripeAccount.class,
        (some, call) ->
            new KitchenEdit.SetStripeAccount(
                restaurant(some),
                some.chance(0.2) ? null : "acct_" + some.below(3),
                some.millis()));
    addProfiles(all);
    addShops(all);
    all.put(
        SetVat.class,
        (some, call) ->
            new SetVat(
                restaurant(some),
                new Vat(
                    "GB123456789",
                    some.text(),
                    null,
                    null,
                    Map.of(some.pick(Universe.DISHES), some.pick(Vat.PERCENTS))),
                some.millis()));
    all.put(
        SetFavourite.class,
        (some, call) ->
            new SetFavourite(
                some.pick(Universe.CUSTOMERS),
                restaurant(some),
                some.chance(0.6),
                some.millis(),
                some.chance(0.3) ? true : null));
  }

  private static void addProfiles(Map<Class<? extends Operation>, Generator> all) {
    all.put(
        KitchenEdit.SetProfile.class,
        (some, call) -> new KitchenEdit.SetProfile(restaurant(some), profile(some), some.millis()));
    all.put(
        KitchenEdit.SetListed.class,
        (some, call) ->
            new KitchenEdit.SetListed(restaurant(some), some.chance(0.5), some.millis()));
    all.put(
        KitchenEdit.SetMenu.class,
        (some, call) ->
            new KitchenEdit.SetMenu(
                restaurant(some),
                List.of(new KitchenEdit.MenuDish(some.pick(Universe.DISHES), dish(some))),
                some.millis()));
  }

  /** Near the postcode of {@link ProviderKinds}, so that a search can find it. */
  private static RestaurantProfile profile(Universe some) {
    boolean isPlaced = some.chance(0.7);
    return new RestaurantProfile(
        some.text(),
        List.of(),
        null,
        null,
        null,
        ProviderKinds.POSTCODE,
        isPlaced ? 60.0 + some.below(2) : null,
        isPlaced ? -1.0 : null,
        true,
        some.chance(0.5),
        50_000,
        isPlaced && some.chance(0.5) ? List.of() : List.of("ZE1"),
        20,
        List.of());
  }

  private static String restaurant(Universe some) {
    return some.pick(Universe.RESTAURANTS);
  }

  private static DishDetails dish(Universe some) {
    return new DishDetails(
        "Sides",
        some.text(),
        300L + some.below(2),
        List.of(),
        List.of("milk"),
        some.chance(0.7),
        null,
        null,
        null);
  }

  private static void addShops(Map<Class<? extends Operation>, Generator> all) {
    all.put(
        SetLook.class,
        (some, call) ->
            new SetLook(
                restaurant(some),
                "#00000" + some.below(3),
                photo(some),
                photo(some),
                some.millis()));
    all.put(
        SetDishPhoto.class,
        (some, call) ->
            new SetDishPhoto(
                restaurant(some), some.pick(Universe.DISHES), photo(some), some.millis()));
    all.put(
        SetShopAddress.class,
        (some, call) ->
            new SetShopAddress(
                restaurant(some), List.of("shop-" + some.below(2)), some.chance(0.3)));
  }

  private static String photo(Universe some) {
    return some.chance(0.2) ? null : Integer.toString(some.below(3)).repeat(64);
  }
}
