package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** A cash-up records what the owner has confirmed, and a period shows its differences. */
@NullMarked
class CashUpPageTest {
  @RegisterExtension private static final LyonCluster lyon = new LyonCluster();
  private final LyonShop shop = lyon.shop();
  private final LocalDate today =
      LocalDate.parse(shop.at("GET", "/takings", "").path("from").asText());

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @BeforeEach
  void logIn() {
    shop.openBoard(browser, "en", List.of());
  }

  @Test
  void a_sale_that_arrives_during_the_question_is_asked_about() {
    shop.sell("Kebab", "CASH");
    openMoney(today, today);
    browser.type("#counted", "7.50", Keys.ENTER);
    browser.awaitText("dialog", "The till is correct.");

    shop.sell("Frites", "CASH");
    browser.click("dialog .main");

    browser.awaitText(
        "dialog", "so check your count. The till should have €10.50. The till is €3.00 short.");
    browser.click("//dialog//button[.='Not yet']");
    browser.awaitText("#cash-up-panel .difference", "The till is €3.00 short.");
    browser.type("#counted", "10.50", Keys.ENTER);
    browser.click("dialog .main");
    browser.awaitText("#cash-up-panel", "Counted €10.50 The till is correct.");
  }

  @Test
  void a_second_tab_shows_the_count_that_stands_and_a_week_without_sales_adds_up_its_differences() {
    LocalDate day = today.minusDays(1);
    openMoney(day, day);
    browser.type("#counted", "0", Keys.ENTER);
    browser.awaitText("dialog", "The till is correct.");

    cashUp(day, "150");
    browser.click("dialog .main");

    browser.awaitText("#cashed-up-before", "your count was not recorded");
    assertThat(browser.text("#cash-up-panel")).contains("€1.50 over").doesNotContain("correct");
    look("second-tab");

    cashUp(day.minusDays(1), "20");
    cashUp(day.minusDays(2), "null");
    cashUp(day.minusDays(3), "0");
    openMoney(day.minusDays(6), day);
    browser.awaitText("#differences", "€1.70 over");
    browser.click("#days summary");
    browser.awaitText("#days", "Total €0.00 €0.00 €1.70 over");
    assertThat(browser.text("#days"))
        .containsSubsequence("No difference", "Not counted", "€0.20 over", "€1.50 over");
    look("week");
  }

  private void cashUp(LocalDate day, String countedPence) {
    shop.at("POST", "/cash-ups", "{'day':'%s','countedCashPence':%s}".formatted(day, countedPence));
  }

  private void openMoney(LocalDate from, LocalDate to) {
    browser.visit("%s/kitchen#/money/%s?from=%s&to=%s".formatted(shop.home, shop.id, from, to));
  }

  private void look(String view) {
    browser.picture("cash-up-" + view);
    Workers.look(browser, view);
  }
}
