package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.ordering.accounts.OneTimeLink;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Tests the operator's everyday tasks on the office page, and the single-use links that they
 * create.
 */
class OfficePageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);

  @BeforeAll
  static void appoint() {
    Workers.account(cluster.frontEnd(1), "Boss", "OPERATOR");
  }

  @BeforeEach
  void logIn() {
    Workers.logIn(browser, home + "/office", "Boss");
  }

  @Test
  void a_stuck_order_is_seen_found_by_its_phone_and_cancelled() {
    Workers.owner(home, "Vine");
    String[] owner = Workers.session(home, "Vine");
    String order = Workers.order(home, owner);
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    String card = "[data-id='" + order + "']";

    browser.click("#again");
    browser.awaitText("#no_courier " + card, "Restaurant: no phone number");
    browser.awaitText("#late", "None.");
    look("today");
    browser.type("#q", "+44 191 4960000", Keys.ENTER);
    browser.awaitText("#orders " + card, "Ada King");
    browser.awaitText("#orders", "The search found 1 match in total.");
    browser.click("#orders " + card + " summary");
    browser.awaitText("#orders " + card, Customer.CHOICES.replace(",", ""));
    browser.click(card + " [data-do^=cancel]");
    browser.type(card + " form input", "No <b>driver", Keys.ENTER);

    browser.awaitText(card, "Cancelled: No <b>driver");
    assertThat(Workers.seen(home, order, owner).path("status").asText()).isEqualTo("CANCELLED");
    browser.resize(Browser.PHONE);
    look("find");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_courier_is_approved_loses_the_approval_and_gets_a_new_password() {
    Customer.post(
        home + "/v1/accounts",
        "{\"name\":\"Cy Rider\",\"password\":\"%s\",\"role\":\"COURIER\"}"
            .formatted(Workers.PASSWORD));
    String[] courier = Workers.session(home, "Cy Rider");
    Workers.open(browser, "People");
    browser.click("#waiting [data-do=approve]");
    browser.awaitText("#waiting", "Cy Rider can take public deliveries.");
    browser.awaitText("#waiting", "No couriers.");
    browser.click("#approved [data-do=withdraw]");
    browser.awaitText("#withdrawn .tag", "Approval withdrawn");
    browser.awaitText("#approved", "No couriers.");
    assertThat(
            Customer.send("GET", home + "/v1/sessions", "", courier)
                .path("deliversForAll")
                .asBoolean())
        .isFalse();

    browser.click("#withdrawn [data-do=reset]");
    String link = link();
    look("couriers");
    browser.visit(link);
    browser.awaitText("#main", "This link resets the password of the account Cy Rider");
    browser.type("#password", "a longer new horse");
    browser.click("#save-join");

    browser.awaitText(".who", "Cy Rider");
    assertThat(browser.url()).startsWith(home + "/courier");
  }

  @Test
  void an_invited_owner_arrives_in_the_kitchen_of_the_restaurant() {
    browser.type("#q", "dh1-3le-mexican", Keys.ENTER);
    browser.click("#restaurants [data-do=invite]");
    browser.visit(link() + ".");
    browser.awaitText("#main", "This will log Boss out");
    browser.type("#name", "Maria");
    browser.type("#password", Workers.PASSWORD);
    browser.click("#save-join");

    browser.awaitText("#live", "Live");
    assertThat(browser.url()).isEqualTo(home + "/kitchen#/inbox/dh1-3le-mexican");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_withdrawn_invitation_does_not_work_and_is_in_the_audit_log() {
    Workers.open(browser, "People", "Invite");
    browser.click("#invite-owner button");
    String link = link();
    browser.click("[data-invitation='" + OneTimeLink.idOf(link.split("#", 2)[1]) + "'] button");
    browser.click("dialog .main");
    browser.awaitText("#invitations-said", "The invitation is withdrawn");
    browser.visit(home + "/office#/record");
    browser.awaitText("#record", "withdrew the invitation of an owner");
    browser.visit(link);
    browser.awaitText("h1", "This link does not work");
  }

  @Test
  void an_invited_operator_changes_the_service_fee() {
    Workers.open(browser, "People", "Invite");
    browser.click("#invite-operator button");
    browser.visit(link());
    browser.type("#name", "Second");
    browser.type("#password", Workers.PASSWORD);
    browser.click("#save-join");
    Workers.open(browser, "Settings");

    browser.type("#fee-least", "3");
    browser.click("#save-settings");
    browser.awaitText("#settings", "cannot be less than the minimum fee, £3.00");
    look("settings");
    browser.type("#fee-most", "4");
    browser.type("#fee-percent", "2.5", Keys.ENTER);
    browser.awaitText("#fee-percent-wrong", "Enter a whole number from 0 to 25");
    browser.type("#fee-percent", "3 %", Keys.ENTER);
    browser.awaitText("#settings-said", "Saved");
    assertThat(fee().toString()).isEqualTo("{\"percent\":3,\"minPence\":300,\"maxPence\":400}");

    browser.driver().navigate().refresh();
    browser.click("#charged");
    browser.click("#save-settings");
    browser.awaitText("#settings-said", "Saved");
    assertThat(fee().path("maxPence").asInt()).isZero();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_voucher_is_made_for_all_restaurants() {
    Workers.open(browser, "Money", "Vouchers");
    browser.type("#voucher-code", "sorry-3");
    browser.type("#voucher-amount", "3");
    browser.type("#voucher-limit", "1", Keys.ENTER);

    browser.awaitText("[data-voucher=SORRY-3]", "£3.00 off");
    look("vouchers");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void somebody_with_an_account_joins_by_logging_in_and_then_with_one_click() {
    Workers.account(home, "Kim", "CUSTOMER");
    browser.clearStorage();
    browser.driver().manage().deleteAllCookies();

    browser.visit(cooksLink("dh1-3le-mexican"));
    browser.click("#known summary");
    browser.type("#known-name", "Kim");
    browser.type("#known-password", Workers.PASSWORD, Keys.ENTER);
    browser.awaitText("#live", "Live");
    browser.visit(cooksLink(Customer.RESTAURANT));
    browser.click("#save-existing");
    browser.awaitText("#live", "Live");

    assertThat(
            Customer.send("GET", home + "/v1/sessions", "", Workers.session(home, "Kim"))
                .path("jobs"))
        .hasSize(2);
    assertThat(browser.complaints()).isEmpty();
  }

  private String cooksLink(String restaurant) {
    String wanted =
        "{\"purpose\":\"STAFF\",\"job\":\"COOK\",\"restaurantId\":\"%s\"}".formatted(restaurant);
    return home + Customer.post(home + "/v1/links", wanted, Workers.OPERATOR).path("path").asText();
  }

  private JsonNode fee() {
    return Customer.send("GET", home + "/v1/settings", "").path("serviceFee");
  }

  private String link() {
    return browser.property(".link-box input", "value");
  }

  private void look(String view) {
    Workers.look(browser, view);
    browser.picture("office-" + view);
  }
}
