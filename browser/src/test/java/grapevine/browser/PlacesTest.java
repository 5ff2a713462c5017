package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the five places of the owner's page, and the addresses that people have bookmarked. */
class PlacesTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  /** The views of the released pages, each with the place that has it now. */
  private static final List<String> KITCHEN =
      List.of(
          ("inbox:Orders menu:Menu telephone:Orders dish:Menu ledger:Orders file:Menu shop:Settings"
                  + " photos:Menu hours:Settings payments:Money terms:Settings vouchers:Offers"
                  + " profile:Settings reviews:Orders staff:Settings vat:Money webhooks:Settings")
              .split(" "));

  private static final List<String> OFFICE =
      List.of(
          ("find:Search money:Money couriers:People vouchers:Money invite:People webhooks:Settings"
                  + " mail:Settings erasures:Settings record:Settings settings:Settings")
              .split(" "));

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void an_owner_has_five_places_and_every_old_address_opens_its_view() {
    Workers.owner(home, "Olga");
    Workers.logInByForm(browser, home + "/kitchen", "Olga");
    for (String view : KITCHEN) {
      opens("/kitchen#/%s/" + Customer.RESTAURANT, view);
    }
    assertThat(browser.run("return [...views.children].map(link => link.textContent)"))
        .isEqualTo(List.of("Orders", "Menu", "Offers", "Money", "Settings"));
    browser.awaitTrue(
        "[...views.children, tabs.querySelector('[aria-current]')]"
            + ".every(link => link.getBoundingClientRect().right <= innerWidth)");
    Workers.look(browser, "settings");
    browser.picture("places-phone");
    browser.resize(Browser.TABLET);
    browser.picture("places-tablet");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void every_old_address_of_the_office_opens_its_view() {
    Workers.account(home, "Boss", "OPERATOR");
    Workers.logInByForm(browser, home + "/office", "Boss");
    for (String view : OFFICE) {
      opens("/office#/%s", view);
    }
    assertThat(browser.complaints()).isEmpty();
  }

  private void opens(String address, String viewAndPlace) {
    String[] parts = viewAndPlace.split(":", 2);
    browser.run("main.replaceChildren()");
    browser.visit(home + address.formatted(parts[0]));
    browser.awaitText("#views [aria-current]", parts[1]);
    // An unknown address shows the start page.
    assertThat(browser.text("#main:not([aria-busy]) h1"))
        .as(viewAndPlace)
        .isNotIn("Kitchen", "Office", "Not found", "Something went wrong");
  }
}
