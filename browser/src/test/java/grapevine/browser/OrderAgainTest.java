package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A returning customer orders the same again, and finds the account's addresses. */
class OrderAgainTest {
  /** Counts every tap and key, and how far the page's content moves by itself. */
  private static final String COUNTERS =
      """
      window.taps = 0;
      window.moved = 0;
      addEventListener('click', () => window.taps++, true);
      addEventListener('keydown', () => window.taps++, true);
      new PerformanceObserver(list => list.getEntries().forEach(shift => window.moved += shift.value))
        .observe({type: 'layout-shift', buffered: true});
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String[] owner;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);

  @Test
  void a_guest_orders_again_from_the_start_page_in_two_taps() {
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    browser.click("input[value=COLLECTION]");
    browser.type("#deliver-name", "Ada King");
    browser.click("#place:enabled");
    String first = Customer.placed(browser);
    work(first, "accept", "prepare", "ready", "collect");
    browser.beforePages(COUNTERS);
    browser.visit("about:blank");
    browser.visit(home + "/");
    browser.find("#order-again");
    browser.picture("order-again-start");

    browser.click("#order-again .main");
    browser.click("#place:enabled");

    assertThat(Customer.placed(browser)).isNotEqualTo(first);
    browser.awaitText("main", Customer.CHOICES);
    assertThat(browser.run("return window.taps")).isEqualTo(2L);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void on_another_device_two_taps_in_the_shop_order_again_and_changes_are_said() {
    Workers.account(home, "Ann", "CUSTOMER");
    String[] ann = Workers.session(home, "Ann");
    String soup = addDish("Leek soup", 2000);
    String pie = addDish("Plum pie", 400);
    Customer.send("PUT", dishes() + "/" + soup, "{\"allergens\":[\"celery\"]}", owner());
    String order =
        """
        {"restaurantId":"%s","service":"COLLECTION","deliverTo":{"name":"Ann"},
         "lines":[{"itemId":"%s","quantity":1},{"itemId":"%s","quantity":2}]}
        """
            .formatted(Customer.RESTAURANT, pie, soup);
    work(
        Customer.post(home + "/v1/orders", order, ann).path("id").asText(),
        "accept",
        "prepare",
        "ready",
        "collect");
    Customer.send(
        "PUT",
        dishes() + "/" + soup,
        "{\"pricePence\":2150,\"allergens\":[\"celery\",\"milk\"]}",
        owner());
    Customer.send("PUT", dishes() + "/" + pie, "{\"onMenu\":false}", owner());
    logIn("Ann");
    browser.beforePages(COUNTERS);
    browser.visit(home + "/r/" + Customer.RESTAURANT);
    browser.awaitText("#order-again", "2 × Leek soup");
    browser.picture("order-again-shop");
    assertThat(((Number) browser.run("return window.moved")).doubleValue()).isZero();
    assertThat(browser.barriers()).isEmpty();

    browser.click("#order-again .main");
    browser.awaitText("#repriced", "Leek soup is now £21.50 (last time £20.00).");
    browser.awaitText("main", "No longer available, so not added to your basket: Plum pie.");
    browser.awaitText("main", "Leek soup has other allergens now. Contains celery, milk.");
    browser.click("#place:enabled");

    Customer.placed(browser);
    assertThat(browser.run("return window.taps")).isEqualTo(2L);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void addresses_are_kept_with_the_account_offered_at_the_checkout_and_can_be_removed() {
    Workers.account(home, "Bob", "CUSTOMER");
    String[] bob = Workers.session(home, "Bob");
    String work =
        "{\"name\":\"Bob\",\"line1\":\"7 Mill Lane\",\"postcode\":\"DH1 3LE\",\"doorNote\":\"Gate 4711\"}";
    Customer.post(home + "/v1/addresses", work, bob);
    logIn("Bob");
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    assertThat(browser.property("#deliver-line1", "value")).isEqualTo("7 Mill Lane");
    Customer.sayWhere(browser);
    browser.click("#place:enabled");
    Customer.placed(browser);
    await()
        .until(
            () -> Customer.send("GET", home + "/v1/addresses", "", bob).path("items").size() == 2);

    browser.click("#reorder");
    browser.awaitText("#saved-addresses [aria-pressed=true]", "1 North Road");
    browser.click("#saved-addresses [aria-pressed=false]");
    assertThat(browser.property("#deliver-line1", "value")).isEqualTo("7 Mill Lane");
    assertThat(browser.property("#deliver-doorNote", "value")).isEqualTo("Gate 4711");
    browser.picture("saved-addresses");
    assertThat(browser.barriers()).isEmpty();

    browser.visit(home + "/#/account");
    browser.click("[aria-label^='Remove 7 Mill Lane']");
    browser.awaitGone("[aria-label^='Remove 7 Mill Lane']");
    browser.picture("account-addresses");
    assertThat(browser.barriers()).isEmpty();
    assertThat(Customer.send("GET", home + "/v1/addresses", "", bob).findValuesAsText("line1"))
        .containsExactly("1 North Road");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_open_page_shows_a_new_service_with_its_total_and_without_the_old_address() {
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.click("#place:enabled");
    String id = Customer.placed(browser);
    browser.awaitText("aside", "1 North Road");
    work(id, "accept");

    int pence =
        Customer.post(home + "/v1/orders/" + id + "/amend", "{\"service\":\"COLLECTION\"}", owner())
            .path("totalPence")
            .asInt();

    browser.awaitText("main", "Now for collection");
    assertThat(browser.property("#total", "textContent"))
        .isEqualTo("£%d.%02d".formatted(pence / 100, pence % 100));
    assertThat(browser.property("aside", "textContent")).doesNotContain("1 North Road");
  }

  @Test
  void a_repeat_names_an_allergen_that_a_chosen_extra_has_gained() {
    Workers.account(home, "Dan", "CUSTOMER");
    String noodles = dishes() + "/" + addDish("Noodles", 2000);
    String options =
        """
        {"options":[{"id":"sauce","name":"Sauce","min":0,"max":1,
         "choices":[{"id":"satay","name":"Satay","pricePence":0,"allergens":[%s]}]}]}
        """;
    String id = Customer.send("PUT", noodles, options.formatted(""), owner()).path("id").asText();
    String order =
        """
        {"restaurantId":"%s","service":"COLLECTION",
         "lines":[{"itemId":"%s","quantity":1,"choices":["satay"]}]}
        """
            .formatted(Customer.RESTAURANT, id);
    String[] dan = Workers.session(home, "Dan");
    String first = Customer.post(home + "/v1/orders", order, dan).path("id").asText();
    Customer.send("PUT", noodles, options.formatted("\"peanuts\""), owner());
    logIn("Dan");
    browser.visit(home + "/#/order/" + first);

    browser.click("#reorder");

    browser.awaitText("#differences", "Noodles has other allergens now. Contains peanuts.");
  }

  @Test
  void
      a_gate_code_stays_with_its_address_and_a_repeat_asks_first_and_names_a_lost_choice_and_a_rise() {
    Workers.account(home, "Cat", "CUSTOMER");
    String[] cat = Workers.session(home, "Cat");
    String pizza = addDish("Funghi", 2000);
    String options =
        """
        {"options":[{"id":"extras","name":"Extras","min":0,"max":1,
         "choices":[{"id":"%s","name":"%s","pricePence":150}]}]}
        """;
    Customer.send("PUT", dishes() + "/" + pizza, options.formatted("ham", "Ham"), owner());
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"DH1 3LE","doorNote":"Gate 4711",
         "allergy":"Sesame",
         "deliverTo":{"name":"Cat","line1":"7 Mill Lane","phone":"0191 498 0000"},
         "lines":[{"itemId":"%s","quantity":1,"choices":["ham"]}]}
        """
            .formatted(Customer.RESTAURANT, pizza);
    String first = Customer.post(home + "/v1/orders", order, cat).path("id").asText();
    Customer.send("PUT", dishes() + "/" + pizza, options.formatted("egg", "Egg"), owner());
    // The rise is as large as the price of the ham, so the line's total stays the same.
    Customer.send("PUT", dishes() + "/" + pizza, "{\"pricePence\":2150}", owner());
    logIn("Cat");
    Customer.fillBasket(browser, home);
    browser.visit(home + "/#/order/" + first);

    browser.click("#reorder");
    browser.awaitText("dialog[open]", "will replace the dishes in your basket");
    browser.click("//dialog//button[.='New basket']");
    browser.awaitText("#differences", "Funghi: the choice “Ham” could not be kept.");
    browser.awaitText(
        "#repriced",
        "Funghi is now £21.50 without “Ham” (last time £21.50 with everything you chose).");
    assertThat(browser.property("main", "textContent")).doesNotContain("not added to your basket");
    browser.picture("order-again-differences");
    browser.click("#place:enabled");
    Customer.placed(browser);
    browser.awaitText("aside", "Allergy: Sesame");
    await()
        .until(
            () -> Customer.send("GET", home + "/v1/addresses", "", cat).path("items").size() == 1);

    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    assertThat(browser.property("#deliver-doorNote", "value")).isEqualTo("Gate 4711");
    assertThat(browser.complaints()).isEmpty();
  }

  private void logIn(String name) {
    browser.visit(home + "/#/account");
    browser.type("input[name=name]", name);
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Log in']");
    browser.awaitText("h1", "Your orders");
  }

  private String[] owner() {
    if (owner == null) {
      Workers.owner(home, "Olive");
      owner = Workers.session(home, "Olive");
    }
    return owner;
  }

  private String dishes() {
    return home + "/v1/restaurants/" + Customer.RESTAURANT + "/menu/items";
  }

  private String addDish(String name, int pence) {
    String dish =
        "{\"category\":\"Specials\",\"name\":\"%s\",\"pricePence\":%d}".formatted(name, pence);
    return Customer.post(dishes(), dish, owner()).path("id").asText();
  }

  private void work(String order, String... commands) {
    for (String command : commands) {
      Customer.post(home + "/v1/orders/" + order + "/" + command, "{}", owner());
    }
  }
}
