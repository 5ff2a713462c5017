package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import grapevine.client.api.Area;
import java.util.Locale;

/** Formats a courier's area, and how far away its offers are. */
public final class AreaText {
  private AreaText() {}

  /** As in "within 3.0 km of DH1 3LE". */
  public static String of(Area area) {
    return "within %s of %s"
        .formatted(
            RestaurantsText.distance(IntNode.valueOf(area.withinMetres())),
            Printable.clean(area.postcode()).toUpperCase(Locale.ROOT));
  }

  /** Whether this is a page of an area's offers. Only those have distances. */
  public static boolean hasDistances(JsonNode page) {
    return hasDistance(page.path("items").path(0));
  }

  public static boolean hasDistance(JsonNode order) {
    return order.hasNonNull("distanceMetres");
  }

  /** How far away the restaurant is, as in "800 m". Empty if the order does not say. */
  public static String distance(JsonNode order) {
    return hasDistance(order) ? RestaurantsText.distance(order.path("distanceMetres")) : "";
  }
}
