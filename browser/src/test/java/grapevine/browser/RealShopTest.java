package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a cluster without the demo says about its machines, and to whom. */
@NullMarked
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealShopTest {
  private static final String SHARED = "https://order.example.org";

  @TempDir private static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 3, 1).withoutDemo();

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);

  @BeforeAll
  static void beginAsServeDoes() {
    String home = cluster.frontEnd(1);
    Workers.putAsOperator(home + "/v1/settings", "{\"publicUrl\":\"" + SHARED + "\"}");
    Workers.putAsOperator(home + "/v1/settings", "{\"region\":{\"country\":\"GB\"}}");
    Workers.account(home, "Boss", "OPERATOR");
  }

  @Test
  void the_set_up_keeps_the_stored_address_and_says_that_three_processes_are_one_machine() {
    logInToTheOffice();
    browser.visit(home + "/office#/set-up/business");
    browser.click("input[value=MARKETPLACE]");
    assertThat(browser.property("#public-url", "value")).isEqualTo(SHARED);
    assertThat(browser.text("#business")).doesNotContain("if you do not have one yet");
    browser.click("#save-business");

    browser.awaitText("#machines", "Your orders are on one machine. If its disk fails");
    browser.click("#invite-owner [data-do=invite]");
    assertThat(browser.property(".link-box input", "value")).startsWith(SHARED + "/join#");
    Workers.look(browser, "set-up");
    browser.picture("set-up-machines");
  }

  @Test
  void the_office_says_what_the_loss_of_a_machine_means() {
    logInToTheOffice();
    browser.awaitText("#machines", "You can add a machine with grapevine cluster add-machine");
    Workers.look(browser, "today");
    browser.picture("office-machines");

    assertThat(todayWith("1/1 1/1")).contains("two machines", "payments need three machines");
    assertThat(todayWith("1/1 1/1 1/1"))
        .isEqualTo("Your orders are on 3 machines. Orders and payments carry on if one is lost.");
    assertThat(todayWith("3/3 1/1 1/1")).contains("payments stop without m1");
    assertThat(todayWith("1/1 0/1 1/1"))
        .contains("1 of your 3 machines does not respond: m2.", "payments carry on")
        .doesNotContain("one machine only");
    assertThat(todayWith("1/3")).contains("Some replica managers", "Online payments have to wait");
    assertThat(todayWith("1/1 0/1"))
        .contains("on one machine only", "Online payments have to wait");
    Workers.look(browser, "today with a silent machine");
    browser.picture("office-machine-silent");
  }

  @Test
  void a_page_does_not_take_the_only_machine_under_its_own_name_for_another_one() {
    browser.visit(home.replace("127.0.0.1", Browser.PLAIN_HOST) + "/office");

    browser.awaitTrue("localStorage.getItem('grapevine.frontEnds') === '[]'");
  }

  @Test
  void a_visitor_sees_only_a_login_and_no_link_to_it() {
    for (String page : new String[] {"/", "/privacy"}) {
      browser.visit(home + page);
      browser.find("h1");
      assertThat(browser.count("a[href^='/cluster'], a[href^='/gallery']")).isZero();
    }
    browser.visit(home + "/cluster");

    browser.awaitText("#operator", "This page is for the operators of this site");
    assertThat(browser.text("main")).doesNotContain("Connections", "rm1", "Break", "test order");
    Workers.look(browser, "login");
    browser.picture("cluster-login");
  }

  @Test
  void an_operator_is_not_invited_to_break_it_or_to_order_invented_food() {
    browser.visit(home + "/cluster");
    logIn("Boss", Workers.PASSWORD);

    browser.awaitText("#health", "3 of 3 replica managers responding");
    browser.awaitText("#machines", "Everything is on one machine");
    assertThat(browser.text("main")).doesNotContain("Break it", "test order", "Keep orders coming");
    assertThat(browser.complaints()).isEmpty();
    browser.picture("cluster-operator");
    browser.click("#log-out");
    browser.find("#operator-form");
    assertThat(browser.isShown("#health")).isFalse();
  }

  @Test
  void an_operator_from_the_office_need_not_log_in_again() {
    logInToTheOffice();
    browser.visit(home + "/cluster");

    browser.awaitText("#health", "responding");
    browser.awaitText("#operator", "Logged in as Boss");
  }

  /** It comes last, because it ends the cluster. */
  @Test
  @Order(Integer.MAX_VALUE)
  void the_credential_opens_the_page_while_no_replica_manager_responds() {
    List.of("rm1", "rm2", "rm3").forEach(cluster::close);
    browser.visit(home + "/cluster");

    logIn("cluster", "a-guess");
    browser.awaitText("#action-result", "This credential is wrong");
    assertThat(browser.isShown("#health")).isFalse();
    logIn("cluster", " " + Workers.OPERATOR[1] + " ");
    browser.awaitText("#health", "0 of 3 replica managers responding");
  }

  private void logInToTheOffice() {
    Workers.logIn(browser, home + "/office", "Boss");
  }

  private void logIn(String name, String password) {
    browser.type("#operator-name", name);
    browser.type("#operator-password", password);
    browser.click("#operator-form button");
  }

  /**
   * A test has only one machine, so the page is given another count.
   *
   * @param hosts for each machine, how many of its replica managers respond, as in "1/1 0/1"
   */
  private String todayWith(String hosts) {
    browser.run(
        """
        const hosts = arguments[0].split(' ').map(each => each.split('/').map(Number))
          .map(([respondingMembers, members], at) => ({host: `m${at + 1}`, members, respondingMembers}));
        const machines = {total: hosts.length, responding: hosts.filter(it => it.respondingMembers).length, hosts};
        window.realFetch ??= window.fetch.bind(window);
        window.fetch = async (url, options) => {
          const answer = await realFetch(url, options);
          return url.endsWith('/v1/cluster') ? new Response(JSON.stringify({...await answer.json(), machines})) : answer;
        };
        document.getElementById('machines').remove();
        """,
        hosts);
    browser.click("#again");
    return browser.text("#machines");
  }
}
