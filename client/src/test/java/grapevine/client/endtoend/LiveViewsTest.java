package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.time.TestClock;
import grapevine.ordering.orders.OrderRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The live views of kitchens and couriers, against a real cluster. */
class LiveViewsTest {
  private static final String DURHAM = "DH1 3LE";
  private static final String NEWCASTLE = "NE1 7RU";
  private static final String PLYMOUTH = "PL4 8AA";
  private static final String LEEDS = "LS1 4DY";
  private static final String YORK = "YO1 7HH";
  private static final int TICKET_MILLIS_MAX = 60_000;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static Customer owner;
  private static Customer courier;

  private final String fe1 = cluster.frontEnd(1);
  private final Customer customer = new Customer(folder.resolve("customer.json"));

  @BeforeAll
  static void signUp() {
    owner = account("Olga", "RESTAURANT");
    courier = account("Cora", "COURIER");
    account("Rita", "COURIER");
  }

  /** A kitchen looks for messages only every few seconds, which pass here anyway. */
  @Test
  @Tag("slow")
  void an_order_that_waits_while_250_others_are_completed_stays_at_both_desks_and_gets_its_message()
      throws Exception {
    OrderRequest basket = basketIn(PLYMOUTH);
    JsonNode buried = offer(basket);
    move(owner, buried, "prepare", "ready");
    try (PipedClient kitchen = run("Olga", "kitchen", basket.restaurantId());
        PipedClient rival = run("Rita", "courier")) {
      assertIsReadyIn(kitchen.awaitText("kitchen > "), buried);
      assertIsReadyIn(rival.awaitText("courier > "), buried);
      customer
          .through(fe1)
          .sendToOrder(buried.path("id").asText(), "also allergic to walnuts!", key());
      for (int i = 0; i < 250; i++) {
        JsonNode order = offer(basket);
        move(owner, order, "prepare", "ready");
        move(courier, order, "claim", "pick-up", "deliver");
      }
      // A desk that shows a later order has caught up. Its price tells it from all the others.
      String last = total(offer(Customer.oneMoreOf(basket)));
      kitchen.awaitText(last);
      rival.awaitText(last);
      assertThat(kitchen.awaitText("walnuts!"))
          .contains(number(buried) + ". ALLERGY! The customer writes: also allergic to");
      assertIsReadyIn(kitchen.answerTo("list"), buried);
      assertIsReadyIn(rival.answerTo("list"), buried);
    }
    try (PipedClient kitchen = run("Olga", "kitchen", basket.restaurantId());
        PipedClient rival = run("Rita", "courier")) {
      assertIsReadyIn(kitchen.awaitText("kitchen > "), buried);
      assertIsReadyIn(rival.awaitText("courier > "), buried);
    }
  }

  @Test
  void a_courier_sees_the_offers_of_an_area_nearest_first_with_their_distances() throws Exception {
    String plymouth = number(offer(basketIn(PLYMOUTH)));
    String newcastle = number(offer(basketIn(NEWCASTLE)));
    String durham;
    try (PipedClient desk = run("Rita", "courier", "--postcode", DURHAM, "--within", "18 miles")) {
      assertThat(desk.awaitText("courier > "))
          .contains("within 29.0 km of DH1 3LE")
          .containsPattern(newcastle + " +ACCEPTED +2\\d\\.\\d km");
      durham = number(offer(basketIn(DURHAM)));
      assertThat(desk.awaitText("away")).contains("NEW 2: " + durham);
      assertThat(desk.answerTo("list"))
          .containsSubsequence("Away", durham, newcastle)
          .doesNotContain(plymouth);
    }
    assertThat(deliveries("--postcode", NEWCASTLE, "--within", "30km"))
        .containsSubsequence("Away", newcastle, durham)
        .doesNotContain(plymouth);
    assertThat(deliveries("--postcode", DURHAM)).contains(durham).doesNotContain(newcastle);
    assertThat(deliveries())
        .containsSubsequence(durham, newcastle, plymouth)
        .doesNotContain("Away");
  }

  @Test
  void a_cancelled_order_is_cancelled_on_a_network_printer_and_on_the_screen() throws Exception {
    OrderRequest basket = basketIn(LEEDS);
    try (ServerSocket printer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PipedClient kitchen =
            run(
                "Olga",
                "kitchen",
                basket.restaurantId(),
                "--print",
                "127.0.0.1:" + printer.getLocalPort(),
                "--paper",
                "58")) {
      kitchen.awaitText("kitchen > ");
      JsonNode order = offer(basket);
      assertThat(ticket(printer))
          .contains(number(order), "-".repeat(32))
          .doesNotContain("-".repeat(33), "CANCELLED");
      move(customer, order, "cancel");
      assertThat(ticket(printer)).containsSubsequence("CANCELLED", number(order));
      assertThat(kitchen.awaitText("by the customer"))
          .contains("CANCELLED 1: " + number(order))
          .doesNotContain("no longer available");
    }
  }

  @Test
  void a_kitchen_hears_who_comes_and_when_the_order_has_left() throws Exception {
    OrderRequest basket = basketIn(LEEDS);
    JsonNode order = offer(basket);
    move(owner, order, "prepare", "ready");
    try (PipedClient kitchen = run("Olga", "kitchen", basket.restaurantId())) {
      kitchen.awaitText("kitchen > ");
      move(courier, order, "claim");
      kitchen.awaitText(number(order) + ". Cora is coming to pick it up.");
      assertThat(kitchen.answerTo("list")).contains("Cora is coming to pick it up.");
      move(courier, order, "pick-up");
      kitchen.awaitText("Cora picked it up at ");
      move(courier, order, "deliver");
      kitchen.awaitText(number(order) + ". Delivered.");
    }
  }

  @Test
  void an_order_for_later_gets_its_ticket_when_it_is_started_however_early() throws Exception {
    OrderRequest now = basketIn(YORK);
    String tomorrow =
        TestClock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS).toString();
    OrderRequest basket =
        new OrderRequest(
            now.restaurantId(),
            now.service(),
            now.postcode(),
            now.lines(),
            null,
            0,
            now.deliverTo(),
            null,
            null,
            tomorrow,
            null,
            null);
    try (ServerSocket printer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PipedClient kitchen =
            run(
                "Olga",
                "kitchen",
                now.restaurantId(),
                "--print",
                "127.0.0.1:" + printer.getLocalPort())) {
      kitchen.awaitText("kitchen > ");
      JsonNode later = offer(basket);
      JsonNode first = offer(now);
      assertThat(ticket(printer)).as("accepting it prints nothing").contains(number(first));
      move(owner, later, "prepare");
      assertThat(ticket(printer)).contains(number(later));
      kitchen.awaitText(number(later) + ", PREPARING");
      assertThat(kitchen.answerTo("list")).containsPattern(number(later) + " +PREPARING");
    }
  }

  private static String ticket(ServerSocket printer) throws IOException {
    printer.setSoTimeout(TICKET_MILLIS_MAX);
    try (Socket socket = printer.accept()) {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  private static void assertIsReadyIn(String list, JsonNode order) {
    assertThat(list).containsPattern(number(order) + " +READY");
  }

  private String deliveries(String... options) throws IOException {
    String[] command =
        Stream.concat(Stream.of("deliveries"), Stream.of(options)).toArray(String[]::new);
    PipedClient client = run("Rita", command);
    client.close();
    return client.awaitText("Number");
  }

  private PipedClient run(String name, String... command) throws IOException {
    return new PipedClient(fe1, folder.resolve(name + ".json"), command);
  }

  /** A basket at a restaurant near this postcode, which then belongs to Olga. */
  private OrderRequest basketIn(String postcode) {
    OrderRequest basket = customer.basket(fe1, postcode);
    owner
        .through(fe1)
        .own(basket.restaurantId(), "Olga", key(), RunningCluster.KEY.linkCredential());
    return basket;
  }

  /** Places an order and accepts it, which offers it to couriers. */
  private JsonNode offer(OrderRequest basket) {
    JsonNode order = customer.through(fe1).place(basket, key()).json();
    move(owner, order, "accept");
    return order;
  }

  private void move(Customer who, JsonNode order, String... words) {
    for (String word : words) {
      who.through(fe1).move(order.path("id").asText(), word, key());
    }
  }

  private static String number(JsonNode order) {
    return order.path("number").asText();
  }

  private static String total(JsonNode order) {
    long pence = order.path("totalPence").asLong();
    return "\u00a3%d.%02d".formatted(pence / 100, pence % 100);
  }

  private static String key() {
    return UUID.randomUUID().toString();
  }

  private static Customer account(String name, String role) {
    return Customer.loggedIn(name, role, cluster.frontEnd(1), folder);
  }
}
