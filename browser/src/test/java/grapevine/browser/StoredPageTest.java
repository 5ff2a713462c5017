package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Cookie;

/** A real browser clears what the list in shared/stored.js says, and keeps the rest. */
@NullMarked
class StoredPageTest {
  /** Gives a script the list, and one entry for each value and database in it. */
  private static final String WITH_LIST =
      """
      const done = request => new Promise(end => (request.onsuccess = () => end(request.result)));
      const inDatabase = async (name, work) => {
        const opening = indexedDB.open(name);
        opening.onupgradeneeded = () => opening.result.createObjectStore('values');
        const database = await done(opening);
        const result = await done(work(database.transaction('values', 'readwrite').objectStore('values')));
        database.close();
        return result;
      };
      return $modules.load('shared/stored.js').then(async ({STORED, rowOf}) => {
        const entries = STORED.filter(row => !['cache', 'cookie'].includes(row.place))
          .flatMap(row => row.names.map(name => ({...row, name, key: `grapevine.${name}`, storage: window[row.place]})));
        %s
      });
      """;

  /** The pages ignore a value that is not JSON, and a key of a database that is a number. */
  private static final String FILL_EVERY_ROW =
      """
      for (const {name, key, storage} of entries) {
        storage ? storage[key] ??= 'planted' : await inDatabase(name, values => values.put('planted', 0));
      }
      """;

  /**
   * The names that are there although one of the endings clears them, or gone although none does.
   */
  private static final String DEPARTURES =
      """
      const departures = [];
      for (const {name, key, storage, clearedBy} of entries) {
        const isThere = Boolean(storage ? storage[key] : await inDatabase(name, values => values.get(0)));
        isThere === clearedBy.some(ending => arguments[0].includes(ending)) && departures.push(`${name} ${isThere ? 'stays' : 'is gone'}`);
      }
      return departures;
      """;

  private static final String WITHOUT_ROW =
      """
      const keys = [localStorage, sessionStorage].flatMap(Object.keys).map(key => key.replace('grapevine.', ''));
      return [...keys, ...(await indexedDB.databases()).map(each => each.name), ...await caches.keys(), ...arguments[0]].filter(name => !rowOf(name));
      """;

  @RegisterExtension private static final LyonCluster lyon = new LyonCluster();

  private final LyonShop shop = lyon.shop();
  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @BeforeEach
  void openTheBoard() {
    browser.keepTimeWith(lyon.cluster().clock());
    shop.openBoard(browser, "en", List.of());
  }

  @Test
  void a_logout_clears_what_the_list_says() {
    parkOneCallerAndBeginAnother();
    browser.awaitKept("/kitchen");
    List<String> cookies =
        browser.driver().manage().getCookies().stream().map(Cookie::getName).toList();
    assertThat(withList(WITHOUT_ROW, cookies)).isEmpty();
    browser.visit(shop.home + "/kitchen#/account");
    browser.find(".who");
    withList(FILL_EVERY_ROW + "return [];", List.of());

    browser.click("//button[.='Log out']");
    browser.find(Workers.LOGIN_FORM);

    // The page deletes 'push' itself, when it has ended the subscriptions.
    assertThat(withList(DEPARTURES, List.of("logout", "end of login")))
        .containsExactly("push is gone");
    assertThat(stored()).doesNotContain("Priya", "Quentin");
  }

  @Test
  void an_expired_login_clears_the_copies_and_keeps_the_parked_order() {
    parkOneCallerAndBeginAnother();
    withList(FILL_EVERY_ROW + "return [];", List.of());

    letPass(Duration.ofHours(13));
    browser.run(
        "return $modules.load('shared/api.js').then(api => api.mends({code: 'SESSION_EXPIRED', authorization: api.headers().Authorization}))");
    browser.find(Workers.LOGIN_FORM);

    assertThat(withList(DEPARTURES, List.of("end of login"))).containsExactly("session is gone");
    assertThat(stored()).contains("Priya");
  }

  @Test
  void a_removed_tablet_clears_what_the_list_says_with_its_parked_order_and_keeps_its_sale() {
    pair();
    browser.offline(true);
    browser.click("#tabs a[href^='#/new/']", shop.tile("Kebab"), "#pay-cash", "#cash-exact");
    String sale = Workers.placed(browser);
    parkOneCallerAndBeginAnother();
    withList(FILL_EVERY_ROW + "return [];", List.of());
    shop.at("GET", "/tablets", "")
        .path("items")
        .forEach(it -> shop.at("DELETE", "/tablets/" + it.path("id").asText(), ""));
    // A front end trusts a session for five seconds.
    lyon.cluster().setTimeOfDay(lyon.cluster().clock().instant().plusSeconds(6));

    browser.offline(false);
    browser.awaitText("#unpaired", "This tablet was removed");
    browser.awaitText("#unsent", "The owner or a manager has to log in");

    assertThat(stored()).doesNotContain("Priya", "Quentin", "06 12 34 56 78");
    // The page has loaded again, and has moved the taps in 'pressed' into its queue.
    assertThat(withList(DEPARTURES, List.of("removal", "unpairing", "end of login")))
        .containsExactly("pressed is gone");
    Workers.logInByForm(browser, shop.home + "/kitchen#/", "Karim");
    await().ignoreExceptions().until(() -> shop.seen(sale).path("paid").asBoolean());
  }

  @Test
  void parked_and_half_entered_orders_leave_an_open_page_after_a_day_each() {
    pair();
    browser.offline(true);
    parkOneCallerAndBeginAnother();
    letPass(Duration.ofHours(23));
    assertThat(browser.text("#parked")).contains("Priya");
    browser.click(shop.tile("Frites"));

    letPass(Duration.ofHours(2));
    assertThat(browser.count("#parked button")).isZero();
    assertThat(stored()).doesNotContain("Priya").contains("Quentin");

    withList(FILL_EVERY_ROW + "return [];", List.of());
    letPass(Duration.ofHours(23));
    browser.awaitTrue("document.querySelector('#caller-name')?.value === ''");
    assertThat(withList(DEPARTURES, List.of()))
        .containsExactly("caller is gone", "caller-basket is gone");
  }

  @Test
  void a_jump_of_over_a_week_clears_a_parked_order_only_if_the_servers_clock_agrees() {
    pair();
    browser.offline(true);
    parkOneCallerAndBeginAnother();
    String hear =
        "return $modules.load('shared/clearing.js').then(it => it.hearServerTime(Date.now()))";
    browser.run(hear);
    letPass(Duration.ofDays(730));
    assertThat(stored()).contains("Priya", "Quentin");

    browser.run(hear);
    letPass(Duration.ofMinutes(1));
    assertThat(stored()).doesNotContain("Priya", "Quentin");
  }

  @Test
  void a_copy_of_the_open_orders_is_deleted_after_31_days_without_a_connection() {
    String nameAfterDays =
        """
        const days = arguments[0];
        return Promise.all(['shared/copies.js', 'offline/board-orders.js'].map(path => $modules.load(path))).then(async ([copies, {BoardOrders}]) => {
          copies.keepCopy('orders other', {orders: [{deliverTo: {name: 'Priya'}}], later: [], at: Date.now() - days * 86_400_000});
          await new BoardOrders('other').useCopy();
          return (await copies.copyOf('orders other'))?.orders[0]?.deliverTo.name ?? 'nobody';
        });
        """;

    assertThat(browser.run(nameAfterDays, 30)).isEqualTo("Priya");
    assertThat(browser.run(nameAfterDays, 32)).isEqualTo("nobody");
  }

  @Test
  void what_release_0_7_0_has_stored_is_read_and_expires() {
    browser.run(
        """
        const parked = (name, hours) => ({id: name, restaurantId: arguments[0], at: Date.now() - hours * 3_600_000, basket: null, caller: {channel: 'TELEPHONE', name}});
        localStorage['grapevine.caller-parked'] = JSON.stringify([parked('Olga', 25), parked('Priya', 1)]);
        localStorage['grapevine.caller'] = JSON.stringify({channel: 'TELEPHONE', name: 'Quentin'});
        """,
        shop.id);
    browser.driver().navigate().refresh();
    browser.click("#tabs a[href^='#/new/']");

    browser.awaitText("#parked", "Priya");
    assertThat(browser.property("#caller-name", "value")).isEqualTo("Quentin");
    assertThat(stored()).doesNotContain("Olga");

    letPass(Duration.ofHours(25));
    assertThat(stored()).doesNotContain("Priya", "Quentin");
  }

  @Test
  void a_page_cannot_store_a_name_without_a_row() {
    Object refusal =
        browser.run(
            "return $modules.load('shared/store.js').then(store => store.write('regulars', 1)).catch(error => error.message)");

    assertThat(refusal).isEqualTo("Add a row for regulars to shared/stored.js.");
    assertThat(stored()).doesNotContain("regulars");
  }

  private void pair() {
    Workers.open(browser, "Settings", "Access");
    browser.click("#add-tablets summary");
    browser.type("#tablet-name", "Till " + shop.at("GET", "/tablets", "").path("items").size());
    browser.click("#save-pair");
    browser.awaitText("#live", "Live");
    await()
        .pollInSameThread()
        .until(() -> stored().contains("Tiramisu") && stored().contains("tablet-people"));
  }

  private void parkOneCallerAndBeginAnother() {
    browser.click("#tabs a[href^='#/new/']", "#channel-TELEPHONE", shop.tile("Kebab"));
    browser.type("#caller-name", "Priya");
    browser.type("#caller-phone", "06 12 34 56 78");
    browser.click("#park");
    browser.awaitText("#parked", "Priya");
    browser.click("#channel-TELEPHONE", shop.tile("Kebab"));
    browser.type("#caller-name", "Quentin");
    assertThat(stored()).contains("Priya", "Quentin");
  }

  /** As if the device had slept for so long. */
  private void letPass(Duration time) {
    browser.run(
        "const [now, millis] = [Date.now, arguments[0]]; Date.now = () => now() + millis;"
            + " document.dispatchEvent(new Event('visibilitychange'))",
        time.toMillis());
  }

  private List<String> withList(String script, List<String> argument) {
    return ((List<?>) browser.run(WITH_LIST.formatted(script), argument))
        .stream().map(String::valueOf).toList();
  }

  private String stored() {
    return String.valueOf(browser.run(OfflinePageTest.STORED));
  }
}
