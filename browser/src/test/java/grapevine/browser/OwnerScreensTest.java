package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/** What the owner's pages show at 1024 by 768 after an evening, in each language. */
@NullMarked
class OwnerScreensTest {
  private static final List<String> SETTINGS =
      List.of("hours", "terms", "printer", "access", "shop", "profile", "mailing-list");
  private static final List<String> OTHER_VIEWS =
      List.of("reviews", "groups", "dish", "offers", "offer", "statement", "payments", "vat");

  /** The different places at which the matches end on the right. */
  private static final String RIGHT_EDGES =
      "return [...new Set([...document.querySelectorAll(arguments[0])].map(it => Math.round(it.getBoundingClientRect().right)))]";

  /** The frames that are narrower than the page: those of uneven cards, and those inside a card. */
  private static final String NARROW_FRAMES =
      """
      const {paddingLeft, paddingRight} = getComputedStyle(main);
      const width = main.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
      return [...main.querySelectorAll('.panel, fieldset, .none')]
        .filter(it => it.checkVisibility() && getComputedStyle(it).borderRightWidth !== '0px' && it.offsetWidth < width - 1)
        .map(it => it.textContent.slice(0, 40))""";

  /** The buttons whose label is nearer than 10 pixels to their border. */
  private static final String CRAMPED =
      """
      return [...document.querySelectorAll('.past-order button:not([hidden])')].filter(it => {
        const label = document.createRange();
        label.selectNodeContents(it);
        return it.offsetWidth - label.getBoundingClientRect().width < 2 * 10;
      }).map(it => it.textContent)""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static Trattoria shop;
  private static String delivery;

  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);
  private final SoftAssertions softly = new SoftAssertions();

  @BeforeAll
  static void workAnEvening() {
    shop = new Trattoria(cluster.frontEnd(1));
    at("16:40");
    shop.sell("CASH", "Arancini", "Lemonade");
    at("17:25");
    shop.sell("CARD_AT_DOOR", "Lasagne", "Garlic bread", "Tiramisu");
    shop.at("POST", "/till-movements", "{'pence':-320,'reason':'Basil from the market'}");
    at("18:10");
    shop.sell("CASH", "Margherita", "Napoli");
    shop.deliverTo("Priya Shah", "Diavola", "Ortolana", "Calamari");
    at("19:05");
    shop.sell("CARD_AT_DOOR", "Quattro formaggi", "Napoli", "Bruschetta", "Sparkling water");
    at("19:35");
    delivery =
        shop.deliverTo(
            "Tom Reed",
            "Spaghetti carbonara",
            "Prosciutto e funghi",
            "Marinated olives",
            "Tiramisu");
    at("20:15");
    shop.sell("CASH", "Penne arrabbiata", "Panna cotta", "Margherita");
    shop.undo(shop.sellOffline(cluster.clock().instant(), 1));
    at("21:20");
    shop.sell("CARD_AT_DOOR", "Mushroom risotto");
    shop.loseManager();
  }

  private static void at(String time) {
    ZoneId zone = Region.byDefault().zone();
    cluster.setTimeOfDay(
        TestClock.today(zone).atTime(LocalTime.parse(time)).atZone(zone).toInstant());
  }

  static List<String> languages() {
    return Language.TAGS;
  }

  @ParameterizedTest
  @MethodSource("languages")
  void the_pages_fit_a_tablet_and_cut_no_text(String language) {
    logIn(language);
    browser.click("#restaurants a", "#no-ring");

    moneyOpensWithTheTotalTheDecisionsAndTheCashUp(language);
    show("ledger");
    pricesLineUpAndLabelsHaveRoom("history");
    theRefundFormOpensWhollyOnTheScreen(language);
    show("menu");
    softly
        .assertThat(Takeaway.inView(browser, ".dish-line"))
        .as("dishes on the screen")
        .isGreaterThanOrEqualTo(12);
    softly.assertThat(list(RIGHT_EDGES, "[data-price]")).as("columns of prices").hasSize(2);
    browser.picture("owners-menu-" + language);
    cutsNothing("menu");
    for (String view : SETTINGS) {
      show(view);
      browser.picture("owners-" + view + "-" + language);
      cutsNothing(view);
      softly.assertThat(list(NARROW_FRAMES)).as("narrow frames in " + view).isEmpty();
    }
    for (String view : OTHER_VIEWS) {
      show(view);
      cutsNothing(view);
    }
    softly.assertAll();
  }

  private void moneyOpensWithTheTotalTheDecisionsAndTheCashUp(String language) {
    show("money");
    for (String part : List.of("#net-takings", "#to-check .entry", "#counted", "#save-cash-up")) {
      softly.assertThat(Takeaway.inView(browser, part)).as(part + " on the first screen").isOne();
    }
    softly
        .assertThat((Long) browser.run("return main.offsetHeight"))
        .as("length of Money")
        .isLessThan(2L * Browser.TABLET.height);
    browser.picture("owners-money-" + language);
    cutsNothing("money");
    pricesLineUpAndLabelsHaveRoom("money");
    softly
        .assertThat(list(RIGHT_EDGES, "#figures td:last-child"))
        .as("columns of amounts")
        .hasSize(2);
  }

  private void pricesLineUpAndLabelsHaveRoom(String view) {
    browser.find(".past-order [data-do=start-void]");
    softly.assertThat(list(RIGHT_EDGES, ".past-order > strong")).as("prices in " + view).hasSize(1);
    softly.assertThat(list(CRAMPED)).as("cramped labels in " + view).isEmpty();
    cutsNothing(view);
  }

  private void theRefundFormOpensWhollyOnTheScreen(String language) {
    browser.type("#find", "Tom Reed", Keys.ENTER);
    browser.click("#found " + Workers.press(delivery, "start-refund"));
    browser.find("[data-refund-line]");
    softly.assertThat(Takeaway.inView(browser, ".refunding form")).as("refund form").isOne();
    browser.click("[data-do=refund-all]");
    browser.find("[data-refund=quote] strong");
    softly.assertThat(Takeaway.inView(browser, ".refunding form")).as("with its quote").isOne();
    browser.picture("owners-refund-" + language);
    cutsNothing("refund");
  }

  @Test
  void an_undone_offline_sale_is_one_entry_and_one_answer_settles_it() {
    String sale = shop.sellOffline(cluster.clock().instant(), 10);
    shop.undo(sale);
    assertThat(loggedAbout(sale)).hasSize(3);
    String number = Workers.seen(shop.home, sale, shop.owner).path("number").asText();
    String entry = "//*[@id='to-check']//li[contains(., '%s')]".formatted(number);
    logIn("en");
    show("money");

    assertThat(browser.text("#to-check-title"))
        .as("with the evening's own")
        .isEqualTo("To check 2");
    assertThat(browser.count("#to-check li")).isEqualTo(2);
    assertThat(browser.text(entry))
        .contains("a void was left to a manager", "less than the menu says", "cash rounding");
    browser.click(entry + "//*[@data-settle='VOIDED']");

    browser.awaitText("#to-check-title", "To check 1");
    assertThat(browser.text(entry + "//*[@class='tag good']")).isEqualTo("The money went back");
    assertThat(loggedAbout(sale))
        .flatMap(item -> item.findValuesAsText("settled"))
        .containsExactly("true", "true", "true");
  }

  @Test
  void many_old_prices_stand_below_a_question_and_are_checked_together_without_it() {
    for (int sale = 0; sale < 5; sale++) {
      shop.sellOffline(cluster.clock().instant(), 1);
    }
    logIn("en");
    show("money");
    assertThat(browser.text("#to-check li")).contains("a void was left to a manager");
    assertThat(browser.text("#more-to-check")).isEqualTo("And 2 more.");

    browser.click("//button[.='Mark all 5 as checked']");

    browser.awaitText("#to-check-title", "To check 1");
    browser.find("#to-check [data-settle=SALE_STANDS]");
  }

  @Test
  void the_menu_counts_the_dishes_without_allergens_once_and_lists_them_on_a_tap() {
    logIn("en");
    show("menu");
    assertThat(browser.text("#lacking-allergens")).isEqualTo("Allergens not stated: 6 dishes");
    assertThat(browser.text(".dishes .panel")).contains("Arancini").doesNotContain("Allergens");

    browser.type("#menu-search", "pizza");
    browser.click("#lacking-allergens");

    assertThat(
            list(
                "return [...document.querySelectorAll('.dish-line:not([hidden]) h3')].map(it => it.textContent)"))
        .isEqualTo(
            List.of(
                "Arancini",
                "Marinated olives",
                "Ortolana",
                "Mushroom risotto",
                "Lemonade",
                "Sparkling water"));
  }

  @Test
  void a_refund_takes_a_tapped_reason_but_is_not_sent_without_one() {
    String sale = shop.sell("CASH", "Panna cotta");
    logIn("de");
    show("ledger");
    browser.click(Workers.press(sale, "start-refund"));
    browser.find("[data-refund-line]");
    browser.click("[data-do=refund-all]", "[data-do=send-refund]");
    browser.awaitText(".refunding", "Wählen Sie einen Grund");

    browser.click("//button[.='Ein Artikel hat gefehlt.']");
    Workers.look(browser, "a tapped reason");
    browser.click("[data-do=send-refund]");

    browser.awaitText(".refunds", "Ein Artikel hat gefehlt.");
    assertThat(
            Workers.seen(shop.home, sale, shop.owner)
                .at("/payment/refunds")
                .findValuesAsText("reason"))
        .as("stored in English, so that each reader gets it translated")
        .containsExactly("An item was missing.");
  }

  @Test
  void the_full_remaining_amount_also_refunds_a_dish_that_a_voucher_has_paid_for() {
    String sale = shop.sellForVoucher("Tiramisu");
    logIn("de");
    show("ledger");
    browser.click(Workers.press(sale, "start-refund"));
    browser.find("[data-refund-line='0']");
    browser.click("[data-do=refund-all]");
    browser.type("[data-refund=amount]", "0,10");
    assertThat(browser.property("[data-refund-line='0']", "value")).isEqualTo("0");

    browser.click("[data-do=refund-all]");
    browser.find("[data-refund=quote] strong");
    assertThat(browser.property("[data-refund-line='0']", "value")).isEqualTo("1");
    browser.click("//button[.='Ein Artikel hat gefehlt.']", "[data-do=send-refund]");

    browser.awaitText(".refunds", "Ein Artikel hat gefehlt.");
    JsonNode notes = shop.send("GET", "/v1/orders/" + sale + "/credit-notes", "");
    assertThat(notes.at("/items/0/lines/0/name").asText()).isEqualTo("Tiramisu");
  }

  private static List<JsonNode> loggedAbout(String order) {
    return shop.at("GET", "/takings", "")
        .at("/ledger/till/items")
        .valueStream()
        .filter(item -> item.path("orderId").asText().equals(order))
        .toList();
  }

  private void logIn(String language) {
    browser.keepTimeWith(cluster.clock());
    browser.readIn(language);
    Workers.logIn(browser, shop.home + "/kitchen", "Rosa");
  }

  private void show(String view) {
    browser.run(
        "main.querySelector('h1').remove(); location.hash = arguments[0]",
        "#/" + view + "/" + shop.id);
    browser.awaitTrue(
        "main.querySelector('h1') !== null && !document.querySelector('[aria-busy], .skeleton, .progress, #orders:empty')");
  }

  /** The status line is left out, because it belongs to the board. */
  private void cutsNothing(String view) {
    browser.run("document.querySelectorAll('details').forEach(it => it.open = true)");
    softly.assertThat(ClippedText.on(browser, "#status")).as("cut off in " + view).isEmpty();
  }

  private List<?> list(String script, Object... arguments) {
    return (List<?>) browser.run(script, arguments);
  }
}
