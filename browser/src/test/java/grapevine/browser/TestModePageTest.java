package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import grapevine.standin.StripeStandIn;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a guest and the owner see when the replica managers are started with a Stripe test key. */
@NullMarked
class TestModePageTest {
  @TempDir Path folder;

  @AutoClose
  private final StripeStandIn stripe =
      new StripeStandIn(0, "sk_test_page", "whsec_page", null, TestClock::nowMillis);

  @AutoClose
  private final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1).withStripe(stripe);

  @AutoClose private final Browser browser = Browser.openFull(Browser.PHONE);

  TestModePageTest() throws IOException {}

  @Test
  void only_the_owner_can_pay_online_and_the_order_says_test() throws Exception {
    String home = cluster.started().frontEnd(1);
    Workers.putAsOperator(home + "/v1/settings", "{\"onlinePayments\":true}");
    Workers.owner(home, "Olga");
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    browser.await("input[value=CASH]");
    assertThat(browser.isShown("input[value=ONLINE]")).isFalse();

    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/payments/" + Customer.RESTAURANT);
    browser.awaitText("#test-mode", "only logged-in staff can pay online");
    browser.picture("test-mode-payments");

    browser.visit(home + "/#/checkout");
    Customer.sayWhere(browser);
    browser.click("input[value=ONLINE]");
    browser.stopTimers(Customer.PAYING_MILLIS);
    browser.click("#place");
    browser.awaitText("h1", "TEST: ");
    browser.find("button[value=accepted]").click();
    String order = Customer.placed(browser);
    browser.awaitText(".test-order", "no money moves");
    browser.picture("test-mode-order");

    browser.visit(home + "/kitchen#/inbox/" + Customer.RESTAURANT);
    browser.awaitText(Workers.card(order), "TEST: do not cook or hand over");
    browser.picture("test-mode-board");
    browser.click(Workers.press(order, "open"));
    assertThat(Workers.printed(browser, Workers.pressOpened(order, "print-bag")))
        .contains("TEST")
        .doesNotContain("PAID");
  }
}
