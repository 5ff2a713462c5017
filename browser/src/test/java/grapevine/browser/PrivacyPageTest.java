package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Guests and account holders read the privacy notice, view their data and erase it. */
class PrivacyPageTest {
  /** An account's erasure alone waits ten seconds for its sessions. */
  private static final Duration ERASED_MAX = Duration.ofSeconds(90);

  private static final String YES = "//dialog//button[.='Yes, erase it']";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);

  @BeforeAll
  static void openKitchen() {
    Workers.owner(cluster.frontEnd(1), "Olga");
  }

  @Test
  void a_guest_sees_an_order_and_follows_it_until_it_is_erased() {
    String order = Customer.order(browser, home);
    String guest = (String) browser.run("return JSON.parse(localStorage['grapevine.guest'])");
    browser.click("footer a");
    browser.awaitText("#how-long", "until you erase it");
    assertThat(browser.text("#others")).doesNotContain("Stripe", "postcodes.io");
    look("privacy");

    browser.click("#see");
    browser.awaitText("#data-orders", "1 North Road");
    browser.awaitText("#data-orders", Customer.CHOICES);
    assertThat(browser.text("#data-orders")).contains("Ada King", "0191 496 0000", "DH1 3LE");
    assertThat(browser.text("#data-orders")).doesNotContainIgnoringCase("pence");
    look("privacy-data");

    browser.visit(home + "/privacy#/erase");
    browser.click("#erase-now");
    browser.click("//dialog//button[.='No, keep it']");
    assertThat(stored()).contains("Ada King");
    look("privacy-erase");
    browser.click("#erase-now");
    browser.click(YES);
    browser.awaitText("#open-orders", "1 open order");
    assertThat(stored()).doesNotContain("Ada King", "North Road", "DH1").contains(guest);
    look("privacy-waiting");
    String bookmark = browser.url();

    browser.hurry("setTimeout", 20_000);
    browser.click("#open-orders a");
    browser.awaitText("#status", "Placed");
    browser.click(".bar .name");
    browser.find(".welcome");
    browser.awaitText("#erasing", "will be erased");
    String[] owner = Workers.session(home, "Olga");
    String reject = home + "/v1/orders/" + order + "/reject";
    String number =
        Customer.post(reject, "{\"reason\":\"Sorry, Ada\"}", owner).path("number").asText();
    browser.awaitText("#progress", "Your data has been erased.", ERASED_MAX);
    assertThat(browser.url()).isEqualTo(bookmark);
    assertThat(stored()).doesNotContain(guest, order);
    assertThat(browser.driver().manage().getCookies().toString()).doesNotContain(guest);
    look("privacy-complete");
    assertThat(browser.complaints()).isEmpty();

    try (Browser kitchen = Browser.open(Browser.DESK)) {
      kitchen.visit(bookmark);
      kitchen.awaitText("#progress", "removed from 1 order");
      Workers.logIn(kitchen, home + "/kitchen", "Olga");
      kitchen.visit(home + "/kitchen#/ledger/" + Customer.RESTAURANT);
      kitchen.type("#find", number, Keys.ENTER);
      kitchen.awaitText("#found", "data erased");
      kitchen.click("[data-order='" + order + "'] [data-do=open]");
      kitchen.awaitText("dialog", "data erased");
      assertThat(kitchen.text("dialog")).doesNotContain("Ada", "null", "Erased, Erased");
      kitchen.picture("privacy-kitchen");
      assertThat(kitchen.complaints()).isEmpty();
    }
  }

  @Test
  void an_order_that_stays_open_in_the_kitchen_loses_its_customer() {
    String order = Customer.order(browser, home);
    try (Browser kitchen = Browser.open(Browser.DESK)) {
      Workers.logIn(kitchen, home + "/kitchen", "Olga");
      kitchen.click("#restaurants a");
      kitchen.click("[data-order='" + order + "'] [data-do=open]");
      kitchen.awaitText("dialog", "Ada King");
      Customer.post(
          home + "/v1/orders/" + order + "/reject",
          "{\"reason\":\"Sorry\"}",
          Workers.session(home, "Olga"));

      browser.visit(home + "/privacy#/erase");
      browser.click("#erase-now");
      browser.click(YES);

      kitchen.awaitText("dialog", "data erased", ERASED_MAX);
      assertThat(kitchen.text("dialog")).doesNotContain("Ada", "Messages");
    }
  }

  @Test
  void an_account_is_erased_only_with_its_password() {
    browser.visit(home + "/#/account");
    browser.find(".privacy-link a[href='/privacy']");
    browser.type("input[name=name]", "Bea Lovelace");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Sign up']");
    browser.awaitTrue("location.hash === '#/orders'");
    String guest = (String) browser.run("return JSON.parse(localStorage['grapevine.guest'])");
    browser.click("#account-link");
    browser.click("//a[.='View or erase your data']");
    browser.click("#see");
    browser.awaitText("#data-account", "Bea Lovelace");

    browser.visit(home + "/privacy#/erase");
    browser.type("#password", "not this one", Keys.ENTER);
    browser.click(YES);
    browser.find("#password[aria-invalid]");
    assertThat(browser.complaints()).singleElement().asString().contains("/v1/erasures");
    browser.type("#password", Workers.PASSWORD, Keys.ENTER);
    browser.click(YES);
    browser.awaitText("#progress", "Your data has been erased.", ERASED_MAX);
    assertThat(stored()).doesNotContain("Bea", "session", guest);
    assertThat(browser.complaints()).isEmpty();

    browser.visit(home + "/privacy#/data");
    browser.awaitText("#data-none", "Nothing was found");
    browser.click("#log-in");
    browser.type("input[name=name]", "Bea Lovelace");
    browser.type("input[name=password]", Workers.PASSWORD, Keys.ENTER);
    browser.awaitShown("Incorrect username or password.");
  }

  /** The answer is that of a later release, for somebody who has ordered for years. */
  @Test
  void a_long_export_is_printed_and_downloaded_whole_with_parts_that_the_page_does_not_know() {
    browser.beforePages(
        """
        const real = fetch;
        fetch = async (url, options) => !url.endsWith('/v1/personal-data') ? real(url, options) : Response.json({
          exportedAt: '2026-01-02T12:00:00Z', loyaltyCards: [{cardNumber: '<b>77</b>'}],
          orders: Array.from({length: 2000}, (_, n) => ({
            id: `o-${n}`, number: `N${n}`, restaurantName: 'The Vine', status: 'COMPLETED', totalPence: 950, tableNumber: 12,
            placedAt: '2025-07-01T18:00:00Z', lines: [{name: 'Soup', quantity: 1, choices: [], linePence: 950}]}))});
        URL.createObjectURL = file => (file.text().then(text => (window.saved = JSON.parse(text))), '#/data');
        HTMLAnchorElement.prototype.click = () => {};
        """);
    browser.visit(home + "/privacy#/data");
    browser.awaitText("#data-orders h2", "Orders (2,000)");
    assertThat(browser.text("#data-orders li")).contains("1 July 2025", "19:00", "Table number");
    assertThat(browser.text("#data-loyaltyCards")).contains("Loyalty cards", "<b>77</b>");
    assertThat(browser.count("#data-orders h3")).isEqualTo(20);
    browser.click("#download-data");
    browser.awaitTrue("window.saved?.orders.length === 2000");

    browser.run("dispatchEvent(new Event('beforeprint'))");
    browser.awaitTrue("document.querySelectorAll('#data-orders h3').length === 2000");
    assertThat(browser.complaints()).isEmpty();
  }

  private String stored() {
    return (String) browser.run("return JSON.stringify([{...localStorage}, {...sessionStorage}])");
  }

  private void look(String name) {
    Workers.look(browser, name);
    browser.picture(name);
    browser.resize(Browser.DESK);
    browser.picture(name + "-desk");
    browser.resize(Browser.PHONE);
  }
}
