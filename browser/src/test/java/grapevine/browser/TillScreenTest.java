package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

/**
 * What the counter shows at 1024 by 768 while the status line warns, and how many taps it takes.
 */
@NullMarked
class TillScreenTest {
  /** The texts that are wider than their tile or button, and so are cut or broken inside a word. */
  private static final String TOO_WIDE =
      """
      return [...document.querySelectorAll('.dish-tile [data-dish], .categories button, .tools button, .quick-cash button, .channels label')].filter(it => {
        it.style.overflowWrap = 'normal';
        return it.scrollWidth > it.clientWidth + 1;
      }).map(it => it.textContent)""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static Takeaway shop;

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);
  @AutoClose private final EposStandIn printer = new EposStandIn();

  TillScreenTest() throws IOException {}

  @BeforeAll
  static void openTheShop() throws IOException {
    shop = new Takeaway(cluster.frontEnd(1));
  }

  @BeforeEach
  void openTheCounter() {
    shop.open(browser, "new", printer);
    browser.find(".dish-tile");
  }

  @Test
  void twenty_four_dishes_and_eight_lines_are_in_view_with_the_total() {
    for (int category = 1; category <= browser.count(".categories button"); category++) {
      browser.click(".categories button:nth-child(%d)".formatted(category));
      assertThat(Takeaway.inView(browser, ".dish-tile"))
          .as("from category %d", category)
          .isGreaterThanOrEqualTo(24);
    }
    assertThat((List<?>) browser.run(TOO_WIDE)).isEmpty();

    add(8);
    browser.click(".categories button:nth-child(2)");
    browser.find("[data-quick]");
    browser.picture("owners-counter");

    assertThat(Takeaway.inView(browser, ".dish-tile")).isGreaterThanOrEqualTo(24);
    assertThat(Takeaway.inView(browser, ".basket .line")).isEqualTo(8);
    assertThat(Takeaway.inView(browser, "#to-pay, #pay-cash, [data-key='1']")).isEqualTo(3);
    Workers.look(browser, "till");
  }

  @Test
  void a_telephone_delivery_shows_four_lines_and_the_total_without_a_connection() {
    browser.offline(true);
    browser.click("#channel-TELEPHONE", "#caller-service option[value=DELIVERY]");
    browser.type("#caller-phone", "07700 900111");
    add(4);
    browser.type("#own-fee", "2");
    browser.awaitText("#to-pay", "£");
    browser.picture("till-offline");

    assertThat(Takeaway.inView(browser, ".basket .line")).isEqualTo(4);
    assertThat(Takeaway.inView(browser, "#to-pay, #place, #caller-line1, #caller-paymentMethod"))
        .isEqualTo(4);
    Workers.look(browser, "telephone delivery");
  }

  @Test
  void a_dish_with_one_required_choice_takes_two_taps() {
    JsonNode dish = shop.dishWithOneRequiredChoice();
    JsonNode choice = Takeaway.required(dish).findFirst().orElseThrow().at("/choices/1");

    browser.click(tile(dish.path("id").asText()));
    browser.find("#all-options");
    browser.picture("till-question");
    browser.click("dialog [value='%s']".formatted(choice.path("id").asText()));

    browser.awaitText(".basket .line", choice.path("name").asText());
  }

  @Test
  void a_cash_sale_takes_three_taps_until_it_is_handed_over() {
    browser.click(tile(shop.plainDish(0)), "#handed-over", "[data-quick]:last-child");

    JsonNode sold = shop.seen(Workers.placed(browser));
    assertThat(sold.path("status").asText()).isEqualTo("COMPLETED");
    assertThat(sold.at("/payments/0/method").asText()).isEqualTo("CASH");
    browser.awaitText("#change", "Change: £");
    browser.picture("till-sold");
  }

  @Test
  void a_parked_order_comes_back_with_its_dishes_and_its_table_after_a_reload() {
    browser.click("#channel-TABLE");
    browser.type("#caller-table", "Terrace 2");
    add(2);
    browser.click("#park");
    browser.awaitText("#parked", "Terrace 2");
    browser.click("#channel-TELEPHONE");
    browser.type("#caller-name", "Priya");
    browser.picture("till-parked");
    browser.driver().navigate().refresh();

    browser.click("#parked button");

    browser.awaitText("#parked", "Priya");
    assertThat(browser.count("#parked button")).isOne();
    assertThat(browser.count(".basket .line")).isEqualTo(2);
    assertThat(browser.property("#caller-table", "value")).isEqualTo("Terrace 2");
  }

  @Test
  void it_fits_upright_on_a_phone_and_in_every_language() {
    add(3);
    for (String language : List.of("de", "es", "fr", "nl")) {
      browser.readIn(language);
      browser.driver().navigate().refresh();
      browser.find("[data-quick]");
      browser.picture("till-" + language);
      assertThat((List<?>) browser.run(TOO_WIDE)).as(language).isEmpty();
      assertThat(Takeaway.inView(browser, ".dish-tile")).as(language).isGreaterThanOrEqualTo(24);
      assertThat(Takeaway.inView(browser, "#views a, #tabs a")).as(language).isEqualTo(9);
    }
    for (Dimension size : List.of(new Dimension(768, 1024), Browser.PHONE)) {
      browser.resize(size);
      browser.click(tile(shop.plainDish(size.width)));
      browser.picture("till-" + size.width);
      assertThat(Takeaway.inView(browser, "#to-pay, #pay-cash")).as("%s", size).isEqualTo(2);
      Workers.look(browser, "till at " + size);
    }
  }

  private void add(int dishes) {
    IntStream.range(0, dishes).forEach(number -> browser.click(tile(shop.plainDish(number))));
    browser.awaitTrue("document.querySelectorAll('.basket .line').length === " + dishes);
  }

  private static String tile(String dish) {
    return "[data-dish='" + dish + "']";
  }
}
