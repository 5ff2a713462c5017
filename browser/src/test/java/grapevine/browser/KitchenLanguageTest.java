package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Dimension;

/** The cook and the driver of a shop in Tokyo work in their own language. */
class KitchenLanguageTest {
  private static final Region JAPAN = Region.of("JP", null);
  private static final String SUSHI = "\u5bff\u53f8";
  private static final String[] OWN_DATA = {
    "Sakura",
    "Asahi",
    "Washoku",
    "Yuki",
    "Kenji",
    "Hana",
    "Sora",
    "Jingumae",
    "Tokyo",
    "Gluten nashi"
  };

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1).in(JAPAN);

  private static OpenShop shop;
  private static String home;
  private static String id;
  private static String[] owner;
  private static String[] customer;
  private static String sushi;
  private static String beer;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final SoftAssertions softly = new SoftAssertions();
  private String language;

  @BeforeAll
  static void openShop() {
    home = cluster.frontEnd(1);
    Workers.account(home, "Kenji", "COURIER");
    Workers.account(home, "Hana", "CUSTOMER");
    customer = Workers.session(home, "Hana");
    String profile = "{'name':'Sakura','postcode':'150-0001','outcodes':['150'],'collection':true}";
    shop = new OpenShop(home, "Yuki", "RESTAURANT", profile);
    id = shop.id;
    owner = shop.owner;
    shop.takeCashAndCards();
    shop.deliver(0, 300);
    sushi = addDish("'name':'" + SUSHI + "','pricePence':1200,'allergens':['eggs']");
    beer = addDish("'name':'Asahi','pricePence':500,'rules':{'adultsOnly':true}");
  }

  @AfterEach
  void reportTheFaultsOfAllViews() {
    softly.assertAll();
  }

  @ParameterizedTest
  @CsvSource({"en-XA, 390, 844", "en-XA, 1024, 768", "de, 1024, 768"})
  void a_cook_works_through_the_board_and_takes_a_telephone_order(
      String tag, int width, int height) {
    browser.resize(new Dimension(width, height));
    logIn(tag, "/kitchen", "Yuki");
    check("start");
    String first = order("DELIVERY");
    String second = order("COLLECTION");
    String cancelled = order("COLLECTION");
    browser.click("#restaurants a");
    browser.find(Workers.card(cancelled));
    Workers.move(home, cancelled, "cancel", customer);
    browser.find("[data-lost='" + cancelled + "']");
    check("new");
    browser.click("h1", "#ring");
    // With those of the earlier runs, the notices would cover the ready order's buttons.
    browser.run("document.querySelectorAll('[data-lost] button').forEach(each => each.click())");

    browser.click(Workers.press(first, "open"));
    browser.click(Workers.pressOpened(first, "reject-" + first));
    check("reject");
    browser.click(Workers.pressOpened(first, "accept"));
    browser.click(Workers.pressOpened(first, "shorten"));
    browser.type("[data-left='0']", "1");
    browser.find("[data-sold-out]");
    check("shorten");
    browser.click(Workers.pressOpened(first, "hand-over"));
    browser.find("#who-drives + div a");
    check("assign");
    browser.click("[data-do=myself]");
    browser.find(Workers.pressOpened(first, "take-back"));
    browser.click(Workers.pressOpened(first, "close"));
    work(second, "accept", "prepare", "ready");
    browser.click(Workers.press(second, "no-id-" + second));
    check("board");
    browser.click(Workers.press(second, "collect"));
    browser.find("#how-paid");
    check("cash");
    browser.click("dialog .main");
    browser.awaitGone(Workers.card(second));

    openTab("ledger");
    browser.click(Workers.press(second, "start-refund"));
    browser.find("[data-refund-line]");
    check("history");
    browser.click(Workers.pressOpened(second, "close"));
    openTab("reviews");
    browser.find("main .none");
    check("reviews");

    openTab("new");
    browser.click("#channel-TELEPHONE");
    browser.click("[data-dish='" + sushi + "']");
    browser.click("#caller-service option[value=DELIVERY]");
    browser.find("#caller-doorNote");
    browser.find("#price p");
    check("telephone-delivery");
    browser.click("#caller-service option[value=COLLECTION]");
    browser.type("#caller-name", "Hana");
    browser.awaitText("#to-pay", "200");
    browser.click("#caller-paymentMethod option[value=CASH]");
    check("telephone");
    browser.click("#place");
    browser.find("#placed");
    check("telephone-placed");

    browser.click("#views [href^='#/hours']");
    browser.click("#pause-half");
    browser.click("#resume");
    browser.awaitGone("#resume:enabled");
    assertThat(browser.complaints()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {Language.PSEUDO, "de"})
  void a_driver_claims_and_delivers(String tag) {
    logIn(tag, "/courier", "Kenji");
    String order = order("DELIVERY");
    work(order, "accept");
    browser.find(Workers.press(order, "claim"));
    browser.click("#area");
    check("driver-offers");
    browser.click(Workers.press(order, "claim"));
    work(order, "prepare", "ready");
    browser.click(Workers.press(order, "pick-up"));
    browser.click(Workers.card(order) + " summary");
    browser.click(Workers.press(order, "no-id-" + order));
    check("driver-door");
    browser.click(Workers.press(order, "fail-id-check"));
    browser.awaitGone(Workers.press(order, "fail-id-check"));
    browser.click(Workers.press(order, "deliver"));
    browser.click("dialog .main");
    browser.awaitGone(Workers.card(order));
    check("driver-done");
    browser.click("[href='#/finished']");
    browser.find("#owed p");
    check("driver-history");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void tickets_have_the_kitchens_language_and_the_regions_letters_money_and_clock() {
    logIn("de", "/kitchen", "Yuki");
    String order = order("DELIVERY");
    work(order, "accept");
    Instant readyAt = TestClock.now().plusSeconds(3_600);
    shop.send("POST", "/v1/orders/" + order + "/delay", "{'readyAt':'" + readyAt + "'}");
    String clock = readyAt.atZone(JAPAN.zone()).toLocalTime().toString().substring(0, 5);

    assertThat(printed(order, "print"))
        .contains("Lieferung, fertig " + clock, "AUSWEIS PR\u00dcFEN", SUSHI);
    assertThat(printed(order, "print-bag"))
        .contains("Gesamt", "3.200", "\u00a5")
        .doesNotContain(",00");
    language = Language.PSEUDO;
    browser.readIn(language);
    printed(order, "print");
    printed(order, "print-bag");
  }

  @Test
  void a_telephone_order_for_later_is_for_the_regions_clock() {
    browser.clockOf("America/New_York");
    logIn("de", "/kitchen", "Yuki");
    browser.visit(home + "/kitchen#/telephone/" + id);
    browser.click("[data-dish='" + sushi + "']");
    browser.click("#caller-day option:nth-child(4)");
    browser.type("#caller-name", "Hana");
    browser.run(
        "const time = document.querySelector('#caller-time'); time.value = '19:30'; time.dispatchEvent(new Event('change'))");
    browser.awaitText("#price", "19:30");
    browser.click("#caller-paymentMethod option[value=CASH]");
    browser.click("#place");
    String order = browser.find("#placed").getDomAttribute("data-order");

    Instant wantedAt = Instant.parse(Workers.seen(home, order, owner).path("wantedAt").asText());
    assertThat(wantedAt.atZone(JAPAN.zone()).toLocalTime()).isEqualTo(LocalTime.of(19, 30));
  }

  @Test
  void the_customer_reads_of_a_failed_id_check_in_their_own_language() {
    String order = order("COLLECTION");
    work(order, "accept", "prepare", "ready", "fail-id-check");
    logIn("nl", "/kitchen", "Hana");
    browser.visit(home + "/#/order/" + order);

    browser.awaitText("#shortened", "Er is geen leeftijdsbewijs getoond");
    assertThat(Workers.seen(home, order, customer).findValuesAsText("reason"))
        .contains("No proof of age was shown");
    work(order, "collect");
  }

  @Test
  void the_owners_takings_have_the_readers_dates_and_tax_name() {
    String order = order("COLLECTION");
    work(order, "accept", "prepare", "ready", "collect");
    logIn("de", "/kitchen", "Yuki");
    browser.visit(home + "/kitchen#/money/" + id);
    assertThat(browser.find(".headline").getText()).containsPattern("[A-Z][a-z]+tag|Mittwoch");
    browser.click("#views [href^='#/inbox']");
    openTab("ledger");
    browser.awaitText("main", "Verbrauchsteuer");
    browser.awaitText(".past-order", "Abgeschlossen");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_cook_joins_and_marks_a_dish_as_sold_out() {
    String wanted = "{'purpose':'STAFF','job':'COOK','restaurantId':'" + id + "'}";
    String secret = shop.send("POST", "/v1/links", wanted).path("secret").asText();
    language = Language.PSEUDO;
    browser.readIn(language);
    browser.visit(home + "/join#" + secret);
    browser.type("#name", "Sora");
    check("join");
    browser.type("#password", Workers.PASSWORD);
    browser.click("#save-join");
    browser.click("#views [href^='#/menu']");
    String stock = "[data-stock='" + beer + "']";
    browser.click(stock);
    browser.find(stock + "[aria-checked=false]");
    browser.click(stock);
    browser.find(stock + "[aria-checked=true]");
    browser.click("[data-more='" + beer + "']");
    check("cook-menu");
    openTab("groups");
    browser.find("main > .none");
    check("cook-groups");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_receipt_names_the_tax_in_the_readers_language_and_fits_a_phone() {
    shop.at(
        "PUT",
        "/vat",
        "{'number':'T1234567890123','address':'Jingumae','rates':[{'of':'ALL_DISHES','percent':8}]}");
    String order = order("COLLECTION");
    work(order, "accept", "prepare", "ready", "collect");
    logIn("es", "/kitchen", "Yuki");
    browser.visit(home + "/receipt#" + order);
    browser.awaitText("#vat", "Impuesto al consumo");
    check("receipt");
  }

  private void logIn(String tag, String page, String name) {
    language = tag;
    browser.readIn(tag);
    Workers.logIn(browser, home + page, name);
  }

  private void openTab(String view) {
    browser.click("#tabs [href^='#/" + view + "/']");
  }

  /** The text of a ticket, printed from a newly loaded board. */
  private String printed(String order, String button) {
    browser.visit(home + "/kitchen#/inbox/" + id);
    browser.driver().navigate().refresh();
    browser.click(Workers.press(order, "open"));
    String text = Workers.printed(browser, Workers.pressOpened(order, button));
    // The check reads the page, and a ticket is a picture.
    browser.run(
        "document.querySelector('dialog').replaceChildren(...arguments[0].split('\\n').map(textContent => Object.assign(document.createElement('p'), {textContent})))",
        text);
    check(button);
    return text;
  }

  private void check(String view) {
    browser.picture("kitchen-%s-%s-%s".formatted(language, browser.run("return innerWidth"), view));
    if (language.equals(Language.PSEUDO)) {
      softly.check(() -> PseudoLanguage.assertTranslated(browser, OWN_DATA));
    } else {
      assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
          .as(view)
          .isEqualTo(true);
    }
  }

  /** Two of sushi and a beer. */
  private static String order(String service) {
    String order =
        """
        {'restaurantId':'%s','service':'%s','postcode':'150-0001','paymentMethod':'CASH','ageConfirmed':true,
        'note':'Gluten nashi','lines':[{'itemId':'%s','quantity':2},{'itemId':'%s','quantity':1}],
        'deliverTo':{'name':'Hana','line1':'1-2-3 Jingumae','phone':'03-1234-5678'}}""";
    return Customer.send(
            "POST",
            home + "/v1/orders",
            order.formatted(id, service, sushi, beer).replace('\'', '"'),
            customer)
        .path("id")
        .asText();
  }

  private static String addDish(String fields) {
    return shop.addDish("{'category':'Washoku'," + fields + "}");
  }

  private static void work(String order, String... commands) {
    Stream.of(commands).forEach(command -> Workers.move(home, order, command, owner));
  }
}
