package grapevine.ordering.orders;

import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePositionEstimate;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What the cluster knows about a delivery besides its request.
 *
 * @param postcode the request's; empty if it has none, or none that can be read
 * @param place where that postcode is
 * @param hasGeocoder whether the address could have been looked up
 * @param isByStaff whether the restaurant enters the order itself
 */
@NullMarked
public record AddressContext(
    Optional<Postcode> postcode,
    Optional<PostcodePositionEstimate> place,
    boolean hasGeocoder,
    boolean isByStaff) {
  public static AddressContext onlineWithoutGeocoder(
      Optional<Postcode> postcode, Optional<PostcodePositionEstimate> place) {
    return new AddressContext(postcode, place, false, false);
  }
}
