package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** It cashes up today, so it cannot share the shop of {@link CashUpPageTest}. */
@NullMarked
class NegativeTillPageTest {
  @RegisterExtension private static final LyonCluster lyon = new LyonCluster();
  private final LyonShop shop = lyon.shop();

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @Test
  void a_till_that_has_paid_out_of_its_float_takes_a_count_with_a_minus() {
    shop.at("POST", "/till-movements", "{'pence':-500,'reason':'Gas'}");
    shop.openBoard(browser, "en", List.of());
    browser.visit("%s/kitchen#/money/%s".formatted(shop.home, shop.id));
    browser.awaitText("#below-float", "with a minus");

    browser.type("#counted", "-5", Keys.ENTER);
    browser.awaitText("dialog", "The till is correct.");
    browser.click("dialog .main");

    browser.awaitText("#cash-up-panel", "Counted -€5.00 The till is correct.");
    assertThat(shop.at("GET", "/takings", "").at("/ledger/days/0/countedCashPence").asInt())
        .isEqualTo(-500);
  }
}
