package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests what each staff role can see, how staff deliver orders, and when their sessions end. */
class StaffPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static final int RENEW_LOOK_MILLIS = 120_000;
  private static final String SESSION = "JSON.parse(localStorage.getItem('grapevine.session'))";

  private static String home;
  private static String restaurant;
  private static String[] customer;
  private static String[] owner;
  @AutoClose private final Browser browser = Browser.openFull(Browser.PHONE);

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    restaurant = home + "/v1/restaurants/" + Customer.RESTAURANT;
    Workers.putAsOperator(home + "/v1/settings", "{\"openToCouriers\":false}");
    Workers.owner(home, "Olga");
    Workers.account(home, "Ann", "CUSTOMER");
    customer = Workers.session(home, "Ann");
    owner = Workers.session(home, "Olga");
  }

  @Test
  void the_open_page_of_a_cook_follows_a_promotion_and_stops_after_a_removal() {
    Workers.employ(home, "Cem", "COOK");
    openBoard("Cem");
    String order = order();
    browser.click(Workers.press(order, "accept"));
    browser.find(".cooking [data-status=ACCEPTED]" + Workers.card(order));
    assertThat(tabs())
        .contains("Orders", "New order", "Menu", "Settings", "Reviews", "History")
        .doesNotContain("Money", "Offers");
    view("menu");
    browser.find("[data-stock]");
    assertThat(browser.count("[data-price], #new-dish, #from-file, .dishes a:not(.none a)"))
        .isZero();
    view("hours");
    browser.find("#pause-half");
    assertThat(tabs()).contains("Hours").doesNotContain("Delivery", "Profile", "Access");
    assertThat(browser.count("#main form")).isZero();
    view("ledger");
    browser.find("#find");
    assertThat(browser.count("#takings")).isZero();
    view("terms");
    browser.awaitText("h1", "You do not have access to this page");
    assertThat(browser.complaints()).isEmpty();

    Customer.send("PUT", restaurant + "/staff/Cem", "{\"job\":\"MANAGER\"}", owner);
    browser.find("#save-terms");
    assertThat(tabs()).contains("Delivery", "Profile", "Access").doesNotContain("Mailing list");
    view("inbox");
    browser.click(Workers.press(order, "open"));
    browser.awaitText("[data-opened]", "1 North Road");
    Customer.send("DELETE", restaurant + "/staff/Cem", "", owner);
    browser.awaitText("h1", "You no longer have access to this kitchen");
    assertThat(everything()).doesNotContain("Ada King", "1 North Road");
    assertThat(tabs()).isEmpty();
    Workers.look(browser, "a removed cook's page");
  }

  @Test
  void the_owner_invites_promotes_and_removes() {
    Workers.employ(home, "Kim", "COOK");
    Workers.employ(home, "Zo\u00eb Day", "DRIVER");
    openBoard("Olga");
    view("staff");
    browser.click("input[value=MANAGER]");
    browser.click("#save-invite");
    String link = browser.property(".link-box input", "value");
    assertThat(link).startsWith(home + "/join#");
    String look = "{\"secret\":\"" + link.substring(link.indexOf('#') + 1) + "\"}";
    assertThat(Customer.post(home + "/v1/links/look", look).path("job").asText())
        .isEqualTo("MANAGER");
    browser.click("[data-do=copy]");
    browser.awaitText(".link-box", "Copied.");
    browser.awaitText("#invitations", "Manager, valid until");
    browser.click("#invitations [data-do=withdraw]");
    browser.click("dialog .main");
    browser.awaitText("#invitations", "No open invitations");
    assertThat(browser.count(".link-box")).isZero();

    browser.awaitText("#people", "Zo\u00eb Day");
    browser.click("[data-person=Kim] option[value=MANAGER]");
    browser.click("[data-person=Kim] [data-do=save]");
    browser.awaitText("#people-said", "Kim is now a manager");
    Workers.look(browser, "staff");
    browser.picture("staff");
    browser.click("[data-person=Kim] [data-do=remove]");
    browser.click("dialog .main");
    browser.awaitText("#people-said", "Kim no longer works here");
    assertThat(Customer.send("GET", restaurant + "/staff", "", owner).findValuesAsText("name"))
        .contains("Zo\u00eb Day")
        .doesNotContain("Kim");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_kitchen_hands_an_order_over_takes_it_back_and_delivers_it_in_two_taps() {
    Workers.employ(home, "Dev", "DRIVER");
    openBoard("Olga");
    view("terms");
    browser.click("input[value=OWN_FIRST]");
    browser.click("#save-drivers");
    browser.awaitText("#drivers-said", "Saved");
    Workers.look(browser, "who delivers");
    view("inbox");
    String order = ready(order());
    String card = Workers.card(order);
    browser.awaitText("[data-column=Ready] " + card, "Extra hot");
    assertThat(everything()).doesNotContain("Gate 4711");
    browser.click(Workers.press(order, "hand-over"));
    browser.find("[data-driver=Dev]");
    Workers.look(browser, "choice of the driver");
    browser.click("[data-driver=Dev]");
    browser.awaitText(card, "Dev is delivering");
    browser.click(Workers.press(order, "take-back"));
    browser.awaitText(card, "No courier yet");
    browser.click(Workers.press(order, "take-out"));
    browser.awaitText("[data-column=Out] " + card, "1 North Road");
    browser.awaitText(card, "Delivery instructions: Gate 4711 <b>");
    Workers.look(browser, "an order that the owner takes out");
    browser.picture("kitchen-takes-out");
    browser.click(Workers.press(order, "deliver"));
    browser.click("#paid-cash");
    browser.awaitGone(card);

    browser.visit(home + "/kitchen");
    browser.click(".who button");
    browser.find(Workers.LOGIN_FORM);
    Workers.logIn(browser, home + "/kitchen", "Ann");
    browser.visit(home + "/#/order/" + order);
    browser.awaitText("#status", "Completed");
    browser.click(".order summary");
    browser.awaitText(".order details", "The restaurant will deliver your order");
    browser.awaitText(".order details", "The restaurant is finding another driver");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_courier_waits_is_taken_on_delivers_keeps_no_address_and_is_stopped() {
    String order = ready(order());
    browser.visit(home + "/courier");
    browser.type("input[name=name]", "Wim");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Sign up']");
    browser.awaitText("h1", "Waiting for approval");
    browser.awaitText("#live", "Live");
    assertThat(browser.count("[data-order]")).isZero();
    Workers.look(browser, "waiting");

    String invitation =
        "{\"purpose\":\"STAFF\",\"job\":\"DRIVER\",\"restaurantId\":\"%s\"}"
            .formatted(Customer.RESTAURANT);
    browser.visit(
        home + Customer.post(home + "/v1/links", invitation, owner).path("path").asText());
    browser.click("#save-existing");
    browser.click("#ours " + Workers.press(order, "claim"));
    browser.awaitText("#mine " + Workers.card(order), "Delivery instructions: Gate 4711 <b>");
    assertThat(browser.count("#area, #free")).isZero();
    assertThat(everything()).contains("1 North Road").doesNotContain("Extra hot");
    Workers.look(browser, "a driver's deliveries");
    browser.click(Workers.press(order, "pick-up"));
    browser.click(Workers.press(order, "deliver"));
    browser.click("#paid-cash");
    browser.awaitText("#said", "Delivered");
    assertThat(everything()).doesNotContain("Ada King", "1 North Road", "Gate 4711");
    browser.click("header a[href='#/finished']");
    browser.awaitText(".tips", "1 delivery, \u00a31.50 in tips");
    assertThat(everything()).doesNotContain("Ada King", "1 North Road", Customer.POSTCODE);
    Workers.look(browser, "finished deliveries");
    assertThat(browser.complaints()).isEmpty();

    String handed = ready(order());
    String handOver = home + "/v1/orders/" + handed + "/hand-over";
    Customer.post(handOver, "{\"driver\":\"Wim\"}", owner);
    browser.visit(home + "/courier#/");
    browser.find("#mine " + Workers.card(handed));
    Workers.move(home, handed, "take-back", owner);
    browser.awaitText("#said", "is no longer assigned to you");
    Customer.post(handOver, "{\"driver\":\"Wim\"}", owner);
    browser.visit(home + "/courier#/order/" + handed);
    browser.awaitText("#main", "Gate 4711");
    Customer.send("DELETE", restaurant + "/staff/Wim", "", owner);
    browser.awaitText("h1", "You can no longer deliver");
    assertThat(everything()).doesNotContain("1 North Road", "Gate 4711");
    Workers.putAsOperator(home + "/v1/accounts/Wim/approval", "{\"approved\":true}");
    browser.find("#area");
  }

  @Test
  void a_changed_password_keeps_this_session_and_opens_the_next() {
    Workers.employ(home, "Pat", "COOK");
    Workers.logIn(browser, home + "/kitchen", "Pat");
    browser.click("#change-password");
    browser.awaitText("dialog", "Forgot your password?");
    browser.type("#old-password", "not this one");
    browser.type("#new-password", "seven green kettles", Keys.ENTER);
    browser.awaitText("#old-password-wrong", "The old password is wrong");
    Workers.look(browser, "change of the password");
    browser.type("#old-password", Workers.PASSWORD, Keys.ENTER);
    browser.awaitText("dialog", "Your password has been changed");
    browser.click("dialog [data-do=close]");
    browser.click("#restaurants a");
    browser.awaitText("#live", "Live");
    String login = "{\"name\":\"Pat\",\"password\":\"seven green kettles\"}";
    assertThat(Customer.post(home + "/v1/sessions", login).has("session")).isTrue();
  }

  @Test
  void a_strangers_wrong_passwords_do_not_lock_out_a_browser_that_has_logged_in_before() {
    Workers.employ(home, "Quinn", "COOK");
    Workers.logInByForm(browser, home + "/kitchen", "Quinn");
    browser.click("//button[.='Log out']");
    browser.find(Workers.LOGIN_FORM);
    String guesses =
        """
        const body = JSON.stringify({name: 'Quinn', password: 'a guess'});
        const guess = () => fetch('/v1/sessions', {method: 'POST', headers: {'Content-Type': 'application/json'}, body});
        return Promise.all(Array.from({length: 10}, guess)).then(guess).then(answer => answer.status);
        """;
    assertThat(browser.run(guesses)).isEqualTo(429L);

    Workers.logInByForm(browser, home + "/kitchen", "Quinn");
  }

  @Test
  void a_renewal_in_another_tab_leaves_the_board_open_and_moves_its_stream_to_the_new_session() {
    browser.beforePages(StreamTap.SCRIPT);
    openBoard("Olga");
    Object first = browser.run("return " + SESSION + ".session");
    String board = browser.driver().getWindowHandle();
    browser.newTab();
    browser.hurry("setInterval", RENEW_LOOK_MILLIS);
    browser.visit(home + "/");
    browser.run(
        "localStorage.setItem('grapevine.session', JSON.stringify({..."
            + SESSION
            + ", renewedAt: Date.now() - 3600000}))");
    browser.awaitTrue(SESSION + ".session !== '" + first + "'");
    browser.toTab(board);
    browser.awaitTrue(SESSION + ".session !== '" + first + "'");
    browser.find(Workers.card(order()));
    browser.awaitTrue(
        "tap.open().map(each => each.headers.Authorization).join() === 'Bearer ' + "
            + SESSION
            + ".session");
    browser.find(Workers.card(order()));
    assertThat(browser.complaints()).isEmpty();
  }

  private void openBoard(String name) {
    Workers.logIn(browser, home + "/kitchen", name);
    browser.click("#restaurants a");
    browser.awaitText("#live", "Live");
  }

  private void view(String name) {
    browser.visit(home + "/kitchen#/" + name + "/" + Customer.RESTAURANT);
  }

  private String tabs() {
    return (String) browser.run("return views.textContent + tabs.textContent");
  }

  /**
   * All that the page holds, also what is hidden or stored. The region's data is left out: it is
   * the same for everybody, and its example of a postcode is the customer's.
   */
  private String everything() {
    return (String)
        browser.run(
            "return document.documentElement.outerHTML.replace(document.getElementById('locale').outerHTML, '')"
                + " + JSON.stringify([localStorage, sessionStorage])");
  }

  private static String order() {
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"%s","tipPence":150,
        "note":"Extra hot","doorNote":"Gate 4711 <b>","lines":[{"itemId":"%s","quantity":9}],
        "deliverTo":{"name":"Ada King","line1":"1 North Road"}}\
        """
            .formatted(
                Customer.RESTAURANT, Customer.POSTCODE, Workers.dish(home).path("id").asText());
    return Customer.post(home + "/v1/orders", order, customer).path("id").asText();
  }

  private static String ready(String order) {
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    return order;
  }
}
