package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.browser.Broadband.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.openqa.selenium.Keys;

/**
 * A seeded evening at the counter of {@link LyonShop}, in which everything in {@link Fault} happens
 * once. It keeps a tally of what the tablet has shown, and compares the server's books with that.
 */
@NullMarked
final class OfflineEvening implements AutoCloseable {
  private enum Fault {
    RELOAD,
    KILLED_BROWSER,
    SECOND_TAB,
    LOST_ANSWERS,
    SILENT_LINE,
    CHANGED_PRICES,
    EXPIRED_LOGIN,
    NEW_RELEASE
  }

  private enum Sale {
    CASH,
    CARD,
    COOKED,
    TELEPHONE,
    VOIDED
  }

  private static final List<String> DISHES = LyonShop.DISHES.subList(0, 4);
  private static final String IS_KEPT =
      """
      const done = arguments[0];
      caches.keys().then(async names => done(names.length === 1 && await caches.has(names[0]) && Boolean(await caches.match('/kitchen', {ignoreVary: true})) && names[0].split('"')[1]));""";

  private final LyonShop shop;
  private final Path profile;
  private final String plantedBug;
  private final Random random;
  private final Broadband broadband;
  private final List<Sale> coming = new ArrayList<>();

  /** By the order's id, its number, status and total. */
  private final Map<String, String> orders = new TreeMap<>();

  private final Map<String, Long> taken = new TreeMap<>(Map.of("CASH", 0L, "CARD_AT_DOOR", 0L));
  private Browser browser;

  /**
   * @param plantedBug a script that runs before every page; empty for none
   */
  OfflineEvening(String frontEnd, Path profile, long seed, String plantedBug) throws IOException {
    shop = new LyonShop(frontEnd, "RESTAURANT");
    this.profile = profile;
    this.plantedBug = plantedBug;
    random = new Random(seed);
    broadband = new Broadband(frontEnd);
    browser = start();
  }

  /** Returns the tally. */
  String run() {
    shop.openBoard(browser, "en", List.of());
    awaitKept("0000");
    // Chromium writes the login to the disk only after some seconds, or when it quits.
    restart();
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    Collections.shuffle(faults, random);
    for (Fault fault : faults) {
      broadband.set(State.CUT);
      sell();
      suffer(fault);
      sell();
    }
    reconnect();
    compareBooks();
    return "%d orders, %s after %s".formatted(orders.size(), taken, faults);
  }

  private void suffer(Fault fault) {
    switch (fault) {
      case RELOAD -> {
        Workers.open(browser, "Orders");
        browser.driver().navigate().refresh();
        Workers.awaitStatus(browser, "#offline", "Last update of online orders");
        browser.picture("offline-reloaded");
      }
      case KILLED_BROWSER -> {
        browser.kill();
        browser = start();
        openCounter();
      }
      case SECOND_TAB -> {
        browser.newTab();
        browser.beforePages(plantedBug);
        openCounter();
      }
      case LOST_ANSWERS -> {
        int before = arrived().size();
        broadband.set(State.ONE_WAY);
        await("a sale arrives")
            .atMost(Duration.ofSeconds(30))
            .until(() -> arrived().size() > before);
      }
      case SILENT_LINE -> {
        broadband.set(State.SILENT);
        browser.driver().navigate().refresh();
      }
      case CHANGED_PRICES -> DISHES.forEach(name -> shop.setPrice(name, 400 + random.nextInt(900)));
      case EXPIRED_LOGIN -> {
        Object session =
            browser.run("return JSON.parse(localStorage['grapevine.session']).session");
        Customer.send(
            "DELETE", shop.home + "/v1/sessions", "", "Authorization", "Bearer " + session);
        broadband.set(State.UP);
        browser.awaitText("#unsent", "Log in to send them.");
        Workers.logIn(browser, browser.url(), "Karim");
        openCounter();
        reconnect();
        restart();
      }
      case NEW_RELEASE -> {
        broadband.announceRelease();
        broadband.set(State.UP);
        browser.driver().navigate().refresh();
        awaitKept("0001");
        broadband.set(State.CUT);
        browser.driver().navigate().refresh();
      }
    }
  }

  /** Every kind of sale comes once before any comes again. */
  private void sell() {
    if (coming.isEmpty()) {
      coming.addAll(List.of(Sale.values()));
      Collections.shuffle(coming, random);
    }
    Sale sale = coming.remove(0);
    browser.click(
        "#tabs a[href^='#/new/']",
        sale == Sale.TELEPHONE ? "#channel-TELEPHONE" : "#channel-COUNTER");
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      browser.click("[data-dish='" + shop.dish(DISHES.get(random.nextInt(DISHES.size()))) + "']");
    }
    if (sale == Sale.TELEPHONE) {
      browser.click(
          "#caller-service option[value=COLLECTION]", "#caller-paymentMethod option[value=CASH]");
      browser.type("#caller-name", "Paul");
      browser.click("#place");
    } else {
      if (Boolean.parseBoolean(browser.property("#handed-over", "checked"))
          == (sale == Sale.COOKED)) {
        browser.click("#handed-over");
      }
      browser.click(sale == Sale.CARD ? "#pay-card" : "#pay-cash", "dialog .main");
    }
    String id = Workers.placed(browser);
    String told = browser.text("#placed");
    long pence = Long.parseLong(told.replaceAll(".*?€(\\d+)\\.(\\d\\d).*", "$1$2"));
    if (sale == Sale.VOIDED) {
      browser.click("#undo-sale");
      browser.find("#undone");
      browser.click("//button[.='Start again']", "dialog .main");
    } else if (sale == Sale.COOKED || sale == Sale.TELEPHONE) {
      cook(id, sale == Sale.TELEPHONE);
    }
    String status = sale == Sale.VOIDED ? "CANCELLED" : "COMPLETED";
    orders.put(id, told.replaceAll("Order (\\w+ \\d+).*", "$1") + " " + status + " " + pence);
    taken.merge(
        sale == Sale.CARD ? "CARD_AT_DOOR" : "CASH", sale == Sale.VOIDED ? 0 : pence, Long::sum);
  }

  private void cook(String id, boolean isUnpaid) {
    Workers.open(browser, "Orders");
    browser.click(Workers.press(id, "open"));
    Stream.of("prepare", "ready", "collect")
        .forEach(step -> browser.click(Workers.pressOpened(id, step)));
    if (isUnpaid) {
      browser.click("#paid-cash");
    }
    browser.awaitText("[data-opened]", "Completed");
    browser.press(Keys.ESCAPE);
    browser.awaitGone(Workers.card(id));
  }

  private void reconnect() {
    broadband.set(State.UP);
    Workers.open(browser, "Orders");
    browser.awaitText("#live", "Live", Duration.ofSeconds(40));
    Workers.awaitNoStatus(browser, "#unsent");
  }

  private void compareBooks() {
    await().untilAsserted(() -> assertThat(arrived()).isEqualTo(orders));
    assertThat(browser.count("#refused")).isZero();
    JsonNode ledger = shop.at("GET", "/takings", "").path("ledger");
    assertThat(ledger.path("cashInTillPence").asLong()).as("the till").isEqualTo(taken.get("CASH"));
    assertThat(ledger.at("/totals/grossPence").asLong())
        .as("the sales")
        .isEqualTo(taken.values().stream().mapToLong(pence -> pence).sum());
    assertThat(ledger.path("till").findValuesAsText("kind")).isSubsetOf("VOID", "OTHER_PRICE");
  }

  private Map<String, String> arrived() {
    Map<String, String> found = new TreeMap<>();
    for (JsonNode order : shop.at("GET", "/orders?status=all&limit=100", "").path("items")) {
      List<String> facts =
          Stream.of("number", "status", "totalPence")
              .map(name -> order.path(name).asText())
              .toList();
      found.put(order.path("id").asText(), String.join(" ", facts));
    }
    return found;
  }

  private void awaitKept(String release) {
    await("the page is kept")
        .pollInSameThread()
        .atMost(Duration.ofSeconds(30))
        .until(
            () -> String.valueOf(browser.driver().executeAsyncScript(IS_KEPT)).startsWith(release));
  }

  private Browser start() {
    Browser started = Browser.onTablet(profile, broadband);
    started.beforePages(plantedBug);
    return started;
  }

  private void restart() {
    browser.close();
    browser = start();
    openCounter();
  }

  private void openCounter() {
    browser.visit(shop.home + "/kitchen#/new/" + shop.id);
    browser.find("[data-dish]");
  }

  @Override
  public void close() throws IOException {
    browser.close();
    broadband.close();
  }
}
