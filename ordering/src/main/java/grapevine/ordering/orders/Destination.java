package grapevine.ordering.orders;

import grapevine.ordering.GeoPoint;
import grapevine.ordering.orders.DeliverTo.AtAddress;
import grapevine.ordering.orders.DeliverTo.Unlocated;
import grapevine.ordering.places.AddressLookup;
import grapevine.ordering.places.AddressLookup.Outcome;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.DeliveryZone;
import grapevine.ordering.restaurants.Restaurant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides a delivery's position, zone, fee and warning, however it is ordered.
 *
 * <p>The position is the pin, or else the house that the geocoder has found, or else the exact
 * position of the postcode. The first zone that covers it sets the fee. Without zones or without a
 * position, the postcode does. Where zones should have decided, the postcode refuses nobody: a
 * failed lookup must not cost an order, so the kitchen confirms.
 *
 * <p>Customers choose their pins, so the position is compared with all that is known of the
 * address. A contradiction changes no price, because the map can be wrong too. The kitchen
 * confirms.
 *
 * @param unlocated null unless the zones lacked a position
 */
@NullMarked
record Destination(
    DeliveryTerms terms,
    boolean isServed,
    Quote.@Nullable Unlocated unlocated,
    AddressCheck check) {
  /** A rural postcode covers several farms. */
  private static final int FAR_FROM_POSTCODE_METRES = 2_000;

  private static final int NEAR_STREET_METRES = 300;

  /** From the middle of a district that the restaurant does not list. */
  private static final int FAR_FROM_DISTRICT_METRES = 5_000;

  /**
   * @param request whose lookup the front end has verified, if it is for an order
   * @param subtotalPence the price of the dishes, on which the fee and the minimum depend
   */
  static Destination of(
      Restaurant restaurant, QuoteRequest request, AddressContext context, long subtotalPence) {
    return new Decision(restaurant, request, context, subtotalPence, context.postcode())
        .destination();
  }

  /** The zone that staff have chosen, if the restaurant still has it. */
  static Optional<DeliveryZone> chosenZone(Restaurant restaurant, QuoteRequest request) {
    return request.zone() == null
        ? Optional.empty()
        : restaurant.terms().map().zones().stream()
            .filter(zone -> NamedZone.of(zone).equals(request.zone()))
            .findFirst();
  }

  /**
   * A place where the address should be.
   *
   * @param farMetres how far from it an honest pin can be
   * @param isPrecise whether its zone is the address's zone
   */
  private record Evidence(GeoPoint position, int farMetres, boolean isPrecise) {}

  private record Decision(
      Restaurant restaurant,
      QuoteRequest request,
      AddressContext context,
      long subtotalPence,
      Optional<Postcode> postcode) {
    Destination destination() {
      Optional<DeliveryZone> chosen = chosenZone(restaurant, request);
      Optional<DeliveryZone> zone = chosen.or(() -> pricedPosition().flatMap(this::zoneAt));
      AddressCheck check = chosen.isPresent() ? checkOfChosen(chosen.get()) : check(zone);
      if (zone.isPresent()) {
        return new Destination(restaurant.terms().in(zone.get()), true, null, check);
      }
      DeliveryTerms terms =
          postcode.map(it -> restaurant.terms().in(it.text())).orElse(restaurant.terms());
      if (!restaurant.hasZones()) {
        return new Destination(terms, isListed(), null, check);
      }
      if (pricedPosition().isPresent() || postcode.isEmpty()) {
        return new Destination(terms, false, null, check);
      }
      Quote.Unlocated unlocated =
          isListed() ? Quote.Unlocated.LISTED_POSTCODE : Quote.Unlocated.OTHER_POSTCODE;
      return new Destination(terms, true, unlocated, check);
    }

    /** Staff have overruled a position outside their zone, so the driver is not led there. */
    private AddressCheck checkOfChosen(DeliveryZone zone) {
      GeoPoint door = door().filter(zone::covers).orElse(null);
      return new AddressCheck(door, NamedZone.of(zone), null, null, null, null);
    }

    private AddressCheck check(Optional<DeliveryZone> zone) {
      Optional<Evidence> against = farFromDoor().or(() -> zone.flatMap(this::withWorseTerms));
      Integer metres = against.map(this::metresFrom).orElse(null);
      if (!restaurant.hasZones()) {
        return new AddressCheck(door().orElse(null), null, metres, null, null, null);
      }
      // Only a changed address and a sale that a device has charged get this far outside the zones.
      Optional<GeoPoint> compared =
          zone.isEmpty()
              ? pricedPosition()
              : against.filter(Evidence::isPrecise).map(Evidence::position);
      Unlocated unlocated = unlocated();
      boolean isUnverified =
          request.position() != null && address().isEmpty() && metres == null && unlocated == null;
      return new AddressCheck(
          door().orElse(null),
          zone.map(NamedZone::of).orElse(null),
          metres,
          unlocated,
          compared.map(this::termsAt).orElse(null),
          isUnverified ? true : null);
    }

    private @Nullable Unlocated unlocated() {
      boolean isSkipped = context.hasGeocoder() && request.lookup() == null && !context.isByStaff();
      if (pricedPosition().isEmpty()) {
        // Staff have the caller on the line, so they need a warning only for an unlisted postcode.
        return context.isByStaff() && isListed() ? null : Unlocated.NO_PIN;
      }
      if (isSkipped) {
        return request.position() == null ? Unlocated.NO_PIN : Unlocated.NOT_LOOKED_UP;
      }
      AddressLookup.Result lookup = request.lookup();
      if (!context.hasGeocoder() || lookup == null || address().isPresent() || isListed()) {
        return null;
      }
      // The geocoder searches only around the restaurant, so it does not find an address in another
      // town. And a customer who sends many lookups at once can make one fail.
      return switch (lookup.outcome()) {
        case NOT_FOUND -> Unlocated.NOT_FOUND;
        case UNAVAILABLE -> Unlocated.NOT_LOOKED_UP;
        case HOUSE, STREET -> null;
      };
    }

    /** The best evidence that the door is far from. */
    private Optional<Evidence> farFromDoor() {
      if (door().isEmpty()) {
        return Optional.empty();
      }
      Optional<Evidence> district =
          context
              .place()
              .filter(place -> !place.isExact() && !isListed())
              .map(place -> new Evidence(place.position(), FAR_FROM_DISTRICT_METRES, false));
      return Stream.of(house(), exactPostcode(), found(Outcome.STREET), district)
          .flatMap(Optional::stream)
          .filter(evidence -> metresFrom(evidence) > evidence.farMetres)
          .findFirst();
    }

    /**
     * The address, if its terms are worse than those of the pin's zone. A few steps can cross an
     * edge. So can a street, which therefore counts only for a pin that is not near it.
     */
    private Optional<Evidence> withWorseTerms(DeliveryZone pinned) {
      if (request.position() == null) {
        return Optional.empty();
      }
      return address()
          .or(() -> found(Outcome.STREET).filter(street -> metresFrom(street) > NEAR_STREET_METRES))
          .filter(
              evidence -> zoneAt(evidence.position).filter(it -> isAsGood(it, pinned)).isEmpty());
    }

    private boolean isAsGood(DeliveryZone zone, DeliveryZone pinned) {
      return zone.equals(pinned)
          || (feeIn(zone) <= feeIn(pinned) && subtotalPence >= zone.minimumOrderPence());
    }

    private AtAddress termsAt(GeoPoint position) {
      return zoneAt(position)
          .map(zone -> new AtAddress(true, zone.name(), feeIn(zone)))
          .orElse(AtAddress.OUTSIDE);
    }

    /** What decides the zone. */
    private Optional<GeoPoint> pricedPosition() {
      return Optional.ofNullable(request.position()).or(() -> address().map(Evidence::position));
    }

    /** Where the driver's link leads. A postcode is too rough for that. */
    private Optional<GeoPoint> door() {
      return Optional.ofNullable(request.position()).or(() -> house().map(Evidence::position));
    }

    /** Where the address is without a pin. */
    private Optional<Evidence> address() {
      return house().or(this::exactPostcode);
    }

    private Optional<Evidence> house() {
      return found(Outcome.HOUSE);
    }

    private Optional<Evidence> found(Outcome outcome) {
      AddressLookup.Result lookup = request.lookup();
      return lookup == null || lookup.outcome() != outcome || lookup.position() == null
          ? Optional.empty()
          : Optional.of(
              new Evidence(lookup.position(), lookup.farMetres(), outcome == Outcome.HOUSE));
    }

    private Optional<Evidence> exactPostcode() {
      return context
          .place()
          .filter(PostcodePositionEstimate::isExact)
          .map(place -> new Evidence(place.position(), FAR_FROM_POSTCODE_METRES, true));
    }

    /** At least 1, because programs take 0 for no warning. */
    private int metresFrom(Evidence evidence) {
      return Math.max(1, door().orElseThrow().metresTo(evidence.position));
    }

    private Optional<DeliveryZone> zoneAt(GeoPoint position) {
      return restaurant.terms().map().at(position);
    }

    private long feeIn(DeliveryZone zone) {
      return restaurant.terms().in(zone).feeFor(subtotalPence, null);
    }

    private boolean isListed() {
      return postcode.isPresent() && restaurant.reaches(postcode.get(), context.place());
    }
  }
}
