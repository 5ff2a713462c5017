package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The kitchen page keeps the screen awake, and warns when its new-order alarm cannot sound. */
class KitchenReadyTest {
  /** As on an iPad: sound starts only while a tap is handled, and the system can take it away. */
  private static final String STRICT_SOUND =
      """
      navigator.audioSession = {type: 'auto'};
      window.AudioContext = class extends AudioContext {
        forced = 'suspended';
        frozenAt = null;
        constructor() { super(); window.sound = this; }
        get state() { return this.forced; }
        get currentTime() { return this.frozenAt ?? performance.now() / 1000; }
        resume() {
          if (!['touchend', 'click'].includes(window.event?.type)) { return new Promise(() => {}); }
          this.forced = this.forced === 'suspended' ? 'running' : this.forced;
          return Promise.resolve();
        }
      };
      """;

  private static final String WAKE_LOCK =
      """
      window.locks = [];
      Object.defineProperty(navigator, 'wakeLock', {value: {async request(type) {
        if (window.refuses) { throw new DOMException('No', 'NotAllowedError'); }
        locks.push({type, released: false, async release() { this.released = true; }});
        return locks[locks.length - 1];
      }}});
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  @AutoClose private final Browser browser = Browser.openFull(Browser.PHONE);

  @BeforeAll
  static void createAccount() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
  }

  private void openBoard(String frontEnd) {
    Workers.logIn(browser, frontEnd + "/kitchen", "Olga");
    browser.click("#restaurants a");
    browser.awaitText("#live", "Live");
  }

  @Test
  void after_a_reload_or_an_interruption_it_says_so_and_a_tap_brings_the_sound_back() {
    browser.beforePages(STRICT_SOUND);
    openBoard(home);
    browser.click("#ring");
    Workers.awaitStatus(browser, "#sound", "Sound is on");
    browser.driver().navigate().refresh();
    browser.awaitText("#silent", "Order alerts are not working");
    browser.picture("kitchen-silent");
    Workers.look(browser, "a page that cannot ring");
    tapUntilItRings();
    assertThat(browser.run("return navigator.audioSession.type")).isEqualTo("playback");
    for (String harm : List.of("forced = 'suspended'", "forced = 'interrupted'", "frozenAt = 1")) {
      browser.run("window.sound." + harm);
      tapUntilItRings();
    }
    browser.click("#all-statuses", "#sound-switch");
    Workers.awaitStatus(browser, "#sound", "Sound is off");
    assertThat(browser.complaints()).isEmpty();
  }

  private void tapUntilItRings() {
    browser.awaitText("#silent", "Order alerts are not working");
    Workers.awaitStatus(browser, "#sound", "Alerts are not working");
    var at = browser.find("h1").getRect();
    Map<String, Object> finger = Map.of("x", at.x + 5, "y", at.y + 5);
    browser
        .driver()
        .executeCdpCommand(
            "Input.dispatchTouchEvent",
            Map.of("type", "touchStart", "touchPoints", List.of(finger)));
    browser
        .driver()
        .executeCdpCommand(
            "Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
    Workers.awaitStatus(browser, "#sound", "Sound is on");
    assertThat(browser.isShown("#silent")).isFalse();
  }

  @Test
  void the_screen_is_kept_awake_again_after_the_page_was_hidden() {
    browser.beforePages(WAKE_LOCK);
    openBoard(home);
    browser.awaitTrue("locks.length === 1 && locks[0].type === 'screen'");
    String hideAndShow =
        "locks[locks.length - 1].released = true; document.dispatchEvent(new Event('visibilitychange'));";
    browser.run(hideAndShow);
    browser.awaitTrue("locks.length === 2");
    browser.run("window.refuses = true; " + hideAndShow);
    Workers.awaitStatus(browser, "#sleeps", "The screen may go to sleep");
    browser.run("window.refuses = false");
    browser.click("h1");
    Workers.awaitNoStatus(browser, "#sleeps");
    assertThat(browser.run("return locks.filter(lock => !lock.released).length")).isEqualTo(1L);
  }

  @Test
  void without_a_wake_lock_it_says_what_to_do() {
    browser.beforePages("delete Navigator.prototype.wakeLock;");
    openBoard(home);
    Workers.awaitStatus(
        browser, "#sleeps", "This browser cannot keep the screen on. Set this device");
    openBoard(home.replace("127.0.0.1", Browser.PLAIN_HOST));
    Workers.awaitStatus(browser, "#sleeps", "Without https, this page cannot keep the screen on");
    Workers.look(browser, "a page on plain http");
    browser.picture("kitchen-sleeps");
  }

  @Test
  void without_orders_it_says_in_every_view_that_it_cannot_ring() {
    browser.beforePages(
        """
        const real = window.fetch;
        window.fetch = (url, options) => sessionStorage.cut && url.includes('/v1/events')
          ? Promise.reject(new TypeError('cut')) : real(url, options);
        """);
    openBoard(home);
    Workers.open(browser, "Menu");
    browser.run("sessionStorage.cut = 'yes'");
    browser.driver().navigate().refresh();
    browser.awaitText("#offline", "This page is not receiving orders");
    browser.run("delete sessionStorage.cut; dispatchEvent(new Event('online'))");
    browser.awaitGone("#offline");
  }
}
