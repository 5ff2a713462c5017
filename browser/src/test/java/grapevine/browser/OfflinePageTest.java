package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the kitchen's page says and refuses while taps wait in its queue. */
@NullMarked
class OfflinePageTest {
  /** All that this page keeps on the device, as text. */
  static final String STORED =
      """
      const all = async ({name}) => {
        const done = request => new Promise(end => (request.onsuccess = () => end(request.result)));
        const database = await done(indexedDB.open(name));
        const values = await done(database.transaction('values').objectStore('values').getAll());
        database.close();
        return values;
      };
      return indexedDB.databases().then(found => Promise.all(found.map(all))).then(values => JSON.stringify([values, {...localStorage}]));""";

  @RegisterExtension private static final LyonCluster lyon = new LyonCluster();

  private final LyonShop shop = lyon.shop();
  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @BeforeAll
  static void employStaff() {
    LyonShop shop = lyon.shop();
    Workers.employ(shop.home, shop.id, "Noor", "COOK");
    Workers.employ(shop.home, shop.id, "Dara", "DRIVER");
  }

  @BeforeEach
  void openTheBoard() {
    browser.keepTimeWith(lyon.cluster().clock());
    shop.openBoard(browser, "en", seenOrders());
    await().pollInSameThread().until(() -> stored().contains("Tiramisu"));
  }

  @Test
  void a_held_accept_is_sent_when_the_page_is_closed_while_its_worker_sleeps() {
    String order = shop.order("COLLECTION", "Reine");
    browser.awaitTrue("navigator.serviceWorker.controller !== null");
    browser.click(Workers.press(order, "accept"));
    browser.find(Workers.press(order, "undo"));
    browser.driver().executeCdpCommand("ServiceWorker.enable", Map.of());
    browser.driver().executeCdpCommand("ServiceWorker.stopAllWorkers", Map.of());

    browser.driver().get("about:blank");

    awaitStatus(order, "ACCEPTED");
  }

  @Test
  void an_accept_that_waits_for_a_slow_disk_is_sent_when_the_page_is_closed() {
    String order = shop.order("COLLECTION", "Reine");
    browser.run(
        """
        return $modules.load('offline/queue.js').then(({database}) => {
          database.get = () => (window.isReading = true, new Promise(() => {}));
        })""");
    browser.click(Workers.press(order, "accept"));
    browser.awaitTrue("window.isReading");

    browser.driver().get("about:blank");

    awaitStatus(order, "ACCEPTED");
  }

  @Test
  void a_refused_move_blocks_no_other_order_and_unsent_ones_are_marked_and_counted() {
    String refused = accepted();
    String other = accepted();
    browser.offline(true);
    browser.click(Workers.press(refused, "prepare"), Workers.press(other, "prepare"));
    shop.command(refused, "cancel", "{'reason':'Gone'}");
    browser.awaitText("#offline", "2 orders not sent yet");
    assertThat(browser.isShown("#live")).isFalse();
    browser.awaitText(Workers.card(other), "Not sent yet");
    look("board");

    browser.offline(false);

    awaitStatus(other, "PREPARING");
    browser.awaitGone("#unsent, .unsent");
  }

  @Test
  void an_accept_that_cannot_be_sent_does_not_look_accepted_and_one_tap_saves_the_expired_order() {
    String order = shop.order("COLLECTION", "Reine");
    browser.find(Workers.card(order));
    browser.offline(true);
    browser.click(Workers.press(order, "accept"));
    browser.awaitText(
        Workers.card(order),
        "Not accepted yet. The answer cannot be sent, so ring the customer: 06 12 34 56 78");
    assertThat(browser.isShown(Workers.press(order, "prepare"))).isFalse();
    assertThat(Workers.printed(browser, Workers.press(order, "print"))).contains("Reine");
    look("not-accepted");
    // A board that opens without a connection cannot ask what was lost before.
    Workers.open(browser, "Orders", "New order");
    browser.find(shop.tile("Kebab"));
    lyon.cluster().setTimeOfDay(lyon.cluster().clock().instant().plus(Duration.ofMinutes(11)));
    awaitStatus(order, "EXPIRED");

    Workers.open(browser, "Orders", "Live orders");
    browser.find(".lanes");

    browser.offline(false);
    browser.awaitText("[data-lost='" + order + "']", "06 12 34 56 78");
    look("expired");
    browser.click("[data-do=reenter]");

    browser.find(".ticket [data-do=prepare]");
    JsonNode again = shop.at("GET", "/orders", "").at("/items/0");
    assertThat(again.path("byTelephone").asBoolean()).isTrue();
    assertThat(again.path("totalPence")).isEqualTo(shop.seen(order).path("totalPence"));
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
    browser.click("//button[.='Log out']");
    browser.awaitText("dialog", "1 order with a sale or a step that is not sent yet");
    browser.click("//dialog//button[.='Log out']");
    Workers.awaitStatus(browser, "", "Log in to send them.");
    await().pollInSameThread().untilAsserted(() -> assertThat(stored()).doesNotContain("Elodie"));
    browser.offline(false);
    Workers.logIn(browser, browser.url(), "Noor");

    await().ignoreExceptions().until(() -> shop.seen(sale).path("paid").asBoolean());
  }

  @Test
  void a_sale_that_waits_for_an_upgrade_blocks_nothing_and_the_cash_up_warns_of_it() {
    String order = accepted();
    browser.run(
        """
        const real = fetch;
        window.fetch = async (url, init) => String(url).endsWith('/v1/device-orders') ? Response.json({code: 'UPGRADE_UNDER_WAY', retryable: true}, {status: 503}) : real(url, init);""");
    sell();
    Workers.open(browser, "Orders");
    browser.click(Workers.press(order, "prepare"));
    awaitStatus(order, "PREPARING");
    browser.awaitText("#status", "1 order not sent yet");

    Workers.open(browser, "Money");
    browser.click("#cash-up-panel [type=submit]");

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
  void offers_are_off_and_refunds_and_other_views_wait() {
    String paid = shop.sell("Kebab", "CASH");
    browser.find(Workers.card(paid));
    browser.offline(true);
    browser.click(Workers.press(paid, "open"), Workers.pressOpened(paid, "refund"));
    browser.awaitText("#refund-waits", "until the connection is back");
    browser.click(Workers.pressOpened(paid, "add-dishes"));
    browser.awaitText("[data-opened]", "This needs a connection.");

    browser.run("location.hash = '#/telephone/' + arguments[0]", shop.id);
    browser.click("#caller-service option[value=COLLECTION]", shop.tile("Reine"));

    browser.awaitText("#offers-off", "offers and codes are off");
    browser.awaitText("#to-pay", "€10.50");

    Workers.open(browser, "Money");
    browser.awaitShown("This page needs a connection.");
  }

  @Test
  void a_tick_for_handed_over_outlasts_the_next_dish() {
    browser.click("#tabs a[href^='#/new/']", "#handed-over", shop.tile("Margherita"));
    browser.awaitText("#to-pay", "€8.50");

    assertThat(browser.property("#handed-over", "checked")).isEqualTo("true");
  }

  @Test
  void full_storage_refuses_a_sale_before_any_money_is_taken() {
    browser.offline(true);
    browser.run("IDBObjectStore.prototype.put = function () { this.transaction.abort(); }");

    browser.click("#tabs a[href^='#/new/']", shop.tile("Kebab"), "#pay-cash");

    browser.awaitText("#said", "Take no money: free some storage");
    assertThat(browser.isShown("dialog")).isFalse();
  }

  @Test
  void with_full_storage_the_page_remembers_the_newer_value() {
    Object remembered =
        browser.run(
            """
            return $modules.load('shared/store.js').then(({read, write}) => {
              write('note', 'older');
              Storage.prototype.setItem = () => { throw new DOMException('Full', 'QuotaExceededError'); };
              write('note', 'newer');
              return read('note');
            })""");

    assertThat(remembered).isEqualTo("newer");
  }

  @Test
  void the_limit_refuses_a_sale_before_any_money_is_taken() {
    browser.offline(true);
    String sale = sell();
    browser.run(
        """
        return Promise.all(['queue', 'tablet-log'].map(file => $modules.load(`offline/${file}.js`))).then(async ([{database, laneOf}, {keyOfLane}]) => {
          const lane = laneOf(arguments[0]);
          const others = Array.from({length: 1999}, (_, id) => ({...lane, id: String(id), restaurantId: 'another', taps: [{...lane.taps[0], by: 'another'}]}));
          await database.change(others.map(({id}) => keyOfLane(id)), () => others);
          document.dispatchEvent(new Event('visibilitychange'));
        })""",
        sale);
    browser.awaitText("#unsent", "2000 orders not sent yet");

    browser.click(shop.tile("Kebab"), "#pay-cash");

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

  @Test
  void an_account_of_no_restaurant_cannot_open_unsent_orders() {
    Workers.account(shop.home, "Stranger", "CUSTOMER");
    browser.run(
        "const real = fetch; window.fetch = (url, init) => String(url).endsWith('/v1/device-orders') ? Promise.reject(new Error()) : real(url, init);");
    sell();
    browser.run("location.hash = '#/'");
    browser.click("//button[.='Log out']", "//dialog//button[.='Log out']");

    browser.type("input[name=name]", "Stranger");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("form.login button.main");
    browser.awaitText(".who", "Stranger");
    browser.click("#status button#unsent, #unsent button");

    browser.find("[data-unsent]");
    assertThat(browser.count("[data-unsent] [data-do=open]")).isZero();
  }

  @Test
  void without_a_connection_a_note_is_marked_as_unchecked_and_a_driver_can_be_assigned() {
    String delivery = shop.order("DELIVERY", "Reine", "Reine");
    shop.work(delivery, "accept", "prepare", "ready");
    browser.find(Workers.press(delivery, "hand-over"));
    await().pollInSameThread().until(() -> stored().contains("DRIVER"));
    browser.offline(true);

    browser.click(Workers.press(delivery, "hand-over"), "[data-driver=Dara]");
    browser.awaitText(Workers.card(delivery), "is delivering");

    browser.click("#tabs a[href^='#/new/']", shop.tile("Kebab"));
    browser.type("#caller-note", "Severe nut allergy");
    browser.click("#pay-cash", "#cash-exact");
    String sale = Workers.placed(browser);
    Workers.open(browser, "Orders", "Live orders");
    browser.awaitText(Workers.card(sale), "Read the notes");
    assertThat(browser.text(Workers.card(sale))).doesNotContain("Allergens not checked yet");
  }

  @Test
  void the_customer_of_an_expired_order_is_led_to_the_one_that_staff_have_entered_again() {
    String basket =
        "{'restaurantId':'%s','service':'COLLECTION','postcode':'69003','paymentMethod':'CASH','lines':[{'itemId':'%s','quantity':1}],'deliverTo':{'name':'Karim'}}";
    String order =
        shop.send("POST", "/v1/orders", basket.formatted(shop.id, shop.dish("Reine")))
            .path("id")
            .asText();
    lyon.cluster().setTimeOfDay(lyon.cluster().clock().instant().plus(Duration.ofMinutes(11)));
    awaitStatus(order, "EXPIRED");
    String number =
        shop.send("POST", "/v1/orders/" + order + "/reenter", "{}").path("number").asText();

    browser.visit(shop.home + "/#/order/" + order);

    browser.awaitText("#reentered", number);
  }

  private String accepted() {
    String order = shop.order("COLLECTION", "Reine");
    shop.work(order, "accept");
    browser.find(Workers.press(order, "prepare"));
    return order;
  }

  private String sell() {
    browser.click("#tabs a[href^='#/new/']", shop.tile("Kebab"), "#pay-cash", "#cash-exact");
    return Workers.placed(browser);
  }

  private List<String> seenOrders() {
    return shop.at("GET", "/orders?status=all&limit=100", "")
        .path("items")
        .valueStream()
        .map(order -> order.path("id").asText())
        .toList();
  }

  private String stored() {
    return String.valueOf(browser.run(STORED));
  }

  private void awaitStatus(String order, String status) {
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () -> assertThat(shop.seen(order).path("status").asText()).isEqualTo(status));
  }

  private void look(String view) {
    browser.picture("offline-" + view);
    assertThat(browser.barriers()).as(view).isEmpty();
  }
}
