package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A customer who comes back: to order the same again, on another device, or after Safari has
 * emptied its storage.
 */
class CustomerReturnsTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);

  @Test
  void order_again_brings_back_the_notes_to_keep_or_change() {
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.click(".add-note");
    browser.type(".for-dish", "No sesame");
    browser.type("#deliver-note", "Nut allergy");
    browser.type("#deliver-doorNote", "Gate 4711");
    browser.click("#place");
    Customer.placed(browser);

    browser.click("#reorder");
    browser.find("#again");
    assertThat(value("#deliver-note")).isEqualTo("Nut allergy");
    assertThat(value("#deliver-doorNote")).isEqualTo("Gate 4711");
    assertThat(value(".for-dish")).isEqualTo("No sesame");
    browser.find("#deliver-note").sendKeys(", severe");
    browser.click("#place:enabled");
    Customer.placed(browser);
    browser.awaitText("aside", "For the kitchen: Nut allergy, severe");
    browser.awaitText("aside", "Delivery instructions: Gate 4711");
    assertThat(browser.run("return localStorage.getItem('grapevine.doorNote')")).isNull();
    browser.awaitText("aside", "No sesame");
  }

  @Test
  void order_again_on_a_second_device_offers_the_old_address() {
    Workers.account(home, "Ann", "CUSTOMER");
    Workers.order(home, Workers.session(home, "Ann"), "Nut allergy");
    enter("Ann", "Log in");
    browser.click("#orders button");
    browser.awaitText("#place", "Order and pay");
    assertThat(
            Stream.of("name", "phone", "postcode", "line1", "note")
                .map(each -> value("#deliver-" + each)))
        .containsExactly(
            "Ada King", "0191 496 0000", Customer.POSTCODE, "1 North Road", "Nut allergy");
    browser.picture("order-again");
    Workers.look(browser, "the checkout of an order again");
  }

  @Test
  void a_collection_that_is_ordered_again_offers_no_address() {
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    browser.click("input[value=COLLECTION]");
    browser.type("#deliver-name", "Ada King");
    browser.click("#place:enabled");
    Customer.placed(browser);
    browser.click("#reorder");
    browser.click("input[value=DELIVERY]");
    assertThat(value("#deliver-name")).isEqualTo("Ada King");
    assertThat(value("#deliver-line1")).isEmpty();
  }

  @Test
  void a_guest_survives_the_loss_of_the_storage() {
    String order = Customer.order(browser, home);
    loseStorage();
    browser.find("#orders a[href*='" + order + "']");
    assertThat(browser.run("return document.cookie")).isEqualTo("");
  }

  @Test
  void a_guest_from_before_the_cookie_gets_one_at_the_next_visit() {
    String order = Customer.order(browser, home);
    browser.driver().manage().deleteAllCookies();
    browser.driver().navigate().refresh();
    await().until(this::hasCookie);
    loseStorage();
    browser.find("#orders a[href*='" + order + "']");
  }

  @Test
  void the_cookie_does_not_bring_back_a_guest_who_has_signed_up_and_logged_out() {
    Customer.order(browser, home);
    enter("Bea", "Sign up");
    browser.find("#orders a");
    await().until(() -> !hasCookie());
    browser.visit(home + "/#/account");
    browser.click(".who button");
    browser.find(Workers.LOGIN_FORM);
    loseStorage();
    browser.awaitShown("No orders yet");
  }

  @Test
  void a_customer_whose_login_ended_returns_to_the_order_after_logging_in() {
    String order = watchUntilTheLoginEnds("Cleo");
    browser.type("input[name=name]", "Cleo");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Log in']");
    browser.awaitText("aside", "Nut allergy");
    assertThat(browser.url()).endsWith("#/order/" + order);
  }

  @Test
  void a_login_in_another_tab_also_brings_the_order_back() {
    String order = watchUntilTheLoginEnds("Dora");
    String first = browser.driver().getWindowHandle();
    browser.newTab();
    enter("Dora", "Log in");
    browser.awaitText("h1", "Your orders");
    browser.toTab(first);
    browser.awaitText("aside", "Nut allergy");
    assertThat(browser.url()).endsWith("#/order/" + order);
  }

  @Test
  void the_next_person_who_logs_in_gets_their_own_orders() {
    Workers.account(home, "Finn", "CUSTOMER");
    watchUntilTheLoginEnds("Edda");
    browser.type("input[name=name]", "Finn");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Log in']");

    browser.awaitText("h1", "Your orders");
  }

  private String watchUntilTheLoginEnds(String name) {
    Workers.account(home, name, "CUSTOMER");
    String order = Workers.order(home, Workers.session(home, name), "Nut allergy");
    enter(name, "Log in");
    browser.click("#orders a[href*='" + order + "']");
    browser.awaitText("aside", "Nut allergy");
    Object session =
        browser.run("return JSON.parse(localStorage.getItem('grapevine.session')).session");
    Customer.send("DELETE", home + "/v1/sessions", "", "Authorization", "Bearer " + session);
    browser.find(Workers.LOGIN_FORM);
    return order;
  }

  private boolean hasCookie() {
    return browser.driver().manage().getCookieNamed("Grapevine-Guest") != null;
  }

  /** From a page without scripts, so that nothing is written again. */
  private void loseStorage() {
    browser.visit(home + "/healthz");
    browser.run("localStorage.clear()");
    browser.visit(home + "/#/orders");
  }

  private void enter(String name, String button) {
    browser.visit(home + "/#/account");
    browser.type("input[name=name]", name);
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='" + button + "']");
  }

  private String value(String css) {
    return browser.property(css, "value");
  }
}
