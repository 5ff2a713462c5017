package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An operator sets a marketplace's terms, and everybody reads their own amount. */
@NullMarked
class StatementsPageTest {
  /** Makes the page hear of a serious problem, which this healthy cluster does not have. */
  private static final String RAISE_ALERT =
      """
      return $modules.load('office/problem-strip.js').then(({PROBLEMS, problemsChanged}) => {
        const real = window.fetch;
        const problems = [{code: 'NO_BACKUP', severity: 'SERIOUS', message: 'Your orders have no backup.'}];
        window.fetch = async (url, options) => String(url).endsWith(PROBLEMS) ? Response.json({problems}) : real(url, options);
        problemsChanged();
      })
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo();

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @Test
  void the_operator_a_restaurant_and_a_courier_see_the_same_month() {
    String home = cluster.frontEnd(1);
    Workers.putAsOperator(
        home + "/v1/settings", "{\"business\":\"MARKETPLACE\",\"openToCouriers\":true}");
    Workers.account(home, "Boss", "OPERATOR");
    Workers.account(home, "Cat", "COURIER");
    OpenShop oak = OpenShop.inDurham(home, "The <b>Oak", "Olga");
    oak.at("PUT", "/drivers", "{'drivers':'PUBLIC'}");
    String order = deliverPie(oak, Workers.session(home, "Cat"));

    Workers.logIn(browser, home + "/office", "Boss");
    Workers.open(browser, "Money", "Statements");
    browser.awaitShown("With these terms, you earn nothing.");
    Workers.open(browser, "Money", "Terms");
    browser.type("#terms-commission", "12,5 %");
    browser.type("#terms-per-order", "0.20");
    browser.type("#terms-least-fee", "3.00");
    browser.click("#save-marketplace-terms");
    browser.awaitText("dialog", "Restaurants will owe you £2.70 more.");
    browser.click("//dialog//button[.='Change them']");
    browser.awaitText("#terms-history", "The commission is 12.5%, and £0.20 for each order.");
    Workers.look(browser, "terms");
    browser.picture("terms");

    // 12.5 % of 20.00, 0.20 for the order, and the courier's fee of 2.00.
    Workers.open(browser, "Money", "Statements");
    browser.awaitText("#restaurant-amounts [data-id]", "£4.70");
    browser.awaitText("#courier-amounts", "Cat");
    browser.awaitText(
        "#operator-income", "After £2.00 for couriers, the operator is left with £2.70.");
    Workers.look(browser, "statements");
    browser.picture("statements");

    browser.click("[data-courier]");
    browser.click("[data-delivery] [data-do=deduct]");
    browser.type("[id^=deduct-pence]", "0.50");
    browser.find("[id^=deduct-reason] option[value=DAMAGED]").click();
    Workers.look(browser, "a deduction");
    browser.picture("deduction");
    browser.click("[id^=save-deduct]");
    browser.awaitText("#operator-income", "After £1.50 for couriers");

    browser.clearStorage();
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/money/" + oak.id);
    browser.click("//nav[@id='tabs']/a[.='Statement']");
    browser.awaitText("#who-owes", "The <b>Oak owes the operator £4.20.");
    browser.click("[data-line=COMMISSION]");
    browser.awaitText("#statement-orders li", "£2.50");
    assertThat(browser.property("#statement-orders li a", "href")).endsWith(order);
    assertThat(browser.count("#own-terms")).isZero();
    Workers.look(browser, "statement");
    browser.picture("statement");

    browser.clearStorage();
    browser.resize(Browser.PHONE);
    Workers.logIn(browser, home + "/courier", "Cat");
    browser.click("a[href='#/finished']");
    browser.awaitText("[data-finished]", "Fee £1.50");
    browser.click("#to-statement");
    browser.awaitText("#courier-amounts strong", "£1.50");
    browser.click("#show-deliveries");
    browser.awaitText(
        "[data-delivery]", "The operator has taken off £0.50. The food arrived damaged.");
    Workers.look(browser, "a courier's statement");
    browser.picture("courier-statement");

    // The least fee is for new orders.
    readyPie(oak, "Fish pie");
    browser.click("#views a[href='#/']");
    browser.awaitText("#free .pay", "You earn £3.00");
    browser.picture("offer");
    browser.click("#free [data-do=claim]");
    browser.awaitText("#mine .pay", "You earn £3.00");
    // The browser logs the refusal that has asked about the sold order.
    assertThat(browser.complaints())
        .singleElement()
        .asString()
        .contains("/v1/marketplace-terms", "409");
  }

  @Test
  void a_printed_statement_has_none_of_the_operators_alerts() {
    String home = cluster.frontEnd(1);
    Workers.putAsOperator(home + "/v1/settings", "{\"business\":\"MARKETPLACE\"}");
    Workers.account(home, "Pat", "OPERATOR");
    OpenShop ash = OpenShop.inDurham(home, "The Ash", "Asha");

    Workers.logIn(browser, home + "/office", "Pat");
    Workers.open(browser, "Money", "Statements");
    assertOnlyTheStatementIsPrinted("#problem-strip p");

    browser.visit(home + "/kitchen#/statement/" + ash.id);
    assertOnlyTheStatementIsPrinted("#status");
  }

  private void assertOnlyTheStatementIsPrinted(String alert) {
    browser.find(".statement h1");
    browser.run(RAISE_ALERT);
    browser.find(alert);
    browser.driver().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
    assertThat(browser.isShown(alert)).isFalse();
    assertThat(browser.isShown(".statement h1")).isTrue();
    browser.driver().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", ""));
  }

  @Test
  void a_single_takeaway_sees_no_terms_and_no_statements() {
    String home = cluster.frontEnd(1);
    Workers.putAsOperator(home + "/v1/settings", "{\"business\":\"ONE_RESTAURANT\"}");
    Workers.account(home, "Sole", "OPERATOR");

    Workers.logIn(browser, home + "/office", "Sole");
    Workers.open(browser, "Money");

    assertThat(browser.count("a[href*=statements], a[href*=terms]")).isZero();
    assertThat(
            browser.run("return $modules.load('shared/places.js').then(it => it.hasStatements())"))
        .isEqualTo(false);
  }

  /** Returns the id of the order. */
  private static String deliverPie(OpenShop shop, String[] courier) {
    String id = readyPie(shop, "Game pie");
    for (String command : new String[] {"claim", "pick-up", "deliver"}) {
      Workers.move(shop.home, id, command, courier);
    }
    return id;
  }

  private static String readyPie(OpenShop shop, String name) {
    String pie = shop.addDish("{'category':'Pies','name':'%s','pricePence':2000}".formatted(name));
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"DH1 3LE","paymentMethod":"CASH",
        "lines":[{"itemId":"%s","quantity":1}],
        "deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}\
        """
            .formatted(shop.id, pie);
    String id = Customer.post(shop.home + "/v1/orders", order).path("id").asText();
    for (String command : new String[] {"accept", "prepare", "ready"}) {
      Workers.move(shop.home, id, command, shop.owner);
    }
    return id;
  }
}
