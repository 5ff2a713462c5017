package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

/** A shop with a long menu, as the server sends it and as the scripts take it over. */
class ShopPageTest {
  /** Notes every layout shift, and the shop that the server has sent. */
  static final String WATCH =
      """
      window.shifts = [];
      window.shifted = entries => entries.forEach(it => shifts.push(it.sources.map(({node}) => node?.outerHTML?.slice(0, 80) ?? node?.data).join()));
      window.watcher = new PerformanceObserver(list => shifted(list.getEntries()));
      watcher.observe({type: 'layout-shift'});
      document.addEventListener('readystatechange', () => (window.served = document.querySelector('.shop')), {once: true});
      """;

  /** The page gets no answer from the API until the test calls {@code release()}. */
  private static final String HOLD_API =
      """
      const real = fetch;
      const released = new Promise(go => (window.release = go));
      window.fetch = async (...call) => (await released, real(...call));
      """;

  private static final String LIVE = ".shop[data-live]";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String shop;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);

  @BeforeAll
  static void serve() throws Exception {
    shop = LongMenu.serve(cluster);
  }

  @Test
  void the_first_screen_needs_no_module_and_few_bytes() {
    browser.emptyCache();
    browser.beforePages(HOLD_API);
    browser.visit(shop);

    assertThat(browser.count(LIVE)).isZero();
    assertThat(browser.count(".dish")).isEqualTo(LongMenu.DISHES);
    assertThat(browser.text("#terms")).contains("min", "\u00a3", "minimum order");
    assertThat(number("document.querySelectorAll('.dish')[2].getBoundingClientRect().bottom"))
        .isLessThan(Browser.PHONE.height);
    assertThat(number("document.documentElement.scrollHeight")).isLessThan(15_000);
    String blocking =
        "performance.getEntriesByType('resource').filter(it => it.renderBlockingStatus === 'blocking')";
    assertThat(
            browser.run(
                "return " + blocking + ".map(it => it.name.split('.').pop()).sort().join()"))
        .as("the styles, and customer-first.js")
        .isEqualTo("css,js");
    // The network carries 200,000 bytes a second.
    assertThat(
            number(
                "[...performance.getEntriesByType('navigation'), ...%s].reduce((sum, it) => sum + it.transferSize, 0)"
                    .formatted(blocking)))
        .isBetween(10_000, 45_000);
  }

  @Test
  void photos_load_when_they_come_near() {
    browser.emptyCache();
    browser.visit(shop);
    String photo = "document.querySelectorAll('.dish .picture')[%d].naturalWidth";
    browser.find(LIVE);
    browser.awaitTrue(photo.formatted(0) + " > 0");

    String small =
        "performance.getEntriesByType('resource').filter(it => it.name.endsWith('/small'))";
    assertThat(number(small + "[0].encodedBodySize")).as("like a real photo").isGreaterThan(8_000);
    assertThat(browser.count(".dish img[loading=lazy][src$='/small']")).isEqualTo(LongMenu.DISHES);
    assertThat(number(photo.formatted(LongMenu.DISHES - 1))).isZero();
    browser.run("document.querySelector('.category:last-child .dish:last-child').scrollIntoView()");
    browser.awaitTrue(photo.formatted(LongMenu.DISHES - 1) + " > 0");
    assertThat(number(small + ".length")).isLessThan(LongMenu.DISHES * 2 / 3);
  }

  /** Otherwise the next two tests could pass only because the browser paints so little. */
  @Test
  void a_move_at_the_bottom_of_the_screen_is_noticed() {
    browser.run(WATCH + "document.body.innerHTML = '<p style=\"margin: 700px 0 0 300px\">Low</p>'");
    browser.run("await new Promise(done => requestAnimationFrame(() => setTimeout(done)))");

    browser.run("document.querySelector('p').style.marginTop = '750px'");

    browser.awaitTrue("shifts.join().includes('Low')");
  }

  @Test
  void nothing_moves_for_a_new_visitor() throws IOException {
    try (Broadband line = new Broadband(home)) {
      visitSlowly(line);
      assertNothingHasMoved();
    }
  }

  @Test
  void nothing_moves_for_a_visitor_with_a_postcode_and_a_basket() throws IOException {
    try (Broadband line = new Broadband(home)) {
      Customer.fillBasket(browser, line.url());
      for (Dimension size : List.of(Browser.PHONE, Browser.DESK)) {
        browser.newTab();
        browser.clockOf("America/New_York");
        browser.resize(size);
        visitSlowly(line);
        browser.awaitText("#terms", "to DH1 3LE");
        browser.find("#to-checkout, .to-basket .button");
        assertNothingHasMoved();
        browser.picture("shop-" + size.width);
      }
    }
  }

  @Test
  void a_tap_before_the_scripts_work_is_not_lost() {
    browser.beforePages(HOLD_API);
    browser.visit(shop);
    browser.run(
        "['[data-do=add][data-on=margherita-starters]', '[data-do=open][data-on=funghi-starters]']"
            + ".forEach(css => document.querySelector(css).click())");
    browser.find("[data-on=margherita-starters][aria-busy]");
    browser.run("release()");

    browser.awaitText("dialog h2", "Funghi starters");
    browser.awaitTrue("document.querySelector('dialog .picture[src$=medium]').naturalWidth > 0");
    browser.await("[data-on=margherita-starters][data-count='1']");
    browser.picture("dish-dialog");
    Workers.look(browser, "a dish");
  }

  @Test
  void an_early_tap_for_the_hours_does_not_take_the_customer_from_a_dish() {
    browser.beforePages(HOLD_API);
    browser.visit(shop);
    browser.run(
        "['[data-do=about]', '[data-do=add][data-on=margherita-starters]']"
            + ".forEach(css => document.querySelector(css).click())");
    browser.run("release()");

    browser.await("[data-on=margherita-starters][data-count='1']");
    browser.await("#about");
    browser.awaitGone("[data-do=about][aria-busy]");
    assertThat(number("scrollY")).isZero();

    browser.click("[data-do=about]");
    browser.awaitTrue("document.activeElement.id === 'about' && scrollY > 0");
  }

  @Test
  void the_headings_stay_in_reach_and_follow() {
    browser.visit(shop);
    browser.click(".jump [data-on='2']");
    browser.awaitText(".jump [aria-current]", "Calzone");
    assertThat(number("document.querySelector('.menu-tools').getBoundingClientRect().top"))
        .isZero();
    assertThat(browser.focused().getText()).isEqualTo("Calzone");

    browser.run("document.querySelector('[data-dish=ortolana-sides]').scrollIntoView()");
    browser.awaitText(".jump [aria-current]", "Sides");
    assertThat(
            number("document.querySelector('.jump [aria-current]').getBoundingClientRect().right"))
        .isBetween(0, Browser.PHONE.width);
    browser.picture("shop-scrolled");
  }

  @Test
  void somebody_with_a_leaflet_orders_and_finds_the_way_back() {
    browser.visit(shop + "?from=leaflet");
    Customer.addDishes(browser);
    browser.click(".to-basket .button");
    browser.click("#back");
    browser.find(LIVE);
    assertThat(browser.url()).isEqualTo(shop);
    browser.click(".to-basket .button");
    browser.type("#deliver-postcode", Customer.POSTCODE);
    Customer.sayWhere(browser);
    browser.awaitText("#place", "Order and pay");
    browser.click("#place");
    Customer.placed(browser);

    browser.driver().navigate().refresh();
    browser.click("#to-shop");
    browser.find(LIVE);
    assertThat(browser.url()).isEqualTo(shop);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_link_in_the_app_ends_at_the_readable_address_and_back_and_forward_work() {
    String list = home + "/#/restaurants?postcode=DH1+3LE";
    browser.visit(list);
    browser.run("window.isSamePage = true");
    browser.click(".card a[href='" + URI.create(shop).getPath() + "']");
    browser.find(LIVE);
    assertThat(browser.url()).isEqualTo(shop);
    browser.click("#basket-link");
    browser.find("#to-shop");
    assertThat(browser.url()).isEqualTo(home + "/#/checkout");

    browser.driver().navigate().back();
    browser.find(LIVE);
    browser.driver().navigate().back();
    browser.find(".card");
    assertThat(browser.url()).isEqualTo(list);
    assertThat(browser.run("return document.documentElement.style.length")).isEqualTo(0L);
    browser.driver().navigate().forward();
    browser.find(LIVE);
    assertThat(browser.url()).isEqualTo(shop);
    assertThat(browser.run("return window.isSamePage")).isEqualTo(true);

    browser.newTab();
    browser.visit(shop + "#/orders");
    browser.awaitText("h1", "Your orders");
    assertThat(browser.url()).isEqualTo(home + "/#/orders");
  }

  @Test
  void a_shop_in_its_own_colour_is_accessible() {
    browser.visit(shop);
    browser.click("[data-do=add][data-on=margherita-starters]");
    // The other dishes are alike, and checking them all takes long.
    browser.type("#dish-search", "starters");
    browser.awaitText("#shown", "117 of 130 dishes hidden");
    assertThat(browser.find(".to-basket .button").getCssValue("background-color"))
        .isEqualTo("rgba(31, 111, 74, 1)");
    Workers.look(browser, "a shop");
    assertThat(browser.complaints()).isEmpty();
  }

  private void visitSlowly(Broadband line) {
    line.set(Broadband.State.SLOW);
    browser.emptyCache();
    browser.beforePages(WATCH);
    browser.visit(shop.replace(home, line.url()));
  }

  private void assertNothingHasMoved() {
    browser.find(".shop-head .heart");
    browser.await("#reviews");
    browser.awaitTrue(
        "[...document.images].every(it => it.complete || it.getBoundingClientRect().top > innerHeight)");
    browser.run(
        "await new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    assertThat(browser.run("shifted(watcher.takeRecords()); return shifts")).isEqualTo(List.of());
    assertThat(browser.run("return served.isConnected"))
        .as("the server's markup is kept")
        .isEqualTo(true);
  }

  private int number(String expression) {
    return ((Number) browser.run("return " + expression)).intValue();
  }
}
