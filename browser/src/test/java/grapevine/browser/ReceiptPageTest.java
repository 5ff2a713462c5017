package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import grapevine.ordering.Bounds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An owner enters VAT rates, prints a receipt, and sees how much cash a driver has to hand in. */
class ReceiptPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void a_new_dish_gets_its_tax_also_where_adding_tax_is_unusual() {
    OpenShop shop = OpenShop.inDurham(cluster.frontEnd(1), "Trade Counter", "Tess");
    shop.addDish("{'category':'Trays','name':'Sandwiches','pricePence':2400}");
    shop.at("PUT", "/vat", "{'added':true,'rates':[{'of':'ALL_DISHES','percent':20}]}");
    Workers.logIn(browser, shop.home + "/kitchen", "Tess");

    browser.visit(shop.home + "/kitchen#/dish/" + shop.id);
    browser.type("#dish-name", "Wraps");
    browser.type("#dish-price", "26");
    browser.awaitText("#dish-tax", "20% (as on Sandwiches)");
    browser.click("#save-dish");
    browser.awaitText("h1", "Menu");

    assertThat(
            Customer.send("GET", shop.home + "/v1/restaurants/" + shop.id + "/vat", "", shop.owner)
                .findValuesAsText("percent"))
        .containsExactly("20", "20");
  }

  @Test
  void a_new_dish_that_shares_no_rate_is_off_sale_until_the_owner_chooses() {
    OpenShop shop = OpenShop.inDurham(cluster.frontEnd(1), "Corner Cafe", "Cass");
    shop.addDish("{'category':'Pies','name':'Pie','pricePence':600}");
    shop.addDish("{'category':'Drinks','name':'Ale','pricePence':400}");
    shop.at(
        "PUT",
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'ALL_DISHES','percent':20},{'of':'HEADING','which':'Pies','percent':5}]}");
    Workers.logIn(browser, shop.home + "/kitchen", "Cass");

    browser.visit(shop.home + "/kitchen#/dish/" + shop.id + "?category=Cakes");
    browser.type("#dish-name", "Scone");
    browser.type("#dish-price", "3");
    assertThat(browser.run("return document.querySelector('#dish-tax').value")).isEqualTo("");
    browser.awaitText("#dish-tax-missing", "Choose a VAT rate for this dish.");
    browser.click("#dish-tax option[value='later']", "#save-dish");
    browser.awaitText("#unrated", "Off sale until you choose a VAT rate: Scone.");
    browser.picture("dish-off-sale");

    browser.click("//h3/a[.='Scone']");
    browser.click("#dish-tax option[value='0']");
    browser.picture("dish-tax");
    browser.click("#save-dish");
    browser.awaitText("h1", "Menu");

    assertThat(
            Customer.send("GET", shop.home + "/v1/restaurants/" + shop.id + "/vat", "", shop.owner)
                .findValuesAsText("percent"))
        .containsExactly("5", "20", "0");
  }

  @Test
  void the_form_of_a_new_dish_offers_the_rates_that_were_entered_ahead() {
    OpenShop shop = OpenShop.inDurham(cluster.frontEnd(1), "Growing Cafe", "Gus");
    shop.addDish("{'category':'Pies','name':'Pie','pricePence':600}");
    String firstDay = TestClock.today(ZoneOffset.UTC).plusYears(2).toString();
    shop.at(
        "PUT",
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'ALL_DISHES','percent':20,'firstDay':'%s'}]}"
            .formatted(firstDay));
    Workers.logIn(browser, shop.home + "/kitchen", "Gus");

    browser.visit(shop.home + "/kitchen#/dish/" + shop.id + "?category=Cakes");

    browser.awaitText("#dish-tax", "20% (as on Pie)");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_owner_can_say_that_a_new_choice_follows_its_dish() {
    OpenShop shop = OpenShop.inDurham(cluster.frontEnd(1), "Pie Stall", "Pia");
    String extras =
        "'options':[{'name':'Extras','min':0,'max':3,'choices':[{'id':'gravy','name':'Gravy','pricePence':50},{'id':'cola','name':'Cola','pricePence':120}%s]}]";
    String pie =
        shop.addDish(
            "{'category':'Pies','name':'Pie','pricePence':600," + extras.formatted("") + "}");
    shop.at(
        "PUT",
        "/vat",
        "{'number':'GB123456789','address':'Here','rates':[{'of':'ALL_DISHES','percent':5},{'of':'OPTION','which':'%s','option':'cola','percent':20}]}"
            .formatted(pie));
    shop.at(
        "PUT",
        "/menu/items/" + pie,
        "{" + extras.formatted(",{'name':'Peas','pricePence':80}") + "}");
    Workers.logIn(browser, shop.home + "/kitchen", "Pia");

    browser.visit(shop.home + "/kitchen#/vat/" + shop.id);
    browser.awaitText("#vat-missing", "Off sale until you choose a VAT rate: Extras: Peas.");
    browser.click("[data-option='Extras: Peas'] option[value='']", "#save-vat");
    browser.awaitText("#vat-said", "Saved.");

    assertThat(browser.count("#vat-missing")).isZero();
  }

  @Test
  void the_longest_order_prints_on_one_sheet_with_the_rates_that_the_owner_has_stated() {
    String home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.employ(home, "Dev", "DRIVER");
    Workers.logIn(browser, home + "/kitchen", "Olga");

    browser.visit(home + "/kitchen#/vat/" + Customer.RESTAURANT);
    browser.type("#vat-number", "gb 123 4567 89");
    browser.type("#vat-address", "1 Elvet Bridge, Durham DH1 3AA");
    browser.click("#save-vat");
    browser.awaitText("#vat-said", "No rate is set");
    for (String view : List.of("menu", "money")) {
      browser.click("#views a[href^='#/" + view + "/']");
      browser.awaitText("#unrated", "No VAT rate is set for");
      browser.click("#unrated a");
      browser.find("#vat-missing");
    }
    browser.click("#vat-all option[value='20']");
    browser.click("#save-vat");
    browser.awaitText("#vat-said", "Saved.");
    assertThat(browser.text("#vat-said")).doesNotContain("No rate");
    Workers.look(browser, "VAT");
    browser.picture("vat");
    browser.click("#vat-another summary");
    browser.type("#vat-other", "0.2", Keys.ENTER);
    browser.awaitText("#vat-another", "such as 20 for 20%");
    browser.type("#vat-other", "13,5 %", Keys.ENTER);
    browser.click("#vat-service option[value='13.5']");
    browser
        .driver()
        .executeScript(
            "document.querySelector('#vat-first-day').value = arguments[0]",
            TestClock.today(ZoneOffset.UTC).plusDays(9).toString());
    browser.click("#save-vat");
    browser.awaitText("#vat-planned", "13.5%: Service fee");

    String order = deliveredInCash(home);
    Workers.openMoney(browser, home);
    browser.awaitText("#ways", "Paid in cash");
    browser.awaitText("#hand-in", "Dev Owes");
    Workers.look(browser, "takings");

    browser.visit(home + "/receipt#" + order);
    browser.awaitText("#seller", "VAT number GB123456789");
    browser.awaitText("#vat", "20%");
    assertThat(browser.text("#vat")).contains("Tip");
    browser.awaitText("#paid", "Paid in cash");
    assertThat(browser.count("#goods tbody tr")).isEqualTo(Bounds.LINES);
    Workers.look(browser, "receipt");
    assertThat(sheets()).isEqualTo(1);
    showsAnOptionWithItsOwnRateInItsOwnRow(order);
    givesBackWhatWasPaidTooMuch(home, order);
    assertThat(browser.complaints()).isEmpty();
  }

  private void showsAnOptionWithItsOwnRateInItsOwnRow(String order) {
    browser.run(
        """
        const {get} = await $modules.load('shared/api.js');
        const {receiptPaper} = await $modules.load('takings/receipt-paper.js');
        const lines = [{name: 'Box', choices: ['Can'], quantity: 1, linePence: 770, vatPercent: 0,
          options: [{name: 'Can', pence: 120, vatPercent: 20}]},
          {name: 'Deal', choices: ['Pie'], quantity: 1, linePence: 500, options: [{name: 'Pie', pence: 500, vatPercent: 0}]}];
        document.querySelector('.receipt').replaceWith(receiptPaper({...await get('/v1/orders/%s/receipt'), lines}));
        """
            .formatted(order));
    browser.awaitText("#goods", "1 \u00d7 Box 0% \u00a36.50 with Can 20% \u00a31.20");
    browser.awaitText("#goods", "1 \u00d7 Deal \u00a35.00 with Pie (\u00a35.00) 0%");
    browser.picture("receipt-deal");
  }

  /** An operator takes one dish off. The driver still hands in all that was collected. */
  private void givesBackWhatWasPaidTooMuch(String home, String order) {
    Workers.account(home, "Boss", "OPERATOR");
    var corrected =
        Customer.post(
            home + "/v1/orders/" + order + "/shorten",
            "{\"lines\":[{\"line\":0,\"quantity\":0}],\"reason\":\"Missing\"}",
            Workers.session(home, "Boss"));
    long collectedPence = corrected.path("toCollectPence").asLong();
    String difference =
        PayOnlineTest.pounds(collectedPence - corrected.path("totalPence").asLong());

    Workers.openMoney(browser, home);
    browser.awaitText("#to-check", "the customer has paid " + difference + " too much");
    browser.click("#period-orders summary", "#to-check [data-do=view-order]");
    browser.awaitText(".money-trouble", "Refund the customer " + difference);
    browser.click(Workers.pressOpened(order, "refund"));
    browser.click(Workers.pressOpened(order, "refund-difference"));
    browser.type("[data-refund=reason]", "Missing", Keys.ENTER);
    browser.awaitText(".refunds", "Refund of " + difference);
    browser.click(Workers.pressOpened(order, "close"));
    browser.awaitGone("#to-check");
    browser.awaitText(
        "#orders",
        PayOnlineTest.pounds(collectedPence) + " paid \u00b7 " + difference + " refunded");
    browser.awaitText(
        "#ways", "Paid in cash " + PayOnlineTest.pounds(corrected.path("totalPence").asLong()));
    assertThat(browser.count("#refunds p")).isZero();
    browser.picture("cash-book");

    try (Browser driver = Browser.open(Browser.PHONE)) {
      Workers.logIn(driver, home + "/courier", "Dev");
      driver.click("a[href='#/finished']");
      driver.awaitText(".taken", "Taken in cash: " + PayOnlineTest.pounds(collectedPence));
      driver.awaitText("#owed", PayOnlineTest.pounds(collectedPence) + " to hand in");

      Customer.post(
          home + "/v1/restaurants/" + Customer.RESTAURANT + "/hand-ins",
          "{\"driverId\":%s,\"pence\":%d}".formatted(corrected.path("courier"), collectedPence),
          Workers.session(home, "Olga"));
      driver.run("location.reload()");
      driver.awaitText("#owed", "nothing to hand in");
    }
  }

  private static String deliveredInCash(String home) {
    String[] owner = Workers.session(home, "Olga");
    String line =
        "{\"itemId\":\"%s\",\"quantity\":1}".formatted(Workers.dish(home).path("id").asText());
    String body =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"%s","paymentMethod":"CASH","tipPence":150,
        "lines":[%s],"deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}"""
            .formatted(
                Customer.RESTAURANT,
                Customer.POSTCODE,
                String.join(",", Collections.nCopies(Bounds.LINES, line)));
    String order = Customer.post(home + "/v1/orders", body, owner).path("id").asText();
    List.of("accept", "prepare", "ready")
        .forEach(command -> Workers.move(home, order, command, owner));
    String[] driver = Workers.session(home, "Dev");
    List.of("claim", "pick-up", "deliver")
        .forEach(command -> Workers.move(home, order, command, driver));
    return order;
  }

  /** Of A4, with margins of 15 mm. Chromium counts in inches. */
  private long sheets() {
    Object pdf =
        browser
            .driver()
            .executeCdpCommand(
                "Page.printToPDF",
                Map.of(
                    "paperWidth",
                    8.27,
                    "paperHeight",
                    11.69,
                    "marginTop",
                    0.6,
                    "marginBottom",
                    0.6))
            .get("data");
    String text = new String(Base64.getDecoder().decode((String) pdf), StandardCharsets.ISO_8859_1);
    return Pattern.compile("/Type /Page\\b").matcher(text).results().count();
  }
}
