package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/**
 * A takeaway in Leeds goes from an empty cluster to an order that its own driver has delivered.
 * Everybody uses only the pages. The pictures are those of {@code docs/restaurants.md}.
 */
class FirstDayTest {
  private static final Dimension TABLET = new Dimension(1100, 600);
  private static final Dimension SMALL_PHONE = new Dimension(390, 620);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo();

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser owner = Browser.open(TABLET);
  @AutoClose private final Browser driver = Browser.open(SMALL_PHONE);
  @AutoClose private final Browser customer = Browser.open(Browser.PHONE);

  @Test
  void from_the_set_up_link_to_an_order_that_the_own_driver_delivers() {
    join(owner, setUpLink(), "Priya");
    setUp();
    hireTheDriver();
    String order = order();
    cookAndHandOver(order);
    deliver(order);

    customer.awaitText("#status", "Completed");
    owner.awaitGone(Workers.card(order));
    Workers.open(owner, "Money");
    // The day may have ended since the order was placed.
    owner.click("//button[.='Last 7 days']");
    owner.awaitText(".headline", "1 completed order");
    owner.awaitText("#net-takings", "\u00a310.00");
    assertThat(owner.complaints()).isEmpty();
    assertThat(driver.complaints()).isEmpty();
    // The customer's page asks where the postcode is, which is not known here.
    assertThat(customer.complaints()).allMatch(complaint -> complaint.contains("/v1/postcodes/"));
  }

  /** The link that {@code launch.sh} asks for and prints. */
  private String setUpLink() {
    return home
        + Customer.post(home + "/v1/links", "{\"purpose\":\"SET_UP\"}", Workers.OPERATOR)
            .path("path")
            .asText();
  }

  private static void join(Browser browser, String link, String name) {
    browser.visit(link);
    browser.type("#name", name);
    browser.type("#password", Workers.PASSWORD);
    browser.click("#save-join");
  }

  private void setUp() {
    Workers.chooseCountry(owner, "GB");
    owner.click("input[value=ONE_RESTAURANT]");
    owner.click("#save-business");
    owner.awaitText("h1", "Your restaurant");
    owner.type("#name", "Hyde Park Pies");
    owner.type("#postcode", "LS6 2UE");
    owner.type("#address", "12 Brudenell Road");
    owner.type("#districts", "LS6, LS7");
    owner.click("#save-open");
    owner.type("#hours-line", "Mon-Sun 00:00-00:00");
    owner.type("#fee", "1.50");
    owner.awaitText("#hours-read", "all day");
    owner.click("#save-hours");
    owner.click("#new-dish");
    owner.type("#dish-name", "Leek pie");
    owner.type("#dish-heading", "Pies");
    owner.type("#dish-price", "6.50");
    owner.click("#save-dish");
    owner.awaitText("h1", "Hyde Park Pies is ready");
  }

  private void hireTheDriver() {
    owner.visit(owner.property("#to-staff", "href"));
    owner.click("#ring");
    owner.click("input[value=DRIVER]");
    owner.click("#save-invite");
    join(driver, owner.property(".link-box input", "value"), "Sam");
    driver.awaitText("#ours-note", "No deliveries right now");
    assertThat(driver.count("#area")).isZero();
    owner.click("#refresh-people");
    owner.awaitText("#people", "Sam");
    owner.run("scrollTo(0, 0)");
    Workers.awaitStatus(owner, "#sound", "Sound is on");
    owner.picture("owners-staff");
    Workers.open(owner, "Orders");
    owner.awaitText("#live", "Live");
  }

  private String order() {
    customer.visit(home + "/");
    // The only restaurant's shop is the start page, so the checkout asks for the postcode.
    customer.awaitText(".shop h1", "Hyde Park Pies");
    Customer.addDishes(customer);
    customer.click(".to-basket .button");
    customer.type("#deliver-postcode", "ls7 3pd", Keys.TAB);
    customer.type("#deliver-name", "Ada King");
    customer.type("#deliver-line1", "1 North Road");
    customer.type("#deliver-phone", "0113 496 0000");
    customer.type("#deliver-note", "Extra gravy");
    customer.type("#deliver-doorNote", "Gate code 4711");
    customer.click("#tip-200");
    // The pie, the delivery and the tip: nobody has set a service fee.
    customer.awaitText("#place", "Order and pay \u00a310.00");
    customer.click("#place");
    return Customer.placed(customer);
  }

  private void cookAndHandOver(String order) {
    owner.awaitText(Workers.card(order), "Extra gravy");
    owner.click(Workers.press(order, "accept"));
    driver.find("#ours " + Workers.card(order));
    assertThat(driver.text("main")).doesNotContain("Ada King", "1 North Road", "4711");
    owner.click(Workers.press(order, "prepare"));
    owner.click(Workers.press(order, "ready"));
    owner.find(Workers.press(order, "take-out"));
    owner.picture("first-day-orders");
    owner.click(Workers.press(order, "hand-over"));
    owner.click("[data-driver=Sam]");
    owner.awaitText(Workers.card(order), "Sam is delivering");
    customer.awaitText("#own-driver", "The restaurant is delivering your order");
  }

  private void deliver(String order) {
    driver.awaitText("#mine " + Workers.card(order), "12 Brudenell Road");
    driver.click(Workers.press(order, "pick-up"));
    customer.awaitText("#status", "On its way");
    driver.awaitText("#mine", "On its way");
    assertThat(driver.text("#mine"))
        .contains(
            "1 North Road, LS7 3PD", "Delivery instructions: Gate code 4711", "Collect \u00a310.00")
        .doesNotContain("Extra gravy");
    driver.picture("owners-driver");
    driver.click(Workers.press(order, "deliver"));
    driver.click("#paid-cash");
    driver.awaitText("#said", "Delivered");
    assertThat(driver.text("main")).doesNotContain("Ada King", "1 North Road", "4711");
    driver.click("header a[href='#/finished']");
    driver.awaitText(".tips", "1 delivery, \u00a32.00 in tips");
  }
}
