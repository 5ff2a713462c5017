package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Tests push notifications, from turning them on to showing one. The browser subscribes at the
 * test's own push service, and the test passes each decrypted message to the real service worker.
 */
class PushPageTest {
  /** Chromium numbers its workers' registrations from 0, and ignores a number that is not there. */
  private static final int REGISTRATIONS_MAX = 32;

  /** A subscription's address is the service, its scope, and the count of all that were made. */
  private static final String STUB =
      """
      {
        const [service, keys] = ['%s', {p256dh: '%s', auth: '%s'}];
        const subscription = name => {
          const kept = JSON.parse(localStorage.getItem(name));
          return kept && {options: {applicationServerKey: new Uint8Array(kept.key).buffer},
            toJSON: () => ({endpoint: kept.endpoint, keys}), unsubscribe: async () => localStorage.removeItem(name)};
        };
        window.ServiceWorkerRegistration && Object.defineProperty(ServiceWorkerRegistration.prototype, 'pushManager', {get() {
          const name = new URL(this.scope).pathname;
          return {
            getSubscription: async () => subscription(name),
            subscribe: async ({applicationServerKey}) => {
              localStorage.made = Number(localStorage.made ?? 0) + 1;
              localStorage.setItem(name, JSON.stringify({key: [...applicationServerKey], endpoint: service + name + localStorage.made}));
              return subscription(name);
            },
          };
        }});
        const ask = Notification.requestPermission;
        window.asked = 0;
        Notification.requestPermission = () => (asked++, ask.call(Notification));
      }
      """;

  @TempDir static Path folder;
  @AutoClose private static PushService service;
  @AutoClose private static RunningCluster cluster;
  private static String home;
  private static String[] owner;

  @AutoClose private final Browser browser = Browser.openFull(Browser.PHONE);

  @BeforeAll
  static void start(@TempDir Path programs) throws Exception {
    service = new PushService(programs);
    cluster = new RunningCluster(() -> folder, 1, 1).callingOnly(service.sockets());
    cluster.beforeAll(null);
    home = cluster.frontEnd(1);
    service.allowAt(home);
    Workers.owner(home, "Olga");
    owner = Workers.session(home, "Olga");
  }

  @BeforeEach
  void stubPushManager() {
    browser.beforePages(
        STUB.formatted(service.origin(), service.key("p256dh"), service.key("auth")));
    permit("granted");
  }

  @AfterEach
  void resetPermissions() {
    browser.driver().executeCdpCommand("Browser.resetPermissions", Map.of());
  }

  @Test
  void a_guest_is_told_of_the_next_step_and_a_message_that_cannot_be_read_shows_too()
      throws Exception {
    String order = Customer.order(browser, home);
    browser.awaitText("#push", "Get order updates");
    assertThat(browser.run("return asked")).isEqualTo(0L);
    switchOn("order updates on this device");
    Workers.look(browser, "an order with notifications");
    browser.picture("push-order");

    Workers.move(home, order, "accept", owner);
    JsonNode message = service.messageAt("/1");

    deliver(message.toString());
    assertThat(shown("Your order is accepted")).isEqualTo(home + "/#/order/" + order);
    deliver("no JSON");
    assertThat(shown("You have an update")).isEqualTo(home + "/");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_kitchen_subscribes_anew_for_another_key_or_session_and_its_logout_ends_the_subscription()
      throws Exception {
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/inbox/" + Customer.RESTAURANT);
    switchOn("even when the screen is off");
    Workers.look(browser, "a kitchen with notifications");
    List<String> before = subscriptions(owner);
    assertThat(before).hasSize(1);

    browser.run(
        "localStorage['/kitchen'] = JSON.stringify({...JSON.parse(localStorage['/kitchen']), key: [4]})");
    browser.driver().navigate().refresh();
    await().until(() -> subscriptions(owner), now -> now.size() == 1 && !now.equals(before));
    Workers.order(home, owner);
    assertThat(service.messageAt("/kitchen2").path("title").asText()).startsWith("New order");

    browser.visit(home + "/kitchen#/account");
    browser.click("#log-out-everywhere");
    browser.type("#everywhere-password", Workers.PASSWORD, Keys.ENTER);
    browser.awaitText("dialog", "You have been logged out on all other devices.");
    browser.click("dialog [data-do=close]");
    owner = Workers.session(home, "Olga");
    await().until(() -> subscriptions(owner), now -> now.size() == 1);

    browser.click("//button[.='Log out']");
    browser.awaitTrue("!localStorage['/kitchen'] && !localStorage['grapevine.push']");
    assertThat(subscriptions(owner)).isEmpty();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_courier_is_told_of_offers_in_the_chosen_area_until_the_switch_is_off() throws Exception {
    Workers.account(home, "Carl", "COURIER");
    String[] carl = Workers.session(home, "Carl");
    Workers.logIn(browser, home + "/courier", "Carl");
    chooseDistricts("LS6");
    switchOn("for deliveries in LS6");
    chooseDistricts("DH1");
    browser.awaitText("#push-switch", "for deliveries in DH1");
    browser.awaitTrue("localStorage['grapevine.push'].includes('DH1')");
    Workers.look(browser, "a courier with notifications");
    browser.picture("push-courier");

    Workers.move(home, Workers.order(home, owner), "accept", owner);
    assertThat(service.messageAt("/courier1").path("path").asText()).isEqualTo("/courier#/");

    browser.click("#push");
    browser.awaitText("#push", "Get alerts for nearby deliveries");
    assertThat(subscriptions(carl)).isEmpty();
    assertThat(browser.run("return localStorage['/courier']")).isNull();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void each_obstacle_gets_a_sentence_that_says_what_to_do() {
    Workers.account(home, "Cleo", "COURIER");
    permit("denied");
    Workers.logIn(browser, home + "/courier", "Cleo");
    tap("Allow them in your browser or phone settings");
    browser.run("delete window.PushManager");
    tap("use a newer browser");
    browser.run("navigator.standalone = false");
    tap("Add to Home Screen");

    Workers.logIn(browser, home.replace("127.0.0.1", Browser.PLAIN_HOST) + "/courier", "Cleo");
    tap("over https");
    assertThat(subscriptions(Workers.session(home, "Cleo"))).isEmpty();
  }

  /** No browser lets a test tap a notification, so the worker runs with windows of the test. */
  @Test
  void a_tap_on_a_notification_uses_an_open_window_of_its_page_or_else_opens_one()
      throws IOException {
    String worker =
        Files.readString(Path.of("../frontend/src/main/resources/web/service-worker.js"));
    String tap =
        """
        const [wanted, ...open] = arguments;
        const done = [];
        const self = new EventTarget();
        const clients = {
          matchAll: async () => open.map(url => ({url, focus: () => done.push(`focus ${url}`), navigate: to => done.push(`go ${to}`)})),
          openWindow: url => done.push(`open ${url}`),
        };
        %s
        let work;
        self.dispatchEvent(Object.assign(new Event('notificationclick'),
          {notification: {data: wanted, close() {}}, waitUntil: promise => (work = promise)}));
        return work.then(() => done.join(', '));
        """
            .formatted(worker);
    String board = home + "/kitchen#/inbox/r1";
    String menu = home + "/kitchen#/menu/r1";

    assertThat(browser.run(tap, board, menu, board)).isEqualTo("focus " + board);
    assertThat(browser.run(tap, board, menu)).isEqualTo("focus " + menu + ", go " + board);
    assertThat(browser.run(tap, board, home + "/courier")).isEqualTo("open " + board);
  }

  private void permit(String setting) {
    browser
        .driver()
        .executeCdpCommand(
            "Browser.setPermission",
            Map.of(
                "origin", home, "permission", Map.of("name", "notifications"), "setting", setting));
  }

  private void switchOn(String promise) {
    tap(promise);
    assertThat(browser.text("#push")).isEqualTo("Turn off notifications");
  }

  private void tap(String answer) {
    browser.click("#push:not([aria-busy])");
    browser.awaitText("#push-switch", answer);
  }

  private void chooseDistricts(String districts) {
    browser.click("#area");
    browser.type("#districts", districts);
    browser.click("#choose-districts");
    browser.awaitText("#area", districts);
  }

  private void deliver(String data) {
    browser.driver().executeCdpCommand("ServiceWorker.enable", Map.of());
    for (int id = 0; id < REGISTRATIONS_MAX; id++) {
      browser
          .driver()
          .executeCdpCommand(
              "ServiceWorker.deliverPushMessage",
              Map.of("origin", home, "registrationId", Integer.toString(id), "data", data));
    }
  }

  /** Waits for the notification, and returns the address that it opens. */
  private Object shown(String title) {
    String find =
        """
        return navigator.serviceWorker.getRegistration().then(worker => worker.getNotifications())
          .then(all => all.find(each => each.title === arguments[0])?.data);
        """;
    return await(title).until(() -> browser.run(find, title), Objects::nonNull);
  }

  private static List<String> subscriptions(String[] session) {
    return Customer.send("GET", home + "/v1/push-subscriptions", "", session)
        .findValuesAsText("id");
  }
}
