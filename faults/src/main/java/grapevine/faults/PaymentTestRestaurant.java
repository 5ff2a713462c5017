package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.time.Duration;
import java.util.List;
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

  private static final String POSTCODE = "D06 X285";

  /** Switches online payments on, and logs the owner in to a new account with a new restaurant. */
  static PaymentTestRestaurant open(
      StripeStandInClient standIn,
      ApiUser owner,
      String run,
      String credential,
      FrontEndCalls calls,
      Duration patience)
      throws InterruptedException {
    String name = signUp(owner, run, credential, calls);
    // In a marketplace, the restaurant would need a Stripe account of its own.
    byte[] online = Json.bytes(Map.of("business", "ONE_RESTAURANT", "onlinePayments", true));
    owner.prepare(
        FrontEndRequest.put("/v1/settings", online, run + "-online").as(credential),
        "the settings");
    return selling(openRestaurant(owner, name, credential), standIn, owner, patience);
  }

  /** Returns its only dish. */
  private static Dish openRestaurant(ApiUser owner, String ownerName, String credential)
      throws InterruptedException {
    byte[] restaurant = Json.bytes(Map.of("name", "Chipper of " + ownerName, "postcode", POSTCODE));
    JsonNode opened =
        owner.prepare(
            FrontEndRequest.write("/v1/restaurants", restaurant, StormShop.newKey()).as(credential),
            "the restaurant");
    String id = opened.path(opened.has("id") ? "id" : "restaurantId").asText();
    String path = "/v1/restaurants/" + id;
    byte[] account = Json.bytes(Map.of("account", ownerName));
    owner.prepare(
        FrontEndRequest.put(path + "/owner", account, StormShop.newKey()).as(credential),
        "the owner");
    StormShop.put(owner, path + "/hours", Map.of("hours", Map.of("mon-sun", "00:00-00:00")));
    StormShop.put(owner, path + "/outage-policy", Map.of("pauseWithoutKitchen", false));
    StormShop.put(owner, path + "/payments", Map.of("methods", List.of("CASH", "ONLINE")));
    StormShop.removeLimits(owner, id);
    byte[] dish = Json.bytes(Map.of("category", "Food", "name", "Cod", "pricePence", 1_250));
    JsonNode added =
        owner.prepare(
            FrontEndRequest.write(path + "/menu/items", dish, StormShop.newKey()), "the dish");
    return new Dish(id, added.path("id").asText(), POSTCODE);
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

  /** Logs the owner in to a new account that has the demo restaurant. */
  static void takeOver(ApiUser owner, String run, String credential, FrontEndCalls calls)
      throws InterruptedException {
    String name = signUp(owner, run, credential, calls);
    byte[] account = Json.bytes(Map.of("account", name));
    String path = "/v1/restaurants/" + Dish.DEMO.restaurant() + "/owner";
    owner.prepare(FrontEndRequest.put(path, account, run + "-owner").as(credential), "the owner");
  }

  /** Returns the account's name. */
  private static String signUp(ApiUser owner, String run, String credential, FrontEndCalls calls)
      throws InterruptedException {
    String name = "Owner " + run;
    owner.enterAs("RESTAURANT", name, call -> call.as(credential), calls);
    return name;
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
