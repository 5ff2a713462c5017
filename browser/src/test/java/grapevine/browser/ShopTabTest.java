package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An owner sets up the online shop, prints its QR code, and follows its link. */
class ShopTabTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void an_owner_chooses_address_and_colour_and_prints_the_code() {
    String home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.logIn(browser, home + "/kitchen", "Olga");

    browser.visit(home + "/kitchen#/shop/" + Customer.RESTAURANT);
    browser.awaitText("#shop-link", "only work on this computer");
    browser.type("#shop-address", "Olga's Burgers");
    browser.click("#save-address");
    browser.awaitText("#address-said", home + "/r/olgas-burgers");
    assertThat(browser.property("#shop-url", "value")).isEqualTo(home + "/r/olgas-burgers");
    browser.run("document.getElementById('colour').value = '#ffe600'");
    browser.click("#save-shop-colour");
    browser.awaitText("#shop-colour-said", "Saved.");
    Workers.look(browser, "shop");
    browser.picture("shop-tab");

    browser.run(
        "window.print = () => { window.printed = [...document.querySelectorAll('.printout .qr')].filter(code => code.naturalWidth > 0).length; }");
    browser.click("#print-leaflets");
    browser.awaitTrue("window.printed === 4");
    assertThat((String) browser.run("return document.querySelector('.printout').textContent"))
        .contains("Mon-Sun all day");
    assertThat(
            browser.run(
                "return document.querySelector('.printout').style.getPropertyValue('--band')"))
        .isEqualTo("#ffe600");

    browser.visit(home + "/r/" + Customer.RESTAURANT);
    browser.awaitTrue(
        "getComputedStyle(document.documentElement).getPropertyValue('--accent').trim() === '#ffe600'");
    assertThat(browser.find(".shop-kind button").getCssValue("text-decoration-color"))
        .as("a line of pale yellow is darkened")
        .isEqualTo("rgb(140, 127, 0)");
    assertThat(browser.url()).startsWith(home + "/r/olgas-burgers");
    assertThat(browser.barriers()).isEmpty();
    assertThat(browser.barriersInTheDark()).isEmpty();
    assertThat(browser.complaints()).isEmpty();
  }
}
