package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tablet of a grill's bar shows, prints and finishes only the drinks. StationsTest has the
 * rules.
 */
@NullMarked
class StationsPageTest {
  private static final int DOTS = 512;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static GrillHouse shop;
  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);
  @AutoClose private final EposStandIn printer = new EposStandIn();
  private int read;

  StationsPageTest() throws IOException {}

  @BeforeAll
  static void openTheShop() {
    shop = new GrillHouse(cluster.frontEnd(1));
  }

  @BeforeEach
  void openTheBoard() {
    shop.at(
        "PUT",
        "/stations",
        "{'stations':[{'name':'Grill'},{'name':'Bar','categories':['Drinks']}]}");
    shop.openBoard(browser);
  }

  @Test
  void the_bar_sees_its_drinks_and_every_new_order_even_offline() {
    String mixed = shop.order("COLLECTION", "Nut allergy", "2 Lamb Shish,Chips,2 Ayran");
    shop.work(mixed, "accept");
    browser.awaitText(Workers.card(mixed), "Lamb Shish");
    chooseTheBar();
    browser.awaitText(Workers.card(mixed), "3 dishes at other stations");
    assertThat(browser.text(Workers.card(mixed)))
        .contains("Allergy", "Nut allergy", "2 × Ayran", "Grill: not started")
        .doesNotContain("Lamb Shish", "Shared");
    assertThat(browser.text("#to-cook")).isEqualTo("2 × Ayran #14");

    String food = shop.order("DELIVERY", "", "Mixed Grill");
    browser.awaitText("#calling", "New order");
    browser.click("[data-column=Cooking] " + Workers.press(food, "accept"));
    browser.awaitText("[data-column=Elsewhere] " + Workers.card(food), "1 dish at another station");

    shop.add("Desserts,Baklava,450,gluten");
    String sweet = shop.sell("Adana Kebab,Baklava,Lemonade");
    shop.mark(sweet, "'0':1,'1':1");
    browser.awaitText(Workers.card(sweet), "Grill: cooking");
    shop.usualOrder(4, true);
    browser.awaitText("#to-new", "1");
    browser.click("h1");
    browser.awaitGone("[data-moved]");
    browser.picture("owners-station");
    Workers.look(browser, "a station's board");

    String deals = Workers.card(shop.sellMealDeals());
    browser.awaitText(deals + " .what", "2 × Cola #15 4 dishes at other stations");
    assertThat(browser.text(deals)).doesNotContain("Kebab Meal", "Chips");
    assertThat(
            (String)
                browser.run(
                    "return document.querySelector(arguments[0]).textContent",
                    deals + " .allergens"))
        .startsWith("In the whole meal deal: ");

    browser.awaitKept("/kitchen");
    browser.offline(true);
    browser.driver().navigate().refresh();
    browser.awaitText(Workers.card(sweet) + " .what", "1 × Lemonade #16 2 dishes at");
    tap(sweet, "prepare");
    tap(sweet, "done");
    browser.awaitText("[data-column=Elsewhere] " + Workers.card(sweet), "Not sent yet");
    shop.mark(sweet, "'0':2,'1':2");
    browser.offline(false);
    browser.awaitText("[data-column=Ready] " + Workers.card(sweet), "Adana Kebab");
  }

  @Test
  void the_bar_finishes_only_its_part_and_an_added_drink_or_an_undo_reopens_the_order() {
    chooseTheBar();
    browser.click("#board-settings", "#one-tap", "#board-settings");
    String order = shop.sell("Lamb Chops,2 Lemonade");
    tap(order, "done");
    browser.awaitText("[data-column=Elsewhere] " + Workers.card(order), "Grill: not started");
    assertThat(statusOf(order)).isEqualTo("PREPARING");

    shop.mark(order, "'0':2");
    browser.awaitText("[data-column=Ready] " + Workers.card(order), "Lamb Chops");
    shop.amend(order, "Cola");
    browser.awaitText(
        "[data-column=Cooking] " + Workers.card(order), "2 × Lemonade #16 Done 1 × Cola");
    assertThat(browser.text("#to-cook")).isEqualTo("1 × Cola #15");
    tap(order, "done");
    browser.find("[data-column=Ready] " + Workers.card(order));

    browser.click(Workers.press(order, "open"), Workers.pressOpened(order, "reopen"));
    browser.find("#reopen");
    browser.picture("station-reopen");
    browser.click("#reopen", Workers.pressOpened(order, "close"));
    browser.awaitText("#to-cook", "1 × Cola #15");
    assertThat(browser.text("#to-cook")).doesNotContain("Lemonade");
    assertThat(statusOf(order)).isEqualTo("PREPARING");
  }

  @Test
  void the_grill_reads_how_many_to_make_for_two_deals_and_what_not_to_make_after_an_undo() {
    browser.click("#choose-station", "dialog li:first-child button");
    String deals = shop.sellMealDeals();
    browser.awaitText(Workers.card(deals) + " .what", "2 × Kebab Meal 2 × Chips #11 (1 per meal)");
    browser.click(Workers.press(deals, "open"));
    assertThat(Workers.printed(browser, Workers.pressOpened(deals, "print")))
        .contains("2 × Chips (1 per meal)");
    browser.click(Workers.pressOpened(deals, "close"));

    String drink = shop.sell("Cola");
    String mixed = shop.sell("2 Lamb Shish,Cola");
    browser.find(Workers.card(mixed));
    for (String sale : List.of(drink, mixed)) {
      shop.send("POST", "/v1/orders/" + sale + "/void", "{'reason':'Undone at once'}");
      browser.awaitGone(Workers.card(sale));
    }

    browser.awaitText("[data-lost='" + mixed + "']", "Do not make: 2 × Lamb Shish");
    assertThat(browser.text("#lost")).doesNotContain("Cola");
    assertThat(browser.count("[data-lost]")).isOne();
    browser.picture("station-voided");
    Workers.look(browser, "a station's voided sale");
  }

  @Test
  void one_tap_does_not_finish_a_dish_that_was_added_before_the_tap_arrives() {
    shop.at("PUT", "/stations", "{'stations':[]}");
    browser.driver().navigate().refresh();
    browser.click("#board-settings", "#one-tap", "#board-settings");
    String order = shop.sell("Lamb Chops");
    browser.find(Workers.press(order, "collect"));
    browser.offline(true);
    tap(order, "collect");
    browser.awaitText(Workers.card(order), "Completed");
    shop.amend(order, "Chips");
    browser.offline(false);

    // The hand-over asks about the added dish, after the steps before it have been sent.
    browser.find("dialog");
    assertThat(statusOf(order)).isEqualTo("PREPARING");
    browser.awaitText(Workers.card(order), "1 × Lamb Chops #9 Done 1 × Chips");
    browser.click("//dialog//button[.='The customer has left with it as it was']");
    browser.awaitGone(Workers.card(order));
  }

  @Test
  void a_devices_own_categories_are_never_taken_for_what_somebody_else_has_saved() {
    browser.run(
        "localStorage.setItem('grapevine.station.%s', JSON.stringify({shown: ['Sides'], hidden: ['Grill'], categories: {}}))"
            .formatted(shop.id));
    browser.visit(shop.home + "/kitchen#/stations/" + shop.id);
    browser.find("#save-stations");
    shop.at("PUT", "/stations", "{'stations':[]}");

    browser.click("#save-stations");

    browser.awaitText("#stations-said", "Saved.");
    assertThat(shop.at("GET", "/stations", "").path("stations")).isEmpty();
    assertThat(browser.count("#station-rows li")).isZero();
  }

  @Test
  void a_device_whose_station_is_deleted_asks_and_takes_no_dishes_of_the_others() {
    chooseTheBar();
    shop.at("PUT", "/stations", "{'stations':[{'name':'Grill'},{'name':'Cellar'}]}");
    String order = shop.sell("Lamb Chops,Cola");
    browser.driver().navigate().refresh();

    browser.find("#choose-station");
    browser.awaitText(
        "[data-column=Elsewhere] " + Workers.card(order), "2 dishes at other stations");
  }

  @Test
  void the_pass_can_declare_an_order_ready_after_a_question() {
    browser.click("#choose-station", "[data-station='0']");
    String order = shop.sell("Lamb Chops,Cola");
    shop.mark(order, "'1':2");
    browser.awaitText(Workers.card(order), "Grill: not started Bar: done");
    browser.picture("station-pass");

    tap(order, "ready");
    browser.awaitText("dialog", "Not done yet: Grill.");
    browser.click("dialog .main");

    browser.find("[data-column=Ready] " + Workers.card(order));
  }

  @Test
  void a_devices_own_categories_go_on_working_until_the_owner_has_made_them_the_shops() {
    shop.at("PUT", "/stations", "{'stations':[]}");
    String order = shop.sell("Lamb Chops,Cola");
    JsonNode lines = shop.send("GET", "/v1/orders/" + order, "").path("lines");
    browser.run(
        "localStorage.setItem('grapevine.station.%s', JSON.stringify({shown: ['Drinks'], hidden: ['Grill'], categories: {%s: 'Grill', %s: 'Drinks'}}))"
            .formatted(shop.id, lines.at("/0/itemId"), lines.at("/1/itemId")));
    browser.driver().navigate().refresh();
    browser.awaitText(Workers.card(order) + " .what", "1 × Cola #15 1 dish at another station");

    browser.click("#set-up-stations");
    browser.find("#save-stations");
    browser.picture("station-settings");
    Workers.look(browser, "the stations' settings");
    browser.click("#save-stations");
    browser.awaitText("#stations-said", "Saved.");
    Workers.open(browser, "Orders");

    browser.awaitText("#board-settings", "Drinks");
    browser.awaitText(Workers.card(order), "Grill: not started");
    assertThat(browser.text(Workers.card(order))).contains("Cola").doesNotContain("Lamb Chops");
  }

  @Test
  void the_bar_prints_only_its_drinks_and_no_empty_ticket_but_a_whole_bag_ticket()
      throws IOException {
    chooseTheBar();
    printKitchenTickets();
    String food = shop.sell("Mixed Grill");
    String mixed = shop.sell("2 Lamb Shish,Cola");
    Paper first = next("ticket-station");
    assertThat(hasDish(first, 1, "Cola", 15)).isTrue();
    assertThat(hasDish(first, 2, "Lamb Shish", 6)).isFalse();
    assertThat(has(first, "{'text':'2 dishes at other stations','style':'normal','hasRule':true}"))
        .isTrue();

    shop.amend(mixed, "Chips");
    browser.awaitText(Workers.card(mixed), "3 dishes at other stations");
    assertThat(browser.text(Workers.card(mixed))).doesNotContain("Chips");
    browser.click(Workers.press(food, "open"));
    browser.find(Workers.pressOpened(food, "print-bag"));
    assertThat(browser.isShown(Workers.pressOpened(food, "print"))).isFalse();
    shop.work(food, "prepare");
    shop.amend(food, "Ayran");
    Paper added = next("ticket-station-added");
    assertThat(has(added, "{'text':'+ ADD','style':'banner'}")).isTrue();
    assertThat(hasDish(added, 1, "Ayran", 14)).isTrue();

    browser.click(Workers.pressOpened(food, "print-bag"));
    String grill =
        "{'text':'Mixed Grill','style':'normal','quantity':1,'right':'£18.50','hasRule':true}";
    assertThat(has(next("ticket-station-bag"), grill)).isTrue();
    shop.mark(mixed, "'1':3");
    Paper again = next("ticket-station-again");
    assertThat(has(again, "{'text':'COOK AGAIN','style':'banner'}")).isTrue();
    assertThat(hasDish(again, 1, "Cola", 15)).isTrue();
    shop.mark(mixed, "'1':4");
    shop.send(
        "POST",
        "/v1/orders/" + mixed + "/amend",
        "{'allergy':'Nuts','lines':[{'itemId':%s,'quantity':1}]}"
            .formatted(shop.send("GET", "/v1/orders/" + mixed, "").at("/lines/0/itemId")));
    String done = "{'text':'Done already: do not cook it','style':'boxed','indent':1}";
    assertThat(has(next("ticket-station-allergy"), done)).isTrue();
    assertThat(printer.tickets).hasSize(5);
    assertThat(browser.complaints()).isEmpty();
    browser.click(Workers.pressOpened(food, "close"));
    Workers.open(browser, "Settings", "Printer");
    browser.awaitText("form", "If you use stations");
    browser.type("#printer-address", "192.168.1.50");
    browser.picture("owners-printer");
  }

  @Test
  void a_sale_without_a_connection_keeps_all_its_dishes_on_the_device_that_took_it()
      throws IOException {
    chooseTheBar();
    printKitchenTickets();
    browser.click(
        "#tabs a[href^='#/new/']", "#channel-COUNTER", shop.tile("Adana Kebab"), shop.tile("Cola"));
    // The printer is in the shop's own network, so only the calls to the server fail.
    blockCalls(List.of(shop.home + "/v1/*"));
    String sale = payByCard();
    browser.click("#tabs a[href^='#/inbox/']");
    browser.awaitText(Workers.card(sale) + " .what", "1 × Adana Kebab #7 Shared");
    Paper whole = next("ticket-station-offline");
    assertThat(hasDish(whole, 1, "Adana Kebab", 7)).isTrue();
    assertThat(hasDish(whole, 1, "Cola", 15)).isTrue();
    String unsent =
        "{'text':'Shared, but not sent yet: tell the other stations','style':'boxed','indent':1}";
    assertThat(has(whole, unsent)).isTrue();

    blockCalls(List.of());
    browser.awaitText(Workers.card(sale) + " .what", "1 × Cola #15 1 dish at another station");
    shop.amend(sale, "Chips,Ayran");
    Paper change = next("ticket-station-after-offline");
    assertThat(hasDish(change, 1, "Ayran", 14)).isTrue();
    assertThat(hasDish(change, 1, "Chips", 11)).isFalse();
    assertThat(has(change, "{'text':'− LEAVE OUT','style':'banner'}")).isFalse();
  }

  @Test
  void a_station_rings_for_its_dishes_from_other_devices_until_it_is_touched() {
    browser.click("#choose-station", "[data-station='0']");
    browser.find(Workers.card(shop.sell("Cola")));
    assertThat(browser.isShown("#calling")).as("a device that is no station").isFalse();
    chooseTheBar();
    browser.find(Workers.card(shop.sell("Mixed Grill")));
    assertThat(browser.isShown("#calling")).as("a sale without drinks").isFalse();

    shop.sell("Adana Kebab,Lemonade");
    browser.awaitText("#calling", ": 1 × Lemonade");
    browser.click("h1");
    browser.awaitGone("#calling");

    String online = shop.order("COLLECTION", "", "Chips,Ayran");
    browser.find(Workers.press(online, "accept"));
    shop.work(online, "accept");
    browser.find(Workers.press(online, "prepare"));
    assertThat(browser.text("#calling")).contains("1 × Ayran");

    browser.click("#tabs a[href^='#/new/']", "#channel-COUNTER", shop.tile("Cola"));
    payByCard();
    shop.sell("2 Ayran");
    // With two orders, the line would only count them.
    browser.awaitText("#calling", ": 2 × Ayran");
  }

  private String payByCard() {
    if (Boolean.parseBoolean(browser.property("#handed-over", "checked"))) {
      browser.click("#handed-over");
    }
    browser.click("#pay-card", "dialog .main");
    return Workers.placed(browser);
  }

  private void blockCalls(List<String> urls) {
    browser.driver().executeCdpCommand("Network.enable", Map.of());
    browser.driver().executeCdpCommand("Network.setBlockedURLs", Map.of("urls", urls));
  }

  private void printKitchenTickets() {
    browser.run(
        "localStorage.setItem('grapevine.printer', JSON.stringify({way: 'epos', origin: arguments[0], kinds: ['kitchen']}))",
        "http://" + printer.address());
  }

  private void chooseTheBar() {
    browser.click(
        "#board-settings", "#station", "dialog li:nth-child(2) button", "#board-settings");
    browser.awaitText("#board-settings", "Bar");
  }

  /** The board ignores a tap on a card that has just moved. */
  private void tap(String order, String command) {
    browser.find(Workers.press(order, command));
    browser.awaitGone("[data-moved]");
    browser.click(Workers.press(order, command));
  }

  private static String statusOf(String order) {
    return shop.send("GET", "/v1/orders/" + order, "").path("status").asText();
  }

  private Paper next(String picture) throws IOException {
    await("ticket " + (read + 1)).pollInSameThread().until(() -> printer.tickets.size() > read);
    Paper paper = printer.tickets.get(read++);
    paper.picture(picture);
    return paper;
  }

  private boolean hasDish(Paper paper, int quantity, String name, int number) {
    return has(
        paper,
        "{'text':'%s','style':'large','quantity':%d,'right':'#%d','hasRule':true}"
            .formatted(name, quantity, number));
  }

  private boolean has(Paper paper, String row) {
    return paper.has(Paper.row(browser, DOTS, row));
  }
}
