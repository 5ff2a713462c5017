package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** A paired tablet in a real browser. The owner is Karim, and Noor cooks. */
@NullMarked
class TabletPageTest {
  private static final String OWNERS_PIN = "402917";
  private static final AtomicInteger TABLETS = new AtomicInteger();

  @RegisterExtension private static final LyonCluster lyon = new LyonCluster();

  private final LyonShop shop = lyon.shop();
  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);
  private final String name = "Counter " + TABLETS.incrementAndGet();

  @BeforeAll
  static void employStaff() {
    LyonShop shop = lyon.shop();
    Workers.employ(shop.home, shop.id, "Noor", "COOK");
    shop.send("PUT", "/v1/pin", "{'pin':'" + OWNERS_PIN + "'}");
    Customer.send(
        "PUT", shop.home + "/v1/pin", "{\"pin\":\"8052\"}", Workers.session(shop.home, "Noor"));
  }

  @BeforeEach
  void pair() {
    browser.keepTimeWith(lyon.cluster().clock());
    shop.openBoard(browser, "en", List.of());
    Workers.open(browser, "Settings", "Access");
    browser.click("#add-tablets summary");
    browser.type("#tablet-name", name);
    browser.click("#save-pair");
    browser.awaitText("#sign-in", "Choose your name");
    browser.awaitText("#live", "Live");
    await().pollInSameThread().until(() -> stored().contains("Tiramisu"));
  }

  @Test
  void it_opens_and_sells_the_next_day_without_broadband_and_with_a_wrong_date() {
    browser.awaitKept("/kitchen");
    browser.offline(true);
    browser.keepTimeWith(InstantSource.offset(lyon.cluster().clock(), Duration.ofDays(2)));
    browser.driver().get("about:blank");
    browser.driver().get(shop.home + "/kitchen");

    browser.click("#tabs a[href^='#/new/']", shop.tile("Kebab"), "#pay-cash");
    enterPin("Noor", "1111");
    browser.awaitText("#pin-wrong", "This PIN is wrong");
    look("sign-in");
    enterPin("Noor", "8052");
    browser.click("#cash-exact");
    String sale = Workers.placed(browser);
    browser.click("#undo-sale");
    browser.find("#undone");
    browser.offline(false);

    await()
        .ignoreExceptions()
        .until(() -> shop.seen(sale).path("status").asText().equals("CANCELLED"));
    assertThat(shop.seen(sale).path("takenOffline").toString()).contains(name, "\"finished\":true");
    assertThat(
            shop.at("GET", "/takings", "")
                .at("/ledger/till/items")
                .valueStream()
                .filter(it -> it.path("orderId").asText().equals(sale))
                .map(it -> it.path("kind").asText() + " " + it.path("accountName").asText()))
        .containsExactly("VOID Noor");
  }

  @Test
  void a_managers_pin_allows_a_void_of_another_persons_sale_and_is_not_stored() {
    String sale = shop.sell("Reine", "CASH");

    browser.click(Workers.press(sale, "open"), Workers.pressOpened(sale, "void"), "[data-void]");
    enterPin("Noor", "8052");
    browser.find("#decide-later");
    assertThat(browser.count("[data-person]")).isOne();
    look("approval");
    enterPin("Karim", OWNERS_PIN);

    await().until(() -> shop.seen(sale).path("status").asText().equals("CANCELLED"));
    assertThat(shop.seen(sale).path("authors").findValuesAsText("name"))
        .containsExactly("Karim", "Noor", "Karim");
    // The log keeps the void, to send it again after a restore.
    await().pollInSameThread().until(() -> stored().contains("Entered by mistake"));
    assertThat(stored()).doesNotContain('"' + OWNERS_PIN + '"');
  }

  @Test
  void the_kitchen_cooks_the_rest_until_the_owner_decides_a_removal_under_money() {
    String twoPizzas =
        "{'restaurantId':'%s','paymentMethod':'CASH','lines':[{'itemId':'%s','quantity':2}]}";
    String sale =
        shop.send("POST", "/v1/counter-orders", twoPizzas.formatted(shop.id, shop.dish("Reine")))
            .path("id")
            .asText();

    browser.click(Workers.press(sale, "open"), Workers.pressOpened(sale, "shorten"));
    browser.type("[data-left='0']", "1", Keys.ENTER);
    enterPin("Noor", "8052");
    browser.find("#decide-later");
    look("removal-approval");
    browser.click("#decide-later");

    browser.awaitText(".money-trouble", "The removed dishes still count");
    browser.click("[data-do=close]");
    browser.awaitText(".ticket .removal-waits", "their money stays in the till");
    Workers.logInByForm(browser, shop.home + "/kitchen#/account", "Karim");
    browser.visit(shop.home + "/kitchen#/money/" + shop.id);
    browser.find("[data-kind=REMOVAL_FROM_OTHERS_SALE]");
    look("removal-waits");
    browser.click("[data-kind=REMOVAL_FROM_OTHERS_SALE] [data-settle=VOIDED]");
    browser.awaitText("[data-kind=REMOVAL_FROM_OTHERS_SALE]", "too much");
  }

  @Test
  void a_void_without_a_pin_stops_the_order_and_the_owner_decides_under_money() {
    String sale = shop.sell("Reine", "CASH");

    browser.click(Workers.press(sale, "open"), Workers.pressOpened(sale, "void"), "[data-void]");
    enterPin("Noor", "8052");
    browser.click("#decide-later");

    browser.awaitText(".money-trouble", "This sale still counts");
    browser.click("[data-do=close]");
    Workers.logInByForm(browser, shop.home + "/kitchen#/account", "Karim");
    browser.visit(shop.home + "/kitchen#/money/" + shop.id);
    browser.awaitText("#silent-tablets", "was last heard");
    browser.awaitText("[data-kind=VOID_OF_OTHERS_SALE]", "Void asked for by");
    look("void-waits");
    browser.click("[data-kind=VOID_OF_OTHERS_SALE] [data-settle=VOIDED]");
    browser.awaitText("[data-kind=VOID_OF_OTHERS_SALE]", "Allowed by");
    assertThat(shop.seen(sale).at("/balance/collectedPence").asInt(-1)).isZero();
  }

  @Test
  void t5_an_old_sale_is_sent_again_as_handed_over_unless_it_was_cancelled() {
    String script =
        """
        const {requeued} = await $modules.load('offline/log-rules.js');
        const [place, cancel] = ['place', 'cancel'].map(command => ({command, body: {counter: {}}, stamp: {steady: 0}}));
        return [[place], [place, cancel]].map(taps => Boolean(requeued(undefined, {taps}, {steady: 7200000}, '').taps[0].body.counter.handedOver)).join();
        """;

    assertThat(browser.run(script)).isEqualTo("true,false");
  }

  @Test
  void one_pin_shows_what_a_refund_returns_and_allows_it() {
    String sale = shop.sell("Reine", "CASH");
    browser.click(
        Workers.press(sale, "open"), Workers.pressOpened(sale, "refund"), "[data-do=refund-all]");
    browser.type("[data-refund=reason]", "Cold");

    browser.click("[data-do=send-refund]");
    enterPin("Karim", OWNERS_PIN);
    browser.awaitText("[aria-labelledby=question]", "The customer gets back");
    browser.click("[aria-labelledby=question] .main");

    browser.awaitText("[data-refund=to-do]", "in cash");
  }

  @Test
  void the_tablet_asks_who_it_is_before_somebody_takes_a_delivery_out() {
    String order = shop.order("DELIVERY", "Reine", "Reine");
    for (String step : List.of("accept", "prepare", "ready")) {
      shop.send("POST", "/v1/orders/" + order + "/" + step, "{}");
    }

    browser.click(Workers.press(order, "take-out"));
    enterPin("Noor", "8052");

    await().until(() -> shop.seen(order).path("courierName").asText().equals("Noor"));
  }

  @Test
  void a_removed_tablet_deletes_its_customers_and_its_sale_waits_for_a_manager() {
    browser.find(Workers.card(shop.order("DELIVERY", "Reine", "Reine")));
    await().pollInSameThread().until(() -> stored().contains("Elodie"));
    browser.offline(true);
    browser.click("#sign-in");
    enterPin("Noor", "8052");
    browser.click("#tabs a[href^='#/new/']", shop.tile("Kebab"), "#pay-cash", "#cash-exact");
    String sale = Workers.placed(browser);
    removeAllTablets();

    browser.offline(false);

    browser.awaitText("#unpaired", "This tablet was removed");
    browser.awaitText("#unsent", "The owner or a manager has to log in");
    assertThat(stored()).doesNotContain("Elodie", "Duguesclin");
    look("removed");
    Workers.logInByForm(browser, shop.home + "/kitchen#/", "Karim");
    await().ignoreExceptions().until(() -> shop.seen(sale).path("paid").asBoolean());
  }

  @Test
  void a_removed_tablet_logs_out_the_owner_who_was_logged_in_on_it() {
    Workers.logInByForm(browser, shop.home + "/kitchen#/account", "Karim");

    removeAllTablets();
    browser.driver().navigate().refresh();

    browser.awaitText("#unpaired", "This tablet was removed");
    assertThat(browser.run("return localStorage.getItem('grapevine.session')")).isNull();
  }

  @Test
  void a_late_order_warns_the_cook_and_a_manager_settles_its_price_on_the_tablet() {
    String sale =
        "{'counter':{'restaurantId':'%s','paymentMethod':'CASH','lines':[{'itemId':'%s','quantity':1}]},'at':'%s',"
            + "'charged':{'lines':[{'name':'Reine','unitPricePence':900}],'discountPence':0,'deliveryFeePence':0,'serviceFeePence':0,'cashStepPence':1}}";
    String id =
        shop.send(
                "POST",
                "/v1/device-orders",
                sale.formatted(
                    shop.id, shop.dish("Reine"), lyon.cluster().clock().instant().minusSeconds(20)))
            .path("id")
            .asText();

    browser.awaitText(Workers.card(id), "Check whether it is cooked already.");
    assertThat(Workers.printed(browser, printButtonOf(id))).contains("Taken offline at");
    browser.click("[data-do=close]");

    Workers.logInByForm(browser, shop.home + "/kitchen#/account", "Karim");
    look("account");
    browser.visit(shop.home + "/kitchen#/tablets/" + shop.id);
    browser.awaitText("#tablets", "This device");
    look("list");
    Workers.open(browser, "Money");
    browser.awaitText("[data-kind=OTHER_PRICE]", "Karim");
    look("money");
    browser.click("[data-kind=OTHER_PRICE] [data-settle]");
    browser.awaitText("[data-kind=OTHER_PRICE]", "Checked");
  }

  /** Also skips the seconds for which a front end trusts a session. */
  private void removeAllTablets() {
    shop.at("GET", "/tablets", "")
        .path("items")
        .forEach(it -> shop.at("DELETE", "/tablets/" + it.path("id").asText(), ""));
    lyon.cluster().setTimeOfDay(lyon.cluster().clock().instant().plusSeconds(6));
  }

  private String printButtonOf(String order) {
    browser.click(Workers.press(order, "open"));
    return Workers.pressOpened(order, "print");
  }

  @Test
  void a_new_pin_signs_out_whoever_has_signed_in_without_it() {
    Workers.employ(shop.home, shop.id, "Yann", "COOK");
    browser.driver().navigate().refresh();
    browser.awaitTrue("localStorage['grapevine.tablet-people'].includes('Yann')");
    browser.click("#sign-in", "[data-person=Yann]");
    browser.awaitText("#sign-in", "Yann");

    Customer.send(
        "PUT", shop.home + "/v1/pin", "{\"pin\":\"6193\"}", Workers.session(shop.home, "Yann"));
    browser.driver().navigate().refresh();

    browser.awaitText("#sign-in", "Choose your name");
  }

  private void enterPin(String person, String digits) {
    browser.click("[data-person=" + person + "]");
    digits.chars().forEach(digit -> browser.click("[data-digit='" + (char) digit + "']"));
    browser.click("#pin-done");
  }

  private String stored() {
    return String.valueOf(browser.run(OfflinePageTest.STORED));
  }

  private void look(String view) {
    browser.picture("tablet-" + view);
    Workers.look(browser, view);
  }
}
