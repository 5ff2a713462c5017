package grapevine.frontend.api.restaurants;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.restaurants.Availability;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The hours and services of a dish or a heading, as a client sends them.
 *
 * @param hours written like a restaurant's opening hours; null or empty if only those apply
 * @param line ignored, so that a client can send back what it has read
 */
record AvailabilityRequest(Object hours, String line, List<FulfilmentType> services) {
  static Availability parse(String pointer, AvailabilityRequest sent) {
    if (sent == null) {
      return Availability.ALWAYS;
    }
    List<FulfilmentType> services = sent.services == null ? List.of() : sent.services;
    RestaurantEditErrors.unless(
        services.stream().allMatch(Objects::nonNull),
        pointer + "/services",
        "The allowed values are: DELIVERY, COLLECTION.");
    return new Availability(
        sent.parsedHours(pointer + "/hours"), services.stream().distinct().toList());
  }

  private OpeningHours parsedHours(String pointer) {
    if (hours == null
        || hours.equals(Map.of())
        || (hours instanceof String text && text.isBlank())) {
      return null;
    }
    OpeningHours parsed = RestaurantSettingsRequest.Hours.limit(pointer, hours);
    RestaurantEditErrors.unless(
        !parsed.equals(OpeningHours.never()),
        pointer,
        "These hours include no time at all. To stop selling a dish, take it off the menu.");
    return parsed;
  }
}
