package grapevine.ordering.orders;

import grapevine.common.region.Region;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePositionEstimate;
import grapevine.ordering.restaurants.DeliveryTerms;
import grapevine.ordering.restaurants.DeliveryZone;
import grapevine.ordering.restaurants.Restaurant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a restaurant delivers to a place, and on which terms. Zones decide if there are
 * any and the position is known. Otherwise the postcode does, but where zones should have decided,
 * it refuses nobody: a failed lookup must not cost an order, so the kitchen confirms.
 *
 * @param unlocated null unless the zones lacked a position
 */
@NullMarked
record Destination(DeliveryTerms terms, boolean isServed, Quote.@Nullable Unlocated unlocated) {

  /**
   * @param place where the request's postcode is. It counts if it is exact, and there is no pin
   */
  static Destination of(
      Restaurant restaurant,
      QuoteRequest request,
      Optional<PostcodePositionEstimate> place,
      Region region) {
    DeliveryTerms terms = restaurant.terms();
    Optional<GeoPoint> position =
        Optional.ofNullable(request.position())
            .or(
                () ->
                    place
                        .filter(PostcodePositionEstimate::isExact)
                        .map(PostcodePositionEstimate::position));
    if (restaurant.hasZones() && position.isPresent()) {
      Optional<DeliveryZone> zone = terms.map().at(position.get());
      return new Destination(zone.map(terms::in).orElse(terms), zone.isPresent(), null);
    }
    Optional<Postcode> postcode = Postcode.parse(request.postcode(), region);
    if (postcode.isEmpty()) {
      return new Destination(terms, false, null);
    }
    DeliveryTerms byPostcode = terms.in(postcode.get().text());
    boolean isListed = restaurant.reaches(postcode.get(), place);
    if (!restaurant.hasZones()) {
      return new Destination(byPostcode, isListed, null);
    }
    return new Destination(
        byPostcode,
        true,
        isListed ? Quote.Unlocated.LISTED_POSTCODE : Quote.Unlocated.OTHER_POSTCODE);
  }
}
