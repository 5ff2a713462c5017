package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Customers of a shop in Amsterdam read everything after the menu in their own language. */
class CheckoutLanguageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).in(Region.of("NL", null));

  private static String home;
  private static OpenShop shop;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  /** One walk reports the faults of all its screens. */
  private final SoftAssertions screens = new SoftAssertions();

  @BeforeAll
  static void openShop() {
    home = cluster.frontEnd(1);
    String profile = "{'name':'De Pan','postcode':'1012 AB','outcodes':['1012'],'collection':true}";
    shop = new OpenShop(home, "Olga", "RESTAURANT", profile);
    shop.takeCashAndCards();
    shop.addDish("{'name':'Stamppot','category':'Warm','pricePence':1850}");
  }

  @AfterEach
  void reportFaults() {
    screens.assertAll();
  }

  @Test
  void no_text_from_the_basket_to_the_erasure_is_untranslated_or_cut_off() {
    toCheckout(Language.PSEUDO);
    browser.click("#tip-other");
    browser.type("#tip", "1,50", Keys.TAB);
    browser.click(".add-note");
    assertTranslated("checkout");
    String order = collect();
    browser.click(".tracker summary");
    assertTranslated("order");

    complete(order);
    browser.find("#review");
    assertTranslated("completed");
    String refund = "{'pence':250,'reason':'Koud'}";
    shop.send("POST", "/v1/orders/" + order + "/refunds", refund);
    browser.visit(home + "/#/orders");
    browser.find("#orders .receipt-link");
    assertTranslated("orders");
    browser.click(".receipt-link");
    browser.find(".credit-note-link");
    assertTranslated("receipt");
    browser.click(".credit-note-link");
    browser.awaitGone("#notes");
    browser.find("#sums");
    assertTranslated("credit-note");

    browser.visit(home + "/#/account");
    browser.type("[name=name]", "Ada");
    browser.type("[name=password]", Workers.PASSWORD);
    assertTranslated("login");
    browser.click(".login .actions [type=button]");
    browser.find("#orders");
    browser.visit(home + "/#/account");
    browser.find("#addresses-kept p");
    assertTranslated("account");
    browser.click("#change-password");
    assertTranslated("password");

    browser.visit(home + "/privacy");
    browser.find("#kept");
    assertTranslated("privacy");
    browser.click("#see");
    browser.find("#data-orders");
    assertTranslated("data");
    browser.visit(home + "/privacy#/erase");
    browser.find("#goes");
    assertTranslated("erase");
    browser.visit(home + "/mail#/stop/1");
    browser.find("#stop");
    assertTranslated("unsubscribe");
  }

  @Test
  void a_dutch_customer_types_and_reads_decimal_commas() {
    toCheckout("nl");
    assertThat(browser.text(".tips")).contains("1,00", "2,00", "3,00");
    browser.click("#tip-other");
    browser.type("#tip", "1,5");
    browser.awaitText("#due", "20,00");
    // No quote arrives for the last tip before the click.
    browser.type("#tip", "2");
    browser.awaitText("#due", "20,50");
    browser.run(
        "const send = fetch; window.fetch = (url, ...rest) => String(url).includes('/v1/quotes') ? new Promise(() => {}) : send(url, ...rest)");
    browser.type("#tip", "1,5");
    String order = collect();
    browser.awaitText("#how-to-pay", "Je betaalt contant bij het afhalen");
    browser.awaitText("#total", "20,00");
    browser.picture("nl-order");

    complete(order);
    browser.click(".receipt-link");
    browser.awaitText("#notes", "Dit is geen btw-factuur.");
    assertThat(browser.text("#sums")).contains("Fooi", "1,50", "20,00");
    browser.picture("nl-receipt");
    // The office is always English.
    browser.visit(home + "/office");
    assertThat(
            browser.run(
                "const amounts = await $modules.load('shared/amounts.js'); return amounts.written(850) + ' ' + amounts.hasDecimalComma"))
        .isEqualTo("8,50 true");
    assertThat(browser.complaints()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "de, Zahlungspflichtig bestellen",
    "nl, Bestellen en betalen",
    "fr, Commander et payer",
    "es, Pedir y pagar",
    "en, Order and pay"
  })
  void the_order_button_says_only_that_one_pays_and_the_total_stands_beside_it(
      String language, String words) {
    toCheckout(language);
    for (String method : List.of("CASH", "CARD_AT_DOOR")) {
      browser.click("[name=way][value=" + method + "]");
      assertThat(browser.text("#place")).isEqualTo(words);
      assertThat(browser.text(".pay #due")).containsPattern("18[.,]50");
    }
    Workers.look(browser, "checkout");
    browser.picture(language + "-checkout");
  }

  private void toCheckout(String language) {
    browser.readIn(language);
    browser.visit(home + "/#/menu/" + shop.id);
    browser.click(".dish > button");
    browser.click("#to-checkout, .to-basket .button");
    browser.click("[name=service][value=COLLECTION]");
    browser.awaitText("#due", "18");
  }

  private String collect() {
    browser.type("#deliver-name", "Ada");
    browser.awaitText("#due", "20");
    browser.click("#place");
    browser.find("#status");
    return Customer.orderId(browser);
  }

  private void assertTranslated(String view) {
    browser.picture("pseudo-" + view);
    screens.check(
        () ->
            PseudoLanguage.assertTranslated(
                browser, "De Pan", "Stamppot", "Ada", "Koud", "1012 AB", "EUR", "Amsterdam"));
  }

  private static void complete(String order) {
    List.of("accept", "prepare", "ready", "collect")
        .forEach(command -> Workers.move(home, order, command, shop.owner));
  }
}
