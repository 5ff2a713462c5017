package grapevine.ordering.restaurants;

import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.places.Attribution;
import grapevine.ordering.places.DemoTown;
import grapevine.ordering.places.OpenDataFetchUpdate.RestaurantFound;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch.ListMetadata;
import grapevine.ordering.reviews.Rating;
import grapevine.ordering.text.IndexedWords.Search;
import grapevine.ordering.text.SearchWords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Lists the restaurants that deliver to a postcode, page by page, with open restaurants first. A
 * cursor contains a fingerprint of the search, the time of the first page and the id of the last
 * restaurant shown. All pages are sorted as of that time, so no restaurant is skipped or repeated
 * if some open or close in between.
 */
public record RestaurantSearch(BuiltInCatalogue catalogue) {
  private static final String OWN = "own";

  public <E extends Exception> Answer find(
      RestaurantQuery.FindRestaurants query,
      Optional<PostcodePositionEstimate> place,
      Collection<RestaurantSearchEntry> candidates,
      Rating.Reader<E> ratings,
      ListMetadata shown)
      throws E {
    SearchCursor cursor = SearchCursor.of(query);
    Criteria wanted = wanted(query);
    // A city has thousands, of which one page is shown: only those are put in order.
    Queue<Found> inOrder = new PriorityQueue<>(bySort(query.sort()));
    boolean isServed = false;
    for (RestaurantSearchEntry card : candidates) {
      Restaurant restaurant = card.restaurant();
      Integer metres = restaurant.metresTo(place);
      boolean delivers =
          restaurant.isListed() && restaurant.reaches(query.postcode(), place, metres);
      isServed |= delivers;
      boolean isFound =
          delivers
              // It can have changed since it was shown, but the next page still starts after it.
              && (wanted.matches(card.at(query.atMillis())) || cursor.isAfter(card.id()));
      if (isFound) {
        inOrder.add(
            new Found(
                card,
                restaurant.possibleTerms(query.postcode()),
                metres,
                query.sort() == RestaurantSort.RATING ? ratings.of(card.id()) : Rating.NONE));
      }
    }
    OpenFirst rest = new OpenFirst(inOrder, new ArrayDeque<>(), cursor.atMillis());
    if (!cursor.isStart() && !skipTo(cursor, rest)) {
      return lost(cursor);
    }
    RestaurantPage page = page(query, cursor, rest, ratings, shown);
    return new RestaurantQuery.FoundRestaurants(
        isServed ? page : page.leadingTo(elsewhere(query.postcode())));
  }

  /** Null without the demo. */
  private DemoTown elsewhere(Postcode postcode) {
    return catalogue
        .townFor(postcode)
        .filter(town -> !town.postcode().equals(postcode))
        .orElse(null);
  }

  /**
   * A restaurant that delivers to the place, and its distance.
   *
   * @param terms those that can apply at the postcode
   * @param metres null if it is not known
   * @param rating only read if it decides the order
   */
  private record Found(
      RestaurantSearchEntry card, List<DeliveryTerms> terms, Integer metres, Rating rating) {
    long lowestFeePence() {
      long fee = Long.MAX_VALUE;
      for (DeliveryTerms each : terms) {
        fee = Math.min(fee, each.smallestOrderFeePence(metres));
      }
      return fee;
    }

    String id() {
      return card.id();
    }
  }

  /**
   * Returns open restaurants before closed ones. Opening hours are slow to evaluate, so it checks
   * only as many restaurants as the page needs.
   */
  private record OpenFirst(Queue<Found> sorted, Queue<Found> closed, long atMillis) {
    /** Null after the last one. */
    Found poll() {
      for (Found next = sorted.poll(); next != null; next = sorted.poll()) {
        if (next.card.restaurant().isOpenNow(atMillis)) {
          return next;
        }
        closed.add(next);
      }
      return closed.poll();
    }
  }

  /**
   * @param terms those that can apply; the summary shows the lowest fee and the lowest minimum
   */
  static RestaurantSummary summary(
      Restaurant restaurant,
      List<DeliveryTerms> terms,
      Rating rating,
      Integer metres,
      long atMillis,
      boolean isDegraded) {
    long fee = Long.MAX_VALUE;
    long minimum = Long.MAX_VALUE;
    for (DeliveryTerms each : terms) {
      fee = Math.min(fee, each.smallestOrderFeePence(metres));
      minimum = Math.min(minimum, each.minimumAt(metres));
    }
    RestaurantFound real = restaurant.real();
    return new RestaurantSummary(
        restaurant.id(),
        restaurant.name(),
        restaurant.cuisines(),
        metres,
        restaurant.isOpenNow(atMillis),
        rating.average(),
        rating.count(),
        fee,
        minimum,
        restaurant.etaMinutes(metres),
        source(restaurant),
        isDegraded,
        real == null ? null : Rfc3339.ofMillis(real.fetchedAtMillis()),
        real == null ? null : real.hygieneAt(atMillis),
        restaurant.opensAfter(atMillis).map(Rfc3339::ofMillis).orElse(null),
        restaurant.services(),
        null,
        restaurant.hasZones() ? true : null,
        null);
  }

  private static String source(Restaurant restaurant) {
    if (restaurant.real() != null) {
      return Attribution.OSM.source();
    }
    return DerivedIds.isOwnRestaurant(restaurant.id()) ? OWN : BuiltInCatalogue.SOURCE;
  }

  private <E extends Exception> RestaurantPage page(
      RestaurantQuery.FindRestaurants query,
      SearchCursor cursor,
      OpenFirst rest,
      Rating.Reader<E> ratings,
      ListMetadata shown)
      throws E {
    List<RestaurantSummary> items = new ArrayList<>();
    for (Found found = rest.poll(); found != null; found = rest.poll()) {
      if (items.size() == query.limit()) {
        return new RestaurantPage(
            items,
            cursor.after(items.get(items.size() - 1).id()),
            shown.isDegraded(),
            shown.attributions(),
            null);
      }
      items.add(
          summary(
              found.card.restaurant(),
              found.terms,
              ratings.of(found.id()),
              found.metres,
              query.atMillis(),
              shown.isDegraded()));
    }
    return new RestaurantPage(items, null, shown.isDegraded(), shown.attributions(), null);
  }

  private Criteria wanted(RestaurantQuery.FindRestaurants query) {
    return new Criteria(
        isAbsent(query.cuisine()) ? null : catalogue.soughtCuisine(query.cuisine()),
        isAbsent(query.q()) ? null : readings(query.q()),
        query.openNow() ? query.atMillis() : null);
  }

  /** The words as they are, for a place called "Burger Bar", and without those like "bar". */
  private List<Interpretation> readings(String typed) {
    SearchWords words = SearchWords.of(typed);
    Interpretation asTyped = new Interpretation(new Search(words), catalogue.soughtCuisine(typed));
    String food = words.food();
    SearchWords ofFood = SearchWords.of(food);
    return food.isEmpty() || ofFood.equals(words)
        ? List.of(asTyped)
        : List.of(asTyped, new Interpretation(new Search(ofFood), catalogue.soughtCuisine(food)));
  }

  /**
   * @param kind the words as a cuisine, because "sushi" also means all Japanese restaurants
   */
  private record Interpretation(Search words, String kind) {
    boolean matches(RestaurantSearchEntry card) {
      return card.kinds().contains(kind) || words.isIn(card.words());
    }
  }

  /** The search filters, prepared once for all restaurants. A null filter matches everything. */
  private record Criteria(String cuisine, List<Interpretation> readings, Long openAtMillis) {
    boolean matches(RestaurantSearchEntry card) {
      return (cuisine == null || card.kinds().contains(cuisine))
          && (readings == null || readings.stream().anyMatch(reading -> reading.matches(card)))
          && (openAtMillis == null || card.restaurant().isOpenNow(openAtMillis));
    }
  }

  /** When sorted by rating, restaurants without reviews come last. So do unknown distances. */
  private static Comparator<Found> bySort(RestaurantSort sort) {
    Comparator<Found> byDistance =
        Comparator.comparing(
                Found::metres, Comparator.nullsLast(Comparator.<Integer>naturalOrder()))
            .thenComparing(Found::id);
    return switch (sort) {
      case DISTANCE -> byDistance;
      case FEE -> Comparator.<Found>comparingLong(Found::lowestFeePence).thenComparing(byDistance);
      case RATING ->
          Comparator.<Found>comparingDouble(
                  found -> found.rating.average() == null ? 0 : -found.rating.average())
              .thenComparing(Comparator.comparingInt(found -> -found.rating.count()))
              .thenComparing(byDistance);
    };
  }

  /**
   * The cursor's restaurant is not in the list. Either real restaurants have replaced the samples,
   * or the restaurant has left the map, or the cursor belongs to another search.
   */
  private static Answer lost(SearchCursor cursor) {
    return cursor.isOfThisSearch()
        ? new Answer.Invalid(
            "CURSOR_EXPIRED", "cursor", "the list has changed; start again without a cursor")
        : new Answer.Invalid(
            "PARAMETER_INVALID", "cursor", "not a cursor of this search; start again without one");
  }

  /** Removes all up to the cursor's restaurant. Returns false if that is not in the list. */
  private static boolean skipTo(SearchCursor cursor, OpenFirst inOrder) {
    for (Found found = inOrder.poll(); found != null; found = inOrder.poll()) {
      if (cursor.isAfter(found.id())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isAbsent(String filter) {
    return filter == null || filter.isBlank();
  }
}
