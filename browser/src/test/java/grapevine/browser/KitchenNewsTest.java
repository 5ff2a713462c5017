package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/**
 * The kitchen page shows accurate and complete order details, on the screen and on printed tickets.
 */
class KitchenNewsTest {
  /** What a roll of 58 mm can print, in CSS pixels. */
  private static final Dimension ROLL = new Dimension(181, 700);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] customer;
  private static String[] owner;
  private static String[] courier;
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);
  private String restaurant;
  private String main;
  private String starter;

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.account(home, "Olga", "RESTAURANT");
    Workers.account(home, "Ann", "CUSTOMER");
    Workers.account(home, "Cora", "COURIER");
    owner = Workers.session(home, "Olga");
    customer = Workers.session(home, "Ann");
    courier = Workers.session(home, "Cora");
  }

  @BeforeEach
  void openRestaurant() {
    String profile =
        "{\"name\":\"Tikka House\",\"postcode\":\"DH1 3LE\",\"delivery\":true,\"collection\":true}";
    restaurant =
        Customer.post(home + "/v1/restaurants", profile, owner).path("restaurantId").asText();
    String week =
        Stream.of("mon", "tue", "wed", "thu", "fri", "sat", "sun")
            .map(day -> "\"" + day + "\":\"00:00-00:00\"")
            .collect(Collectors.joining(","));
    owners("PUT", "/hours", "{\"hours\":{" + week + "}}");
    String dish = "{\"name\":\"Lamb tikka\",\"category\":\"%s\",\"pricePence\":%d}";
    main = owners("POST", "/menu/items", dish.formatted("Mains", 1950)).path("id").asText();
    starter = owners("POST", "/menu/items", dish.formatted("Starters", 450)).path("id").asText();
    Workers.logIn(browser, home + "/kitchen", "Olga");
    view("inbox");
    browser.awaitText("#live", "Live");
  }

  @Test
  void the_card_says_who_comes_and_when_the_order_has_left() {
    String order = order(null);
    browser.click(Workers.press(order, "accept"));
    browser.click(Workers.press(order, "prepare"));
    browser.click(Workers.press(order, "ready"));
    browser.awaitText("[data-column=Ready] " + Workers.card(order), "No courier yet");
    Workers.move(home, order, "claim", courier);
    browser.awaitText(Workers.card(order), "Cora is picking up");
    browser.click(Workers.press(order, "open"));
    assertThat(browser.text("[data-opened] .stands")).isEqualTo("Ready. Cora is picking up");
    assertThat(browser.text("[data-opened]")).contains("Back to orders", "Cancel order");
    browser.picture("kitchen-opened");
    browser.click(Workers.pressOpened(order, "close"));
    Workers.move(home, order, "pick-up", courier);
    assertThat(browser.text("[data-column=Out] .courier"))
        .matches("Picked up by Cora at \\d\\d:\\d\\d");
    browser.picture("kitchen-left");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void dishes_of_one_name_have_their_headings_and_a_bag_adds_up_on_a_narrow_roll() {
    String order = order(tomorrow());
    String[] both = {"1 \u00d7 Lamb tikka (Mains)", "1 \u00d7 Lamb tikka (Starters)"};
    assertThat(
            browser.property(Workers.card(order) + " .what", "textContent").replace('\u00a0', ' '))
        .contains(both);
    browser.click(Workers.press(order, "open"));
    assertThat(browser.text("[data-opened]")).contains(both);
    for (String button : List.of("print", "print-bag")) {
      browser.driver().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", ""));
      assertThat(Workers.printed(browser, Workers.pressOpened(order, button)))
          .contains(both)
          .contains("For ");
      browser.driver().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
      browser
          .driver()
          .executeCdpCommand(
              "Emulation.setDeviceMetricsOverride",
              Map.of(
                  "width",
                  ROLL.width,
                  "height",
                  ROLL.height,
                  "deviceScaleFactor",
                  2,
                  "mobile",
                  false));
      assertThat(browser.isShown(".printout canvas")).isTrue();
      assertThat(browser.isShown("main")).isFalse();
      assertThat((Long) browser.run("return document.documentElement.scrollWidth"))
          .isLessThanOrEqualTo(ROLL.width);
      browser.picture("kitchen-" + button);
    }
    Object parts =
        browser.run(
            "return printed.split('Total')[0].replace(/^To pay.*/m, '').match(/-?\u00a3[0-9.]+$/gm)"
                + ".reduce((sum, price) => sum + Number(price.replace(/[^-0-9]/g, '')), 0)");
    assertThat(parts).isEqualTo(Workers.seen(home, order, customer).path("totalPence").asLong());
  }

  @Test
  void an_order_that_is_cancelled_says_so_in_its_dialog_on_paper_and_on_the_board() {
    String order = order(tomorrow());
    browser.click(Workers.press(order, "open"));
    Workers.move(home, order, "cancel", customer);
    browser.awaitText("[data-opened] .stands", "Cancelled");
    assertThat(browser.isShown(Workers.pressOpened(order, "accept"))).isFalse();
    assertThat(Workers.printed(browser, Workers.pressOpened(order, "print")))
        .startsWith("CANCELLED");
    browser.click(Workers.pressOpened(order, "close"));
    browser.awaitText("[data-lost='" + order + "']", "cancelled by the customer");
  }

  @Test
  void an_order_that_another_device_cancels_is_not_missed_in_another_view() {
    String order = order(null);
    browser.click(Workers.press(order, "accept"));
    browser.find(".cooking [data-status=ACCEPTED]" + Workers.card(order));
    view("menu");
    browser.find(".dishes");
    Workers.move(home, order, "cancel", owner);
    view("inbox");
    browser.awaitText("[data-lost='" + order + "']", "cancelled by the restaurant");
  }

  @Test
  void the_menu_counts_all_dishes_and_shows_the_portions_that_are_left() {
    owners("PUT", "/menu/items/" + main + "/stock", "{\"portions\":7}");
    order(tomorrow().plus(1, ChronoUnit.DAYS));
    view("menu");
    browser.awaitText("#main", "You have 2 dishes.");
    browser.awaitText("[data-dish='" + main + "']", "7 left");
    browser.awaitText("[data-dish='" + main + "']", "To accept for later days: 1");
    browser.click("[data-more='" + main + "']");
    assertThat(browser.property("[data-portions='" + main + "']", "value")).isEqualTo("7");
  }

  @Test
  void each_change_names_the_orders_that_it_affects_and_leads_to_them() {
    Instant wanted = tomorrow();
    String order = order(wanted);
    String open = ".affected " + Workers.press(order, "open");
    view("hours");
    browser.click("#pause-day");
    browser.awaitText("[aria-labelledby=pause-title]", "This affects 1 open order.");
    browser.click("#resume");
    browser.awaitGone(open);
    browser.type("#hours-line", "closed");
    browser.click("#save-hours");
    browser.find("#hours-said " + open);
    browser.type("#hours-line", "24/7");
    browser.click("#save-hours");
    browser.awaitText("#hours-said", "from now on");
    browser.awaitGone(open);
    browser.click("#dates-add");
    browser.run(
        "document.activeElement.value = arguments[0]",
        wanted.atZone(ZoneId.of("Europe/London")).toLocalDate().toString());
    browser.click("#save-special");
    browser.find("#special-said " + open);
    owners(
        "PUT",
        "/hours",
        "{\"hours\":" + owners("GET", "/hours", "").path("hours") + ",\"dates\":{}}");
    view("profile");
    browser.click("#delivery");
    browser.click("#save-profile");
    browser.find("#profile-said " + open);
    browser.click("#delivery");
    browser.click("#save-profile");
    browser.awaitGone(open);
    browser.click("#off");
    browser.find(open);
    Workers.look(browser, "affected orders");
    browser.click(open);
    browser.click(Workers.pressOpened(order, "reject-" + order));
    browser.type("#reject-" + order + "-why", "We are closed", Keys.ENTER);
    browser.awaitText("[data-opened] .stands", "Declined");
    browser.click(Workers.pressOpened(order, "close"));
    browser.awaitText(".affected", "Declined");
    browser.picture("kitchen-affected");
    assertThat(browser.complaints()).isEmpty();
  }

  private void view(String name) {
    browser.visit(home + "/kitchen#/" + name + "/" + restaurant);
  }

  private JsonNode owners(String method, String path, String json) {
    return Customer.send(method, home + "/v1/restaurants/" + restaurant + path, json, owner);
  }

  private static Instant tomorrow() {
    return TestClock.now().plus(20, ChronoUnit.HOURS).truncatedTo(ChronoUnit.HOURS);
  }

  /** Orders both dishes, with a tip, for this time; null for now. */
  private String order(Instant wanted) {
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"DH1 3LE","tipPence":150,%s\
        "lines":[{"itemId":"%s","quantity":1},{"itemId":"%s","quantity":1}],\
        "deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}\
        """
            .formatted(
                restaurant,
                wanted == null ? "" : "\"wantedAt\":\"" + wanted + "\",",
                main,
                starter);
    return Customer.post(home + "/v1/orders", order, customer).path("id").asText();
  }
}
