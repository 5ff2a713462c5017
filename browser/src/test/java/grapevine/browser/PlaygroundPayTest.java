package grapevine.browser;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests online payment in the playground. It is separate from {@link PayOnlineTest}, because a
 * playground uses the production timeouts.
 */
class PlaygroundPayTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).asPlayground();

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void a_playground_offers_paying_online_and_says_that_no_money_moves() {
    Customer.fillBasket(browser, cluster.frontEnd(1));
    Customer.toCheckout(browser);
    browser.click("input[value=ONLINE]");
    browser.awaitText(".playground", "no real payments are taken");
  }
}
