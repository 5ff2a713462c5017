package grapevine.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Sets up a new shop, and takes one order through it that is paid at the stand-in for Stripe. The
 * shop's JVM meanwhile lists the classes that it loads, for {@link ClassArchives}.
 */
@NullMarked
final class TrainingOrder {
  private static final String LOGIN =
      "\"name\":\"Owner\",\"password\":\"" + UUID.randomUUID() + "\"";
  private static final String BASKET =
      """
      "restaurantId":"%s","service":"DELIVERY","postcode":"DH1 3LE",\
      "lines":[{"itemId":"%s","quantity":2}]""";
  private static final String DOOR =
      "\"deliverTo\":{\"name\":\"A. Customer\",\"line1\":\"1 North Road\",\"phone\":\"0191 496 0000\"}";
  private static final int WAIT_SECONDS_MAX = 60;

  private final String shop;
  private final String stripe;
  private Map<String, String> owner = Map.of();

  /** Both arguments are a host and a port. */
  TrainingOrder(String shop, String stripe) {
    this.shop = "http://" + shop;
    this.stripe = stripe;
  }

  void run(String setUpLink) throws IOException {
    String secret = setUpLink.substring(setUpLink.indexOf('#') + 1);
    send("POST", "/v1/links/use", "{\"secret\":\"%s\",%s}".formatted(secret, LOGIN));
    String session = field("session", send("POST", "/v1/sessions", "{" + LOGIN + "}"));
    owner = Map.of("Authorization", "Bearer " + session);
    String restaurant = openRestaurant();
    String path = "/v1/restaurants/" + restaurant;
    String chips = "{\"category\":\"Menu\",\"name\":\"Chips\",\"pricePence\":950}";
    String dish = field("id", send("POST", path + "/menu/items", chips));
    try (InputStream kitchen =
        LocalHttp.stream(shop + "/v1/events?watch=orders:" + restaurant, owner)) {
      kitchen.read();
      browse(path);
      String order = place(BASKET.formatted(restaurant, dish));
      pay(order);
      for (String step : List.of("accept", "prepare", "ready")) {
        send("POST", order + "/" + step, "{}");
      }
      await(order, "\"TAKEN\"");
    }
  }

  private String openRestaurant() throws IOException {
    send("PUT", "/v1/settings", "{\"onlinePayments\":true}");
    String chipShop = "{\"name\":\"Chip Shop\",\"postcode\":\"DH1 3LE\"}";
    String id = field("restaurantId", send("POST", "/v1/restaurants", chipShop));
    String path = "/v1/restaurants/" + id;
    send("PUT", path + "/owner", "{\"account\":\"Owner\"}");
    send("PUT", path + "/hours", "{\"hours\":{\"mon-sun\":\"00:00-00:00\"}}");
    send("PUT", path + "/stripe-account", "{\"account\":\"acct_training\"}");
    send("PUT", path + "/payments", "{\"methods\":[\"CASH\",\"ONLINE\"]}");
    // It does not matter that the stand-in refuses what the webhook sends.
    send("PUT", "/v1/address-exceptions", "{\"addresses\":[\"%s\"]}".formatted(stripe));
    send(
        "POST",
        "/v1/webhooks",
        "{\"restaurantId\":\"%s\",\"url\":\"http://%s/\"}".formatted(id, stripe));
    return id;
  }

  /** Asks for what the customer's page asks for. */
  private void browse(String restaurant) throws IOException {
    String address = field("address", send("GET", restaurant + "/shop", null));
    for (String path :
        List.of("/r/" + address, "/assets/customer.js", "/v1/restaurants?postcode=DH1+3LE")) {
      send("GET", path, null);
    }
    for (String part : List.of("", "/menu", "/profile", "/public-offers", "/reviews")) {
      send("GET", restaurant + part, null);
    }
  }

  /** Returns the order's path. */
  private String place(String basket) throws IOException {
    send("POST", "/v1/quotes", "{" + basket + "}");
    String order = "{%s,%s,\"paymentMethod\":\"ONLINE\"}".formatted(basket, DOOR);
    return "/v1/orders/" + field("id", send("POST", "/v1/orders", order));
  }

  private void pay(String order) throws IOException {
    String shown = await(order, "http://" + stripe);
    int start = shown.indexOf("http://" + stripe);
    String page = shown.substring(start, shown.indexOf('"', start));
    LocalHttp.send("POST", page, "card=accepted", Map.of());
    send("POST", order + "/payment/check", "{}");
    await(order, "\"status\":\"PLACED\"");
  }

  /** Returns the order as soon as it contains the text. */
  private String await(String order, String text) throws IOException {
    for (Stopwatch waited = new Stopwatch();
        waited.seconds() < WAIT_SECONDS_MAX && !ShutdownSignalHandler.hasArrived();
        ShutdownSignalHandler.pause()) {
      String now = send("GET", order, null);
      if (now.contains(text)) {
        return now;
      }
    }
    throw new LauncherException("the training order never showed " + text);
  }

  private String send(String method, String path, @Nullable String json) throws IOException {
    Map<String, String> headers = new HashMap<>(owner);
    headers.put("Idempotency-Key", UUID.randomUUID().toString());
    headers.put("Content-Type", "application/json");
    return LocalHttp.send(method, shop + path, json, headers);
  }

  private static String field(String name, String json) {
    return ClusterView.field(name, json)
        .orElseThrow(() -> new LauncherException("the training shop's answer has no " + name));
  }
}
