package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import grapevine.standin.Ledger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An owner and an operator handle payment issues that need manual action. */
class MoneyPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1).withStripe();

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void an_owner_repays_a_failed_refund_and_an_operator_finds_a_second_payment() {
    Workers.account(home, "Boss", "OPERATOR");
    Workers.owner(home, "Vine");
    Workers.putAsOperator(home + "/v1/settings", "{\"onlinePayments\":true}");
    String[] owner = Workers.session(home, "Vine");
    String order = paidAndCooked(owner);
    Ledger ledger = cluster.stripe().ledger();
    Customer.post(
        home + "/v1/orders/" + order + "/refunds", "{\"pence\":300,\"reason\":\"Cold\"}", owner);
    awaitOrder(order, owner, "/payment/refunds/0/state", "DONE");
    ledger.failRefund(order);
    awaitOrder(order, owner, "/owedPence", "300");
    ledger.duplicate(order);

    Workers.logIn(browser, home + "/office", "Boss");
    browser.click("#money-cases a");
    browser.awaitText("#comparisons", "Not reconciled yet.");
    browser.click("[data-do=compare]");
    browser.awaitText("#comparisons", "Reconciliation has started.");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                Customer.send("GET", home + "/v1/office/comparisons", "", Workers.OPERATOR)
                    .at("/items/0")
                    .has("last"));
    browser.click("#again");
    browser.awaitText(".differences", "in a second payment for this order");
    Workers.look(browser, "money");
    browser.picture("office-money");
    tickOff("SECOND_PAYMENT", "dialog button.main");

    browser.clearStorage();
    browser.driver().manage().deleteAllCookies();
    Workers.logIn(browser, home + "/kitchen", "Vine");
    browser.click("#restaurants a", "#all-statuses", "#money-cases a");
    browser.awaitText("#cases", "A refund of £3.00 has failed.");
    assertThat(browser.count("#cases [data-kind]")).isOne();
    Workers.look(browser, "cases");
    Workers.open(browser, "Money", "Takings");
    browser.awaitText("#open-issues", "Payment needs attention on 1 order.");
    browser.click("#open-issues a", "#cases [data-do=view-order]");
    browser.awaitText("[data-opened]", "Ada King");
    browser.driver().navigate().refresh();
    tickOff("OWED", "#repaid-cash");

    assertThat(browser.text("#cases")).doesNotContain("still owed");
    awaitOrder(order, owner, "/payment/refunds/0/state", "BY_HAND");
    awaitOrder(order, owner, "/payment/refunds/0/method", "CASH");
    topUpAndSeeBothPayments(paidAndCooked(owner), owner);
    assertThat(browser.complaints()).isEmpty();
  }

  private void topUpAndSeeBothPayments(String order, String[] owner) {
    String online =
        PayOnlineTest.pounds(Workers.seen(home, order, owner).path("totalPence").asLong());
    String more =
        "{\"lines\":[{\"itemId\":%s,\"quantity\":1}]}".formatted(Workers.dish(home).path("id"));
    Customer.post(home + "/v1/orders/" + order + "/amend", more, owner);
    Workers.move(home, order, "collect", owner);
    Workers.open(browser, "Orders", "History");
    browser.click(Workers.press(order, "open"));
    browser.awaitText("[data-opened] .due", "Paid " + online + " online + £");
  }

  private void tickOff(String kind, String answer) {
    String found = "#cases [data-kind=" + kind + "]";
    browser.click(found + " [data-do=tick-off]");
    browser.click(answer);
    browser.awaitText(found, "Resolved.");
  }

  private String paidAndCooked(String[] owner) {
    String basket =
        """
        {"restaurantId":"%s","service":"COLLECTION","postcode":"%s","paymentMethod":"ONLINE",
        "lines":[{"itemId":"%s","quantity":8,"choices":[]}],
        "deliverTo":{"name":"Ada King","phone":"0191 496 0000"}}\
        """
            .formatted(
                Customer.RESTAURANT, Customer.POSTCODE, Workers.dish(home).path("id").asText());
    String order = Customer.post(home + "/v1/orders", basket, owner).path("id").asText();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Workers.seen(home, order, owner).path("payment").has("url"));
    cluster.stripe().ledger().pay(order);
    awaitOrder(order, owner, "/status", "PLACED");
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    awaitOrder(order, owner, "/payment/online", "TAKEN");
    return order;
  }

  private void awaitOrder(String order, String[] viewer, String pointer, String value) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Workers.seen(home, order, viewer).at(pointer).asText(), value::equals);
  }
}
