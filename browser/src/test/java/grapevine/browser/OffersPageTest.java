package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests offers on the owner's page, in the shop, on the receipt and in the takings. */
class OffersPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static final String MENU =
      """
      {"dishes":[{"section":"Coffee","name":"Flat white","pricePence":320},
      {"section":"Coffee","name":"Espresso","pricePence":240},
      {"section":"Lunch","name":"Toastie","pricePence":880},
      {"section":"Lunch","name":"Soup <b>","pricePence":550},
      {"section":"Cakes","name":"Scone","pricePence":290}]}""";

  private static String api;
  private static String[] owner;

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void serve() {
    String home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    owner = Workers.session(home, "Olga");
    api = home + "/v1/restaurants/" + Customer.RESTAURANT;
    Customer.post(api + "/menu/import?replace=true", MENU, owner);
  }

  @BeforeEach
  void deleteOffers() {
    for (JsonNode offer : offers()) {
      Customer.send("DELETE", api + "/offers/" + offer.path("id").asText(), "", owner);
    }
    cluster.awaitConvergence();
  }

  @Test
  void an_owner_creates_edits_pauses_and_deletes_offers() {
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/offers/" + Customer.RESTAURANT);
    browser.awaitText("#templates", "Create your first offer");
    pictures("none");

    // The name follows the figures.
    browser.click("[data-template=collection]");
    browser.type("#offer-percent", "15 %");
    assertThat(browser.property("#offer-name", "value"))
        .isEqualTo("15% off collection over \u00a320");
    assertThat(browser.isShown("#counting")).isFalse();
    pictures("form");
    save("15% off all dishes. Collection only. Minimum spend \u00a320.00.");

    browser.click("[data-template=tenth]");
    browser.click("#save-offer");
    browser.awaitText("#offer-dishes-wrong", "Choose at least one");
    browser.click("#offer-dishes");
    browser.click("[data-heading=Coffee]");
    look("dishes");
    browser.click("dialog .main");
    browser.awaitText("#offer-terms", "Each order with Coffee earns a stamp.");
    browser.awaitText("#counting", "can still order without the offer");
    pictures("tenth");
    save("Coffee: every 10th free");

    createOfferWithEveryCondition();
    JsonNode created = offers().get(2);
    browser.click("[data-do=edit]");
    browser.find("#offer-name");
    save("Scheduled");
    assertThat(offers().get(2)).as("saved without a change").isEqualTo(created);

    browser.click("[data-do=pause]");
    browser.awaitText("#offers .tag", "Paused");
    look("list");
    browser.click("[data-do=pause]");
    browser.awaitText("#offers .tag", "Scheduled");
    assertThat(offers().get(2)).as("paused and resumed").isEqualTo(created);

    browser.click("[data-do=delete]");
    browser.click("dialog .main");
    browser.awaitText("#offers", "is deleted");
    assertThat(offers()).hasSize(2);
    assertThat(browser.complaints()).singleElement().asString().contains("/offers", "400");
  }

  private void createOfferWithEveryCondition() {
    browser.click("[data-template=code]");
    browser.click("#offer-type [value=CHEAPEST_FREE]");
    browser.type("#offer-count", "3");
    browser.type("#offer-most", "5");
    browser.click("#offer-orders [value=FIRST]");
    browser.type("#offer-code", "x");
    browser.click("#offer-shows");
    browser.click("#with-dishes");
    browser.click("#offer-needed");
    browser.type("#dish-search", "soup");
    assertThat(browser.count("dialog label.choice:not([hidden]) input[value]")).isOne();
    browser.click("dialog label.choice:not([hidden]) input[value]");
    browser.click("dialog .main");
    browser.click("#with-hours");
    browser.type("#hours-line", "mon-fri 12-2");
    browser.click("#with-dates");
    browser.run("document.getElementById('offer-firstDay').value = '2099-01-01'");
    browser.click("#with-limits");
    browser.type("#offer-limit", "50");
    browser.type("#offer-each", "1");
    browser.click("#offer-combines");
    browser.type("#offer-name", "Lunch <i>club", Keys.ENTER);
    browser.awaitText("#offer-code-wrong", "3 to 32");
    browser.type("#offer-code", "club-3");
    look("every-condition");
    save("Lunch <i>club");
    assertThat(browser.text("#offers li").replace("\u2060", ""))
        .contains(
            "Buy any 3 dishes, and the cheapest is free. Its extras are free too.",
            "Saves up to \u00a35.00 an order.",
            "The order must include Soup <b>. First order only. Only Mon-Fri 12:00\u201314:00.",
            "From 1 Jan 2099. Limited to 50 orders in all. Once per customer.",
            "Enter the code CLUB-3 at the checkout. Can be combined with other offers.",
            "Uses: 0 of 50.");
  }

  @Test
  void a_customer_is_led_to_offers_and_the_owner_sees_what_they_cost() {
    create(
        """
        {"name":"20% off collection over \u00a320","reward":{"type":"PERCENT","percent":20},
        "conditions":{"minimumPence":2000,"service":"COLLECTION"}}""");
    create(
        """
        {"name":"Every second coffee <b>free","reward":{"type":"FREE_DISH","dishes":{"headings":["Coffee"]}},
        "conditions":{"everyNthOrder":2,"dishes":{"headings":["Coffee"]}},"combines":true}""");
    create(
        """
        {"name":"Night in","code":"SOFA","showsCode":true,"reward":{"type":"AMOUNT","pence":100},
        "conditions":{"service":"DELIVERY"}}""");
    create(
        "{\"name\":\"Sorry\",\"code\":\"SECRET\",\"reward\":{\"type\":\"AMOUNT\",\"pence\":50}}");

    // The page keeps the server's elements only if its own are the same.
    browser.beforePages(
        "addEventListener('readystatechange', () => (window.served ??= document.querySelector('#shop-offers')), true)");
    visitShop();
    browser.awaitTrue("window.served?.isConnected === true");
    assertThat(browser.text("#shop-offers")).contains("<b>free", "SOFA").doesNotContain("Sorry");
    browser.click("#shop-offers .chip");
    browser.awaitText("dialog", "Collection only. Minimum spend \u00a320.00.");
    look("terms");
    browser.click("dialog .main");

    add("toastie");
    add("toastie");
    browser.awaitText(".to-basket", "Add \u00a32.40 for 20% off when you collect.");
    look("shop");
    add("espresso");
    browser.awaitText(".to-basket", "Collect your order and save \u00a34.00.");
    browser.click(".to-basket .button");
    browser.click("[name=service][value=COLLECTION]");
    browser.awaitText(".sums .saved", "20% off collection");
    browser.awaitText(".stamp-card", "You have 0 of 1 stamp. This order earns one.");
    browser.click("#line-0-less");
    browser.awaitText(".offer-notes", "Add \u00a38.80 for 20% off.");
    browser.click("#line-0-more");
    browser.type("#voucher", "sofa", Keys.TAB);
    browser.awaitText("#voucher-wrong", "The code SOFA is only for delivery.");
    browser.type("#voucher", "secret", Keys.TAB);
    browser.awaitText(".offer-notes", "another offer saves you as much or more");
    browser.run("total.scrollIntoView({block: 'center'})");
    look("checkout");
    String order = placeAndComplete();
    browser.awaitText(".sums .saved", "20% off collection");
    browser.visit(home + "/receipt#" + order);
    browser.awaitText("#sums", "20% off collection");
    pictures("receipt");

    visitShop();
    browser.awaitText("#shop-offers .chip:first-child", "Your next dish from Coffee is free");
    add("scone");
    browser.awaitText(".basket", "Your stamp card is full. Add your free dish from Coffee.");
    pictures("full");
    add("flat-white");
    browser.awaitText(".to-basket", "You save \u00a33.20.");
    browser.awaitText(".to-basket .button", "\u00a32.90");
    browser.awaitText(".basket .saved", "Every second coffee <b>free");
    pictures("reward");

    Workers.logIn(browser, home + "/kitchen", "Olga");
    Workers.openMoney(browser, home);
    browser.awaitText("#offer-costs", "20% off collection");
    assertThat(browser.text("#offer-costs")).contains("\u00a34.00").doesNotContain("Other");
    browser.run("document.getElementById('offer-costs').scrollIntoView({block: 'center'})");
    pictures("money");
    Workers.open(browser, "Offers");
    browser.awaitText("#offers", "It cost \u00a34.00 on 1 order in the last 30 days.");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void an_order_that_loses_its_free_dish_says_why_the_total_stays() {
    create("{\"name\":\"Two for one\",\"reward\":{\"type\":\"CHEAPEST_FREE\",\"count\":2}}");
    create("{\"name\":\"No fee\",\"reward\":{\"type\":\"FREE_DELIVERY\"},\"combines\":true}");
    visitShop();
    add("toastie");
    browser.click("[data-do=add][data-on^=soup]");
    browser.click(".to-basket .button");
    browser.type("#deliver-postcode", Customer.POSTCODE);
    browser.awaitText(".sums", "Two for one \u2212\u00a35.50 Delivery \u00a31.99 No fee");
    Customer.sayWhere(browser);
    browser.click("#place:enabled");
    String order = Customer.placed(browser);
    Workers.move(home, order, "accept", owner);
    Customer.post(
        home + "/v1/orders/" + order + "/shorten",
        "{\"lines\":[{\"line\":1,\"quantity\":0}],\"reason\":\"None left\"}",
        owner);
    browser.awaitText("#offers-left", "so the total may stay the same.");
    browser.run("total.scrollIntoView({block: 'center'})");
    browser.picture("offers-shortened");
  }

  private static void create(String offer) {
    Customer.post(api + "/offers", offer, owner);
    cluster.awaitConvergence();
  }

  private void visitShop() {
    browser.visit(home + "/r/" + Customer.RESTAURANT);
    browser.find(".shop[data-live]");
  }

  private void add(String dish) {
    browser.click("[data-do=add][data-on='" + dish + "']");
  }

  private String placeAndComplete() {
    browser.type("#deliver-name", "Ada King");
    browser.type("#deliver-phone", "0191 496 0000");
    browser.click("#place");
    String order = Customer.placed(browser);
    List.of("accept", "prepare", "ready", "collect")
        .forEach(command -> Workers.move(home, order, command, owner));
    cluster.awaitConvergence();
    return order;
  }

  private void save(String listed) {
    browser.click("#save-offer");
    browser.find("#saved");
    browser.awaitText("#offers li", listed);
    cluster.awaitConvergence();
  }

  private static JsonNode offers() {
    cluster.awaitConvergence();
    return Customer.send("GET", api + "/offers", "", owner).path("items");
  }

  private void look(String view) {
    Workers.look(browser, view);
    pictures(view);
  }

  private void pictures(String view) {
    browser.picture("offers-" + view + "-phone");
    browser.resize(Browser.TABLET);
    browser.picture("offers-" + view + "-tablet");
    browser.resize(Browser.PHONE);
  }
}
