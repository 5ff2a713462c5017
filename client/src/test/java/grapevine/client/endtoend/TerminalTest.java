package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.ordering.orders.OrderRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The client in a real terminal that is forty columns wide, used with the keyboard. */
@Tag("slow")
class TerminalTest {
  private static final int NARROW = 40;
  private static final String PASSWORD = "correct horse";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 2, 1);

  private final String fe1 = cluster.frontEnd(1);

  @BeforeAll
  static void requireTmux() {
    assertThat(Tmux.isThere()).as("tmux is missing: apt-get install tmux").isTrue();
  }

  /** The client is a real process. */
  @BeforeAll
  static void useRealClock() {
    cluster.setTimeOfDay(Instant.now());
  }

  @Test
  void from_a_postcode_to_an_order_that_is_followed_live() throws Exception {
    Customer shopper = new Customer(folder.resolve("shopper.json"));
    OrderRequest basket = shopper.basket(fe1);
    JsonNode menu = shopper.through(fe1).menu(basket.restaurantId()).json();
    String dish = nameOf(menu, basket.lines().get(0).itemId());
    Customer owner = owner("Olga", basket.restaurantId());
    Path state = folder.resolve("state");
    Map<String, String> environment = Map.of("XDG_STATE_HOME", state.toString());
    Path session = folder.resolve("diner.json");
    try (Tmux terminal = client(environment, session, "order")) {
      terminal.awaitText("Postcode >");
      terminal.type("dh1 3l");
      terminal.press("Tab");
      terminal.awaitText("Postcode > DH1 3LE");
      terminal.press("Enter");
      String restaurant = restaurant(shopper, basket.restaurantId());
      terminal.awaitText("for more >");
      terminal.type(restaurant.substring(0, restaurant.indexOf(',')));
      terminal.press("Tab");
      terminal.awaitText(restaurant);
      terminal.press("Enter");
      terminal.awaitText("check out >");
      terminal.enter(dish + " " + basket.lines().get(0).quantity());
      terminal.awaitText("Added " + basket.lines().get(0).quantity() + " x");
      terminal.answer("check out >", "c");
      terminal.awaitText("Enter to continue, s for collection, at TIME for later >");
      terminal.press("Enter");
      terminal.answer("Name >", "Ada King");
      terminal.answer("House and street >", "1 North Road");
      terminal.answer("Address line 2 (Enter for none) >", "");
      terminal.answer("Phone >", "Flat 2");
      terminal.awaitText("A phone number has at least 7 digits.");
      terminal.answer("Phone >", "0191 496 0000");
      terminal.answer("Allergy or intolerance (Enter for none) >", "None");
      terminal.answer("Note (Enter for none) >", "b");
      terminal.answer("Allergy or intolerance (Enter for none) >", "Kiwi");
      terminal.answer("Note (Enter for none) >", "");
      terminal.answer("card) >", "cash");
      terminal.awaitText("Allergy: Kiwi");
      terminal.answer("(yes/no) >", "yse");
      terminal.awaitText("Please type yes or no.");
      terminal.answer("(yes/no) >", "yes");
      terminal.awaitText("Following your order live");
      terminal.awaitText("Your order is saved, and has a backup copy.");
      terminal.awaitText("grapevine kitchen " + basket.restaurantId());

      Customer diner = new Customer(session);
      String order = diner.through(fe1).orders().json().at("/items/0/id").asText();
      assertThat(diner.through(fe1).orders().json().at("/items/0").toString()).contains("Kiwi");
      cluster.awaitConvergence(); // The owner's token does not name the order.
      owner.through(fe1).move(order, "accept", "accept");
      terminal.awaitText("ACCEPTED");
      assertThat(terminal.screen().lines())
          .as("nothing was broken by the terminal:%n%s", terminal.screen())
          .filteredOn(line -> !line.contains("> ")) // typed text may continue on the next line
          .allMatch(line -> line.stripTrailing().length() <= NARROW);
      terminal.enter("?");
      terminal.awaitText("Press Enter to stop following");
      terminal.press("Enter");
      terminal.answer("Postcode >", "q");
      terminal.awaitText("Nothing else was ordered.");
      terminal.awaitText("ended with 0 sane");
    }
    Path history = state.resolve("grapevine").resolve("history");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
        .isEqualTo("rw-------");
    assertThat(Files.readString(history))
        .contains("DH1 3LE")
        .doesNotContain("Ada", "North", "0191");
  }

  @Test
  void a_kitchen_sees_an_order_come_and_accepts_it() throws Exception {
    Customer customer = new Customer(folder.resolve("customer.json"));
    OrderRequest basket = customer.basket(fe1);
    Path session = folder.resolve("Kim.json");
    owner("Kim", basket.restaurantId());
    try (Tmux terminal = client(Map.of(), session, "kitchen", basket.restaurantId())) {
      terminal.awaitText("kitchen >");
      String order = customer.order(fe1, basket, "order", 2);
      terminal.awaitText("NEW ");
      String number = terminal.screen().replaceAll("(?s).*NEW (\\d+):.*", "$1");
      terminal.type("acc");
      terminal.press("Tab");
      terminal.awaitText("kitchen > accept");
      terminal.enter(number + " 25m");
      terminal.awaitText("ACCEPTED. Expected ");
      cluster.awaitConvergence();
      assertThat(customer.statusOf(fe1, order)).isEqualTo("ACCEPTED");
      terminal.awaitPrompt("kitchen >");
      terminal.press("C-d");
      terminal.awaitText("ended with 0 sane");
    }
  }

  /** The server never answers: the client shows that it waits, until the user gives up. */
  @Test
  void control_c_during_a_write_says_the_key_to_repeat_it_with() throws Exception {
    Path session = folder.resolve("pending.json");
    Files.writeString(session, "{\"version\":1,\"guest\":\"guest-1\"}");
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String url = "http://127.0.0.1:" + silent.getLocalPort();
      try (Tmux terminal =
          Tmux.run(
              NARROW,
              Map.of(),
              new String[] {
                "claim",
                "o-1",
                "--key",
                "key-9",
                "--timeout",
                "60",
                "--front-end",
                url,
                "--session",
                session.toString()
              })) {
        terminal.awaitText("waiting for a response");
        terminal.press("C-c");
        terminal.awaitText("--key key-9 ended with 130 sane");
      }
    }
  }

  /** Also works after the line editor was used. The message has the command for the shell. */
  @Test
  void control_c_during_a_write_at_a_desk_says_the_key() throws Exception {
    CountDownLatch written = new CountDownLatch(1);
    CountDownLatch done = new CountDownLatch(1);
    try (MockWebServer server = new MockWebServer()) {
      server.setDispatcher(neverAnswersWrites(written, done));
      server.start();
      String url = server.url("/").toString();
      String session = folder.resolve("desk.json").toString();
      try (Tmux terminal =
          Tmux.run(
              NARROW,
              Map.of(),
              new String[] {
                "courier", "--timeout", "60", "--front-end", url, "--session", session
              })) {
        terminal.awaitPrompt("courier >");
        assertThat(terminal.awaitWritten("courier"))
            .as("a question to the terminal, whose late answer would be read as typing")
            .doesNotContain("\033[c");
        terminal.enter("claim 1");
        // A slow read shows the same line.
        await().until(() -> written.getCount() == 0);
        terminal.awaitText("waiting for a response");
        terminal.press("C-c");
        terminal.awaitText("grapevine claim o-1 --key ");
        terminal.awaitText("ended with 130 sane");
      } finally {
        done.countDown();
      }
    }
  }

  private static Dispatcher neverAnswersWrites(CountDownLatch written, CountDownLatch done) {
    String page =
        "{\"items\":[{\"id\":\"o-1\",\"status\":\"READY\",\"totalPence\":100,"
            + "\"placedAt\":\"2026-11-21T18:00:00Z\",\"lines\":[]}],\"nextCursor\":null}";
    return new Dispatcher() {
      @Override
      public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
        if (!request.getMethod().equals("GET")) {
          written.countDown();
          done.await(2, TimeUnit.MINUTES);
        }
        int status = request.getTarget().contains("/events") ? 503 : 200;
        return new MockResponse.Builder()
            .code(status)
            .addHeader("Content-Type", "application/json")
            .body(page)
            .build();
      }
    };
  }

  @Test
  void messages_arrive_above_the_line_that_is_being_typed() throws Exception {
    Customer.loggedIn("Ina", null, fe1, folder);
    Calls sender = Customer.loggedIn("Sam", null, fe1, folder).through(fe1);
    sender.sendToAccount("Ina", "This one waited", "first");
    Map<String, String> environment = Map.of("XDG_STATE_HOME", folder.resolve("ina").toString());
    try (Tmux terminal = client(environment, folder.resolve("Ina.json"), "order")) {
      terminal.awaitText("This one waited");
      terminal.awaitPrompt("Postcode >");
      terminal.type("DH1 3");
      terminal.awaitText("Postcode > DH1 3");
      sender.sendToAccount("Ina", "This one is new", "second");
      terminal.awaitText("This one is new");
      terminal.type("LE");
      terminal.awaitText("Postcode > DH1 3LE");
      assertThat(terminal.screen())
          .containsOnlyOnce("This one waited")
          .containsSubsequence("This one is new", "Postcode > DH1 3LE");
    }
  }

  @Test
  void a_password_is_neither_shown_nor_remembered() throws Exception {
    Customer bob = new Customer(folder.resolve("bob.json"));
    bob.through(fe1).create("Bob", PASSWORD, null, "create", null);
    cluster.awaitConvergence(); // The terminal has no token.
    Path state = folder.resolve("secret-state");
    Map<String, String> environment = Map.of("XDG_STATE_HOME", state.toString());
    try (Tmux terminal = client(environment, folder.resolve("login.json"), "login", "Bob")) {
      terminal.awaitText("Password:");
      terminal.enter(PASSWORD);
      terminal.awaitText("ended with 0 sane");
      assertThat(terminal.screen()).contains("Bob").doesNotContain("horse");
    }
    assertThat(Files.readString(state.resolve("grapevine").resolve("history"))).isEmpty();
  }

  private Tmux client(Map<String, String> environment, Path session, String... command)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--front-end", fe1, "--session", session.toString(), "--timeout", "30"));
    return Tmux.run(NARROW, environment, all.toArray(String[]::new));
  }

  private static String nameOf(JsonNode menu, String itemId) {
    return menu.findParents("inStock").stream()
        .filter(item -> item.path("id").asText().equals(itemId))
        .map(item -> item.path("name").asText())
        .findFirst()
        .orElseThrow();
  }

  private String restaurant(Customer customer, String id) {
    JsonNode found = customer.through(fe1).restaurants("postcode", "DH1 3LE").json();
    for (JsonNode restaurant : found.path("items")) {
      if (restaurant.path("id").asText().equals(id)) {
        return restaurant.path("name").asText();
      }
    }
    throw new AssertionError("not on the first page: " + id);
  }

  private Customer owner(String name, String restaurantId) {
    Customer owner = new Customer(folder.resolve(name + ".json"));
    Calls calls = owner.through(fe1);
    String credential = RunningCluster.KEY.linkCredential();
    calls.create(name, PASSWORD, "RESTAURANT", "create-" + name, credential);
    calls.own(restaurantId, name, "own-" + name, credential);
    calls.logIn(name, PASSWORD);
    return owner;
  }
}
