package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Region;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A shop that adds tax to its prices, and has North American words, times and tips. */
@NullMarked
class OntarioTest {
  /** On a pizza at 20.00 and a beer at 7.50. The levy is invented. */
  private static final String TAXES = "HST 13% $3.58 Levy 0.875% $0.07";

  /** Of the sale that waits on the device. */
  private static final String PAPER_RECEIPT =
      """
      const [{lanes}, {rowsOf}] = await Promise.all(['offline/queue', 'orders/paper-tickets'].map(file => $modules.load(`${file}.js`)));
      return rowsOf({kind: 'receipt', order: lanes()[0].order}, {}).flatMap(row => [row.text, row.right]).filter(Boolean).join(' ');
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).in(Region.of("CA", "America/Toronto"));

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);
  private final OpenShop shop =
      new OpenShop(
          home,
          "Olga",
          "RESTAURANT",
          "{'name':'Maple Pizza','postcode':'M5V 2T6','outcodes':['M5V'],'collection':true}");
  private final String id = shop.id;

  @Test
  void the_owner_s_taxes_reach_the_checkout_the_offline_counter_and_the_papers() {
    String pizza = addDish("Pizza", 2000);
    String beer = addDish("Beer", 750);
    Workers.logIn(browser, home + "/kitchen", "Olga");

    statesTheTaxes();
    sellsWithoutAConnection(pizza, beer);
    ordersForPickup(pizza, beer);
    sellsANewDishByCardWithATip();
    creditsRoundedCash(pizza);
    replacesAReceipt(pizza, beer);
    refundsACardSaleInCoins();

    browser.visit(home + "/kitchen#/hours/" + id);
    browser.type("#hours-line", "daily 11am-9:30pm");
    browser.awaitText("#hours-read", "Monday 11am to 9:30pm");
    assertThat(browser.complaints()).allMatch(it -> it.contains("ERR_INTERNET_DISCONNECTED"));
  }

  private void statesTheTaxes() {
    browser.visit(home + "/kitchen#/vat/" + id);
    browser.awaitText("h1", "Sales tax");
    browser.click("#tax-added");
    browser.type("#vat-other-name", "HST");
    browser.type("#vat-other", "13", Keys.ENTER);
    browser.click("//select[@id='vat-all']/option[.='HST 13%']", "#vat-other-more");
    browser.type("#vat-other-1", "0.875", Keys.ENTER);
    browser.awaitText("#vat-another", "Give each tax a name");
    browser.type("#vat-other-1-name", "Levy", Keys.ENTER);
    browser.click("//select[@data-heading='Beer']/option[.='HST 13% + Levy 0.875%']");
    Workers.look(browser, "tax");
    browser.picture("ontario-tax");
    browser.click("#save-vat");
    browser.awaitText("#vat-said", "Saved.");
  }

  private void sellsWithoutAConnection(String pizza, String beer) {
    browser.visit(home + "/kitchen#/new/" + id);
    browser.find("#pay-cash");
    browser.offline(true);
    browser.click("[data-dish='" + pizza + "']", "[data-dish='" + beer + "']");
    browser.awaitText("#offers-off", "Without a connection");
    browser.awaitText("#price", TAXES + " Total $31.15");
    browser.picture("ontario-counter");
    browser.click("#handed-over", "#pay-cash", "#cash-exact");
    String sale = Workers.placed(browser);
    assertThat(String.valueOf(browser.run(PAPER_RECEIPT)))
        .contains("Subtotal $27.50 " + TAXES + " Total $31.15")
        .containsPattern("[0-9]:[0-9]{2}[ap]m");
    browser.offline(false);
    browser.awaitTrue("!document.querySelector('a[href^=\"/receipt\"]').hidden");

    browser.visit(home + "/receipt#" + sale);
    browser.awaitText("#sums", TAXES + " Total $31.15");
    browser.picture("ontario-receipt");
    browser.visit(home + "/kitchen#/money/" + id);
    browser.click("#figures summary");
    browser.awaitText("#added-tax", "HST 13% $27.50 $3.58 Levy 0.875% $7.50 $0.07");
    browser.awaitText("#parts", "Dishes $27.50");
    browser.picture("ontario-takings");
  }

  private void ordersForPickup(String pizza, String beer) {
    browser.visit(home + "/#/menu/" + id);
    browser.awaitText("#reach", "Prices do not include sales tax");
    browser.click(
        "[data-do=add][data-on='" + pizza + "']", "[data-do=add][data-on='" + beer + "']");
    browser.awaitText(".basket", TAXES);
    browser.picture("ontario-menu");
    browser.resize(Browser.PHONE);
    browser.click(".to-basket .button", "//label[normalize-space()='Pickup']/input");
    browser.awaitText(".sums", TAXES + " Total $31.15");
    browser.click("#tip-15-percent");
    browser.awaitText(".sums", TAXES + " Tip $4.13 Total $35.28");
    browser.type("#deliver-name", "Ada King");
    browser.type("#deliver-phone", "416 555 0123");
    browser.picture("ontario-checkout");
    browser.click("#place");
    Customer.placed(browser);
    browser.awaitText(".sums", TAXES + " Tip $4.13 Total $35.28");
    browser.picture("ontario-order");
  }

  private void sellsANewDishByCardWithATip() {
    browser.resize(Browser.TABLET);
    browser.visit(home + "/kitchen#/dish/" + id + "?category=Beer");
    browser.type("#dish-name", "Cider");
    browser.type("#dish-price", "8");
    browser.awaitTrue(
        "document.querySelector('#dish-tax').selectedOptions[0].text.includes('Levy')");
    browser.picture("ontario-new-dish");
    browser.click("#save-dish");
    browser.awaitText("h1", "Menu");

    browser.visit(home + "/kitchen#/new/" + id);
    browser.click("//*[@data-dish][contains(., 'Cider')]");
    browser.awaitText("#price", "HST 13% $1.04 Levy 0.875% $0.07 Total $9.11");
    browser.click("#pay-card");
    browser.type("#card-tip", "1.50");
    browser.awaitText("dialog", "With the tip: $10.61");
    browser.picture("ontario-card-tip");
    browser.click("dialog .main");
    String sale = Workers.placed(browser);
    browser.awaitTrue("!document.querySelector('a[href^=\"/receipt\"]').hidden");
    browser.visit(home + "/receipt#" + sale);
    browser.awaitText("#sums", "Tip $1.50 Total $10.61");
    browser.awaitText(".closing", "Paid by card in person $10.61");
  }

  private void creditsRoundedCash(String pizza) {
    String soup = addUntaxedDish("Soup", 402);
    String sale =
        "{'restaurantId':'%s','paymentMethod':'CASH','handedOver':true,'lines':[{'itemId':'%s','quantity':1},{'itemId':'%s','quantity':1}]}";
    String order =
        shop.send("POST", "/v1/counter-orders", sale.formatted(id, soup, pizza))
            .path("id")
            .asText();
    String refund = "{'reason':'Cold','lines':[{'line':0,'quantity':1}]}";
    shop.send("POST", "/v1/orders/" + order + "/refunds", refund);

    browser.visit(home + "/receipt#" + order);
    browser.click("#credit-notes a");
    browser.awaitText("#sums", "Cash rounding -$0.02 Total credited $4.00");
  }

  private void replacesAReceipt(String pizza, String beer) {
    String sale =
        "{'restaurantId':'%s','paymentMethod':'CARD_AT_DOOR','lines':[{'itemId':'%s','quantity':1},{'itemId':'%s','quantity':1}]}";
    String order =
        shop.send("POST", "/v1/counter-orders", sale.formatted(id, pizza, beer))
            .path("id")
            .asText();
    shop.send("POST", "/v1/orders/" + order + "/shorten", "{'lines':[{'line':1,'quantity':0}]}");

    browser.visit(home + "/receipt#" + order);
    browser.awaitText(".replacement", "This receipt replaces receipt");
    browser.awaitText("#sums", "Total $22.60");
    assertThat(browser.text("#notes")).doesNotContain("replaces");
    browser.picture("ontario-second-receipt");
    browser.click("#other-receipts a");
    browser.awaitText(".replacement", "This receipt was replaced by receipt");
    browser.awaitText("#sums", "Total $31.15");
  }

  private void refundsACardSaleInCoins() {
    String sale =
        "{'restaurantId':'%s','paymentMethod':'CARD_AT_DOOR','handedOver':true,'lines':[{'itemId':'%s','quantity':1}]}";
    String order =
        shop.send("POST", "/v1/counter-orders", sale.formatted(id, addUntaxedDish("Stew", 547)))
            .path("id")
            .asText();

    browser.visit(home + "/kitchen#/money/" + id);
    browser.click("#period-orders summary", "#orders [data-order='" + order + "'] [data-do=open]");
    browser.click(Workers.pressOpened(order, "refund"));
    browser.click(Workers.pressOpened(order, "refund-all"));
    browser.click("[data-refund=method] option[value=CASH]");
    browser.awaitText("[data-refund=quote]", "Cash is rounded to the smallest coin.");
    browser.type("[data-refund=reason]", "Cold", Keys.ENTER);
    browser.awaitText("[data-refund=to-do]", "Give the customer $5.45 in cash.");

    browser.visit(home + "/receipt#" + order);
    browser.click("#credit-notes a");
    browser.awaitText("#sums", "Cash rounding -$0.02 Total credited $5.45");
  }

  private String addUntaxedDish(String name, int pence) {
    return shop.addDish(
        "{'name':'%1$s','category':'%1$s','pricePence':%2$d,'taxPercent':0}"
            .formatted(name, pence));
  }

  private String addDish(String name, int pence) {
    String dish = "{'name':'%1$s','category':'%1$s','pricePence':%2$d}".formatted(name, pence);
    return shop.addDish(dish);
  }
}
