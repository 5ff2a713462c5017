package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how soon a long menu appears and responds to taps on a slow network. It asserts no time
 * limit, because times depend on the machine. Runs only with {@code -Dgrapevine.times=FILE}.
 */
@EnabledIfSystemProperty(named = "grapevine.times", matches = ".+")
class FirstDishesTest {
  private static final int VISITS = 5;

  /** A frame's callback runs just before the frame is drawn, and a timer from it just after. */
  private static final String WATCH =
      """
      window.seen = {};
      const look = () => {
        const first = [...document.querySelectorAll('.dish .picture')].filter(it => it.getBoundingClientRect().top < innerHeight);
        const has = {dishes: first.length > 1, photos: first.length > 1 && first.every(it => it.naturalWidth), taps: document.querySelector('.shop[data-live]')};
        setTimeout(() => Object.keys(has).filter(name => has[name]).forEach(name => (seen[name] ??= Math.round(performance.now()))));
        requestAnimationFrame(look);
      };
      requestAnimationFrame(look);
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @Test
  void a_long_menu_is_opened_on_a_slow_network() throws Exception {
    String shop = LongMenu.serve(cluster);
    List<String> lines = new ArrayList<>();
    lines.add("130 dishes with photos, 390 px, 1.6 Mbit/s, 150 ms, empty cache");
    for (int visit = 0; visit < 2 * VISITS; visit++) {
      // A page in another language also carries its texts.
      String language = visit % 2 == 0 ? "en" : "nl";
      try (Browser browser = Browser.openFull(Browser.PHONE)) {
        browser.readIn(language);
        browser.slowNetwork();
        browser.beforePages(WATCH + ShopPageTest.WATCH);
        browser.visit(shop);
        browser.awaitTrue("seen.taps > 0 && seen.photos > 0");
        lines.add(
            language
                + ": "
                + browser.run(
                    "return `first dishes ${Math.max(seen.dishes, Math.round(performance.getEntriesByName('first-contentful-paint')[0].startTime))} ms,"
                        + " their photos ${seen.photos} ms, taps are answered ${seen.taps} ms, layout shifts ${shifts.length}`"));
        assertThat(browser.count(".dish")).isEqualTo(LongMenu.DISHES);
      }
    }
    Files.write(Path.of(System.getProperty("grapevine.times")), lines);
  }
}
