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
  /** Holds the list of restaurants back until the test calls {@code answer}. */
  private static final String HELD_LIST =
      """
      const real = window.fetch;
      const held = new Promise(go => window.answer = (status, body) => go([status, JSON.stringify(body)]));
      window.fetch = (url, options) => String(url).includes('/v1/restaurants?') && !window.isMended
        ? held.then(([status, body]) => new Response(body, {status})) : real(url, options);
      """;

  /** Leaves the first restaurant a photo that does not exist, and the others no shop at all. */
  private static final String NO_PICTURES =
      """
      const real = window.fetch;
      window.fetch = async (url, options) => {
        const answer = await real(url, options);
        if (!String(url).includes('/v1/restaurants?')) {
          return answer;
        }
        const page = await answer.json();
        page.items.forEach((it, i) => it.shop = i === 0 ? {cover: '/photos/' + '0'.repeat(64)} : undefined);
        return new Response(JSON.stringify(page), {headers: answer.headers});
      };
      """;

  private static final String ACCENT =
      "return getComputedStyle(document.documentElement).getPropertyValue('--accent')";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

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

  @Test
  void a_slow_list_shows_that_it_loads_and_a_failed_one_can_be_tried_again() {
    open(Browser.PHONE);
    browser.beforePages(HELD_LIST);
    browser.visit(cluster.frontEnd(1) + "/#/restaurants?postcode=DH1+3LE");
    browser.awaitText(".skeleton", "Loading");
    look("phone", "loading");
    browser.run("answer(400, {code: 'FIELD_INVALID', detail: 'This went wrong.'})");
    browser.awaitText(".failed", "This went wrong.");
    look("phone", "failed");
    browser.run("window.isMended = true");
    browser.click("//button[.='Try again']");
    browser.find(".card");
  }

  @Test
  void a_card_without_a_cover_has_a_tile_and_a_lost_photo_leaves_no_broken_picture() {
    open(Browser.PHONE);
    browser.beforePages(NO_PICTURES);
    browser.visit(cluster.frontEnd(1) + "/#/restaurants?postcode=DH1+3LE");
    browser.find(".card:nth-child(2) .tile [data-letter]");
    browser.awaitTrue("document.querySelector('.card img').naturalWidth > 0");
    assertThat(browser.find(".card img").getSize())
        .isEqualTo(browser.find(".card:nth-child(2) .tile").getSize());
    look("phone", "tiles");
  }

  private void throughAllViews(String size) {
    String home = cluster.frontEnd(1);
    browser.visit(home + "/");
    browser.find("#postcode");
    look(size, "start");
    browser.visit(home + "/#/restaurants?postcode=DH1+3LE");
    browser.find(".card");
    // Closed restaurants come last, so the picture is "nearest first" only if its six are open.
    browser.find(".card:nth-child(6) .tag.good");
    Object ownColour = browser.run(ACCENT);
    look(size, "restaurants");
    Customer.fillBasket(browser, home);
    look(size, "menu");
    assertThat(browser.find(".bar").getSize().height).as("the bar is one row").isLessThan(60);
    Object shopColour = browser.run(ACCENT);
    Customer.toCheckout(browser);
    assertThat(browser.run(ACCENT)).isEqualTo(shopColour).isNotEqualTo(ownColour);
    Customer.sayWhere(browser);
    look(size, "checkout");
    browser.click("#place");
    Customer.placed(browser);
    browser.awaitText("#live", "Live");
    look(size, "tracking");
    lookAt(size, "orders", "Your orders");
    browser.click("#basket-link");
    browser.awaitText(".blank", "Your basket is empty");
    look(size, "empty-basket");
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
