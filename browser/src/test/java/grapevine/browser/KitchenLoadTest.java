package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** How the kitchen's page loads. */
@NullMarked
class KitchenLoadTest {
  private static final int LOADS = Integer.getInteger("grapevine.loads", 8);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String kitchen = cluster.frontEnd(1) + "/kitchen";

  /** The full browser keeps its caches on the disk, as a tablet does. */
  @AutoClose private final Browser browser = Browser.openFull(Browser.TABLET);

  @BeforeAll
  static void hireTheOwner() {
    Workers.owner(cluster.frontEnd(1), "Olga");
  }

  @BeforeEach
  void openTheBoard() {
    Workers.logIn(browser, kitchen, "Olga");
    browser.click("#restaurants a");
  }

  @Test
  void all_views_together_need_two_scripts_and_one_style_sheet() {
    browser.visit(kitchen + "#/menu/" + Customer.RESTAURANT);
    browser.awaitText("main", "Classic beef burger");

    List<?> loaded =
        (List<?>)
            browser.run(
                "return performance.getEntriesByType('resource').map(it => it.name.match(/\\.(js|css)$/)?.[1]).filter(Boolean)");
    assertThat(loaded).map(String::valueOf).containsExactlyInAnyOrder("js", "js", "css");
  }

  /** Every fourth load finds no copy, so the worker fetches the same files at the same time. */
  @Test
  void quick_loads_under_the_worker_never_leave_the_page_empty() {
    browser.awaitTrue("navigator.serviceWorker.controller !== null");

    for (int load = 0; load < LOADS; load++) {
      if (load % 4 == 0) {
        browser.run(
            "return caches.keys().then(names => Promise.all(names.map(name => caches.delete(name))))");
        browser.emptyCache();
      }
      browser.driver().navigate().refresh();
      browser.find("#tabs a");
      assertThat(browser.run("return navigator.serviceWorker.controller !== null")).isEqualTo(true);
    }
  }
}
