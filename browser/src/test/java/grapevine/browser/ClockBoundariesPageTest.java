package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What customers and the kitchen read around midnight, 04:00, New Year and both changes of the
 * clocks. The moments ascend, because they share a cluster. Its clock runs on after it is set, so
 * every expected text holds for four minutes.
 */
@NullMarked
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClockBoundariesPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);

  @BeforeAll
  static void open() {
    Workers.owner(cluster.frontEnd(1), "Ann");
    String[] ann = Workers.session(cluster.frontEnd(1), "Ann");
    change("/profile", "{\"preparationMinutes\":20}", ann);
    change("/hours", "{\"hours\":{\"mon-sun\":[[\"22:00\",\"06:00\"]]}}", ann);
  }

  /**
   * The order is placed four minutes before the moment. The kitchen then delays it, and pauses,
   * until an hour after the moment. Before midnight, times after it need their day.
   */
  @Order(1)
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # name         | moment               | expected    | delayed     | its date before | pause ends before
          clocks forward | 2026-03-29T01:00:00Z | 02:15–02:30 | 03:00–03:10 | ''              | 03:00
          midnight       | 2026-06-17T23:00:00Z | 00:15–00:30 | 01:00–01:10 | 'Thu 18 Jun, '  | tomorrow 01:00
          04:00          | 2026-07-01T03:00:00Z | 04:15–04:30 | 05:00–05:10 | ''              | 05:00
          clocks back    | 2026-10-25T01:00:00Z | 01:15–01:30 | 02:00–02:10 | ''              | 02:00
          New Year       | 2027-01-01T00:00:00Z | 00:15–00:30 | 01:00–01:10 | 'Fri 1 Jan, '   | tomorrow 01:00
          """)
  void the_pages_tell_the_right_times_before_and_after(
      String name, Instant moment, String expected, String delayed, String date, String opens) {
    Instant hourLater = moment.plus(Duration.ofHours(1));
    String hourLaterShown = delayed.substring(0, "00:00".length());
    browser.beforePages(ShopPageTest.WATCH);

    setClock(moment, -4);
    String[] ann = Workers.session(home, "Ann");
    assertBothMenusSay("#reach", "Open until 06:00");
    String order = collect(expected);
    browser.awaitText("#arrival", "Expected " + date + expected);
    String orderPage = browser.url();
    String unanswered = Workers.order(home, ann);
    Workers.move(home, order, "accept", ann);
    Customer.post(
        home + "/v1/orders/" + order + "/delay", "{\"readyAt\":\"" + hourLater + "\"}", ann);
    assertDelayedTo(date + delayed);
    change("/pause", "{\"until\":\"" + hourLater + "\"}", ann);
    assertBothMenusSay("#closed", "Opens " + opens + ".");

    setClock(moment, 1);
    assertBothMenusSay("#closed", "Opens " + hourLaterShown + ".");
    browser.visit(orderPage);
    assertDelayedTo(delayed);
    Workers.logIn(browser, home + "/kitchen", "Ann");
    browser.click("#restaurants a");
    browser.awaitText(Workers.card(order), "Due " + hourLaterShown);
    assertThat(browser.text(Workers.card(unanswered) + " .left")).matches("\\d( min|:\\d\\d) left");

    setClock(moment, 10);
    await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () -> Workers.seen(home, unanswered, ann).path("status").asText(), "EXPIRED"::equals);
    Workers.clearBoard(home, ann);
  }

  @Order(2)
  @Test
  void the_checkout_tells_apart_the_times_that_come_twice_when_the_clocks_go_back() {
    setClock(Instant.parse("2027-10-31T01:00:00Z"), -110);
    browser.visit(home + "/r/" + Customer.RESTAURANT);
    browser.find(".shop[data-live]");
    Customer.addPlainDishes(browser);
    browser.click("#to-checkout, .to-basket .button");
    browser.click("input[value=COLLECTION]");

    browser.awaitTrue(
        "[...document.querySelectorAll('#time option')].map(it => it.text).join().includes("
            + "'01:45 (summer time),01:00 (winter time),01:15 (winter time),01:30 (winter time),01:45 (winter time),02:00,')");
  }

  private void setClock(Instant moment, int minutesLater) {
    cluster.setTimeOfDay(moment.plus(Duration.ofMinutes(minutesLater)));
    browser.keepTimeWith(cluster.clock());
  }

  /** The script keeps the server's elements only if it would build equal ones. */
  private void assertBothMenusSay(String css, String text) {
    browser.visit(home + "/r/" + Customer.RESTAURANT);
    browser.find(".shop[data-live]");
    browser.awaitText(css, text);
    assertThat(browser.run("return served.isConnected"))
        .as(() -> "the server said " + browser.run("return served.textContent"))
        .isEqualTo(true);
  }

  /** Orders from the open menu, and returns the order's id. */
  private String collect(String expected) {
    Customer.addPlainDishes(browser);
    browser.click("#to-checkout, .to-basket .button");
    browser.click("input[value=COLLECTION]");
    browser.type("#deliver-name", "Ada King");
    browser.type("#deliver-phone", "0191 496 0000");
    // Without a date, which would make the checkout longer than two screens.
    browser.awaitTrue("document.querySelector('#eta').textContent === '" + expected + "'");
    browser.awaitText("#place", "Order and pay");
    browser.click("#place");
    return Customer.placed(browser);
  }

  private void assertDelayedTo(String time) {
    browser.awaitText("#new-time", "Your order should now be ready " + time + ".");
    browser.awaitText("#arrival", "Ready " + time);
  }

  private static void change(String path, String json, String[] owner) {
    Customer.send(
        "PUT", cluster.frontEnd(1) + "/v1/restaurants/" + Customer.RESTAURANT + path, json, owner);
  }
}
