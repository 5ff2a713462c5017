package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.JavascriptExecutor;

/** The live view of a real cluster, with failures and operators' actions. */
class ClusterPageTest {
  private static final Duration SOON = Duration.ofSeconds(15);
  private static final String ALL_WELL =
      "3 of 3 replica managers responding; all have the same state; nothing held back";

  /** How long a button waits for the second click that confirms it. */
  private static final int CONFIRM_MILLIS = 4_000;

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @BeforeAll
  static void createOperator() {
    Workers.account(cluster.frontEnd(1), "Olga", "OPERATOR");
  }

  @BeforeEach
  void awaitHealthyCluster() {
    cluster.awaitConvergence();
  }

  @Test
  void the_loss_and_the_return_of_a_replica_manager_are_shown() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      cluster.close("rm2");
      try {
        browser.awaitText("#health", "2 of 3 replica managers responding");
        browser.awaitText("#card-rm2", "NO ANSWER");
        browser.awaitText("#matrix tr[data-row=rm2]", "no answer");
        browser.awaitText("#feed", "rm2 has stopped responding");
        place();
        browser.awaitText("#health", "rm2 silent for");
        browser.picture("cluster-without-one");
      } finally {
        cluster.restart("rm2");
      }
      browser.awaitText("#health", ALL_WELL, SOON);
      browser.awaitText("#feed", "rm2 is responding again");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void a_replica_manager_counts_as_lost_after_two_silent_seconds_or_one_with_a_closed_link() {
    try (Browser browser = open(Browser.DESK, "")) {
      Object heard =
          browser.run(
              """
              const {isHeard} = await $modules.load('cluster/frames.js');
              return [['ACTIVE', 2000], ['ACTIVE', 2001], ['OFFLINE', 1000], ['OFFLINE', 1001]]
                .map(([status, lastHeardMillis]) => isHeard({status, lastHeardMillis}));
              """);
      assertThat(heard).isEqualTo(List.of(true, false, true, false));
    }
  }

  @Test
  void the_matrix_shows_how_an_order_spreads() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      long before = stamped(browser);
      place();
      await().atMost(SOON).until(() -> stamped(browser) > before);
      await().atMost(SOON).until(() -> browser.count("#matrix tr.replica[data-lag='0']") == 3);
      browser.awaitText("#feed", "stamped 1 record");
      browser.awaitText("#card-rm1", "another replica manager has every record");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /** The row shows the token that the pages in this browser send. */
  @Test
  void the_matrix_has_a_row_for_what_this_browser_has_seen() {
    try (Browser browser = Browser.open(Browser.DESK)) {
      Customer.order(browser, cluster.frontEnd(1));
      browser.visit(cluster.frontEnd(1) + "/cluster");
      browser.find("#matrix tr.token");
      await().atMost(SOON).until(() -> seenBy(browser, "my token") > 0);
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void the_rows_of_the_front_end_and_the_browser_include_their_acknowledged_writes() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      long before = seenBy(browser, "fe1");
      for (int order = 1; order <= 4; order++) {
        browser.click("#place-order");
        browser.awaitText("#order-result", "order " + order + " is stored");
      }
      // Each order has at least one record, and nobody has read any of them.
      await().atMost(SOON).until(() -> seenBy(browser, "fe1") >= before + 4);
      await().atMost(SOON).until(() -> seenBy(browser, "my token") >= 4);
      browser.picture("cluster-own-writes");
    }
  }

  @Test
  void a_malformed_order_id_in_the_address_does_no_harm() {
    try (Browser browser = open(Browser.DESK, "#%")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static long seenBy(Browser browser, String row) {
    return (Long)
        browser.run(
            "return [...document.querySelectorAll(`#matrix [data-row='${arguments[0]}'] td[data-component]`)]"
                + ".reduce((sum, it) => sum + Number(it.firstChild.data), 0);",
            row);
  }

  @Test
  void an_order_is_followed_to_all_three_replica_managers() {
    String id = place();
    try (Browser browser = open(Browser.DESK, "#" + id)) {
      browser.awaitText("#follow-text", "applied at 3; known everywhere", SOON);
      assertThat(browser.text("#follow-table")).contains("rm1", "rm2", "rm3", "yes +0 ms");
      // Three steps at three replica managers: received, applied, known by all.
      await().atMost(SOON).until(() -> browser.count("#follow-table td.done") == 9);
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void a_malformed_id_is_reported_without_a_request() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.type("#order-id", "order-7");
      browser.click("#follow-form button");
      browser.awaitText("#follow-text", "not an order ID");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void only_an_operator_can_drain_a_replica_manager() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      assertThat(browser.count("button.drain")).isZero();
      assertThat(put("/v1/cluster/replicas/rm3/status", "{\"status\":\"OFFLINE\"}").statusCode())
          .isEqualTo(401);

      logIn(browser);
      browser.click("#card-rm3 button.drain");
      browser.awaitText("#action-result", "The status of rm3 is set to OFFLINE");
      browser.awaitText("#health", "rm3 is OFFLINE", SOON);
      browser.awaitText("#card-rm3 button.drain", "Return rm3 to service");
      browser.click("#card-rm3 button.drain");
      browser.awaitText("#health", ALL_WELL, SOON);
      browser.click("#log-out");
      // This text appears only if the front end has ended the session.
      browser.awaitText("#action-result", "Logged out.");
      browser.awaitGone("button.drain");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void others_fall_behind_while_gossip_is_paused_and_catch_up_afterwards() throws Exception {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      logIn(browser);
      browser.click("#card-rm1 .chaos input[type=checkbox]");
      browser.awaitText("#card-rm1", "gossip paused");
      // Each order goes to two of three, so some reach rm1 and one other that still gossips.
      for (int i = 0; i < 6; i++) {
        place();
      }
      await().atMost(SOON).until(() -> browser.count("#matrix tr.replica:not([data-lag='0'])") > 0);
      browser.awaitText("#health", "rm1 has injected faults");
      script(browser, "window.scrollTo(0, 0);");
      browser.picture("cluster-behind");
      browser.click("#card-rm1 button.heal");
      browser.awaitText("#health", ALL_WELL, SOON);
      browser.awaitText("#feed", "rm1 is healed");

      browser.stopTimers(CONFIRM_MILLIS);
      browser.click("#card-rm2 button.kill");
      assertThat(cluster.halted()).isEmpty();
      browser.awaitText("#card-rm2 button.kill", "Really kill rm2?");
      browser.click("#card-rm2 button.kill");
      await().atMost(SOON).until(() -> cluster.halted().contains("rm2"));
      assertThat(browser.complaints()).isEmpty();
    }
    // In the test the replica manager keeps running, so its faults are ended.
    put(
        "/v1/cluster/replicas/rm2/chaos",
        "{}",
        "Grapevine-Credential",
        RunningCluster.KEY.linkCredential());
  }

  @Test
  void earlier_frames_can_be_shown() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      long before = stamped(browser);
      place();
      await().atMost(SOON).until(() -> stamped(browser) > before);
      script(
          browser,
          "const it = document.getElementById('scrubber'); it.value = 0;"
              + " it.dispatchEvent(new Event('input'));");
      browser.awaitText("#moment", "s ago");
      assertThat(stamped(browser)).isEqualTo(before);
      browser.click("#live");
      browser.awaitText("#moment", "now");
      await().atMost(SOON).until(() -> stamped(browser) > before);
    }
  }

  @Test
  void it_is_accessible_in_light_and_dark_and_fits_a_phone() {
    try (Browser browser = open(Browser.DESK, "")) {
      browser.awaitText("#health", ALL_WELL, SOON);
      logIn(browser);
      browser.awaitText("#card-rm1", "Drain rm1");
      for (Dimension size : List.of(Browser.DESK, Browser.PHONE)) {
        browser.resize(size);
        Workers.look(browser, "the cluster at " + size);
        script(browser, "window.scrollTo(0, 0);");
        browser.picture("cluster-" + size.width);
      }
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static Browser open(Dimension size, String anchor) {
    Browser browser = Browser.open(size);
    browser.visit(cluster.frontEnd(1) + "/cluster" + anchor);
    return browser;
  }

  private static void logIn(Browser browser) {
    browser.type("#operator-name", "olga");
    browser.type("#operator-password", Workers.PASSWORD);
    browser.click("#operator-form button");
    browser.awaitText("#operator", "Logged in as");
  }

  /** The sum of all counts in rm1's row of the matrix. */
  private static long stamped(Browser browser) {
    Object sum =
        script(
            browser,
            "return [...document.querySelectorAll('#matrix tr[data-row=rm1] td[data-component]')]"
                + ".reduce((sum, it) => sum + Number(it.firstChild.data), 0);");
    return (Long) sum;
  }

  private static Object script(Browser browser, String script) {
    return ((JavascriptExecutor) browser.driver()).executeScript(script);
  }

  private static String order() {
    return """
        {"restaurantId":"dh1-3le-burger","service":"DELIVERY","postcode":"DH1 3LE",
         "lines":[{"itemId":"classic-beef-burger","quantity":2,"choices":[]}],
         "deliverTo":{"name":"Ada","line1":"1 Stockton Road","phone":"0191 334 2000"}}""";
  }

  /** Returns the id of the new order. */
  private static String place() {
    return Customer.post(cluster.frontEnd(1) + "/v1/orders", order(), Workers.OPERATOR)
        .path("id")
        .asText();
  }

  private static HttpResponse<String> put(String path, String json, String... headers) {
    HttpRequest.Builder request = request(path).PUT(HttpRequest.BodyPublishers.ofString(json));
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(cluster.frontEnd(1) + path))
        .header("Content-Type", "application/json");
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
