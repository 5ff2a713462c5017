package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import grapevine.simulator.gallery.Gallery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the cluster page's guided tour from the first step to the last, on a real cluster with
 * injected faults.
 */
class ClusterStoryTest {
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 3, 1).asPlayground();

  private int pages;
  private boolean isKilled;

  /** Maven builds the front end without the gallery, to which the tour links. */
  @BeforeAll
  static void putGalleryOnClassPath() throws IOException {
    Gallery.main(new String[] {"../docs/protocol.md", "target/test-classes/web/gallery"});
  }

  @BeforeEach
  void awaitHealthyCluster() {
    cluster.awaitConvergence();
  }

  private static Browser open(String page) {
    Browser browser = Browser.openFull(Browser.DESK);
    browser.visit(cluster.frontEnd(1) + page);
    return browser;
  }

  @Test
  void a_newcomer_cuts_the_network_and_kills_a_process_and_no_order_is_lost() {
    try (Browser browser = open("/cluster")) {
      browser.awaitText("#story", "No prior knowledge is needed", SOON);
      next(browser, "One order, two copies");
      assertThat(browser.find("#story-next").isEnabled()).isFalse();
      act(browser, "the order was confirmed to the customer");
      next(browser, "Who knows what?");
      act(browser, "took order ");
      next(browser, "Cut the lines");
      browser.click("[data-target='rm1 rm2']");
      browser.click("[data-target='rm1 rm3']");
      browser.awaitText("#story", "rm1 no longer receives gossip", SOON);
      next(browser, "Keep taking orders");
      orderOnBothSides(browser);
      browser.await("#graph .stamp.lower");
      next(browser, "Where is my order?");
      act(browser, "and it was there: rm");
      next(browser, "Restore the lines");
      browser.click("[data-target='rm1 rm2']");
      browser.click("[data-target='rm1 rm3']");
      browser.awaitText("#story", "The numbers are the same everywhere", SOON);
      next(browser, "Kill one");
      kill(browser);
      act(browser, "rm2 is dead, but rm1 and rm3 took order");
      browser.await("#graph .silent");
      next(browser, "Does the kitchen know?");
      act(browser, "It says that it cannot hear rm2");
      next(browser, "What you have seen");
      browser.awaitText("#story", "run ./launch.sh --detach again");
      act(browser, "placed, 0 missing. rm1 has");
      assertThat(browser.complaints()).isEmpty();
    } finally {
      if (isKilled) {
        cluster.restart("rm2");
      }
    }
  }

  /** No test can decide this race, so the page is shown only the first record of each order. */
  @Test
  void an_order_has_two_takers_also_if_gossip_was_faster_than_the_front_end() {
    try (Browser browser = open("/cluster")) {
      browser.run(
          """
          const real = window.fetch;
          window.fetch = async (path, options) => {
            const answer = await real(path, options);
            if (!String(path).startsWith('/v1/cluster/orders/')) {
              return answer;
            }
            const body = await answer.json();
            const [first] = body.replicaManagers.flatMap(it => it.records);
            body.replicaManagers.forEach(it => it.records = [first]);
            return Response.json(body);
          };
          """);
      browser.awaitText("#story", "No prior knowledge is needed", SOON);
      browser.click("#story-next");
      act(browser, "the order was confirmed to the customer");
      assertThat(browser.text("#story")).containsPattern("order \\d+ to rm. and rm.");
      browser.click("#story-next");
      act(browser, "but gossip reached rm");
    }
  }

  private void next(Browser browser, String title) {
    await().atMost(SOON).until(() -> browser.find("#story-next").isEnabled());
    browser.picture("story-" + pages++);
    browser.click("#story-next");
    browser.awaitText("#story-title", title);
    assertThat(browser.barriers()).as(title).isEmpty();
    String follow = "return fetch(document.querySelector('#story a').href).then(it => it.status);";
    assertThat(browser.run(follow)).as("the link to the rule of '%s'", title).isEqualTo(200L);
  }

  /**
   * If a replica manager is slow, an order gets only one disk. The story then asks for another try.
   */
  private static void act(Browser browser, String result) {
    browser.click("#story-act");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              String story = browser.text("#story");
              if (story.contains("try again") && !story.contains(result)) {
                browser.click("#story-act");
              }
              assertThat(story).contains(result);
            });
  }

  /** Front ends choose two of three for each order, so it can take more than one try. */
  private static void orderOnBothSides(Browser browser) {
    await()
        .atMost(SOON)
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              browser.click("#story-act");
              return browser.text("#story").contains("neither has all the records");
            });
  }

  /** In this test nothing ends the process, so the test does what the operating system would. */
  private void kill(Browser browser) {
    browser.click("[data-target='rm2']");
    browser.click("#chosen .kill");
    await().atMost(SOON).until(() -> cluster.halted().contains("rm2"));
    cluster.close("rm2");
    isKilled = true;
  }

  @Test
  void a_visitor_sets_a_status_without_a_login() {
    try (Browser browser = open("/cluster")) {
      browser.awaitText("#health", "all have the same state", SOON);
      await().atMost(SOON).until(() -> browser.count("[data-target='rm1']") == 1);
      browser.click("[data-target='rm1']");

      browser.click("#chosen option[value=OFFLINE]");
      browser.awaitText("#card-rm1", "set to OFFLINE", SOON);
      browser.click("#place-order");
      browser.awaitText("#order-result", "stored by rm2 and rm3", SOON);

      browser.click("#chosen option[value=AUTO]");
      browser.awaitText("#card-rm1 .state", "ACTIVE", SOON);
    }
  }

  @Test
  void a_test_order_is_drawn_from_the_front_end_to_all_replica_managers() {
    try (Browser browser = open("/cluster")) {
      browser.awaitText("#health", "all have the same state", SOON);
      // Replica managers report their steps only after somebody has begun to look.
      await()
          .atMost(SOON)
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () -> {
                browser.click("#place-order");
                return browser.count("#diagram .message") > 2;
              });
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(browser.text("#order-result"))
                      .containsPattern("stored by rm. and rm."));
      browser.click("#diagram details summary");
      browser.awaitText("#diagram ol", "fe1 → rm", SOON);
      browser.awaitText("#diagram ol", "is on disk, as record rm", SOON);
      browser.awaitText("#diagram ol", ", with the timestamp ", SOON);
      // Steps that arrive before their order's answer are "another update" only until the next
      // step.
      await()
          .atMost(SOON)
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () -> {
                boolean isNamed = browser.count("#diagram option[value^=order]") > 0;
                if (!isNamed) {
                  browser.click("#place-order");
                }
                return isNamed;
              });
      browser.run(
          "const it = document.querySelector('#diagram select');"
              + " it.value = [...it.querySelectorAll('[value^=order]')].pop().value;"
              + " it.dispatchEvent(new Event('change'));");
      browser.await("#diagram .lit");
      // So far the diagram may show only the highlighted order.
      browser.click("#place-order");
      browser.await("#diagram .unlit");
      assertThat(browser.complaints()).isEmpty();
      assertThat(browser.barriers()).isEmpty();
      browser.picture("cluster-diagram");
    }
  }

  @Test
  void a_page_of_the_gallery_plays_its_scenarios() {
    try (Browser browser = open("/gallery/r7.html")) {
      browser.await(".diagram .message");
      long first = place(browser);
      browser.click(".diagram .controls button:nth-of-type(3)");
      await().until(() -> place(browser) == first + 1);
      browser.click(".diagram .controls button:nth-of-type(2)");
      await().atMost(SOON).until(() -> place(browser) > first + 3);
      assertThat(browser.complaints()).isEmpty();
      assertThat(browser.barriers()).isEmpty();
      browser.picture("gallery-r7");
    }
  }

  private static long place(Browser browser) {
    return (Long) browser.run("return Number(document.querySelector('.diagram input').value);");
  }
}
