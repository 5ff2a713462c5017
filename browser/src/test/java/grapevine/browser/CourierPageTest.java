package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The couriers' page: only one courier gets a delivery, and then delivers it. */
class CourierPageTest {
  private static final Duration SEEN_MAX = Duration.ofSeconds(15);

  /** Keeps a claim in the page until {@code send()} is called. */
  private static final String HOLD_CLAIM =
      """
      const real = window.fetch;
      const held = new Promise(send => (window.send = send));
      window.fetch = async (url, options) => (String(url).endsWith('/claim') && await held, real(url, options));
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  private static String home;
  private static String[] customer;
  private static String[] owner;

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.account(home, "Ann", "CUSTOMER");
    customer = Workers.session(home, "Ann");
    owner = Workers.session(home, "Olga");
  }

  @Test
  void only_one_of_two_couriers_who_claim_at_once_gets_the_delivery() {
    Workers.account(home, "Cora", "COURIER");
    Workers.account(home, "Rita", "COURIER");
    try (Browser one = Browser.open(Browser.PHONE);
        Browser two = Browser.open(Browser.PHONE)) {
      Workers.logIn(one, cluster.frontEnd(1) + "/courier", "Cora");
      Workers.logIn(two, cluster.frontEnd(2) + "/courier", "Rita");
      String order = Workers.order(home, customer);
      Workers.move(home, order, "accept", owner);
      List<Browser> both = List.of(one, two);
      both.forEach(each -> each.find("#free " + Workers.card(order)));
      for (Browser each : both) {
        each.run(HOLD_CLAIM);
        each.click(Workers.press(order, "claim"));
      }
      both.forEach(each -> each.run("send()"));
      both.forEach(each -> each.find("#said .notice"));
      assertThat(both.stream().filter(each -> each.isShown("#said .good"))).hasSize(1);
      assertThat(both.stream().filter(each -> each.isShown("#said .bad"))).hasSize(1);
      both.forEach(each -> each.awaitGone("#free " + Workers.card(order)));
      Browser winner = one.isShown("#said .good") ? one : two;
      winner.awaitText("#mine " + Workers.card(order), "1 North Road");
      assertThat((winner == one ? two : one).count("#mine > li")).isZero();
    }
  }

  @Test
  @Tag("journey")
  void a_courier_signs_up_claims_gives_back_and_delivers() {
    try (Browser browser = Browser.open(Browser.PHONE)) {
      browser.visit(home + "/courier");
      browser.type("input[name=name]", "Carl");
      browser.type("input[name=password]", Workers.PASSWORD);
      Workers.look(browser, "login");
      browser.click("form.login button:not(.main)");
      browser.awaitText("#live", "Live");
      String order = Workers.order(home, customer);
      Workers.move(home, order, "accept", owner);
      browser.click("#free " + Workers.press(order, "claim"));
      browser.click("#mine " + Workers.press(order, "release"));
      browser.click("#free " + Workers.press(order, "claim"));
      browser.find("#mine " + Workers.card(order));
      Workers.move(home, order, "prepare", owner);
      Workers.move(home, order, "ready", owner);
      browser.find(Workers.press(order, "pick-up"));
      browser.click("#mine " + Workers.card(order) + " summary");
      browser.awaitText("#mine " + Workers.card(order), Customer.CHOICES.replace(",", ""));
      Workers.look(browser, "deliveries");
      browser.click(Workers.press(order, "pick-up"));
      browser.click(Workers.press(order, "deliver"));
      browser.click("#paid-cash");
      browser.awaitText("#said", "Delivered");
      await()
          .atMost(SEEN_MAX)
          .until(
              () ->
                  Workers.seen(home, order, customer).path("status").asText().equals("COMPLETED"));
      browser.awaitGone(Workers.card(order));
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void what_is_pressed_offline_is_shown_on_the_card_and_sent_later_once() {
    Workers.account(home, "Olaf", "COURIER");
    try (Browser browser = Browser.open(Browser.PHONE)) {
      Workers.logIn(browser, home + "/courier", "Olaf");
      String order = claimReadyOrder(browser);
      browser.offline(true);
      browser.click(Workers.press(order, "pick-up"));
      browser.awaitText(Workers.card(order), "Picked up: not sent yet");
      browser.click(Workers.press(order, "deliver"));
      browser.click("#paid-cash");
      browser.awaitText(Workers.card(order), "Picked up, Delivered: not sent yet");
      assertThat(browser.isShown(Workers.press(order, "deliver"))).isFalse();
      browser.offline(false);
      browser.awaitGone(Workers.card(order));
      assertThat(Workers.seen(home, order, customer).path("events").findValuesAsText("status"))
          .endsWith("READY", "OUT_FOR_DELIVERY", "COMPLETED");
    }
  }

  @Test
  void without_proof_of_age_the_card_says_what_to_keep_and_collect_also_offline() {
    Workers.account(home, "Ida", "COURIER");
    String beer =
        Customer.post(
                home + "/v1/restaurants/" + Customer.RESTAURANT + "/menu/items",
                "{\"category\":\"Beer\",\"name\":\"Lager\",\"pricePence\":400,\"rules\":{\"adultsOnly\":true}}",
                owner)
            .path("id")
            .asText();
    String basket =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"%s","ageConfirmed":true,
        "lines":[{"itemId":"%s","quantity":2},{"itemId":"%s","quantity":9}],
        "deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}\
        """
            .formatted(
                Customer.RESTAURANT,
                Customer.POSTCODE,
                beer,
                Workers.dish(home).path("id").asText());
    JsonNode placed = Customer.post(home + "/v1/orders", basket, customer);
    String order = placed.path("id").asText();
    long rest = placed.path("totalPence").asLong() - 800;
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    try (Browser browser = Browser.open(Browser.PHONE)) {
      Workers.logIn(browser, home + "/courier", "Ida");
      browser.click("#free " + Workers.press(order, "claim"));
      browser.click(Workers.press(order, "pick-up"));
      browser.awaitText(Workers.card(order), "On its way");
      browser.awaitText(Workers.card(order) + " .notice", "2 \u00d7 Lager");
      browser.offline(true);
      browser.click(Workers.press(order, "no-id-" + order));
      browser.picture("check-id");
      browser.click(Workers.press(order, "fail-id-check"));
      browser.awaitText(
          Workers.card(order) + " .due",
          "Collect " + Translator.english(Region.byDefault()).money(rest));
      browser.offline(false);
      browser.awaitGone(Workers.card(order) + " .open:not(:empty)");
      browser.awaitText(Workers.card(order), "Do not hand over");
      browser.picture("no-id");
      browser.click(Workers.press(order, "deliver"));
      browser.click("#paid-cash");
      browser.awaitText("#said", "Delivered");
      assertThat(Workers.seen(home, order, customer).path("toCollectPence").asLong())
          .isEqualTo(rest);
    }
  }

  @Test
  void an_answer_that_arrives_late_does_not_bring_back_a_finished_delivery() {
    Workers.account(home, "Lara", "COURIER");
    try (Browser browser = Browser.open(Browser.PHONE)) {
      browser.beforePages(StreamTap.SCRIPT);
      Workers.logIn(browser, home + "/courier", "Lara");
      browser.awaitText("#live", "Live");
      // The stream is held back, so that the page asks for the order that it has claimed.
      browser.run(
          """
          const real = window.fetch;
          window.fetch = async (url, options) => {
            if (String(url).endsWith('/claim')) {
              tap.held = [];
            }
            const answer = await real(url, options);
            if (/\\/v1\\/orders\\/[^/]+$/.test(url) && tap.held) {
              const order = await answer.json();
              answer.json = async () => order;
              tap.pass(tap.held.join(''));
              tap.held = null;
              await new Promise(release => (window.release = release));
            }
            return answer;
          };
          """);
      String order = claimReadyOrder(browser);
      browser.click(Workers.press(order, "pick-up"));
      browser.click(Workers.press(order, "deliver"));
      browser.click("#paid-cash");
      browser.awaitText("#said", "Delivered");
      browser.awaitTrue("/event: gone\\ndata: .*claimed/.test(tap.passed)");
      browser.run("release(); return new Promise(handled => setTimeout(handled));");
      assertThat(browser.isShown(Workers.card(order))).isFalse();
    }
  }

  @Test
  void both_addresses_open_a_map_and_names_do_not_move_house_numbers() {
    Workers.account(home, "Mira", "COURIER");
    try (Browser browser = Browser.open(Browser.PHONE)) {
      Workers.logInByForm(browser, home + "/courier", "Mira");
      String order = Workers.order(home, customer);
      Workers.move(home, order, "accept", owner);
      browser.click("#free " + Workers.press(order, "claim"));
      browser.find("#mine " + Workers.card(order) + " .way:nth-of-type(2) a[target]");
      assertThat(browser.count("#mine " + Workers.card(order) + " .way a[target]")).isEqualTo(2);
      assertThat(browser.text("#mine .job > div > .way bdi")).isEqualTo("Ada King");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void on_the_road_a_card_begins_with_the_customers_address() {
    Workers.account(home, "Remy", "COURIER");
    try (Browser browser = Browser.open(Browser.PHONE)) {
      Workers.logIn(browser, home + "/courier", "Remy");
      String order = Workers.order(home, customer);
      List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
      browser.click("#free " + Workers.press(order, "claim"));
      browser.awaitText("#mine .way", "Pick up:");

      browser.click(Workers.press(order, "pick-up"));

      browser.awaitText("#mine .way", "Ada King");
      browser.picture("courier-on-the-road");
    }
  }

  @Test
  void a_login_in_another_tab_changes_the_page() {
    Workers.account(home, "Tess", "COURIER");
    Workers.account(home, "Uma", "COURIER");
    try (Browser browser = Browser.openFull(Browser.DESK)) {
      Workers.logIn(browser, home + "/courier", "Tess");
      String first = browser.driver().getWindowHandle();
      browser.newTab();
      browser.visit(home + "/courier");
      browser.click(".who button");
      Workers.logIn(browser, home + "/courier", "Uma");
      browser.toTab(first);
      browser.awaitText(".who", "Uma");
    }
  }

  /** Only the event streams send requests here, so they must notice it. */
  @Test
  void an_open_page_shows_the_login_when_its_session_ends() {
    Workers.account(home, "Wim", "COURIER");
    try (Browser browser = Browser.open(Browser.DESK)) {
      Workers.logIn(browser, home + "/courier", "Wim");
      browser.awaitText("#live", "Live");
      Object session =
          browser.run("return JSON.parse(localStorage.getItem('grapevine.session')).session");
      Customer.send("DELETE", home + "/v1/sessions", "", "Authorization", "Bearer " + session);
      browser.find(Workers.LOGIN_FORM);
      browser.awaitText("#banner", "You are no longer logged in");
    }
  }

  @Test
  void the_login_is_shown_when_the_session_has_ended() {
    Workers.account(home, "Vera", "COURIER");
    try (Browser browser = Browser.open(Browser.DESK)) {
      Workers.logIn(browser, home + "/courier", "Vera");
      browser.awaitText("#live", "Live");
      browser.run(
          "const kept = JSON.parse(localStorage.getItem('grapevine.session'));"
              + " localStorage.setItem('grapevine.session',"
              + " JSON.stringify({...kept, session: 'none'}));");
      browser.driver().navigate().refresh();
      browser.find(Workers.LOGIN_FORM);
      browser.awaitText("#banner", "You are no longer logged in");
    }
  }

  private static String claimReadyOrder(Browser browser) {
    String order = Workers.order(home, customer);
    for (String command : new String[] {"accept", "prepare", "ready"}) {
      Workers.move(home, order, command, owner);
    }
    browser.click("#free " + Workers.press(order, "claim"));
    browser.find("#mine " + Workers.press(order, "pick-up"));
    return order;
  }
}
