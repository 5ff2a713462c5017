package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An owner sees who has access, and decides about what has outlived its reason. */
@NullMarked
class AccessPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static final AtomicInteger TESTS = new AtomicInteger();

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);
  private final String restaurant = home + "/v1/restaurants/" + Customer.RESTAURANT;
  private final String olga = "Olga" + TESTS.incrementAndGet();
  private final String marta = "Marta" + TESTS.get();

  /** The tests share a restaurant, so each begins with its own owner and no staff or tablets. */
  @BeforeEach
  void open() {
    Workers.owner(home, olga);
    String[] owner = Workers.session(home, olga);
    for (String id : listed("/tablets", "id")) {
      Customer.send("DELETE", restaurant + "/tablets/" + id, "", owner);
    }
    for (String name : listed("/staff", "name")) {
      Customer.send("DELETE", restaurant + "/staff/" + name, "", owner);
    }
    browser.keepTimeWith(cluster.clock());
  }

  @Test
  void after_a_dismissal_the_owner_keeps_one_tablet_and_removes_another_with_one_tap_each() {
    Workers.employ(home, marta, "MANAGER");
    Workers.employ(home, "Cem", "COOK");
    String[] manager = Workers.session(home, marta);
    pair("Counter", manager);
    pair("Her <b>laptop", manager);
    openAccess(olga);
    browser.awaitText("[data-tablet=Counter]", "Added by " + marta);
    browser.awaitText("[data-person=" + olga + "]", "Owner");

    browser.click("[data-person=" + marta + "] [data-do=remove]", "dialog .main");
    browser.awaitText("#people-said", "Now check the access");
    browser.awaitText("[data-entry=Counter]", marta + " is no longer a manager here.");
    Workers.awaitStatus(browser, "#access-to-check", "2 to keep or remove");
    Workers.look(browser, "access to check");
    browser.picture("access-to-check");

    browser.click("[data-entry=Counter] [data-do=keep]");
    browser.awaitText("[data-tablet=Counter]", "Kept by " + olga);
    browser.click("[data-entry$=laptop] [data-do=remove]");
    browser.awaitText("[data-entry$=laptop]", "Removed.");
    browser.awaitGone("[data-tablet$=laptop]");
    Workers.awaitNoStatus(browser, "#access-to-check");
    assertThat(listed("/tablets", "name")).containsExactly("Counter");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_manager_sees_people_and_tablets_but_changes_no_role() {
    Workers.employ(home, marta, "MANAGER");
    pair("Counter", Workers.session(home, olga));
    openAccess(marta);

    browser.awaitText("[data-person=" + marta + "]", "No PIN yet");
    browser.find("[data-tablet=Counter] [data-do=remove]");
    assertThat(browser.count("#people button, #invitations, #webhooks")).isZero();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_new_password_and_logging_out_everywhere_name_what_still_works() {
    String[] elsewhere = Workers.session(home, olga);
    pair("Counter", elsewhere);
    pair("Kitchen", elsewhere);
    Workers.logIn(browser, home + "/kitchen#/account", olga);

    browser.click("#log-out-everywhere");
    browser.type("#everywhere-password", Workers.PASSWORD, Keys.ENTER);
    browser.awaitText("dialog [data-entry=Counter]", olga + " has logged out everywhere since.");
    Workers.look(browser, "logged out everywhere");
    browser.picture("logged-out-everywhere");
    assertThatThrownBy(() -> Customer.send("GET", restaurant + "/orders", "", elsewhere))
        .hasMessageContaining("SESSION_INVALID");
    browser.click("dialog [data-do=keep-all]");
    browser.awaitText("dialog [data-entry=Kitchen]", "Kept.");
    browser.click("dialog [data-do=close]", "#change-password");
    browser.type("#old-password", Workers.PASSWORD);
    browser.type("#new-password", "battery staple", Keys.ENTER);

    browser.awaitText("dialog [data-entry=Kitchen]", olga + " has changed the password since.");
    assertThat(browser.text("dialog")).contains("ends your PIN").doesNotContain("everywhere since");
  }

  @Test
  void the_email_address_is_asked_about_until_it_is_answered_and_another_tab_stays_logged_in() {
    Customer.send(
        "PUT",
        home + "/v1/email",
        "{\"email\":\"thief@example.org\"}",
        Workers.session(home, olga));
    String board = browser.newTab();
    Workers.logIn(browser, home + "/kitchen", olga);
    browser.visit(home + "/kitchen#/inbox/" + Customer.RESTAURANT);
    browser.newTab();
    browser.visit(home + "/kitchen#/account");

    browser.click("#change-password");
    browser.type("#old-password", Workers.PASSWORD);
    browser.type("#new-password", Workers.PASSWORD, Keys.ENTER);
    browser.awaitText("dialog .address-question", "thief@example.org");
    Workers.look(browser, "the question about the address");
    browser.picture("address-question");

    browser.toTab(board);
    browser.find(Workers.card(Workers.order(home, new String[0])));
    browser.visit(home + "/#/account");
    browser.click("#email-panel .address-question [data-do=remove]");
    browser.awaitGone("#remove-email");
  }

  @Test
  void a_single_shop_lists_its_operators_and_offers_to_revoke_the_kit_of_a_removed_one() {
    Workers.account(home, "Vera", "OPERATOR");
    String second = "{\"name\":\"Xena\",\"password\":\"correct horse\",\"role\":\"OPERATOR\"}";
    String[] vera = Workers.session(home, "Vera");
    Customer.post(home + "/v1/accounts", second, vera);
    Workers.account(home, "Yuri", "OPERATOR");
    Customer.post(home + "/v1/sessions/others", "{\"password\":\"correct horse\"}", vera);
    Workers.putAsOperator(home + "/v1/settings", "{\"business\":\"ONE_RESTAURANT\"}");
    try {
      openAccess("Vera");

      browser.click("[data-entry=Xena] [data-do=remove]", "dialog .main");
      browser.awaitText(".to-check #revocation-offer", "Revoke the kit");
      assertThat(browser.text(".to-check")).doesNotContain("checked everything");
      browser.click("[data-operator=Yuri] [data-do=remove]", "dialog .main");
      browser.awaitText("#operators #revocation-offer", "Revoke the kit");
      browser.awaitGone("[data-operator=Yuri]");
      assertThat(browser.count("[data-operator=Vera] button")).isZero();
      Workers.look(browser, "operators");
      browser.picture("operators");
    } finally {
      Workers.putAsOperator(home + "/v1/settings", "{\"business\":\"MARKETPLACE\"}");
    }
  }

  @Test
  void after_ten_minutes_the_page_asks_for_the_password_and_then_carries_on() {
    Workers.logInByForm(browser, home + "/kitchen#/account", olga);
    browser.find("#new-pin");
    cluster.setTimeOfDay(cluster.clock().instant().plus(Duration.ofMinutes(11)));
    browser.keepTimeWith(cluster.clock());
    browser.visit(home + "/kitchen#/profile/" + Customer.RESTAURANT);
    browser.click("#save-profile");
    browser.awaitText("#profile-said", "Saved.");
    browser.visit(home + "/kitchen#/money/" + Customer.RESTAURANT);
    browser.click("#downloads summary", "#download-orders", "dialog [data-do=close]");
    browser.awaitText("#downloads", "This needs your password.");
    browser.visit(home + "/kitchen#/staff/" + Customer.RESTAURANT);

    browser.click("#save-invite", "dialog [data-do=close]");
    browser.awaitText("#invite-said", "This needs your password. Try again, and enter it.");
    browser.click("#save-invite");
    browser.type("#password-again", "a guess", Keys.ENTER);
    browser.awaitText("dialog", "The password is wrong.");
    Workers.look(browser, "the password again");
    browser.type("#password-again", Workers.PASSWORD, Keys.ENTER);

    browser.find(".link-box input");
    browser.awaitText("#invitations", "Added by " + olga);
    assertThat(browser.count("[data-invitation]")).isOne();
  }

  private void openAccess(String name) {
    Workers.logIn(browser, home + "/kitchen", name);
    browser.visit(home + "/kitchen#/inbox/" + Customer.RESTAURANT);
    Workers.open(browser, "Settings", "Access");
  }

  private void pair(String name, String[] by) {
    Customer.post(restaurant + "/tablets", "{\"name\":\"" + name + "\"}", by);
  }

  private List<String> listed(String path, String field) {
    JsonNode list = Customer.send("GET", restaurant + path, "", Workers.session(home, olga));
    return list.path("items").findValuesAsText(field);
  }
}
