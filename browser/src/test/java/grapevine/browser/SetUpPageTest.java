package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the set-up wizard, with interruptions, from an empty cluster to a restaurant that takes
 * orders.
 */
class SetUpPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo();

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void one_account_sets_up_a_restaurant_and_then_runs_its_kitchen_and_the_office(
      @TempDir Path files) throws IOException {
    String link =
        home
            + Customer.post(home + "/v1/links", "{\"purpose\":\"SET_UP\"}", Workers.OPERATOR)
                .path("path")
                .asText();
    browser.visit(home + "/office");
    browser.awaitText("#main", "There is no operator yet");
    browser.visit(link);
    browser.type("#name", "Boss");
    assertThat(browser.count("#zone")).isZero();
    browser.type("#password", Workers.PASSWORD);
    look("account");
    browser.click("#save-join");

    Workers.chooseCountry(browser, "GB");
    chooseTheBusiness();
    leaveAndGoOn("add your restaurant");
    browser.type("#name", "Hyde <b>Pies");
    browser.type("#postcode", "ls62ue");
    browser.type("#districts", "ls6, 7");
    browser.click("#save-open");
    browser.awaitText("h1", "Hours and delivery");
    leaveAndGoOn("set your opening hours");
    giveHoursAndFee();
    String fromFile = browser.property("#from-file", "href");
    browser.click("#new-dish");
    browser.type("#dish-name", "Leek pie");
    browser.type("#dish-heading", "Pies");
    browser.type("#dish-price", "6.50");
    browser.click("#variants-fold > summary");
    browser.click("#variants-add");
    browser.awaitTrue("getComputedStyle(document.querySelector('.cells')).display === 'flex'");
    look("dish");
    browser.click("[aria-label='Remove this variant']");
    browser.click("#save-dish");
    browser.awaitText("h1", "Hyde <b>Pies is ready");
    readTheMenuFrom(files.resolve("menu.csv"), fromFile);
    browser.awaitText("#main", "Are you VAT registered?");
    assertThat(browser.property("#to-vat", "href")).contains("/kitchen#/vat/");
    look("ready");
    takeTheFirstOrder();
    seeNothingOfAMarketplace();

    browser.visit(home + "/office");
    browser.awaitText("#late", "None.");
    assertThat(
            browser
                .run("return performance.getEntriesByType('resource').map(it => it.name).join(' ')")
                .toString())
        .as("R31: the office does not count as a kitchen")
        .contains("/v1/office/orders")
        .doesNotContainPattern("/v1/restaurants/[^/]+/orders");
    assertThat(browser.isShown("#go-on")).isFalse();
    browser.visit(link);
    browser.awaitText("h1", "This link does not work");
    // The customer's page asks where the postcode is, which is not known here.
    assertThat(browser.complaints())
        .filteredOn(complaint -> !complaint.contains("/v1/postcodes/"))
        .satisfiesExactly(
            hours -> assertThat(hours).contains("/hours", "422"),
            vat -> assertThat(vat).contains("/vat", "422"),
            used -> assertThat(used).contains("/v1/links/look"));
  }

  private void chooseTheBusiness() {
    browser.awaitText("#business", "postcodes.io");
    assertThat(browser.find("#lookups").isSelected()).isFalse();
    look("business");
    browser.click("input[value=MARKETPLACE]");
    browser.click("#save-business");
    browser.find("#invite-owner");
    leaveAndGoOn("or invite an owner");
    browser.click("input[value=ONE_RESTAURANT]");
    browser.click("#save-business");
    browser.awaitText("h1", "Your restaurant");
  }

  private void leaveAndGoOn(String next) {
    browser.visit(home + "/office");
    browser.awaitText("#main", next);
    browser.click("#go-on");
  }

  private void giveHoursAndFee() {
    browser.type("#hours-line", "whenever");
    browser.type("#fee", "1.50");
    browser.click("#save-hours");
    browser.find("#hours-line:focus[aria-invalid]");
    browser.type("#hours-line", "Mon-Sun 00:00-00:00");
    browser.awaitText("#hours-read", "all day");
    browser.type("#vat-number", "GB 12");
    browser.click("#save-hours");
    browser.find("#vat-number[aria-invalid], #vat-address[aria-invalid]");
    look("hours");
    browser.type("#vat-number", " ");
    browser.click("#save-hours");
  }

  private void readTheMenuFrom(Path file, String step) throws IOException {
    Files.writeString(file, "Heading,Name,Price\nPies,Pork pie,6.50\n");
    browser.visit(step);
    browser.find("#menu-file").sendKeys(file.toString());
    browser.click("#save-menu");
    browser.awaitText("#found", "Saved: 1 added");
    browser.awaitText("#main", "Step 4 of 5");
    browser.click("#go-on");
    browser.awaitText("#main", "Step 5 of 5");
    browser.awaitText("#second-factor", "You can also do this later");
  }

  private void takeTheFirstOrder() {
    String inbox = browser.property("#to-inbox", "href");
    browser.visit(browser.property("#to-order", "href"));
    Customer.addDishes(browser);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.awaitText("#place", "£8.00");
    browser.click("#place");
    String order = Customer.placed(browser);
    browser.visit(home + "/kitchen");
    browser.click(Workers.press(order, "accept"));
    assertThat(browser.url()).isEqualTo(inbox);
    browser.find(".cooking [data-status=ACCEPTED]" + Workers.card(order));
    assertThat(Workers.seen(home, order, Workers.session(home, "Boss")).path("drivers").asText())
        .isEqualTo("OWN");
    browser.click("#account-link");
    browser.awaitText("#main", "Go to the office");
    assertThat(browser.count("#restaurant")).as("nobody is asked for an id").isZero();
  }

  private void seeNothingOfAMarketplace() {
    browser.visit(home + "/kitchen");
    Workers.open(browser, "Settings", "Delivery");
    browser.find("#save-terms");
    assertThat(browser.text("body")).doesNotContainIgnoringCase("courier");
    Workers.open(browser, "Settings", "Access");
    browser.click("#add-staff summary");
    browser.find("#save-invite");
    assertThat(browser.text("body")).doesNotContainIgnoringCase("courier");
    Workers.open(browser, "Settings", "Site settings");
    browser.find("#save-settings");
    assertThat(browser.text("body")).doesNotContainIgnoringCase("courier");
    Workers.open(browser, "Settings", "Operators");
    browser.find("#invite-operator");
    assertThat(browser.count("#invite-owner")).isZero();
    Workers.open(browser, "Today");
    browser.awaitText("#late", "None.");
    assertThat(browser.text("body"))
        .doesNotContainIgnoringCase("courier")
        .doesNotContain("People", "Webhooks", "Erasures");
    Workers.look(browser, "office");
    browser.picture("office-of-one");
  }

  private void look(String view) {
    assertThat(browser.count("#views a, #tabs a")).as("links during the set-up").isZero();
    Workers.look(browser, view);
    browser.picture("set-up-" + view);
  }
}
