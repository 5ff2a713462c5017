package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.places.HygieneRating;
import java.util.List;

/**
 * A restaurant in a list. {@code distanceMetres} is null when it is not known, {@code rating} while
 * there are no reviews; {@code etaMinutes} is [from, to].
 *
 * @param source own for a restaurant that its owner has opened here, osm for one from the map,
 *     whose menu is made up; else catalogue
 * @param degraded whether live data was wanted, but is missing or stale
 * @param fetchedAt when a real restaurant was last found; null, and not written, for others
 * @param hygiene the hygiene rating of a real restaurant, if it has one that has not expired
 * @param opensAt when a closed restaurant takes orders again; null, and not written, if it is open
 *     or that is not known
 * @param services how the food reaches the customer
 * @param shop only in lists
 * @param hasZones true if the fee can depend on the position within a postcode; else null
 * @param serviceFee what every delivery costs on top of its fee; null if there is none
 */
public record RestaurantSummary(
    String id,
    String name,
    List<String> cuisines,
    Integer distanceMetres,
    boolean openNow,
    Double rating,
    int reviewCount,
    long deliveryFeePence,
    long minimumOrderPence,
    List<Integer> etaMinutes,
    String source,
    boolean degraded,
    @JsonInclude(JsonInclude.Include.NON_NULL) String fetchedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) HygieneRating hygiene,
    @JsonInclude(JsonInclude.Include.NON_NULL) String opensAt,
    List<FulfilmentType> services,
    @JsonInclude(JsonInclude.Include.NON_NULL) Shopfront shop,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean hasZones,
    @JsonInclude(JsonInclude.Include.NON_NULL) ServiceFee serviceFee) {
  public RestaurantSummary {
    cuisines = List.copyOf(cuisines);
    etaMinutes = List.copyOf(etaMinutes);
    services = List.copyOf(services);
  }

  /**
   * The branding of a restaurant's shop, as shown in a list. All fields except the address can be
   * null.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Shopfront(String address, String colour, String logo, String cover) {}

  public RestaurantSummary with(Shopfront front) {
    return with(front, serviceFee);
  }

  /** With the cluster's service fee, if a delivery from here has one. */
  RestaurantSummary with(ServiceFee fee) {
    boolean isCharged = fee.isCharged() && services.contains(FulfilmentType.DELIVERY);
    return isCharged ? with(shop, fee) : this;
  }

  private RestaurantSummary with(Shopfront front, ServiceFee fee) {
    return new RestaurantSummary(
        id,
        name,
        cuisines,
        distanceMetres,
        openNow,
        rating,
        reviewCount,
        deliveryFeePence,
        minimumOrderPence,
        etaMinutes,
        source,
        degraded,
        fetchedAt,
        hygiene,
        opensAt,
        services,
        front,
        hasZones,
        fee);
  }
}
