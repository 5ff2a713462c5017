package grapevine.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import org.jspecify.annotations.NullMarked;

/**
 * A dish that is sold at all hours, and needs no choices.
 *
 * @param postcode where its restaurant delivers to
 */
@NullMarked
record Dish(String restaurant, String item, String postcode) {
  static final Dish DEMO = new Dish("dh1-3le-burger", "classic-beef-burger", "DH1 3LE");

  /** For delivery. */
  ObjectNode basket(int quantity) {
    ObjectNode basket = Json.mapper().createObjectNode();
    basket.put("restaurantId", restaurant).put("service", "DELIVERY").put("postcode", postcode);
    return Basket.withLine(basket, item, quantity);
  }
}
