package grapevine.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;

/** The contents of an order: some portions of one dish, which is sold at all hours. */
record Basket(Dish dish, int quantity, long totalPence) {
  static final int LEAST = 2;
  static final int MOST = 6;

  /** Asks for the price. */
  static FrontEndRequest quote(Dish dish, int quantity) {
    return FrontEndRequest.ask("/v1/quotes", Json.bytes(dish.basket(quantity)));
  }

  static Basket quoted(Dish dish, int quantity, AttemptOutcome quote) {
    return new Basket(dish, quantity, quote.body().path("totalPence").asLong());
  }

  /**
   * @param write written into the note, so that an order shows which write placed it
   */
  byte[] orderBody(String write) {
    return orderBody(dish.basket(quantity).put("expectedTotalPence", totalPence), write);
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
    return facts(dish.restaurant(), dish.item(), quantity, totalPence);
  }

  static String facts(String restaurant, String item, int quantity, long totalPence) {
    return restaurant + "/" + item + " x" + quantity + " = " + totalPence + "p";
  }

  static ObjectNode withLine(ObjectNode basket, String item, int quantity) {
    ObjectNode line = basket.withArray("lines").addObject();
    line.put("itemId", item).put("quantity", quantity).putArray("choices");
    return basket;
  }
}
