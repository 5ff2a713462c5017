package grapevine.client.json;

import java.util.List;

/**
 * A restaurant as lists show it.
 *
 * @param distanceMetres null if it is not known
 * @param serviceFee null if a delivery has none
 */
public record Restaurant(
    String id,
    String name,
    List<String> cuisines,
    Long distanceMetres,
    boolean openNow,
    String opensAt,
    String rating,
    long deliveryFeePence,
    long minimumOrderPence,
    List<Integer> etaMinutes,
    boolean degraded,
    boolean hasZones,
    ServiceFee serviceFee) {

  public record ServiceFee(int percent, long minPence, long maxPence) {}

  /** A page of restaurant search results, with the attributions that the data providers require. */
  public record SearchResults(
      List<Restaurant> items,
      String nextCursor,
      boolean degraded,
      List<String> attributions,
      Town elsewhere) {}

  /**
   * A town that has demo restaurants. A search suggests one only if no restaurant delivers to the
   * postcode.
   */
  public record Town(String name, String postcode) {
    public String advice() {
      return "The demo has restaurants in " + name + ": try " + postcode + ".";
    }
  }

  /** A restaurant of which only the id is known. */
  public static Restaurant unknown(String id) {
    return JsonCodec.read(JsonCodec.write("id", id), Restaurant.class);
  }
}
