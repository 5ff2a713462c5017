package grapevine.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;

/** The contents of an order: some portions of one dish, which is sold at all hours. */
record Basket(int quantity, long totalPence) {
  static final int LEAST = 2;
  static final int MOST = 6;
  static final String RESTAURANT = "dh1-3le-burger";
  private static final String ITEM = "classic-beef-burger";

  /** Asks for the price. */
  static FrontEndRequest quote(int quantity) {
    return FrontEndRequest.ask("/v1/quotes", Json.bytes(basket(quantity)));
  }

  static Basket quoted(int quantity, AttemptOutcome quote) {
    return new Basket(quantity, quote.body().path("totalPence").asLong());
  }

  /**
   * @param write written into the note, so that an order shows which write placed it
   */
  byte[] orderBody(String write) {
    return orderBody(basket(quantity).put("expectedTotalPence", totalPence), write);
  }

  static byte[] orderBody(ObjectNode order, String write) {
    order
        .putObject("deliverTo")
        .put("name", "Ada")
        .put("line1", "1 Stockton Road")
        .put("phone", "0191 334 2000");
    order.put("note", write);
    return Json.bytes(order);
  }

  /**
   * Describes the order in the same form as {@link ReturnedOrder}, so that both can be compared.
   */
  String facts() {
    return facts(RESTAURANT, ITEM, quantity, totalPence);
  }

  static String facts(String restaurant, String item, int quantity, long totalPence) {
    return restaurant + "/" + item + " x" + quantity + " = " + totalPence + "p";
  }

  static ObjectNode basket(int quantity) {
    ObjectNode basket = Json.mapper().createObjectNode();
    basket.put("restaurantId", RESTAURANT).put("service", "DELIVERY").put("postcode", "DH1 3LE");
    return withLine(basket, ITEM, quantity);
  }

  static ObjectNode withLine(ObjectNode basket, String item, int quantity) {
    ObjectNode line = basket.withArray("lines").addObject();
    line.put("itemId", item).put("quantity", quantity).putArray("choices");
    return basket;
  }
}
