package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.time.Duration;
import java.util.Map;

/**
 * The restaurant at which all customers of {@link PaymentCheckRun} order. All threads share this
 * object.
 *
 * @param pricePence of the one basket that they all order
 * @param patience time limit for one call with all its retries, and for one wait
 */
record PaymentTestRestaurant(
    Dish dish, StripeStandInClient standIn, long pricePence, Duration patience) {
  static final int PORTIONS = 3;

  /** Switches online payments on, and logs the owner in to a new account that has the shop. */
  static PaymentTestRestaurant open(
      StripeStandInClient standIn,
      ApiUser owner,
      String run,
      String credential,
      FrontEndCalls calls,
      Duration patience)
      throws InterruptedException {
    takeOver(owner, run, credential, calls);
    byte[] online = Json.bytes(Map.of("onlinePayments", true));
    owner.prepare(
        FrontEndRequest.put("/v1/settings", online, run + "-online").as(credential),
        "the settings");
    return selling(Dish.DEMO, standIn, owner, patience);
  }

  /** A restaurant that takes online payments already. */
  static PaymentTestRestaurant selling(
      Dish dish, StripeStandInClient standIn, ApiUser owner, Duration patience)
      throws InterruptedException {
    JsonNode quote =
        owner.prepare(FrontEndRequest.ask("/v1/quotes", Json.bytes(basket(dish))), "the price");
    if (!quote.path("orderable").asBoolean()) {
      throw new CannotRunException("nothing can be ordered: " + quote.path("issues"));
    }
    return new PaymentTestRestaurant(dish, standIn, quote.path("totalPence").asLong(), patience);
  }

  /** Logs the owner in to a new account that has the restaurant. */
  static void takeOver(ApiUser owner, String run, String credential, FrontEndCalls calls)
      throws InterruptedException {
    String name = "Owner " + run;
    owner.enterAs("RESTAURANT", name, call -> call.as(credential), calls);
    byte[] account = Json.bytes(Map.of("account", name));
    String path = "/v1/restaurants/" + Dish.DEMO.restaurant() + "/owner";
    owner.prepare(FrontEndRequest.put(path, account, run + "-owner").as(credential), "the owner");
  }

  FrontEndRequest order(String key) {
    ObjectNode order =
        basket(dish).put("expectedTotalPence", pricePence).put("paymentMethod", "ONLINE");
    return FrontEndRequest.write("/v1/orders", Basket.orderBody(order, key), key);
  }

  /** For collection, so that no story needs a courier. */
  private static ObjectNode basket(Dish dish) {
    return dish.basket(PORTIONS).put("service", "COLLECTION").without("postcode");
  }
}
