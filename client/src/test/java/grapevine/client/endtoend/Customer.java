package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.FrontEndFailover;
import grapevine.api.internal.SessionFile;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import okhttp3.HttpUrl;

/**
 * A customer with one session file, who chooses the front end of each call. Every failed attempt
 * leaves a notice, so "no notices" means that each call succeeded at the first attempt.
 */
final class Customer {
  static final String PASSWORD = "correct horse";

  private static final String POSTCODE = "DH1 3LE";

  /** The only cuisine that is always open, so that the tests also work at night. */
  private static final String OPEN_24_HOURS = "burger";

  private final SessionFile session;
  private final TreeMap<String, Calls> byFrontEnd = new TreeMap<>();
  private final List<String> notices = new ArrayList<>();

  Customer(Path sessionFile) {
    session = new SessionFile(sessionFile, notices::add);
  }

  /** Creates an account with this role and logs in to it. Its session file is in the folder. */
  static Customer loggedIn(String name, String role, String frontEnd, Path folder) {
    Customer user = new Customer(folder.resolve(name + ".json"));
    Calls calls = user.through(frontEnd);
    calls.create(name, PASSWORD, role, "create-" + name, RunningCluster.KEY.linkCredential());
    calls.logIn(name, PASSWORD);
    return user;
  }

  Calls through(String frontEnd) {
    return byFrontEnd.computeIfAbsent(
        frontEnd,
        url ->
            new Calls(
                new FrontEndFailover(
                    List.of(HttpUrl.get(url)),
                    session,
                    Polling.PATIENCE,
                    notices::add,
                    FrontEndFailover.SILENT,
                    pause -> {})));
  }

  List<String> notices() {
    return notices;
  }

  /** One dish, in the quantity that reaches the restaurant's minimum order. */
  OrderRequest basket(String frontEnd) {
    return basket(frontEnd, POSTCODE);
  }

  OrderRequest basket(String frontEnd, String postcode) {
    Calls api = through(frontEnd);
    String[] search = {"postcode", postcode, "cuisine", OPEN_24_HOURS, "openNow", "true"};
    JsonNode restaurant = api.restaurants(search).json().at("/items/0");
    return basket(frontEnd, restaurant, postcode);
  }

  /**
   * @param restaurant an item of the list of restaurants
   */
  OrderRequest basket(String frontEnd, JsonNode restaurant, String postcode) {
    String restaurantId = restaurant.path("id").asText();
    JsonNode dish = plainDish(through(frontEnd).menu(restaurantId).json());
    long price = dish.path("pricePence").asLong();
    int quantity = (int) (restaurant.path("minimumOrderPence").asLong() / price) + 1;
    return basketOf(
        restaurantId, postcode, new BasketLine(dish.path("id").asText(), quantity, List.of()));
  }

  static OrderRequest oneMoreOf(OrderRequest basket) {
    BasketLine line = basket.lines().get(0);
    return basketOf(
        basket.restaurantId(),
        basket.postcode(),
        new BasketLine(line.itemId(), line.quantity() + 1, line.choices()));
  }

  private static OrderRequest basketOf(String restaurantId, String postcode, BasketLine line) {
    return new OrderRequest(
        restaurantId,
        FulfilmentType.DELIVERY,
        postcode,
        List.of(line),
        null,
        0,
        new DeliverTo("Ada King", "1 North Road", null, "0191 496 0000"),
        null,
        null,
        null,
        null,
        null);
  }

  private static JsonNode plainDish(JsonNode menu) {
    return StreamSupport.stream(menu.path("categories").spliterator(), false)
        .flatMap(category -> StreamSupport.stream(category.path("items").spliterator(), false))
        .filter(dish -> dish.path("inStock").asBoolean() && dish.path("options").isEmpty())
        .findFirst()
        .orElseThrow();
  }

  /** Places a new order, checks that {@code durability} disks have it, and returns its id. */
  String order(String frontEnd, OrderRequest basket, String key, int durability) {
    Answer placed = through(frontEnd).place(basket, key);
    assertThat(placed.status()).isEqualTo(201);
    assertThat(placed.json().path("durability").asInt()).isEqualTo(durability);
    return placed.json().path("id").asText();
  }

  String statusOf(String frontEnd, String orderId) {
    JsonNode order = through(frontEnd).order(orderId).json();
    assertThat(order.path("id").asText()).isEqualTo(orderId);
    return order.path("status").asText();
  }

  /** Waits until every replica manager has this order. */
  void awaitSettled(String frontEnd, String orderId) {
    await().until(() -> through(frontEnd).order(orderId).json().path("settled").asBoolean());
  }

  /** Waits until all replica managers have all that this front end has seen or acknowledged. */
  void awaitConvergence(String frontEnd) {
    await().until(() -> RunningCluster.isConverged(through(frontEnd).cluster().json()));
  }
}
