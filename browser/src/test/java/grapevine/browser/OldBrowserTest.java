package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Runs the pages without TLS, in a Chromium from which the features that Safari 15.0 lacks have
 * been removed.
 */
class OldBrowserTest {
  private static final String AS_SAFARI_15 =
      """
      for (const name of ['BroadcastChannel', 'reportError', 'structuredClone', 'Notification']) delete window[name];
      for (const name of ['at', 'findLast', 'findLastIndex', 'toSorted', 'toReversed', 'with']) delete Array.prototype[name];
      for (const name of ['showModal', 'close', 'open', 'returnValue']) delete HTMLDialogElement.prototype[name];
      delete AbortSignal.any;
      delete AbortSignal.timeout;
      """;

  /** More than a browser has connections to a host. */
  private static final int TABS = 7;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.openFull(Browser.PHONE);
  private final String home = cluster.frontEnd(1);
  private final String pages = home.replace("127.0.0.1", Browser.PLAIN_HOST);

  @Test
  void a_customer_orders_answers_a_dialog_and_follows_the_order() {
    browser.beforePages(AS_SAFARI_15);
    Customer.order(browser, pages);
    browser.awaitText("#live", "Live");
    browser.click("#cancel");
    browser.awaitText(".backdrop dialog", "Cancel this order?");
    browser.picture("old-browser-dialog");
    browser.run("document.getElementById('reorder').focus()");
    assertThat(browser.focused().getText()).isEqualTo("Cancel order");
    browser.press(Keys.ESCAPE);
    browser.awaitGone(".backdrop");
    assertThat(browser.focused().getDomAttribute("id")).isEqualTo("cancel");
    browser.click("#cancel");
    browser.click("dialog .main");
    browser.awaitText("#status", "Cancelled");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void hidden_tabs_leave_connections_free_but_a_hidden_kitchen_keeps_its_own() {
    Workers.owner(home, "Olga");
    String[] owner = Workers.session(home, "Olga");
    String order = Workers.order(home, owner);
    browser.beforePages(AS_SAFARI_15);
    Workers.logInByForm(browser, pages + "/kitchen", "Olga");
    String kitchen = open("/kitchen#/inbox/" + Customer.RESTAURANT);
    browser.run(
        "new MutationObserver(() => document.hidden && localStorage.setItem('seen', document.body.innerHTML))"
            + ".observe(document.body, {subtree: true, childList: true})");
    List<String> tabs = new ArrayList<>();
    while (tabs.size() < TABS) {
      tabs.add(open("/#/order/" + order));
    }
    String next = Workers.order(home, owner);
    browser.awaitTrue("localStorage.getItem('seen')?.includes('" + next + "')");
    browser.toTab(kitchen);
    browser.click(Workers.press(order, "accept"));
    for (String tab : tabs) {
      browser.toTab(tab);
      browser.awaitText("#status", "Accepted");
    }
  }

  private String open(String path) {
    String tab = browser.newTab();
    browser.beforePages(AS_SAFARI_15);
    browser.visit(pages + path);
    browser.awaitText("#live", "Live");
    return tab;
  }
}
