package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the kitchen's page says and refuses while taps wait in its queue. */
@NullMarked
class OfflinePageTest {
  /** All that this page keeps on the device, as text. */
  private static final String STORED =
      """
      const all = async ({name}) => {
        const done = request => new Promise(end => (request.onsuccess = () => end(request.result)));
        const database = await done(indexedDB.open(name));
        const values = await done(database.transaction('values').objectStore('values').getAll());
        database.close();
        return values;
      };
      return indexedDB.databases().then(found => Promise.all(found.map(all))).then(values => JSON.stringify([values, {...localStorage}]));""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).in(LyonShop.FRANCE);

  private static LyonShop shop;

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @BeforeAll
  static void openTheShop() {
    shop = new LyonShop(cluster.frontEnd(1), "RESTAURANT");
    Workers.employ(shop.home, shop.id, "Noor", "COOK");
  }

  @BeforeEach
  void openTheBoard() {
    browser.keepTimeWith(cluster.clock());
    shop.openBoard(browser, "en", seenOrders());
    await().pollInSameThread().until(() -> stored().contains("Tiramisu"));
  }

  @Test
  void a_held_accept_is_sent_when_the_page_is_closed() {
    String order = shop.order("COLLECTION", "Reine");
    tap(Workers.press(order, "accept"));
    browser.find(Workers.press(order, "undo"));

    browser.driver().get("about:blank");

    awaitStatus(order, "ACCEPTED");
  }

  @Test
  void a_refused_move_blocks_no_other_order_and_unsent_ones_are_marked_and_counted() {
    String refused = accepted();
    String other = accepted();
    browser.offline(true);
    tap(Workers.press(refused, "prepare"), Workers.press(other, "prepare"));
    shop.command(refused, "cancel", "{'reason':'Gone'}");
    browser.awaitText("#live", "2 orders not sent yet");
    assertThat(browser.text("#live")).doesNotContain("Live");
    browser.awaitText(Workers.card(other), "Not sent yet");
    look("board");

    browser.offline(false);

    awaitStatus(other, "PREPARING");
    browser.awaitGone(".unsent-count, .unsent");
  }

  @Test
  void an_accept_that_cannot_be_sent_does_not_look_accepted_and_one_tap_saves_the_expired_order() {
    String order = shop.order("COLLECTION", "Reine");
    browser.find(Workers.card(order));
    browser.offline(true);
    tap(Workers.press(order, "accept"));
    browser.awaitText(
        Workers.card(order),
        "Not accepted yet. The answer cannot be sent, so ring the customer: 06 12 34 56 78");
    assertThat(browser.isShown(Workers.press(order, "prepare"))).isFalse();
    look("not-accepted");
    // A board that opens without a connection cannot ask what was lost before.
    Workers.open(browser, "Orders", "New order");
    browser.find(dish("Kebab"));
    cluster.setTimeOfDay(cluster.clock().instant().plus(Duration.ofMinutes(11)));
    awaitStatus(order, "EXPIRED");

    Workers.open(browser, "Orders", "Live orders");
    browser.find(".lanes");

    browser.offline(false);
    browser.awaitText("[data-lost='" + order + "']", "06 12 34 56 78");
    look("expired");
    tap("[data-do=reenter]");

    browser.find(".ticket [data-do=prepare]");
    JsonNode again = shop.at("GET", "/orders", "").at("/items/0");
    assertThat(again.path("byTelephone").asBoolean()).isTrue();
    assertThat(again.path("totalPence")).isEqualTo(seen(order).path("totalPence"));
  }

  @Test
  void logging_out_warns_and_a_colleagues_login_sends_the_sale() {
    accepted();
    await().pollInSameThread().until(() -> stored().contains("Elodie"));
    browser.offline(true);
    String sale = sell();
    browser.awaitText("#placed-unsent", "not sent yet");
    look("sold");
    Workers.open(browser, "Orders", "Live orders");
    browser.awaitText(Workers.card(sale), "Contains gluten");

    browser.run("location.hash = '#/'");
    tap("//button[.='Log out']");
    browser.awaitText("dialog", "1 order with a sale or a step that is not sent yet");
    tap("//dialog//button[.='Log out']");
    browser.awaitText("#unsent", "Log in to send them.");
    await().pollInSameThread().untilAsserted(() -> assertThat(stored()).doesNotContain("Elodie"));
    browser.offline(false);
    Workers.logIn(browser, browser.url(), "Noor");

    await().ignoreExceptions().until(() -> seen(sale).path("paid").asBoolean());
  }

  @Test
  void a_sale_that_an_older_front_end_cannot_take_blocks_nothing_and_the_cash_up_warns_of_it() {
    String order = accepted();
    browser.run(
        """
        const real = fetch;
        window.fetch = async (url, init) => String(url).endsWith('/v1/device-orders') ? Response.json({code: 'NOT_FOUND'}, {status: 404}) : real(url, init);""");
    sell();
    Workers.open(browser, "Orders");
    tap(Workers.press(order, "prepare"));
    awaitStatus(order, "PREPARING");
    browser.awaitText("#live", "1 order not sent yet");

    Workers.open(browser, "Money");
    tap("#cash-up-panel [type=submit]");

    browser.awaitText(
        "dialog", "This device has 1 order with a sale or a step that is not sent yet.");
  }

  @Test
  void a_customers_details_leave_the_device_when_the_order_is_done() {
    String order = accepted();
    await().pollInSameThread().until(() -> stored().contains("Elodie"));

    shop.work(order, "prepare", "ready", "collect");

    await().pollInSameThread().untilAsserted(() -> assertThat(stored()).doesNotContain("Elodie"));
  }

  @Test
  void offers_are_off_and_refunds_wait() {
    String paid = shop.sell("Kebab", "CASH");
    browser.find(Workers.card(paid));
    browser.offline(true);
    tap(Workers.press(paid, "open"), Workers.pressOpened(paid, "refund"));
    browser.awaitText("#refund-waits", "until the connection is back");

    browser.run("location.hash = '#/telephone/' + arguments[0]", shop.id);
    tap("#caller-service option[value=COLLECTION]", dish("Reine"));

    browser.awaitText("#offers-off", "offers and codes are off");
    browser.awaitText("#to-pay", "€10.50");
  }

  @Test
  void a_tick_for_handed_over_outlasts_the_next_dish() {
    tap("#tabs a[href^='#/new/']", "#handed-over", dish("Margherita"));
    browser.awaitText("#to-pay", "€8.50");

    assertThat(browser.property("#handed-over", "checked")).isEqualTo("true");
  }

  @Test
  void full_storage_refuses_a_sale_before_any_money_is_taken() {
    browser.offline(true);
    browser.run("IDBObjectStore.prototype.put = function () { this.transaction.abort(); }");

    tap("#tabs a[href^='#/new/']", dish("Kebab"), "#pay-cash");

    browser.awaitText("#said", "Take no money: free some storage");
    assertThat(browser.isShown("dialog")).isFalse();
  }

  @Test
  void the_limit_refuses_a_sale_before_any_money_is_taken() {
    browser.offline(true);
    String sale = sell();
    browser.run(
        """
        return import('/assets/offline/queue.js').then(({added, laneOf}) => {
          const lane = laneOf(arguments[0]);
          Array.from({length: 1999}, (_, id) => added({...lane, id: String(id), restaurantId: 'another', taps: [{...lane.taps[0], by: 'another'}]}));
        })""",
        sale);

    tap(dish("Kebab"), "#pay-cash");

    browser.awaitText("#said", "holds 2000 unsent orders");
    assertThat(browser.isShown("dialog")).isFalse();
  }

  @Test
  void what_release_0_5_has_left_unsent_is_taken_over() {
    String order = accepted();
    String sale =
        "{restaurantId: '%s', paymentMethod: 'CASH', lines: [{itemId: '%s', quantity: 7}]}"
            .formatted(shop.id, shop.dish("Frites"));
    browser.run(
        """
        const by = JSON.parse(localStorage['grapevine.session']).account.id;
        localStorage['grapevine.pressed'] = JSON.stringify([{id: arguments[0], command: 'prepare', body: {}, key: 'old-move', by}]);
        localStorage['grapevine.caller-sent'] = JSON.stringify({key: 'old-sale', path: '/v1/counter-orders', body: %s});"""
            .formatted(sale),
        order);

    browser.driver().navigate().refresh();

    awaitStatus(order, "PREPARING");
    browser.awaitText("#to-cook", "7 × Frites");
    assertThat(stored()).doesNotContain("grapevine.pressed", "grapevine.caller-sent");
  }

  private String accepted() {
    String order = shop.order("COLLECTION", "Reine");
    shop.work(order, "accept");
    browser.find(Workers.press(order, "prepare"));
    return order;
  }

  private String sell() {
    tap("#tabs a[href^='#/new/']", dish("Kebab"), "#pay-cash", "#cash-exact");
    return String.valueOf(browser.find("#placed").getDomAttribute("data-order"));
  }

  private static List<String> seenOrders() {
    return shop.at("GET", "/orders?status=all&limit=100", "")
        .path("items")
        .valueStream()
        .map(order -> order.path("id").asText())
        .toList();
  }

  private String stored() {
    return String.valueOf(browser.run(STORED));
  }

  private static void awaitStatus(String order, String status) {
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(seen(order).path("status").asText()).isEqualTo(status));
  }

  private static JsonNode seen(String order) {
    return Workers.seen(shop.home, order, shop.owner);
  }

  private static String dish(String name) {
    return "[data-dish='" + shop.dish(name) + "']";
  }

  private void tap(String... targets) {
    Stream.of(targets).forEach(browser::click);
  }

  private void look(String view) {
    browser.picture("offline-" + view);
    assertThat(browser.barriers()).as(view).isEmpty();
  }
}
