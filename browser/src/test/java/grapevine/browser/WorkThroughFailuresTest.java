package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restaurants can continue when their page's front end is lost. */
class WorkThroughFailuresTest {
  private static final Duration SEEN_MAX = Duration.ofSeconds(30);

  @TempDir Path folder;

  @Test
  void the_list_of_orders_continues_at_another_front_end() throws Exception {
    try (RunningCluster cluster = new RunningCluster(folder, 3, 2);
        Browser browser = Browser.open(Browser.DESK)) {
      String first = cluster.frontEnd(1);
      String second = cluster.frontEnd(2);
      Workers.owner(first, "Olga");
      Workers.account(first, "Ann", "CUSTOMER");
      String[] customer = Workers.session(first, "Ann");
      Workers.awaitTwoFrontEnds(first);
      Workers.logIn(browser, first + "/kitchen", "Olga");
      browser.click("#restaurants a");
      browser.awaitText("#live", "Live");
      browser.awaitTrue(Customer.KNOWS_TWO_FRONT_ENDS);
      cluster.closeFrontEnd(1);
      Workers.awaitStatus(browser, "#connection", "has switched to a different one");
      String order = Workers.order(second, customer);
      browser.awaitText("#calling", "New order", SEEN_MAX);
      browser.click(Workers.press(order, "accept"));
      await()
          .atMost(SEEN_MAX)
          .until(
              () ->
                  Workers.seen(second, order, customer).path("status").asText().equals("ACCEPTED"));
      // The browser itself logs each failed connection, and each call that the first front end
      // refused while it stopped: the page asks for its rights as soon as it is live.
      assertThat(browser.complaints())
          .filteredOn(it -> !it.contains("net::ERR_"))
          .allMatch(it -> it.startsWith(first + "/") && it.contains("status of 503"));
    }
  }
}
