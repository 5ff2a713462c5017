package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One person cooks a rush of orders, in a cluster of real processes. */
class FridayNightTest {
  private static final int ORDERS = 15;
  private static final int ORDERS_BEFORE_THE_KILL = 5;
  private static final Duration LAST_COOKED_MAX = Duration.ofMinutes(3);

  /**
   * What can be pressed, the most urgent first. The person never looks at anything but the page.
   */
  private static final String PRESS_NEXT =
      """
      const next = ['accept', 'ready', 'prepare']
        .map(step => document.querySelector(`.ticket [data-do=${step}]:enabled`))
        .find(button => button);
      next?.click();
      return document.querySelectorAll('[data-column=Ready] > li').length;
      """;

  @TempDir Path folder;

  /** Nobody tells the page, or the person, that a replica manager is gone. */
  @Test
  void one_person_cooks_fifteen_orders_while_a_replica_manager_dies() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(folder);
        Browser browser = Browser.open(Browser.DESK)) {
      browser.keepTimeWith(InstantSource.system());
      String home = cluster.frontEnd();
      Workers.owner(home, "Olga");
      Workers.account(home, "Ann", "CUSTOMER");
      String[] customer = Workers.session(home, "Ann");
      Workers.logIn(browser, home + "/kitchen", "Olga");
      browser.click("#restaurants a");
      browser.awaitText("#live", "Live");
      // The cook takes one step for each new order and needs three, so a queue builds up.
      List<String> orders = new ArrayList<>();
      while (orders.size() < ORDERS) {
        String order = Workers.order(home, customer);
        orders.add(order);
        if (orders.size() == ORDERS_BEFORE_THE_KILL) {
          cluster.kill("rm2");
        }
        browser.await(Workers.card(order));
        browser.run(PRESS_NEXT);
      }
      await("all orders are ready")
          .atMost(LAST_COOKED_MAX)
          .until(() -> browser.run(PRESS_NEXT), cooked -> cooked.equals((long) ORDERS));
      for (String order : orders) {
        assertThat(Workers.seen(home, order, customer).path("events").findValuesAsText("status"))
            .containsExactly("PLACED", "ACCEPTED", "PREPARING", "READY");
      }
    }
  }
}
