package grapevine.replica.provider;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.OpeningHours;
import java.util.List;
import java.util.Optional;

/**
 * A restaurant on the map. All text is cleaned but untrusted: anybody may have written it.
 *
 * @param osmId for example node/9000000001; each kind of element has its own numbers
 * @param openingHours the unchanged tag, empty if there is none; {@link #hours()} parses it
 * @param fhrsIds the ids of its hygiene ratings according to the map, the most likely first
 */
public record OsmRestaurant(
    String osmId,
    String name,
    Coordinates place,
    List<String> cuisines,
    String openingHours,
    Availability takeaway,
    Availability delivery,
    List<Long> fhrsIds) {
  public OsmRestaurant {
    cuisines = List.copyOf(cuisines);
    fhrsIds = List.copyOf(fhrsIds);
  }

  /** Whether the restaurant offers a service. The map usually does not say. */
  public enum Availability {
    YES,
    ONLY,
    NO,
    UNKNOWN
  }

  /** False if guests can only eat there, so that nothing can be ordered. */
  public boolean takesOrders() {
    return takeaway != Availability.NO || delivery != Availability.NO;
  }

  /** Empty if the restaurant offers both services, or if the map does not say. */
  public Optional<FulfilmentType> only() {
    if (delivery == Availability.NO) {
      return Optional.of(FulfilmentType.COLLECTION);
    }
    return takeaway == Availability.NO || delivery == Availability.ONLY
        ? Optional.of(FulfilmentType.DELIVERY)
        : Optional.empty();
  }

  /** Empty if the hours are unknown or not understood for certain. */
  public Optional<OpeningHours> hours() {
    return OsmHours.parse(openingHours);
  }
}
