package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.ConnectionSettings;
import grapevine.api.Request;
import grapevine.client.ClientMain;
import grapevine.client.demo.DemoCrew;
import grapevine.client.demo.DemoFailed;
import grapevine.client.request.Connection;
import grapevine.client.request.WaitIndicator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a newcomer does after the README's first command, in a real terminal of 80 by 24. */
@NullMarked
@Tag("slow")
class OrderStoryTest {
  private static final String CREDENTIAL = RunningCluster.KEY.linkCredential();
  private static final String BURGERS = "dh1-3le-burger";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 2, 1);

  private final String fe1 = cluster.frontEnd(1);

  @Test
  void a_newcomer_finds_food_orders_it_and_watches_it_being_delivered() throws Exception {
    cluster.setTimeOfDay(Instant.now()); // The client is a real process.
    Path session = folder.resolve("newcomer.json");
    try (Tmux terminal = tracedClient(session)) {
      findBurgers(terminal);
      checkOut(terminal);
      terminal.awaitPrompt("play the kitchen and the courier? [yes] >");
      JsonNode order = new Customer(session).through(fe1).orders().json().at("/items/0");
      String number = order.path("number").asText();
      terminal.press("Enter");
      terminal.awaitText(number + ": OUT_FOR_DELIVERY");
      terminal.enter("trace off");
      terminal.awaitPrompt("Postcode >");
      assertThat(terminal.screen()).contains(number + ": COMPLETED. Delivered.");
      terminal.enter("q");
      terminal.awaitText("You have placed order " + number + ". Nothing else was ordered.");
      terminal.awaitText("ended with 0 sane");

      assertThatTheCrewHasLeft();

      String all = terminal.transcript();
      assertThat(all)
          .containsSubsequence(
              "Placed: order " + number,
              number + ": PLACED",
              number + ": ACCEPTED",
              number + ": PREPARING",
              number + ": READY",
              "The trace is off.");
      assertThat(all.lines())
          .as("the terminal has broken no line:%n%s", all)
          .allMatch(line -> line.stripTrailing().length() <= 80);
    }
  }

  @Test
  void the_crew_takes_no_restaurant_from_its_owner() {
    Customer.loggedIn("Olga", "RESTAURANT", fe1, folder)
        .through(fe1)
        .own("dh1-3le-mexican", "Olga", "own", CREDENTIAL);
    cluster.awaitConvergence(); // The crew has no token.
    DemoCrew crew = new DemoCrew(this::connect, Optional.of(CREDENTIAL));

    assertThatThrownBy(() -> crew.start("dh1-3le-mexican"))
        .isInstanceOf(DemoFailed.class)
        .hasMessageContaining("Olga runs this restaurant");
  }

  @Test
  void the_crew_gives_nothing_to_an_account_that_has_taken_its_name() {
    new Customer(folder.resolve("squatter.json"))
        .through(fe1)
        .create("Demo cook", Customer.PASSWORD, "RESTAURANT", "squat", CREDENTIAL);
    cluster.awaitConvergence();

    DemoCrew.Shift shift = new DemoCrew(this::connect, Optional.of(CREDENTIAL)).start(BURGERS);
    assertThat(owner()).startsWith("Demo cook ");
    shift.close();
    assertThatTheCrewHasLeft();
  }

  @Test
  void control_c_while_the_crew_works_leaves_no_account_and_no_owner() throws Exception {
    cluster.setTimeOfDay(Instant.now());
    try (Tmux terminal = tracedClient(folder.resolve("impatient.json"))) {
      findBurgers(terminal);
      checkOut(terminal);
      terminal.answer("courier? [yes] >", "");
      terminal.awaitText(": ACCEPTED");
      terminal.press("C-c");
      terminal.awaitText("ended with 130 sane");
      assertThat(terminal.transcript())
          .contains("Interrupted. You have placed order")
          .doesNotContain("grapevine failed", "stopped playing", "could not be deleted");
    }
    assertThatTheCrewHasLeft();
  }

  private void assertThatTheCrewHasLeft() {
    assertThat(owner()).isEmpty();
    assertThat(listed(Request.get("/v1/accounts")))
        .filteredOn(account -> account.name().matches("Demo (cook .*|courier.*)"))
        .allMatch(Item::deleted);
  }

  private String owner() {
    return listed(Request.get("/v1/office/restaurants").withParameter("q", BURGERS)).get(0).owner();
  }

  /** An account or a restaurant. */
  private record Item(String name, boolean deleted, String owner) {}

  private List<Item> listed(Request list) {
    cluster.awaitConvergence();
    try (Connection operator = connect()) {
      return operator.send(list.withCredential(CREDENTIAL)).asPageOf(Item.class).items();
    }
  }

  private static void findBurgers(Tmux terminal) throws IOException {
    terminal.answer("Postcode >", "DH1 3LE");
    terminal.awaitPrompt("n for more >");
    assertThat(terminal.screen())
        .as("the list begins on the screen, below its trace")
        .containsSubsequence("GET /v1/restaurants", "Cuisine", "1  ");
    terminal.enter("lasagna");
    terminal.awaitText("Did you mean \"lasagne\"?");
    terminal.awaitText("Restaurants for \"lasagne\"");
    terminal.enter("burger");
    terminal.awaitText("Restaurants for \"burger\"");
    terminal.enter("1");
    terminal.awaitPrompt("c to check out >");
    assertThat(terminal.screen()).containsSubsequence("Stack Yard", "1  Classic beef burger");
    terminal.enter("n");
    terminal.awaitText("8 Vanilla milkshake");
    terminal.answer("c to check out >", "2 milkshakes");
    terminal.awaitText("Added 2 x Vanilla milkshake.");
    terminal.answer("c to check out >", "2 chips");
    terminal.awaitText("Added 2 x Skin-on chips.");
  }

  private static void checkOut(Tmux terminal) throws IOException {
    terminal.answer("c to check out >", "c");
    terminal.answer("at TIME for later >", "");
    terminal.answer("Name >", "Ada");
    terminal.answer("House and street >", "1 North Road");
    terminal.answer("Address line 2 (Enter for none) >", "");
    terminal.answer("Phone >", "0191 496 0000");
    terminal.answer("intolerance (Enter for none) >", "");
    terminal.answer("Note (Enter for none) >", "");
    terminal.answer("card) >", "cash");
    terminal.awaitPrompt("(yes/no) >");
    assertThat(terminal.screen()).contains("Total", "to Ada, 1 North Road, DH1 3LE");
    terminal.enter("y");
  }

  private Tmux tracedClient(Path session) throws IOException {
    Path key = Files.writeString(folder.resolve("demo.key"), RunningCluster.KEY_TEXT);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    return Tmux.runInUsualWindow(
        ClientMain.class,
        Map.of("XDG_STATE_HOME", folder.resolve("state").toString()),
        "order",
        "--trace",
        "--front-end",
        fe1,
        "--session",
        session.toString(),
        "--timeout",
        "30",
        "--cluster-key",
        key.toString());
  }

  private Connection connect() {
    return new Connection(
        ConnectionSettings.of(fe1).withTimeout(Polling.PATIENCE),
        new WaitIndicator(System.err, false),
        region -> {});
  }
}
