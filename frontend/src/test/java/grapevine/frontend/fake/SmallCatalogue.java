package grapevine.frontend.fake;

import grapevine.common.region.Region;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.Restaurant;
import java.util.List;

/** One postcode and one restaurant, which is always open and has one dish. */
final class SmallCatalogue {
  static final String RESTAURANT = "vine";
  static final String ITEM = "chana";

  private static final long PRICE_PENCE = 850;
  private static final long FEE_PENCE = 250;
  private static final int RADIUS_METRES = 4_000;

  static final BuiltInCatalogueSearch WITHOUT_CHOICES = with(List.of());
  static final BuiltInCatalogueSearch WITH_CHOICES =
      with(
          List.of(
              new Menu.Option(
                  "heat", "Heat", 0, 1, List.of(new MenuChoice("extra-hot", "Extra hot", 0)))));

  private SmallCatalogue() {}

  /** The dish at another price. */
  static DishDetails dishFor(long pence) {
    return new DishDetails(
        "Mains", "Chana masala", pence, List.of(), List.of(), true, null, null, null);
  }

  private static BuiltInCatalogueSearch with(List<Menu.Option> options) {
    Menu.Item dish =
        new Menu.Item(
            ITEM,
            "Chana masala",
            PRICE_PENCE,
            List.of(),
            List.of(),
            true,
            null,
            options,
            null,
            true,
            null);
    Restaurant restaurant =
        new Restaurant(
            RESTAURANT,
            "The Vine",
            "indian",
            new GeoPoint(54.768, -1.573),
            new DeliveryTerms(
                0, List.of(new DeliveryTerms.Band(0, FEE_PENCE)), RADIUS_METRES, List.of()),
            OpeningHours.always(),
            35,
            new Menu(RESTAURANT, true, List.of(new Menu.Category("Mains", List.of(dish)))),
            0,
            null,
            null,
            true,
            Region.byDefault(),
            null);
    return new BuiltInCatalogueSearch(
        BuiltInCatalogue.of(new Postcode("DH1 3LE"), List.of(restaurant)));
  }
}
