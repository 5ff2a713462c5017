package grapevine.ordering.catalogue;

import grapevine.ordering.Answer;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.BasketLimits;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.Pricing;
import grapevine.ordering.orders.SlotCapacity;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.orders.Slot;
import grapevine.ordering.orders.OrderTimeCheck;
import grapevine.ordering.places.Place;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodeLocator;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantSearchEntry;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.RestaurantSearch;
import grapevine.ordering.reviews.Rating;
import grapevine.ordering.text.PostcodeParser;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Answers that need the whole catalogue. They depend only on the catalogue and the arguments: the
 * time, the limits and the owners' changes are passed in. Safe for any number of threads.
 */
public record CatalogueQueries(Catalogue catalogue) {
  private static final class BuiltIn {
    private static final CatalogueQueries CATALOGUE = new CatalogueQueries(Catalogue.load());
  }

  private static final class WithoutDemo {
    private static final CatalogueQueries CATALOGUE = new CatalogueQueries(Catalogue.withoutDemo());
  }

  /**
   * @param isDemo if false, there are only postcodes, and no invented restaurants, menus or
   *     vouchers
   */
  public static CatalogueQueries of(boolean isDemo) {
    return isDemo ? builtIn() : WithoutDemo.CATALOGUE;
  }

  /** The catalogue that comes with Grapevine. It is loaded on first use. */
  public static CatalogueQueries builtIn() {
    return BuiltIn.CATALOGUE;
  }

  /** Finds the positions of postcodes. */
  public PostcodeLocator places() {
    return new PostcodeLocator(catalogue);
  }

  /** The restaurants of the catalogue that deliver to the place, in order of id. */
  public List<Restaurant> near(Place place) {
    return catalogue.near(place);
  }

  /**
   * Lists the candidates that deliver to the place. A cursor of another search gets
   * PARAMETER_INVALID.
   *
   * @param place empty if only the district is known
   * @param candidates the restaurants as their owners run them now
   */
  public <E extends Exception> Answer answer(
      RestaurantQuery.FindRestaurants query,
      Optional<Place> place,
      Collection<RestaurantSearchEntry> candidates,
      Rating.Reader<E> ratings,
      ListMetadata shown)
      throws E {
    return new RestaurantSearch(catalogue).find(query, place, candidates, ratings, shown);
  }

  /**
   * What a list shows besides the restaurants.
   *
   * @param isDegraded whether live data was wanted, but is missing or stale
   */
  public record ListMetadata(boolean isDegraded, List<String> attributions) {
    public static final ListMetadata BUILT_IN = new ListMetadata(false, List.of());

    public ListMetadata {
      attributions = List.copyOf(attributions);
    }
  }

  public static Answer postcodeUnknown(Postcode postcode) {
    String advice =
        PostcodeParser.withLetterO(postcode.text())
            .map(meant -> "try " + meant + ", with the letter O")
            .orElse("check its spelling");
    return new Answer.NotFound(
        "POSTCODE_UNKNOWN", "there is no postcode " + postcode + "; " + advice);
  }

  public static Answer positionUnknown(Postcode postcode) {
    return new Answer.NotFound(
        "POSTCODE_UNKNOWN",
        "the position of %s is not known here; searches and orders take it by its district, %s"
            .formatted(postcode, postcode.outcode()));
  }

  /** The position is not known yet, but a provider is being asked. */
  public static Answer postcodeAwaited(Postcode postcode) {
    return new Answer.NotFound(
        "PROVIDER_UNAVAILABLE",
        postcode + " is being looked up, and not told yet; nothing has happened: try again");
  }

  /**
   * @param place the place of the request's postcode; empty if it is not known or not given
   */
  public Quote quote(
      Restaurant restaurant,
      QuoteRequest request,
      Optional<Place> place,
      BasketLimits limits,
      long atMillis) {
    return new Pricing(catalogue).quote(restaurant, request, place, limits, atMillis);
  }

  /**
   * The quarters of an hour for which the restaurant takes orders; see {@link
   * OrderQuery.ListSlots}.
   */
  public static List<Slot> slots(
      Restaurant restaurant, OrderQuery.ListSlots query, Optional<Place> place, SlotCapacity quarters) {
    boolean isServed =
        query.postcode() == null
            ? restaurant.offers(FulfilmentType.COLLECTION)
            : restaurant.offers(FulfilmentType.DELIVERY) && restaurant.reaches(query.postcode(), place);
    if (!isServed) {
      return List.of();
    }
    Integer metres = query.postcode() == null ? Integer.valueOf(0) : restaurant.metresTo(place);
    return new OrderTimeCheck(restaurant, restaurant.timing(metres, null), quarters, query.atMillis())
        .free(query.fromMillis(), query.untilMillis(), query.limit());
  }

  public static Answer restaurantUnknown() {
    return new Answer.NotFound(
        "RESTAURANT_UNKNOWN", "no such restaurant; search for one by postcode");
  }
}
