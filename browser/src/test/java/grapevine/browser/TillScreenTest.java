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
import org.openqa.selenium.Keys;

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

  /** Whether the tiles of any two categories are at least 20 apart in red, green and blue. */
  private static final String COLOURS_DIFFER =
      """
      const colours = [...document.querySelectorAll('.choosing h2 + .dish-tile [data-dish]')].map(it => getComputedStyle(it).backgroundColor.match(/\\d+/g));
      return colours.length > 7 && colours.every((one, index) => colours.slice(0, index).every(other => Math.hypot(...one.map((part, at) => part - other[at])) >= 20))""";

  /** Whether this button's number and the lines that are in view add up to the whole order. */
  private static final String COUNTS_HIDDEN_LINES =
      """
      (() => {
        const pane = document.querySelector('.entered').getBoundingClientRect();
        const lines = [...document.querySelectorAll('.basket .line')].map(it => it.getBoundingClientRect());
        const hidden = lines.filter(({top, bottom}) => top < pane.top - 4 || bottom > pane.bottom + 4).length;
        return hidden > 0 && document.querySelector('#lines-%1$s').innerText.endsWith(` ${hidden} more %1$s`);
      })()""";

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
    browser.awaitText("#regular", "Ask the customer about allergies.");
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

  @Test
  void the_current_category_is_marked_and_no_two_have_a_similar_colour() {
    browser.awaitText(".categories [aria-current]", browser.text(".categories button"));
    browser.click(".categories button:last-child");
    browser.find(".categories button:last-child[aria-current]");
    browser.run("document.querySelector('.choosing').scrollTop = 0");
    browser.find(".categories button:first-child[aria-current]");

    assertThat(browser.count(".categories [aria-current]")).isOne();
    assertThat((Boolean) browser.run(COLOURS_DIFFER)).isTrue();
  }

  @Test
  void a_long_delivery_counts_the_lines_out_of_sight_and_shows_its_fee() {
    browser.click("#channel-TELEPHONE", "#caller-service option[value=DELIVERY]");
    browser.type("#caller-postcode", "DH1 3LE", Keys.TAB);
    add(12);
    browser.awaitText("#fees", "Delivery: £2.00");
    browser.awaitTrue(COUNTS_HIDDEN_LINES.formatted("above"));
    browser.picture("till-long");
    assertThat(Takeaway.inView(browser, "#fees, #to-pay, .basket .line:last-child")).isEqualTo(3);

    browser.run("document.querySelector('.entered').scrollTop = 0");
    browser.awaitTrue(COUNTS_HIDDEN_LINES.formatted("below"));
    browser.click("#lines-below");
    browser.find("#lines-above");
    Workers.look(browser, "long delivery");
  }

  @Test
  void a_returning_caller_starts_with_the_last_service_unless_staff_have_chosen_one() {
    shop.order(3);
    browser.click("#channel-TELEPHONE");
    browser.type("#caller-phone", "0191 496 0000");
    browser.find("#same-again");
    assertThat(browser.property("#caller-service", "value")).isEqualTo("DELIVERY");
    assertThat(browser.property("#caller-line1", "value")).isEqualTo("1 North Road");

    browser.click("#caller-service option[value=COLLECTION]");
    browser.type("#caller-phone", "");
    browser.awaitGone("#same-again");
    browser.type("#caller-phone", "0191 496 0000");
    browser.find("#same-again");
    assertThat(browser.property("#caller-service", "value")).isEqualTo("COLLECTION");
  }

  @Test
  void no_text_is_clipped_on_a_paired_tablet_in_any_language() {
    Workers.employ(shop.home, shop.id, "Noor", "COOK");
    shop.send("PUT", "/v1/pin", "{'pin':'739153'}");
    Workers.open(browser, "Settings", "Access");
    browser.click("#add-tablets summary");
    browser.type("#tablet-name", "Counter");
    browser.click("#save-pair");
    browser.awaitText("#sign-in", "Choose your name");
    browser.click("#tabs a[href^='#/new/']");
    add(10);

    for (String language : List.of("en", "de", "es", "fr", "nl")) {
      browser.readIn(language);
      browser.driver().navigate().refresh();
      browser.click("#channel-COUNTER");
      browser.find("[data-quick]");
      assertNothingClipped("counter-" + language);
      browser.click("#channel-TABLE");
      assertNothingClipped("table-" + language);
      browser.click("#channel-TELEPHONE", "#caller-service option[value=COLLECTION]");
      assertNothingClipped("collection-" + language);
      browser.click("#caller-service option[value=DELIVERY]", "#caller-day option:nth-child(3)");
      browser.type("#caller-postcode", "DH1 3LE", Keys.TAB);
      browser.find("#fees");
      assertNothingClipped("delivery-" + language);
      browser.click("#sign-in", "[data-person=Mei]");
      browser.awaitText("[data-person][aria-pressed=true]", "Mei");
      assertNothingClipped("pin-" + language);
    }
    assertThat(browser.count("[data-person][aria-pressed=true]")).isOne();
    Workers.look(browser, "PIN");
  }

  /** The status line shortens a long warning on purpose, and a tap shows all of it. */
  private void assertNothingClipped(String view) {
    browser.picture("till-" + view);
    assertThat(ClippedText.on(browser, "#status")).as(view).isEmpty();
    assertThat((List<?>) browser.run(TOO_WIDE)).as(view).isEmpty();
    assertThat(Takeaway.inView(browser, "dialog[open], #tabs a"))
        .as(view)
        .isEqualTo(view.startsWith("pin") ? 1 : 4);
  }

  private void add(int dishes) {
    IntStream.range(0, dishes).forEach(number -> browser.click(tile(shop.plainDish(number))));
    browser.awaitTrue("document.querySelectorAll('.basket .line').length === " + dishes);
  }

  private static String tile(String dish) {
    return "[data-dish='" + dish + "']";
  }
}
