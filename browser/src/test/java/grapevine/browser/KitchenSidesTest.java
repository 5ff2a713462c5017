package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * R31: the pages of a kitchen and its customers, while the first of three machines is cut off or
 * dead.
 */
@NullMarked
class KitchenSidesTest {
  private static final Duration SEEN_MAX = Duration.ofSeconds(30);

  @TempDir Path folder;
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);
  private RunningCluster cluster;
  private String first;
  private String second;
  private String[] customer;

  @BeforeEach
  void start() throws Exception {
    cluster = new RunningCluster(() -> folder, 3, 2).asPlayground().started();
    first = cluster.frontEnd(1);
    second = cluster.frontEnd(2);
    Workers.owner(first, "Olga");
    Workers.account(first, "Ann", "CUSTOMER");
    customer = Workers.session(first, "Ann");
    cluster.awaitConvergence();
    Workers.awaitTwoFrontEnds(first);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void a_kitchen_sees_the_orders_of_both_sides_and_answers_each_where_it_is() {
    openKitchen();
    String before = Workers.order(first, customer);
    cluster.awaitConvergence();
    cluster.cutOffFirstMachine(true);
    String here = Workers.order(first, customer);
    String there = Workers.order(second, customer);
    for (String order : new String[] {before, here, there}) {
      browser.click(Workers.press(order, "accept"));
      browser.find(".cooking [data-status=ACCEPTED]" + Workers.card(order));
    }
    awaitAccepted(first, here);
    awaitAccepted(second, there);
    awaitAccepted(first, before);
    awaitAccepted(second, before);
    browser.await("#live[data-state=live]");

    cluster.cutOffFirstMachine(false);
    cluster.awaitConvergence();
    browser.click(Workers.press(there, "prepare"));
    browser.find(".cooking [data-status=PREPARING]" + Workers.card(there));
    assertThat(browser.count(".ticket")).isEqualTo(3);
  }

  @Test
  void a_dead_machine_is_named_for_good_but_raises_no_lasting_alarm_and_its_page_still_loads() {
    openKitchen();
    browser.awaitTrue("navigator.serviceWorker.controller !== null");
    browser.awaitKept("/kitchen");
    cluster.closeFrontEnd(1);
    cluster.close("rm1");
    browser.awaitText("#partial", "New orders may be missing", SEEN_MAX);
    browser.picture("server-out-of-reach");
    // The two minutes begin again whenever the page changes its front end, so the clock keeps
    // jumping.
    browser.run(
        "const now = Date.now; let jumps = 0; Date.now = () => now() + jumps * 121_000; setInterval(() => jumps++, 2_000);");
    Workers.awaitStatus(browser, "#partial.fine", "A server is out of reach");

    String order = Workers.order(second, customer);
    browser.driver().navigate().refresh();
    browser.click(Workers.press(order, "accept"));
    awaitAccepted(second, order);
  }

  @Test
  void an_order_that_only_a_lost_machine_has_stays_on_the_board() {
    openKitchen();
    cluster.cutOffFirstMachine(true);
    String stranded = Workers.order(first, customer);
    browser.find(Workers.card(stranded));
    cluster.closeFrontEnd(1);
    Workers.awaitStatus(browser, "#partial", "cannot reach one of the servers");
    String order = Workers.order(second, customer);
    browser.click(Workers.press(order, "accept"));
    awaitAccepted(second, order);
    assertThat(browser.isShown(Workers.card(stranded))).isTrue();
  }

  @Test
  void a_visitor_returns_by_the_address_that_they_first_typed_while_its_machine_is_dead() {
    Customer.fillBasket(browser, first);
    browser.awaitTrue("location.pathname.startsWith('/r/')");
    browser.awaitKept("/");
    cluster.closeFrontEnd(1);

    browser.driver().get(first + "/#/checkout");

    browser.awaitText("#place", "Order and pay");
  }

  @Test
  void an_open_checkout_orders_on_the_side_that_has_the_kitchen() {
    String[] owner = Workers.session(second, "Olga");
    Customer.fillBasket(browser, first);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.click("input[name=way][value=CASH]");
    browser.find("#place:enabled");
    cluster.cutOffFirstMachine(true);
    String restaurant = "/v1/restaurants/" + Customer.RESTAURANT;
    await()
        .until(
            () ->
                get(first + restaurant).has("partition")
                    && get(second + restaurant).has("partition"));
    get(second + restaurant + "/orders", owner);
    browser.click("#place");
    String order = Customer.placed(browser);
    assertThat(Workers.seen(second, order, owner).path("status").asText()).isEqualTo("PLACED");
  }

  private static JsonNode get(String url, String... headers) {
    return Customer.send("GET", url, "", headers);
  }

  private void openKitchen() {
    Workers.logIn(browser, first + "/kitchen", "Olga");
    browser.click("#restaurants a");
    browser.await("#live[data-state=live]");
    browser.awaitTrue(Customer.KNOWS_TWO_FRONT_ENDS);
  }

  private void awaitAccepted(String frontEnd, String order) {
    await()
        .atMost(SEEN_MAX)
        .until(
            () ->
                Workers.seen(frontEnd, order, customer).path("status").asText().equals("ACCEPTED"));
  }
}
