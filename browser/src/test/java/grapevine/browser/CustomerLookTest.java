package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

/**
 * Checks that each view is accessible and fits, in dark and light, on a desktop and a phone. Also
 * takes the pictures for the docs.
 */
class CustomerLookTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @AutoClose private Browser browser;

  private void open(Dimension size) {
    browser = Browser.open(size);
  }

  @Test
  void every_view_is_accessible_and_fits_a_desktop() {
    open(Browser.DESK);
    throughAllViews("desk");
  }

  @Test
  void every_view_is_accessible_and_fits_a_phone() {
    open(Browser.PHONE);
    throughAllViews("phone");
  }

  private void throughAllViews(String size) {
    String home = cluster.frontEnd(1);
    browser.visit(home + "/");
    browser.find("#postcode");
    look(size, "start");
    browser.visit(home + "/#/restaurants?postcode=DH1+3LE");
    browser.find(".card");
    look(size, "restaurants");
    Customer.fillBasket(browser, home);
    look(size, "menu");
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    look(size, "checkout");
    browser.click("#place");
    Customer.placed(browser);
    browser.awaitText("#live", "Live");
    look(size, "tracking");
    lookAt(size, "orders", "Your orders");
    lookAt(size, "favourites", "Favourites");
    lookAt(size, "account", "Log in or sign up");
    assertThat(browser.complaints()).isEmpty();
    browser.visit(home + "/#/order/o-aaaaaaaaaaaaaaaaaaaaaaaaaa");
    browser.awaitText("h1", "Not found");
    look(size, "refusal");
  }

  private void lookAt(String size, String view, String heading) {
    browser.visit(cluster.frontEnd(1) + "/#/" + view);
    browser.awaitText("h1", heading);
    look(size, view);
  }

  private void look(String size, String view) {
    browser.run("window.scrollTo(0, 0)");
    Workers.look(browser, view + " on a " + size);
    browser.picture(view + "-" + size);
  }
}
