package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An open order stays visible, however many later orders are completed. */
class BuriedOrderTest {
  private static final int OTHERS = 250;
  private static final int AT_ONCE = 3;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] customer;
  private static String[] owner;
  @AutoClose private final Browser kitchen = Browser.open(Browser.DESK);
  @AutoClose private final Browser courier = Browser.open(Browser.PHONE);

  @AutoClose("shutdownNow")
  private final ExecutorService others = Executors.newFixedThreadPool(AT_ONCE);

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.account(home, "Ann", "CUSTOMER");
    Workers.account(home, "Cora", "COURIER");
    customer = Workers.session(home, "Ann");
    owner = Workers.session(home, "Olga");
  }

  @Test
  void a_delivery_without_a_courier_stays_on_both_pages_while_250_others_are_completed()
      throws Exception {
    Workers.logIn(kitchen, home + "/kitchen", "Olga");
    kitchen.click("#restaurants a");
    Workers.logIn(courier, home + "/courier", "Cora");
    String buried = readyOrder();
    awaitOnly(buried);

    Workers.account(home, "Rita", "COURIER");
    String[] rita = Workers.session(home, "Rita");
    Callable<String> delivery =
        () -> {
          String order = readyOrder();
          List.of("claim", "pick-up", "deliver")
              .forEach(step -> Workers.move(home, order, step, rita));
          return order;
        };
    for (Future<String> done : others.invokeAll(Collections.nCopies(OTHERS, delivery))) {
      assertThat(Workers.seen(home, done.get(), customer).path("status").asText())
          .isEqualTo("COMPLETED");
    }
    // When the pages show this one, they have heard of all before it.
    String last = readyOrder();
    awaitOnly(buried, last);

    kitchen.driver().navigate().refresh();
    courier.driver().navigate().refresh();
    awaitOnly(buried, last);
    courier.click(Workers.press(buried, "claim"));
    courier.find("#mine " + Workers.press(buried, "pick-up"));
  }

  private static String readyOrder() {
    String order = Workers.order(home, customer);
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    return order;
  }

  private void awaitOnly(String... orders) {
    for (String order : orders) {
      kitchen.find("[data-column=Ready] " + Workers.card(order));
      courier.find("#free " + Workers.card(order));
    }
    for (Browser page : List.of(kitchen, courier)) {
      page.awaitTrue("document.querySelectorAll('[data-order]').length === " + orders.length);
    }
  }
}
