package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tabs of a browser share one event stream. The pages are loaded as on a local network without
 * TLS, where browsers offer fewer APIs.
 */
class ManyTabsTest {
  private static final int TABS = 10;
  private static final int WATCHES_MAX = 16;
  private static final Duration SEEN_MAX = Duration.ofSeconds(30);

  /** Gives a tab an identity of its own, and keeps what other tabs send to it. */
  private static final String APART =
      """
      Object.defineProperty(window, 'localStorage', {get() { throw new Error('switched off'); }});
      window.overheard = [];
      window.BroadcastChannel = class extends BroadcastChannel {
        constructor(name) {
          super(name);
          this.addEventListener('message', event => overheard.push(event.data));
        }
      };
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] customer;
  private static String[] owner;
  private static String pages;
  private static String board;
  @AutoClose private final Browser browser = Browser.openFull(Browser.DESK);
  private final List<String> tabs = new ArrayList<>();

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.account(home, "Ann", "CUSTOMER");
    Workers.account(home, "Cora", "COURIER");
    customer = Workers.session(home, "Ann");
    owner = Workers.session(home, "Olga");
    pages = home.replace("127.0.0.1", Browser.PLAIN_HOST);
    board = pages + "/kitchen#/inbox/" + Customer.RESTAURANT;
  }

  @BeforeEach
  void clear() {
    Workers.clearBoard(home, owner);
  }

  @Test
  void ten_tabs_stay_live_on_one_connection_and_a_hidden_kitchen_rings() {
    Workers.logIn(browser, pages + "/kitchen", "Olga");
    assertThat(browser.run("return isSecureContext")).isEqualTo(false);
    String kitchen = open(board);
    browser.click("#ring");
    browser.run(
        "const start = OscillatorNode.prototype.start;"
            + " OscillatorNode.prototype.start = function (at) { start.call(this, at);"
            + " document.hidden && localStorage.setItem('rang', 'hidden'); };");
    open(board);
    Map<String, String> orders = new LinkedHashMap<>();
    while (tabs.size() < TABS) {
      String order = Workers.order(home, customer);
      orders.put(order, open(pages + "/#/order/" + order));
    }
    await().atMost(SEEN_MAX).untilAsserted(() -> assertThat(holders()).hasSize(1));

    browser.toTab(kitchen);
    for (String order : orders.keySet()) {
      browser.click(Workers.press(order, "accept"));
      browser.find(".cooking [data-status=ACCEPTED]" + Workers.card(order));
    }
    for (String tab : orders.values()) {
      browser.toTab(tab);
      browser.awaitText("#status", "Accepted");
    }
    browser.run("localStorage.removeItem('rang')");
    Workers.order(home, customer);
    browser.awaitTrue("localStorage.getItem('rang') === 'hidden'");
    await().atMost(SEEN_MAX).untilAsserted(() -> assertThat(holders()).hasSize(1));
  }

  @Test
  void closing_the_tab_that_holds_the_stream_harms_no_other() {
    Workers.logIn(browser, pages + "/courier", "Cora");
    browser.visit(pages + "/");
    while (tabs.size() < TABS) {
      open(pages + "/courier");
    }
    for (int closed = 0; closed < 2; closed++) {
      String holder = holder();
      browser.toTab(holder);
      browser.driver().close();
      tabs.remove(holder);
      awaitInAllTabs(offer());
    }
    await().atMost(SEEN_MAX).untilAsserted(() -> assertThat(holders()).hasSize(1));
  }

  @Test
  void a_tab_takes_the_stream_over_from_one_that_was_stopped_without_notice() {
    Workers.logIn(browser, pages + "/courier", "Cora");
    browser.visit(pages + "/");
    open(pages + "/courier");
    open(pages + "/courier");
    String holder = holder();
    browser.toTab(holder);
    browser.run("BroadcastChannel.prototype.postMessage = () => {};");
    tabs.remove(holder);
    awaitInAllTabs(offer());
  }

  @Test
  void more_watches_than_one_stream_takes_get_a_second_one() {
    Workers.logIn(browser, pages + "/kitchen", "Olga");
    List<String> orders = new ArrayList<>();
    while (orders.size() <= WATCHES_MAX) {
      orders.add(Workers.order(home, customer));
    }
    open(pages + "/#/order/" + orders.get(0));
    // As many tabs would take minutes.
    browser.run(
        """
        window.states = {};
        $modules.load('shared/stream-lists.js').then(({follow}) => arguments[0].forEach(id =>
          follow('order:' + id, {list: ([order]) => (states[id] = order.status)})));
        """,
        orders);
    orders.forEach(order -> Workers.move(home, order, "accept", owner));
    browser.awaitTrue(
        "Object.values(states).filter(each => each === 'ACCEPTED').length === " + orders.size());
    assertThat(browser.run("return tap.open().length")).isEqualTo(2L);
  }

  @Test
  void tabs_with_different_identities_do_not_hear_each_other() {
    String courier = browser.driver().getWindowHandle();
    browser.beforePages(APART);
    Workers.logInByForm(browser, pages + "/courier", "Cora");
    browser.awaitText("#live", "Live");
    browser.newTab();
    Workers.logIn(browser, pages + "/kitchen", "Olga");
    open(board);
    String order = offer();
    browser.awaitText(Workers.card(order), "Ada King");
    browser.toTab(courier);
    browser.find("#free " + Workers.card(order));
    assertThat(browser.run("return overheard")).isEqualTo(List.of());
  }

  @Test
  void a_lost_right_ends_only_its_own_watch() {
    Workers.logIn(browser, pages + "/kitchen", "Olga");
    String herOwn = Workers.order(home, owner);
    String others = Workers.order(home, customer);
    String following = open(pages + "/#/order/" + herOwn);
    String kitchen = open(board);
    browser.find(Workers.card(others));
    Workers.owner(home, "Nina");
    try {
      browser.awaitText(".notice.bad:not([hidden])", "", SEEN_MAX);
      assertThat(browser.count("[data-order]")).isZero();
      assertThat(browser.text("main")).doesNotContain("Live");
      Workers.move(home, herOwn, "accept", Workers.session(home, "Nina"));
      browser.toTab(following);
      browser.awaitText("#status", "Accepted");
    } finally {
      Workers.give(home, Customer.RESTAURANT, "Olga");
    }
    cluster.awaitConvergence();
    browser.toTab(kitchen);
    browser.click("//button[.='Try again']");
    browser.find(Workers.card(others));
  }

  private String open(String url) {
    String tab = browser.newTab();
    browser.beforePages(StreamTap.SCRIPT);
    browser.visit(url);
    browser.awaitText("#live", "Live", SEEN_MAX);
    tabs.add(tab);
    return tab;
  }

  private String holder() {
    return await().atMost(SEEN_MAX).until(this::holders, all -> all.size() == 1).get(0);
  }

  /** A tab for each open stream. */
  private List<String> holders() {
    List<String> holders = new ArrayList<>();
    for (String tab : tabs) {
      browser.toTab(tab);
      long streams = (Long) browser.run("return tap.open().length");
      holders.addAll(Collections.nCopies((int) streams, tab));
    }
    return holders;
  }

  private static String offer() {
    String order = Workers.order(home, customer);
    Workers.move(home, order, "accept", owner);
    return order;
  }

  private void awaitInAllTabs(String order) {
    for (String tab : tabs) {
      browser.toTab(tab);
      browser.find("#free " + Workers.card(order));
    }
  }
}
