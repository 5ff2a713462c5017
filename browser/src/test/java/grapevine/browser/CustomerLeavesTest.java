package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the pages when a customer abandons a view, a dialog, an order or a session part-way
 * through.
 */
class CustomerLeavesTest {
  /** From now on, calls whose URL contains the argument are never answered and ignore aborts. */
  private static final String HANG =
      """
      const real = window.fetch;
      const part = arguments[0];
      window.fetch = (url, options) =>
        String(url).includes(part) ? new Promise(() => {}) : real(url, options);
      """;

  /**
   * Replaces the event stream: the first ends after 12 events, the second is silent. Keeps the
   * headers of both.
   */
  private static final String BUSY_STREAM =
      """
      const real = window.fetch;
      window.sent = [];
      window.fetch = async (url, options) => {
        if (String(url).includes('/messages')) {
          return new Promise(() => {});
        }
        if (!String(url).includes('/v1/events?')) {
          return real(url, options);
        }
        window.sent.push(options.headers);
        if (window.sent.length > 1) {
          return new Promise(() => {});
        }
        const {Accept, ...mine} = options.headers;
        const watch = new URL(url).searchParams.get('watch');
        const answer = await real('/v1/orders/' + watch.split(':')[1], {headers: mine});
        const list = JSON.stringify({watch, items: [await answer.json()], more: false});
        const events = Array.from({length: 12}, (_, i) => `id: e${i}\\nevent: list\\ndata: ${list}\\n\\n`);
        return new Response(events.join(''), {headers: {'Content-Type': 'text/event-stream'}});
      };
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.openFull(Browser.DESK);
  private final String home = cluster.frontEnd(1);

  @Test
  void an_order_without_an_answer_is_not_sent_for_the_next_user() {
    placeWithoutAnswer();
    browser.visit(home + "/#/account");
    browser.type("input[name=name]", "Dora");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Sign up']");
    browser.awaitText("#account-link", "Dora");
    browser.click("#account-link");
    browser.awaitText("h1", "Your account");
    browser.click("//button[.='Log out']");
    browser.awaitText("#account-link", "Log in");

    for (String kept : List.of("placing", "basket", "details", "checkout", "missing", "postcode")) {
      assertThat(browser.run("return localStorage.getItem('grapevine.' + arguments[0])", kept))
          .as(kept)
          .isNull();
    }
    browser.driver().navigate().refresh();
    browser.visit(home + "/#/checkout");
    browser.awaitShown("Your basket is empty");
    browser.visit(home + "/#/orders");
    browser.awaitShown("No orders yet");
  }

  @Test
  void an_order_that_was_given_up_in_another_tab_is_not_sent_again() {
    placeWithoutAnswer();
    inAnotherTab("localStorage.removeItem('grapevine.placing')");
    browser.awaitText("#said", "was not sent again");

    // A tab can read another's change before the browser tells it of that change.
    browser.run("dispatchEvent(new StorageEvent('storage', {key: 'grapevine.placing'}))");
    assertThat(browser.text("#said")).contains("was not sent again");
  }

  @Test
  void an_order_is_not_sent_again_for_another_customer() {
    placeWithoutAnswer();
    inAnotherTab("localStorage.setItem('grapevine.guest', '\"another\"')");
    browser.awaitText("#said", "was not sent again");
  }

  private void placeWithoutAnswer() {
    browser.hurry("setTimeout", CustomerOrderTest.RETRY_MILLIS);
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.run(CustomerOrderTest.LOSE_ANSWERS);
    browser.click("#place");
    browser.awaitText("#said", "We are still confirming");
  }

  /** Opens a page that does not try to place the order. */
  private void inAnotherTab(String script) {
    String first = browser.driver().getWindowHandle();
    browser.newTab();
    browser.visit(home + "/kitchen");
    browser.run(script);
    browser.toTab(first);
  }

  @Test
  void a_view_that_was_left_does_not_replace_the_current_one() {
    browser.visit(home + "/#/account");
    browser.awaitText("h1", "Log in or sign up");
    browser.run(HANG, "/v1/orders");
    browser.run(
        "location.hash = '#/orders'; setTimeout(() => (location.hash = '#/account'), 200);"
            + " setTimeout(() => (window.isLater = true), 1500);");
    await("later").until(() -> browser.run("return window.isLater === true").equals(true));
    assertThat(browser.text("h1")).isEqualTo("Log in or sign up");
  }

  @Test
  void a_dialog_closes_with_its_view() {
    Customer.fillBasket(browser, home);
    browser.visit(home + "/#/menu/dh1-3le-mexican?postcode=DH1+3LE");
    browser.awaitText("h1", "Tin Taco");
    browser.click(".dish > button");
    browser.awaitText("dialog", "Your basket has dishes from Stack Yard");
    browser.run("location.hash = '#/account'");
    browser.awaitText("h1", "Log in or sign up");
    browser.awaitGone("dialog");
    assertThat(browser.run("return localStorage.getItem('grapevine.basket')").toString())
        .contains(Customer.RESTAURANT);
  }

  @Test
  void a_busy_stream_does_not_push_out_the_pages_own_tokens() {
    String order = Customer.order(browser, home);
    browser.click("header a[href='#/orders']");
    browser.find("#orders a");
    browser.run(BUSY_STREAM);
    browser.click("#orders a[href*='" + order + "']");
    await("again").until(() -> browser.run("return window.sent.length").equals(2L));
    Object before = browser.run("return window.sent[0]['Causal-Token']");
    Object after = browser.run("return window.sent[1]['Causal-Token']");
    assertThat(after.toString().split(",")).contains(before.toString().split(","));
    assertThat(after.toString().split(",")).hasSizeLessThan(8);
    assertThat(browser.run("return window.sent[1]['Last-Event-ID']")).isEqualTo("e11");
  }
}
