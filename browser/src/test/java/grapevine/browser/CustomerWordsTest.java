package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The customer and courier pages show only accurate messages, and offer only choices that the API
 * would accept.
 */
class CustomerWordsTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] owner;
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.account(home, "Cora", "COURIER");
    owner = Workers.session(home, "Olga");
  }

  @Test
  void no_error_is_shown_before_the_customer_has_typed() {
    browser.visit(home + "/#/menu/" + Customer.RESTAURANT);
    Customer.addDishes(browser);
    browser.click(".to-basket .button");
    browser.find("#needs-postcode");
    assertThat(browser.count(".notice.bad, [aria-invalid], #total")).isZero();
    browser.click("#day option:nth-child(2)");
    browser.awaitText("#time", "Enter postcode");
    browser.type("#deliver-postcode", "DH");
    browser.awaitText("#deliver-postcode-wrong", "like DH1 3LE");
    browser.type("#deliver-postcode", Customer.POSTCODE);
    browser.find("#place:enabled");
    assertThat(browser.text("main")).doesNotContain("like DH1 3LE");
  }

  @Test
  void an_order_says_how_to_pay_until_it_is_cancelled() {
    Customer.order(browser, home);
    browser.awaitText("#how-to-pay", "You pay at the door");
    browser.click("#cancel");
    browser.click("dialog .main");
    browser.awaitText("#status", "Cancelled");
    assertThat(browser.text("main"))
        .doesNotContain("safe", "confirmed", "You pay")
        .containsOnlyOnce("Cancelled");
    browser.picture("cancelled");
  }

  @Test
  void tracking_names_the_shop_once_and_shows_no_id_and_no_role() {
    String order = Customer.order(browser, home);
    browser.click("#cancel");
    browser.click("dialog .main");
    browser.click("details summary");
    browser.awaitText("details", "You cancelled the order");
    assertThat(browser.text("body"))
        .contains("You placed the order")
        .containsOnlyOnce("Stack Yard")
        .doesNotContain(order, "(by the");
  }

  @Test
  void a_line_that_has_sold_out_is_marked_and_can_be_removed() {
    String dish = Workers.dish(home).path("id").asText();
    Customer.fillBasket(browser, home);
    browser.click("[data-do=add][data-on=" + dish + "]");
    put("/menu/items/" + dish + "/stock", "{\"portions\":0}");
    try {
      Customer.toCheckout(browser);
      browser.awaitText(".line.faulty", "sold out");
      assertThat(browser.count(".line.faulty")).isOne();
      Workers.look(browser, "a line that is sold out");
      browser.picture("sold-out-line");
      browser.click(".line.faulty [data-do=remove]");
      browser.find("#place:enabled");
      assertThat(browser.count(".line")).isOne();
    } finally {
      put("/menu/items/" + dish + "/stock", "{\"portions\":null}");
    }
  }

  @Test
  void an_owner_can_let_deliveries_go_without_a_phone_number() {
    put("/profile", "{\"customerPhoneOptional\":true}");
    try {
      Customer.fillBasket(browser, home);
      Customer.toCheckout(browser);
      browser.awaitText("[for=deliver-phone]", "Phone (optional)");
      browser.type("#deliver-name", "Ada King");
      browser.type("#deliver-line1", "1 North Road");
      browser.click("#place");
      Customer.placed(browser);
    } finally {
      put("/profile", "{\"customerPhoneOptional\":false}");
    }
  }

  @Test
  void no_collection_is_offered_after_closing() {
    put("/hours", "{\"hours\":{\"mon-sun\":[[\"17:00\",\"22:00\"]]}}");
    try {
      Customer.fillBasket(browser, home);
      Customer.toCheckout(browser);
      browser.click("#day option:nth-child(3)");
      browser.awaitText("#time", "22:15");
      browser.click("input[value=COLLECTION]");
      browser.awaitText("#time option:last-child", "22:00");
    } finally {
      put("/hours", "{\"hours\":{\"mon-sun\":[[\"00:00\",\"00:00\"]]}}");
    }
  }

  @Test
  void a_courier_sees_the_number_of_dishes_and_no_estimate_for_food_that_is_ready() {
    String order = Workers.order(home, owner);
    int dishes = Workers.seen(home, order, owner).at("/lines/0/quantity").asInt();
    Instant readyAt = TestClock.now().plus(Duration.ofMinutes(20));
    Customer.post(
        home + "/v1/orders/" + order + "/accept", "{\"readyAt\":\"" + readyAt + "\"}", owner);
    Workers.logIn(browser, home + "/courier", "Cora");
    browser.awaitText(Workers.card(order), dishes + " dishes");
    browser.awaitText(Workers.card(order), "accepted, ready at");
    Workers.move(home, order, "prepare", owner);
    Workers.move(home, order, "ready", owner);
    browser.awaitTrue(
        "/, ready$/.test(document.querySelector(\""
            + Workers.card(order)
            + " .small\").textContent)");
    browser.click(Workers.press(order, "claim"));
    browser.awaitText("#mine " + Workers.card(order), "Ready");
    assertThat(browser.text("#mine")).doesNotContain("ready at");
  }

  @Test
  void a_refusal_is_not_called_a_lost_connection() {
    browser.beforePages(
        StreamTap.SCRIPT
            + "tap.refuse = () => tap.problem(503, {code: 'NO_REPLICA_AVAILABLE', retryable: true});");
    Customer.order(browser, home);
    browser.awaitText("#live", "Updates paused");
    browser.awaitText("#banner", "The service is not available");
    browser.run("tap.refuse = () => { throw new TypeError('no network'); }");
    browser.awaitText("#banner", "There is no connection", Duration.ofSeconds(30));
  }

  @Test
  void an_order_that_waits_for_70_seconds_shows_its_deadline() {
    Customer.order(browser, home);
    assertThat(browser.count("#unanswered")).isZero();
    browser.beforePages("const now = Date.now; Date.now = () => now() + 69_000;");
    browser.driver().navigate().refresh();
    browser.awaitText(
        "#unanswered", "The restaurant has not answered yet. If it does not answer by");
    browser.picture("unanswered");
    Workers.move(home, Customer.orderId(browser), "accept", owner);
    browser.awaitGone("#unanswered");
  }

  @Test
  void a_closed_restaurant_is_offered_for_later_but_not_for_now() {
    Instant until = TestClock.now().plus(Duration.ofHours(2)).truncatedTo(ChronoUnit.SECONDS);
    pause("\"" + until + "\"");
    try {
      Customer.fillBasket(browser, home);
      browser.awaitText("#closed", "You can order for later.");
      Customer.toCheckout(browser);
      browser.find("#time:required:invalid");
      assertThat(browser.text("#time")).doesNotContain("ASAP");
      assertThat(browser.text(".pay")).doesNotContain("min");
      browser.picture("closed-now");
      browser.click("#day option:nth-child(3)");
      browser.find("#place:enabled");
    } finally {
      pause("null");
    }
  }

  @Test
  void a_restaurant_that_opens_just_before_midnight_is_offered_for_later() {
    ZoneId london = ZoneId.of("Europe/London");
    Instant until = TestClock.today(london).plusDays(1).atTime(23, 55).atZone(london).toInstant();
    pause("\"" + until + "\"");
    try {
      Customer.fillBasket(browser, home);
      browser.awaitText("#closed", "You can order for later.");
    } finally {
      pause("null");
    }
  }

  @Test
  void a_checkout_without_times_today_offers_the_first_time_of_a_later_day() {
    ZoneId london = ZoneId.of("Europe/London");
    LocalDate opens = TestClock.today(london).plusDays(2);
    pause("\"" + opens.atTime(12, 0).atZone(london).toInstant() + "\"");
    try {
      Customer.fillBasket(browser, home);
      Customer.toCheckout(browser);
      browser.awaitText("#no-times", "Choose another day");
      browser.picture("first-time-of-a-later-day");

      browser.click("#first-time");

      browser.awaitTrue("document.querySelector('#no-times').hidden");
      assertThat(browser.run("return document.querySelector('#day').value"))
          .isEqualTo(opens.toString());
    } finally {
      pause("null");
    }
  }

  @Test
  void the_menu_shows_the_hours_and_the_checkout_offers_no_day_that_is_closed() {
    LocalDate closed = TestClock.today(ZoneId.of("Europe/London")).plusDays(3);
    String week = "{\"hours\":{\"mon-sun\":[[\"00:00\",\"00:00\"]]},\"dates\":";
    put("/hours", week + "{\"" + closed + "\":[]}}");
    try {
      Customer.fillBasket(browser, home);
      assertThat(browser.text("#hours")).contains("Mon-Sun all day").endsWith("closed");
      browser.awaitText("#terms", "minimum order");
      Customer.toCheckout(browser);
      browser.awaitText("#how-to-pay", "You pay at the door");
      browser.awaitText("#day option[value='" + closed + "']:disabled", "closed");
      assertThat(browser.count("#day option:disabled")).isOne();
      // A day that is open can have no times either.
      put("/slots", "{\"perQuarter\":0}");
      browser.click("#day option[value='" + closed.plusDays(1) + "']");
      browser.awaitText("#no-times", "Choose another day");
      assertThat(browser.run("return document.querySelector('#eta').textContent")).isEqualTo("");
      browser.type("#deliver-phone", "+44 7700 900456");
      browser.picture("no-times");
    } finally {
      put("/slots", "{\"perQuarter\":null}");
      put("/hours", week + "{}}");
    }
  }

  @Test
  void a_bare_flat_gets_its_word_and_a_night_keeps_the_next_day_open() {
    browser.visit(home + "/");
    Object lines =
        browser.run(
            "const {addressLines} = await $modules.load('shared/format.js');"
                + " return ['2b', 'Flat 2', 'Bow Street'].map(line2 => addressLines({line1: '7 Mill Rd', line2}).join(', '))");
    assertThat(lines)
        .isEqualTo(List.of("Flat 2b, 7 Mill Rd", "7 Mill Rd, Flat 2", "7 Mill Rd, Bow Street"));
    Object closed =
        browser.run(
            "const {isClosedOn} = await $modules.load('shared/opening.js');"
                + " return ['23:00', '00:00', '01:00'].map(end => isClosedOn('2026-12-28', {week: {sun: [['17:00', end]], mon: []}, dates: {}}))");
    assertThat(closed).isEqualTo(List.of(true, true, false));
  }

  @Test
  void no_order_for_later_is_offered_without_a_time_for_it() {
    Instant until = TestClock.now().plus(Duration.ofHours(2)).truncatedTo(ChronoUnit.SECONDS);
    pause("\"" + until + "\"");
    put("/slots", "{\"perQuarter\":0}");
    try {
      browser.visit(home + "/#/menu/" + Customer.RESTAURANT);
      assertThat(browser.text("#closed")).startsWith("Opens").doesNotContain("later");
    } finally {
      put("/slots", "{\"perQuarter\":null}");
      pause("null");
    }
  }

  @Test
  void a_time_that_has_passed_since_it_was_chosen_is_not_shown_as_soonest() {
    Customer.fillBasket(browser, home);
    browser.run(
        "localStorage.setItem('grapevine.checkout', JSON.stringify({service: 'DELIVERY', voucher: '', tipPence: 0,"
            + " wantedAt: '2020-01-01T19:00:00Z'}))");
    Customer.toCheckout(browser);
    browser.awaitText("#time option:checked", "no longer available");
    browser.click("#time option[value='']");
    browser.find("#place:enabled");
  }

  @Test
  void a_restaurants_day_ends_at_four_also_when_the_clocks_change() {
    browser.visit(home + "/");
    Object days =
        browser.run(
            "const {today} = await $modules.load('shared/opening.js');"
                + " return ['2026-10-25T03:59Z', '2026-10-25T04:00Z', '2026-03-29T02:59Z', '2026-03-29T03:00Z']"
                + ".map(at => today(Date.parse(at))).join(' ')");
    assertThat(days).isEqualTo("2026-10-24 2026-10-25 2026-03-28 2026-03-29");
  }

  private static void pause(String until) {
    put("/pause", "{\"until\":" + until + "}");
  }

  private static void put(String path, String json) {
    Customer.send("PUT", home + "/v1/restaurants/" + Customer.RESTAURANT + path, json, owner);
    cluster.awaitConvergence();
  }
}
