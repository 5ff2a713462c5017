package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/** An owner creates a restaurant and enters its menu, opening hours and delivery area. */
class OwnerPageTest {
  private static final String CHRISTMAS = "2040-12-25";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  @AutoClose private Browser browser;
  private String restaurant;

  private void open(Dimension size, String owner, boolean delivers) {
    Workers.account(home, owner, "RESTAURANT");
    browser = Browser.open(size);
    Workers.logIn(browser, home + "/kitchen", owner);
    browser.awaitText("#main", "Do you want to open one?");
    look("open");
    browser.type("#name", owner + "'s <b>Pies");
    browser.type("#postcode", Customer.POSTCODE);
    browser.type("#cuisines", "Pies, Fish and chips");
    browser.type("#phone", "0191 334 2000");
    if (!delivers) {
      browser.click("#delivery");
    }
    browser.click("#save-open");
    browser.awaitText("h1", "Opening hours");
    restaurant = browser.url().replaceAll(".*/hours/([^?]+).*", "$1");
  }

  private void look(String view) {
    Workers.look(browser, view);
    browser.picture("owner-" + view);
  }

  @Test
  void from_the_first_login_to_a_dish_that_customers_can_judge() {
    open(Browser.PHONE, "Ann", false);
    browser.type("#hours-line", "24/7");
    browser.click("#save-hours");
    browser.awaitText("#hours-said", "from now on");
    browser.click("#next");
    browser.awaitText("#main", "There are no dishes yet");
    browser.click("#new-dish");
    describeThePie();
    browser.awaitText(".dishes", "Leek pie");

    browser.visit(home + "/#/menu/" + restaurant + "?postcode=DH1+3LE");
    browser.awaitText("#contact", "0191 334 2000");
    browser.awaitText(".dish", "With gravy");
    browser.awaitText(".dish", "Vegan option");
    browser.awaitText(".dish", "Some options contain milk");
    look("menu-of-customers");
    browser.click(".dish > button");
    browser.awaitText("dialog", "adds milk");
    look("choices-of-customers");
    choose("Cheesy");
    browser.awaitText(".basket .line", "Contains milk");
    assertThat(browser.text(".basket .line")).doesNotContain("Vegan");
    browser.click(".dish > button");
    choose("Plain");
    browser.find(".basket .line:nth-child(2) a[href='tel:01913342000']");
    collectThePie();
    assertThat(browser.complaints()).isEmpty();
  }

  /** This restaurant does not deliver, so nobody is asked for an address. */
  private void collectThePie() {
    browser.click(".to-basket .button");
    browser.awaitText("#place", "Order and pay");
    assertThat(browser.text(".checkout fieldset")).doesNotContain("Delivery");
    look("checkout-of-customers");
    browser.type("#deliver-name", "Ada King");
    browser.click("#place");
    String order = Customer.placed(browser);
    browser.awaitText("aside", "Contains milk");
    browser.awaitText("aside", "Allergens: ask the restaurant, 0191 334 2000");
    browser.visit(home + "/kitchen#/inbox/" + restaurant);
    browser.click(Workers.press(order, "open"));
    browser.awaitText("[data-opened]", "Contains milk");
  }

  private void choose(String topping) {
    browser.find("dialog");
    browser.click("//dialog//label[contains(.,'%s')]".formatted(topping));
    browser.click("dialog button[type=submit]");
    browser.awaitGone("dialog");
  }

  /** A vegan pie without allergens, and a topping with milk. */
  private void describeThePie() {
    browser.type("#dish-name", "Leek pie");
    browser.type("#dish-heading", "Pies");
    browser.type("#dish-price", "6.50");
    browser.type("#dish-description", "With gravy");
    browser.click("#dish > fieldset input[value=vegan]");
    browser.click("#dish > .allergens input[value=some]");
    browser.click("#save-dish");
    browser.awaitText("#dish > .allergens .wrong", "Tick at least one");
    browser.click("#dish > .allergens input[value=none]");
    browser.click("#options-fold > summary");
    browser.click("#options-add");
    browser.type("[data-option=name]", "Topping");
    browser.type("[data-choice=name]", "Plain");
    browser.click("//button[.='Add a choice']");
    assertThat(browser.focused().getAttribute("data-choice")).isEqualTo("name");
    browser.press("Cheesy", Keys.TAB, "0.80");
    String cheesy = "#options .row-grid > li:nth-child(2) ";
    browser.click(cheesy + "summary");
    browser.click(cheesy + "input[value=some]");
    browser.click(cheesy + "input[value=milk]");
    look("dish");
    browser.click("#save-dish");
  }

  @Test
  void where_it_delivers_what_that_costs_and_whether_it_is_found() {
    open(Browser.DESK, "Bob", true);
    Workers.open(browser, "Settings", "Profile");
    browser.click("#by-district");
    browser.type("#districts", "dh1, DH7");
    browser.type("#description", "Since 1820");
    browser.click("#asks-phone:checked");
    browser.click("#save-profile");
    browser.awaitText("#profile-said", "Saved");
    browser.click("#off");
    browser.awaitText("#listed", "is hidden from customers");
    look("profile");
    JsonNode profile = Customer.send("GET", api("/profile"), "");
    assertThat(profile.path("customerPhoneOptional").asBoolean()).isTrue();
    assertThat(profile.path("outcodes").toString()).isEqualTo("[\"DH1\",\"DH7\"]");
    assertThat(profile.path("cuisines").toString()).isEqualTo("[\"pies\",\"fish-and-chips\"]");
    browser.driver().navigate().refresh();
    browser.awaitText("#listed", "is hidden from customers");
    assertThat(browser.find("#off").isSelected()).isTrue();

    Workers.open(browser, "Settings", "Delivery");
    browser.type("#minimum", "10");
    browser.click("#zones-add");
    browser.type("[data-zone=from]", "2.5");
    browser.type("[data-zone=extra]", "1");
    browser.type("[data-zone=minimum]", "20");
    browser.click("#district-fees-add");
    browser.type("[data-district=outcodes]", "dh7, Chester");
    browser.type("[data-district=fee]", "3.50");
    browser.type("[data-district=minimum]", "15");
    browser.click("#save-terms");
    browser.awaitText("#district-fees", "is not a district");
    assertThat(browser.complaints()).as("the API has refused it").hasSize(1);
    browser.type("[data-district=outcodes]", "dh7 and 8");
    look("terms");
    browser.click("#save-terms");
    browser.awaitText("#terms-said", "Saved. You now also deliver to DH8.");
    assertThat(seen("/terms").path("districts").toString())
        .isEqualTo(
            "[{\"outcodes\":[\"DH7\",\"DH8\"],\"feePence\":350,\"minimumOrderPence\":1500}]");
    assertThat(seen("/terms").path("zones").toString())
        .isEqualTo("[{\"fromMetres\":2500,\"extraFeePence\":100,\"minimumOrderPence\":2000}]");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void dates_last_orders_and_a_pause_until_tomorrow() {
    open(Browser.PHONE, "Cat", true);
    browser.type("#hours-line", "Mon 12:00-22:00");
    browser.click("#save-hours");
    browser.awaitText("#hours-said", "from now on");
    browser.click("#dates-add");
    browser.run("document.querySelector('[data-date=day]').value = arguments[0]", CHRISTMAS);
    browser.type("[data-date=hours]", "whenever");
    browser.click("#save-special");
    browser.find("#dates .wrong");
    assertThat(browser.complaints()).singleElement().asString().contains("422");
    browser.type("[data-date=hours]", "closed");
    browser.type("#last-orders", "30");
    browser.click("#save-special");
    browser.awaitText("#special-said", "Saved");
    browser.click("#pause-tomorrow");
    browser.awaitText("#pause", "Paused until");
    look("hours");
    browser.visit(home + "/#/menu/" + restaurant + "?postcode=DH1+3LE");
    browser.awaitText(".tags", "Opens ");
    JsonNode hours = seen("/hours");
    assertThat(hours.path("dates").path(CHRISTMAS).isArray()).isTrue();
    assertThat(hours.path("lastOrdersMinutes").asInt()).isEqualTo(30);
    assertThat(hours.path("hours").path("mon").toString()).isEqualTo("[[\"12:00\",\"22:00\"]]");
    assertThat(browser.complaints()).isEmpty();
  }

  private JsonNode seen(String path) {
    return Customer.send("GET", api(path), "", Workers.session(home, ownerName()));
  }

  private String ownerName() {
    return (String)
        browser.run("return JSON.parse(localStorage.getItem('grapevine.session')).account.name");
  }

  private String api(String path) {
    return home + "/v1/restaurants/" + restaurant + path;
  }
}
