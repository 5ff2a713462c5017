package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.browser.Broadband.State;
import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the counter with a processor that is slowed four times. It asserts no time limit,
 * because times depend on the machine. scripts/counter-speed.sh runs it.
 */
@NullMarked
class CounterSpeedTest {
  private static final int SALES = 500;

  /** A frame's callback runs just before the frame is drawn, and a timer from it just after. */
  private static final String WATCH =
      """
      window.taps = [];
      let tapped, total;
      addEventListener('pointerup', event => { tapped = event.timeStamp; total = document.querySelector('#to-pay')?.textContent; }, true);
      const look = () => {
        const now = document.querySelector('#to-pay')?.textContent;
        if (tapped && now && now !== total) {
          setTimeout(at => taps.push(Math.round(performance.now() - at)), 0, tapped);
          tapped = null;
        }
        window.opened || !document.querySelector('[data-dish]') || setTimeout(() => (window.opened ??= Math.round(performance.now())));
        requestAnimationFrame(look);
      };
      requestAnimationFrame(look);""";

  private static final String PLAIN_DISHES =
      """
      const [{getOrCopy}, {lineOf, plainChoices}] = await Promise.all([$modules.load('shared/copies.js'), $modules.load('dishes/dish-terms.js')]);
      const [restaurant, menu] = await Promise.all(['', '/menu'].map(part => getOrCopy(`/v1/restaurants/${arguments[0]}${part}`)));
      const dishes = menu.categories.flatMap(({items}) => items).filter(dish => dish.inStock && dish.pricePence > 0 && plainChoices(dish));
      """;
  private static final String SELL =
      PLAIN_DISHES
          + """
          const [{takeOrder}, {addUp}, {linesOf}] = await Promise.all(['offline/device-orders', 'orders/staff-price', 'orders/basket'].map(file => $modules.load(`${file}.js`)));
          for (let sale = 0; sale < arguments[1]; sale++) {
            const lines = [3, 5, 7].slice(sale % 3).map(step => dishes[sale * step % dishes.length]).map(dish => lineOf(dish, plainChoices(dish), 1));
            await takeOrder({restaurant, isInPerson: true, prices: addUp(lines, 'COLLECTION'), cashStepPence: 1,
              request: {restaurantId: restaurant.id, lines: linesOf({lines}), paymentMethod: 'CASH', handedOver: true}});
          }""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  private final String shop = home + "/v1/restaurants/" + Customer.RESTAURANT;
  @AutoClose private final Broadband broadband = new Broadband(home);
  @AutoClose private final Browser browser = Browser.onTablet(folder.resolve("profile"), broadband);

  CounterSpeedTest() throws IOException {}

  @Test
  void a_long_menu_is_sold_from_on_a_slow_tablet() throws IOException {
    Workers.owner(home, "Nina");
    String[] nina = Workers.session(home, "Nina");
    Customer.post(
        shop + "/menu/import?replace=true",
        Files.readString(Path.of(System.getProperty("grapevine.menu"))),
        nina);
    Workers.logIn(browser, home + "/kitchen", "Nina");
    browser.beforePages(WATCH);
    browser.visit(home + "/kitchen#/new/" + Customer.RESTAURANT);
    browser.driver().navigate().refresh();
    browser.click("#no-ring");
    browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
    browser.awaitKept("/kitchen");
    browser.driver().executeCdpCommand("Emulation.setCPUThrottlingRate", Map.of("rate", 4));

    List<String> lines = new ArrayList<>();
    lines.add(browser.count(".dish-tile") + " dishes, processor slowed four times");
    lines.add("online, from a tap to the total, in ms: " + taps());
    broadband.set(State.CUT);
    lines.add("connection cut, until the counter shows, in ms: " + openings());
    lines.add("offline, from a tap to the total, in ms: " + taps());
    broadband.set(State.SILENT);
    lines.add("connection silent, until the counter shows, in ms: " + openings());
    broadband.set(State.CUT);
    browser.run("return (async () => { %s })()".formatted(SELL), Customer.RESTAURANT, SALES);
    Workers.awaitStatus(browser, "#unsent", SALES + " orders");
    long start = System.nanoTime();
    broadband.set(State.UP);
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(5))
        .until(() -> browser.count("#unsent") == 0);
    lines.add(
        "%d waiting sales are sent in %.1f s".formatted(SALES, (System.nanoTime() - start) / 1e9));

    assertThat(Customer.send("GET", shop + "/takings", "", nina).path("orders").asInt())
        .isEqualTo(SALES);
    Files.write(Path.of(System.getProperty("grapevine.times")), lines);
  }

  private List<Object> openings() {
    return IntStream.range(0, 5)
        .mapToObj(
            round -> {
              browser.driver().navigate().refresh();
              browser.awaitTrue("window.opened > 0");
              return browser.run("return opened");
            })
        .toList();
  }

  /** Two baskets of eight dishes each. */
  private Object taps() {
    List<?> ids =
        (List<?>)
            browser.run(
                "return (async () => { %s return dishes.map(({id}) => id); })()"
                    .formatted(PLAIN_DISHES),
                Customer.RESTAURANT);
    for (int tap = 0; tap < 16; tap++) {
      browser.click("[data-dish='" + ids.get(tap * ids.size() / 16) + "']");
      browser.awaitTrue("taps.length > " + tap);
      if (tap % 8 == 7) {
        browser.click("//button[.='Start again']");
        browser.click("dialog .main");
      }
    }
    return browser.run("return taps.sort((one, other) => one - other)");
  }
}
