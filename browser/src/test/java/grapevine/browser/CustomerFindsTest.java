package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the messages that customers see when no restaurant delivers to them, or a restaurant is
 * closed.
 */
class CustomerFindsTest {
  /** The answer of a cluster without invented restaurants, for a town where nobody cooks. */
  private static final String EMPTY_TOWN =
      """
      const real = window.fetch;
      window.fetch = (url, options) => String(url).includes('/v1/restaurants?')
        ? Promise.resolve(new Response('{"items":[],"nextCursor":null}')) : real(url, options);
      """;

  private static final String OPENING =
      """
      const [opensAt, now, done] = arguments;
      $modules.load('shared/opening.js').then(it => done(it.openingOf({opensAt}, now)), done);
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void a_town_without_restaurants_says_what_to_do_next() {
    browser
        .driver()
        .executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", EMPTY_TOWN));
    browser.visit(home + "/#/restaurants?postcode=DH1+3LE");
    browser.awaitText("#found", "No restaurants deliver to DH1 3LE yet");
    browser.find("main a[href='/kitchen']");
    Workers.look(browser, "empty town");
    browser.picture("empty-town");
    browser.visit(home + "/#/restaurants?postcode=DH1+3LE&q=zzz");
    browser.click("#all");
    browser.find("main a[href='/kitchen']");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_closed_restaurant_says_when_it_opens_in_london() {
    browser.visit(home + "/");
    browser.find("#postcode");
    // In July, London is an hour ahead of UTC.
    String friday = "2026-07-03T15:30:00Z";
    assertThat(opening("2026-07-03T16:00:00Z", friday)).isEqualTo("Opens 17:00");
    assertThat(opening("2026-07-03T23:00:00Z", friday)).isEqualTo("Opens tomorrow 00:00");
    assertThat(opening("2026-07-09T16:00:00Z", friday)).isEqualTo("Opens Thu 17:00");
    assertThat(opening("2026-07-10T16:00:00Z", friday)).isEqualTo("Opens 10 Jul 17:00");
    assertThat(opening(null, friday)).isEqualTo("Closed now");
  }

  private Object opening(String opensAt, String now) {
    return browser.driver().executeAsyncScript(OPENING, opensAt, now);
  }
}
