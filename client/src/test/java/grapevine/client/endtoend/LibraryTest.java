package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.PATIENCE;
import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.api.Basket;
import grapevine.api.ConnectionSettings;
import grapevine.api.Dish;
import grapevine.api.Grapevine;
import grapevine.api.Kitchen;
import grapevine.api.Order;
import grapevine.api.OrderStatus;
import grapevine.api.Quote;
import grapevine.api.Request;
import grapevine.api.Restaurant;
import grapevine.api.Subscription;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The client library in programs that use a real cluster. */
class LibraryTest {
  private static final Duration STREAM_CHECK = Duration.ofSeconds(10);
  private static final int ORDERS = 12;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @Test
  void orders_placed_at_the_same_time_are_all_seen_at_another_front_end() throws Exception {
    Path session = folder.resolve("family.json");
    Set<String> placed = new HashSet<>();
    try (Grapevine family = connect(session, 1)) {
      Basket basket = basket(family, openRestaurant(family));
      ExecutorService threads = Executors.newFixedThreadPool(ORDERS);
      List<Future<Order>> orders = new ArrayList<>();
      for (int i = 0; i < ORDERS; i++) {
        Quote quote = family.quote(basket);
        orders.add(threads.submit(() -> family.place(quote)));
      }
      for (Future<Order> order : orders) {
        placed.add(order.get().id());
      }
      threads.shutdown();
    }
    assertThat(placed).hasSize(ORDERS);
    try (Grapevine later = connect(session, 2)) {
      assertThat(later.orders().map(Order::id).collect(Collectors.toSet())).isEqualTo(placed);
    }
  }

  @Test
  void a_customer_sees_at_one_front_end_what_the_kitchen_does_at_another() throws Exception {
    try (Grapevine customer = Grapevine.connect(settings(1));
        Grapevine owner = Grapevine.connect(settings(2))) {
      Restaurant restaurant = openRestaurant(customer);
      giveTo(owner, restaurant.id());
      Order order = customer.place(customer.quote(basket(customer, restaurant)));

      cluster.awaitConvergence(); // The owner's token does not name the order.
      Kitchen kitchen = owner.kitchen(restaurant.id());
      assertThat(owner.waitFor(order.id(), now -> now.status() == OrderStatus.PLACED, PATIENCE))
          .isPresent();
      assertThat(kitchen.openOrders()).extracting(Order::id).contains(order.id());
      kitchen.accept(order.id());
      kitchen.prepare(order.id());
      Optional<Order> seen =
          customer.waitFor(order.id(), now -> now.status() == OrderStatus.PREPARING, PATIENCE);
      assertThat(seen).map(Order::number).hasValue(order.number());
      assertThat(customer.order(order.id()).status()).isEqualTo(OrderStatus.PREPARING);
    }
  }

  /** No change announces it, so the front end finds it at its next check of the stream. */
  @Test
  void a_followed_order_becomes_settled_when_the_last_replica_manager_has_it() throws Exception {
    try (Grapevine customer = Grapevine.connect(settings(1))) {
      Quote quote = customer.quote(basket(customer, openRestaurant(customer)));
      cluster.close("rm3");
      String id = customer.place(quote).id();
      List<Boolean> settled = new CopyOnWriteArrayList<>();
      try (Subscription followed = customer.follow(id, now -> settled.add(now.isSettled()))) {
        await().until(() -> settled.contains(false));
        cluster.restart("rm3");
        cluster.awaitConvergence();
        await().until(() -> customer.order(id).isSettled());
        cluster.skip(STREAM_CHECK);
        await().until(() -> settled.contains(true));
        assertThat(followed.isOver()).isFalse();
      }
    }
  }

  /** All by the generic request, because few programs need it. */
  private static void giveTo(Grapevine owner, String restaurantId) {
    String credential = RunningCluster.KEY.linkCredential();
    owner.send(
        Request.post("/v1/accounts")
            .withJson(
                "{\"name\":\"Olive\",\"password\":\"olives and oil\",\"role\":\"RESTAURANT\"}")
            .withCredential(credential));
    owner.send(
        Request.put("/v1/restaurants/{restaurantId}/owner", restaurantId)
            .withJson("{\"account\":\"Olive\"}")
            .withCredential(credential));
    owner.logIn("Olive", "olives and oil");
  }

  private static Grapevine connect(Path session, int frontEnd) {
    return Grapevine.connect(settings(frontEnd).withSessionFile(session));
  }

  private static ConnectionSettings settings(int frontEnd) {
    return ConnectionSettings.of(cluster.frontEnd(frontEnd)).withTimeout(PATIENCE);
  }

  private static Restaurant openRestaurant(Grapevine grapevine) {
    return grapevine.restaurants("DH1 3LE").filter(Restaurant::isOpen).findFirst().orElseThrow();
  }

  private static Basket basket(Grapevine grapevine, Restaurant restaurant) {
    Dish dish =
        grapevine.menu(restaurant.id()).stream()
            .filter(found -> found.isInStock() && found.options().isEmpty())
            .findFirst()
            .orElseThrow();
    int quantity = (int) (restaurant.minimumOrderPence() / dish.pricePence()) + 1;
    return Basket.forDelivery(restaurant.id(), "DH1 3LE")
        .with(dish.id(), quantity)
        .withAddress("Ada King", "1 North Road")
        .withPhone("0191 496 0000");
  }
}
