package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** In Dublin, many customers do not know their Eircode, so they pick one of the owner's areas. */
class NamedAreasTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).in(Region.of("IE", null));

  private static String home;
  private static OpenShop shop;
  private static String dish;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void openShop() {
    home = cluster.frontEnd(1);
    String profile =
        "{'name':'The Pot','address':'2 Camden Street','outcodes':['D02, Dublin 6, K78, Rathmines']}";
    shop = new OpenShop(home, "Orla", "RESTAURANT", profile);
    shop.at(
        "PUT",
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':200}],"
            + "'districts':[{'outcodes':['Rathmines'],'feePence':350,'minimumOrderPence':0}]}");
    dish = shop.addDish("{'name':'Coddle','category':'Stews','pricePence':1200}");
  }

  @Test
  void a_delivery_that_is_taken_offline_offers_the_areas_and_is_recorded_without_one() {
    Workers.logIn(browser, home + "/kitchen", "Orla");
    browser.visit(home + "/kitchen#/inbox/" + shop.id);
    browser.awaitText("#live", "Live");
    browser.click("h1", "#no-ring");
    browser.awaitTrue(
        "$modules.load('shared/copies.js').then(({copyOf}) => Promise.all(['menu', 'payments', 'profile'].map(part => copyOf('/v1/restaurants/%s/' + part)))).then(all => all.every(Boolean))"
            .formatted(shop.id));
    browser.offline(true);
    browser.run("location.hash = '#/telephone/' + arguments[0]", shop.id);
    browser.click("#caller-service option[value=DELIVERY]");
    browser.find("#caller-postcode-area option[value=Rathmines]");
    browser.click("[data-dish='" + dish + "']");
    browser.type("#caller-name", "Niamh");
    browser.type("#caller-line1", "The house behind the church");
    browser.type("#own-fee", "2");
    browser.click("#place");
    String order = browser.find("#placed").getDomAttribute("data-order");

    browser.offline(false);

    assertThat(Workers.seen(home, order, shop.owner).path("totalPence").asInt()).isEqualTo(1400);
  }

  @Test
  void a_customer_without_an_eircode_finds_the_shop_orders_and_keeps_the_address() {
    Workers.account(home, "Aoife", "CUSTOMER");
    browser.visit(home + "/#/account");
    browser.type("[name=name]", "Aoife");
    browser.type("[name=password]", Workers.PASSWORD, Keys.ENTER);
    browser.awaitGone("[name=password]");
    browser.visit(home + "/#/");
    browser.awaitText(".where label", "Eircode or area");
    browser.type("#postcode", "rath");
    browser.awaitTrue("document.querySelector('#postcodes option')?.value === 'Rathmines'");
    browser.picture("dublin-start");
    browser.type("#postcode", "rathmines", Keys.ENTER);
    browser.awaitText("h1", "Rathmines");
    browser.click("[data-restaurant='" + shop.id + "'] h2 a");
    toCheckout();

    browser.awaitText("#due", "15.50");
    browser.awaitText("#deliver-postcode-area option[value=D06]", "Dublin 6 (D06)");
    browser.awaitText("#deliver-postcode-area option[value=K78]", "Eircode area K78");
    browser.awaitText("#deliver-phone-hint", "country code");
    browser.picture("dublin-checkout");
    browser.type("#deliver-line1", "14 Leinster Road");
    browser.type("#deliver-name", "Aoife");
    browser.type("#deliver-phone", "085 012 3456");
    Workers.look(browser, "checkout");
    browser.click("#place");
    browser.find("#status");
    assertThat(Workers.seen(home, Customer.orderId(browser), shop.owner).path("postcode").asText())
        .isEqualTo("Rathmines");
    browser.visit(home + "/#/account");
    browser.awaitText("#addresses-kept", "Rathmines");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void an_eircode_is_enough_and_its_district_goes_before_the_area() {
    browser.visit(home + "/#/menu/" + shop.id);
    browser.awaitText("#reach", "Dublin 2 (D02), Dublin 6 (D06), Eircode area K78, Rathmines");
    toCheckout();
    browser.awaitText("#why-not", "Choose your area to order.");
    browser.type("#deliver-postcode", "d02x2");
    browser.awaitText("#deliver-postcode-wrong", "An Eircode looks like D02 X285.");
    browser.type("#deliver-postcode", "d02x285");
    browser.awaitText("#due", "14.00");
    browser.type("#deliver-postcode", "a94x285");
    browser.awaitText("#deliver-postcode-wrong", "does not deliver to A94 X285");
    browser.click("#deliver-postcode-area option[value=Rathmines]");
    browser.awaitText("#due", "15.50");
  }

  @Test
  void the_kitchen_takes_an_order_by_area_and_is_offered_no_distances() {
    Workers.logIn(browser, home + "/kitchen", "Orla");
    browser.visit(home + "/kitchen#/telephone/" + shop.id);
    browser.click("[data-dish='" + dish + "']");
    browser.click("#caller-service option[value=DELIVERY]");
    browser.click("#caller-postcode-area option[value=Rathmines]");
    browser.type("#caller-postcode", "t12x4p2");
    browser.type("#caller-name", "Tom");
    browser.type("#caller-line1", "3 Castlewood Avenue");
    browser.awaitText("#price", "15.50");
    browser.picture("dublin-telephone");
    browser.click("#place");
    browser.awaitText("#placed", "has been accepted");
    String order = browser.find("#placed").getDomAttribute("data-order");
    browser.visit(home + "/kitchen#/inbox/" + shop.id);
    browser.awaitText(".ticket .unlisted", "T12 X4P2 is outside");
    browser.picture("dublin-board");
    browser.click(Workers.press(order, "open"));
    browser.awaitText("[data-opened]", "Rathmines");
    browser.click(Workers.pressOpened(order, "close"));

    browser.visit(home + "/kitchen#/profile/" + shop.id);
    assertThat(browser.property("#districts", "value")).isEqualTo("D02, D06, K78, Rathmines");
    assertThat(browser.count("#radius")).isZero();
    browser.click("#profile button.main");
    browser.awaitText("#profile", "Saved.");
    browser.picture("dublin-profile");
    browser.visit(home + "/kitchen#/terms/" + shop.id);
    browser.awaitText("#terms", "Fees by area");
    assertThat(browser.count("#zones")).isZero();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_fields_are_translated() {
    browser.readIn(Language.PSEUDO);
    browser.visit(home + "/#/");
    browser.find("#postcode");
    PseudoLanguage.assertTranslated(browser, "D02 X285");
    browser.visit(home + "/#/menu/" + shop.id);
    toCheckout();
    browser.find("#needs-postcode");
    PseudoLanguage.assertTranslated(
        browser, "The Pot", "Coddle", "D02", "D06", "Rathmines", "Dublin", "Eircode", "K78");
  }

  private void toCheckout() {
    browser.click(".dish > button");
    browser.click("#to-checkout, .to-basket .button");
  }
}
