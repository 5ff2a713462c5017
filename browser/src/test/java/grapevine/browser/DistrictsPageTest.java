package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the owner, customer and courier pages in a town whose postcodes have no known coordinates.
 */
class DistrictsPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void a_restaurant_in_leeds_is_opened_ordered_from_and_offered_to_a_courier() {
    open();
    String order = order();
    Workers.move(home, order, "accept", Workers.session(home, "Olga"));

    Workers.account(home, "Cora", "COURIER");
    Workers.logIn(browser, home + "/courier", "Cora");
    browser.click("#area");
    browser.type("#districts", "ls5, 6");
    look("courier");
    browser.click("#choose-districts");
    browser.awaitText("#area", "Pick-ups in LS5, 6");
    assertThat(browser.text(Workers.card(order))).contains("To LS7 3PD").doesNotContain("away");
    // The checkout asks for addresses to suggest, and gets 404 where there are none.
    assertThat(browser.complaints())
        .filteredOn(complaint -> !complaint.contains("/v1/postcodes/LS7"))
        .singleElement()
        .asString()
        .contains("/v1/restaurants", "422");

    browser.click("#area");
    browser.type("#postcode", "ls81aa");
    browser.click("#choose-area");
    browser.awaitText("#area", "in LS8 (we could not locate LS8 1AA)");
    browser.awaitText("#free-note", "Try more districts");
  }

  private void open() {
    Workers.account(home, "Olga", "RESTAURANT");
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.type("#name", "Oak");
    browser.type("#postcode", "ls6 2ue");
    browser.type("#districts", "ls6, <b>Hyde");
    browser.click("#save-open");
    browser.awaitText("#districts-wrong", "\"<B>HYDE\" is not a district");
    browser.type("#districts", "ls6 and 7");
    browser.click("#save-open");
    browser.type("#hours-line", "24/7");
    browser.click("#save-hours");
    browser.awaitText("#hours-said", "from now on");
    String restaurant = browser.url().replaceAll(".*/hours/([^?]+).*", "$1");
    Customer.post(
        home + "/v1/restaurants/" + restaurant + "/menu/items",
        "{\"category\":\"Pies\",\"name\":\"Pie\",\"pricePence\":650}",
        Workers.session(home, "Olga"));

    browser.visit(home + "/kitchen#/profile/" + restaurant);
    browser.awaitText("#unplaced", "We could not locate LS6 2UE");
    assertThat(browser.property("#districts", "value")).isEqualTo("LS6, LS7");
    look("profile");
    browser.visit(home + "/kitchen#/terms/" + restaurant);
    browser.awaitText("#unmeasured", "Distance fees do not apply");
    look("terms");
    browser.clearStorage();
  }

  private String order() {
    browser.visit(home + "/#/restaurants?postcode=LS7+3PD");
    browser.awaitText(".card", "min to prepare");
    assertThat(browser.text(".card")).doesNotContainPattern("\\d k?m\\b");
    look("search");
    browser.click(".card h2 a");
    Customer.addDishes(browser);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.awaitText(".pay", "Leaves");
    browser.click("#place");
    String order = Customer.placed(browser);
    browser.awaitText("#arrival", "Leaves the restaurant");
    browser.awaitText("#journey", "Allow time for the journey to you.");
    return order;
  }

  @Test
  void the_demo_leads_from_a_postcode_without_restaurants_to_a_town_with_some() {
    browser.visit(home + "/#/restaurants?postcode=CF24+4HQ");
    browser.awaitText("#elsewhere", "Cardiff");
    look("elsewhere");
    browser.click("#elsewhere");
    browser.awaitText(".card", "Fictional restaurant");
    assertThat(browser.complaints()).isEmpty();
  }

  private void look(String view) {
    Workers.look(browser, view);
    browser.picture("districts-" + view);
  }
}
