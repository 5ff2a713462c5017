package grapevine.browser;

import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One paid order and one kitchen evening, in the engines of Firefox and Safari. */
@NullMarked
class OtherEnginesTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1).withStripe();

  private final String home = cluster.frontEnd(1);

  @BeforeAll
  static void open() {
    // WebDriver cannot set the clock of these browsers.
    cluster.setTimeOfDay(Instant.now());
    Workers.putAsOperator(cluster.frontEnd(1) + "/v1/settings", "{\"onlinePayments\":true}");
    Workers.owner(cluster.frontEnd(1), "Olga");
  }

  @ParameterizedTest
  @EnumSource
  void a_customer_pays_online_and_the_kitchen_cooks_sells_at_the_counter_and_refunds(
      OtherEngine.Kind kind) throws IOException {
    try (OtherEngine browser =
        new OtherEngine(kind, Files.createDirectory(folder.resolve(kind.name())))) {
      String paid = payOnline(browser);

      browser.visit(home + "/kitchen");
      browser.type("input[name=name]", "Olga");
      browser.type("input[name=password]", Workers.PASSWORD);
      browser.click("form.login button.main", "#restaurants a");
      browser.awaitText(Workers.card(paid), "PAID");
      for (String step : List.of("accept", "prepare", "ready", "collect")) {
        browser.click(Workers.press(paid, step));
      }
      browser.awaitTrue("!document.querySelector(\"" + Workers.card(paid) + "\")");
      await().until(() -> cluster.stripe().ledger().payment(paid).capturedPence() > 0);

      String dish = "[data-dish='" + Workers.dish(home).path("id").asText() + "']";
      browser.click("#tabs a[href^='#/new/']", dish, "#pay-cash", "[data-given]");
      browser.awaitText("#change", "Change: £");

      browser.click("#tabs a[href^='#/ledger/']", Workers.press(paid, "start-refund"));
      browser.awaitTrue(
          "(box => box?.top > 0 && box.bottom < innerHeight)(document.querySelector('[data-refund=amount]')?.getBoundingClientRect())");
    }
  }

  private String payOnline(OtherEngine browser) {
    browser.visit(home + "/#/menu/" + Customer.RESTAURANT + "?postcode=DH1+3LE");
    String add =
        ".shop[data-live] .dish[data-dish='"
            + Workers.dish(home).path("id").asText()
            + "'] > button";
    browser.click(add, "#to-checkout, .to-basket .button", "input[value=COLLECTION]");
    browser.type("#deliver-name", "Ada King");
    browser.click("input[value=ONLINE]");
    browser.awaitText("#place", "Order and pay £");
    browser.click("#place", "button[value=accepted]");
    browser.awaitText("#status", "Placed");
    return browser.url().replaceAll(".*/order/([^?]*).*", "$1");
  }
}
