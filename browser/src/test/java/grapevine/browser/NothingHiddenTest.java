package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The pages show notes and names in full, and every part of a total. */
class NothingHiddenTest {
  private static final String NOTE = "My son is coeliac and carries an EpiPen for sesame";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String restaurant;
  private static String[] owner;
  private static String[] customer;
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    restaurant = home + "/v1/restaurants/" + Customer.RESTAURANT;
    Workers.owner(home, "Olga");
    Workers.account(home, "Ann", "CUSTOMER");
    owner = Workers.session(home, "Olga");
    customer = Workers.session(home, "Ann");
  }

  private void openBoard() {
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.click("#restaurants a");
    browser.awaitText("#live", "Live");
  }

  private static String collectTomorrow() {
    Instant wanted = TestClock.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.HOURS);
    String order =
        """
        {"restaurantId":"%s","service":"COLLECTION","wantedAt":"%s","note":"%s",
        "lines":[{"itemId":"%s","quantity":1,"choices":[],"note":"%3$s"}]}""";
    String dish = Workers.dish(home).path("id").asText();
    return Customer.post(
            home + "/v1/orders", order.formatted(Customer.RESTAURANT, wanted, NOTE, dish), customer)
        .path("id")
        .asText();
  }

  @Test
  void a_card_cuts_neither_a_note_nor_the_time_of_an_order_for_later() {
    openBoard();
    String later = Workers.card(collectTomorrow());
    browser.awaitText(later + " .marks", "For ");
    browser.awaitText(later + " .what", NOTE);
    for (String card : List.of(later, Workers.card(Workers.order(home, customer, NOTE)))) {
      browser.awaitText(card + " .marks", NOTE);
      Object cut =
          browser.run(
              "return [...document.querySelector(arguments[0]).querySelectorAll('.marks, .what')]"
                  + ".filter(p => p.textContent.includes(arguments[1]))"
                  + ".filter(p => p.scrollWidth > p.clientWidth || p.scrollHeight > p.clientHeight).map(p => p.className)",
              card,
              NOTE);
      assertThat((List<?>) cut).isEmpty();
    }
  }

  @Test
  void a_card_shows_all_dishes_and_begins_a_line_with_the_note_for_the_door() {

    openBoard();
    String line =
        "{\"itemId\":\"%s\",\"quantity\":1,\"choices\":[]}"
            .formatted(Workers.dish(home).path("id").asText());
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"%s","note":"Nut free","doorNote":"Knock. Coeliac","lines":[%s],
        "deliverTo":{"name":"Ada King","line1":"1 North Road"}}"""
            .formatted(
                Customer.RESTAURANT,
                Customer.POSTCODE,
                String.join(",", Collections.nCopies(6, line)));
    String card =
        Workers.card(Customer.post(home + "/v1/orders", order, customer).path("id").asText());

    browser.awaitText(card + " .marks", "Knock");
    assertThat(browser.text(card + " .marks")).contains("Nut free\nDelivery instructions: ");
    assertThat(browser.property(card + " .what", "scrollHeight"))
        .isEqualTo(browser.property(card + " .what", "clientHeight"));
    browser.picture("kitchen-notes");
  }

  @Test
  void cooking_long_before_the_time_needs_a_yes_and_moves_the_card_to_the_kitchen() {
    openBoard();
    String order = collectTomorrow();
    String question = "dialog[aria-labelledby=question]";
    browser.click(Workers.press(order, "accept"));
    browser.find(Workers.card(order) + "[data-status=ACCEPTED]");
    browser.click(Workers.press(order, "prepare"));
    browser.click(question + " .quiet");
    browser.awaitGone(question);
    assertThat(Workers.seen(home, order, owner).path("status").asText()).isEqualTo("ACCEPTED");
    browser.click(Workers.press(order, "open"));
    browser.click(Workers.pressOpened(order, "prepare"));
    browser.click(question + " .main");
    browser.find(".cooking [data-status=PREPARING]" + Workers.card(order));
    assertThat(browser.count(Workers.card(order))).isOne();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_menu_keeps_to_the_portions_and_the_checkout_names_the_dish_and_the_voucher() {
    JsonNode dish = Workers.dish(home);
    String name = dish.path("name").asText();
    String stock = restaurant + "/menu/items/" + dish.path("id").asText() + "/stock";
    Customer.send("PUT", stock, "{\"portions\":2}", owner);
    try {
      browser.visit(home + "/#/menu/" + Customer.RESTAURANT + "?postcode=DH1+3LE");
      for (int i = 0; i < 3; i++) {
        browser.click("button[aria-label=\"Add: " + name + "\"]");
      }
      browser.awaitText(".dish .notice", "only 2 portions");
      browser.awaitText(".basket .amount", "2");
      browser.find("#line-0-more:disabled");
      Customer.send("PUT", stock, "{\"portions\":1}", owner);
      browser.click("#to-checkout");
      browser.type("#voucher", "NOSUCH", Keys.TAB);
      browser.awaitText("#voucher-wrong", "This code is not valid here.");
      browser.awaitText(".line.faulty", "Only 1 left");
      assertThat(browser.text(".line.faulty")).contains(name);
    } finally {
      Customer.send("PUT", stock, "{\"portions\":null}", owner);
    }
  }

  @Test
  void the_parts_of_the_takings_give_the_total() {
    String order = Workers.order(home, customer);
    Workers.account(home, "Carl", "COURIER");
    String[] courier = Workers.session(home, "Carl");
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    List.of("claim", "pick-up", "deliver")
        .forEach(step -> Workers.move(home, order, step, courier));
    JsonNode paid = Workers.seen(home, order, owner);
    assertThat(paid.path("serviceFeePence").asLong()).isPositive();
    openBoard();
    Workers.openMoney(browser, home);
    browser.awaitText("#takings", "Deliveries");
    Object shown =
        browser.run(
            "return [...document.querySelectorAll('#parts td:last-child')]"
                + ".map(cell => Number(cell.textContent.replace(/[^0-9]/g, '')))");
    assertThat(shown)
        .isEqualTo(
            Stream.of("subtotal", "deliveryFee", "serviceFee", "tip", "discount")
                .map(part -> paid.path(part + "Pence").asLong())
                .toList());
  }
}
