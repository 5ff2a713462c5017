package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Test helpers that act as restaurant staff, couriers and a customer through the API. */
final class Workers {
  private static final Duration DONE_MAX = Duration.ofSeconds(20);

  /** How often an open order looks for messages. */
  static final int TALK_MILLIS = 5_000;

  static final String PASSWORD = "correct horse";

  /** The form for a PIN has the same class, and is there while somebody is logged in. */
  static final String LOGIN_FORM = "form.login:has(input[name=name])";

  static final String[] OPERATOR = {"Grapevine-Credential", RunningCluster.KEY.linkCredential()};

  /** The elements that reach further to the right than the screen and their parent. */
  private static final String STICKING_OUT =
      """
      const right = it => it.getBoundingClientRect().right;
      return [...document.querySelectorAll('body *')]
        .filter(it => right(it) > Math.max(document.documentElement.clientWidth, right(it.parentElement)))
        .slice(0, 5).map(it => it.outerHTML.slice(0, 200));
      """;

  /** Stores what a login by the form leaves behind: the session, the guest and the causal token. */
  private static final String LOGGED_IN =
      """
      Object.entries({session: {...%s, renewedAt: Date.now()}, guest: '%s', tokens: %s})
        .forEach(([name, value]) => localStorage.setItem('grapevine.' + name, JSON.stringify(value)));
      """;

  private Workers() {}

  static void account(String frontEnd, String name, String role) {
    String account =
        "{\"name\":\"%s\",\"password\":\"%s\",\"role\":\"%s\"}".formatted(name, PASSWORD, role);
    done(() -> Customer.post(frontEnd + "/v1/accounts", account, OPERATOR));
  }

  /** Creates an account and gives it the restaurant. */
  static void owner(String frontEnd, String name) {
    account(frontEnd, name, "RESTAURANT");
    give(frontEnd, Customer.RESTAURANT, name);
  }

  static void give(String frontEnd, String restaurant, String name) {
    String owner = frontEnd + "/v1/restaurants/" + restaurant + "/owner";
    done(() -> Customer.send("PUT", owner, "{\"account\":\"%s\"}".formatted(name), OPERATOR));
  }

  /** Lets a new person join the restaurant by a link. */
  static void employ(String frontEnd, String name, String job) {
    employ(frontEnd, Customer.RESTAURANT, name, job);
  }

  static void employ(String frontEnd, String restaurant, String name, String job) {
    String wanted =
        "{\"purpose\":\"STAFF\",\"restaurantId\":\"%s\",\"job\":\"%s\"}".formatted(restaurant, job);
    String secret =
        done(() -> Customer.post(frontEnd + "/v1/links", wanted, OPERATOR)).path("secret").asText();
    String use =
        "{\"secret\":\"%s\",\"name\":\"%s\",\"password\":\"%s\"}".formatted(secret, name, PASSWORD);
    done(() -> Customer.post(frontEnd + "/v1/links/use", use));
  }

  static void putAsOperator(String url, String json) {
    done(() -> Customer.send("PUT", url, json, OPERATOR));
  }

  /** Logs in and returns the header with the session. */
  static String[] session(String frontEnd, String name) {
    JsonNode session = Json.read(newSession(frontEnd, name).body(), JsonNode.class);
    return new String[] {"Authorization", "Bearer " + session.path("session").asText()};
  }

  private static HttpResponse<String> newSession(String frontEnd, String name) {
    String login = "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(name, PASSWORD);
    return done(() -> Customer.exchange("POST", frontEnd + "/v1/sessions", login));
  }

  /** Places an order for a dish with {@link Customer#CHOICES}, and returns its id. */
  static String order(String frontEnd, String[] customer) {
    return order(frontEnd, customer, "No onions <b>");
  }

  static String order(String frontEnd, String[] customer, String note) {
    return orderAt(frontEnd, customer, Customer.RESTAURANT, Customer.POSTCODE, note);
  }

  static String orderAt(
      String frontEnd, String[] customer, String id, String postcode, String note) {
    String restaurant = frontEnd + "/v1/restaurants/" + id;
    JsonNode dish = done(() -> dishWithOptions(frontEnd, id));
    long least =
        done(() -> Customer.send("GET", restaurant, "", customer))
            .path("minimumOrderPence")
            .asLong();
    long quantity = least / dish.path("pricePence").asLong() + 1;
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"%s","note":"%s",
        "lines":[{"itemId":"%s","quantity":%d,"choices":%s}],
        "deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}\
        """
            .formatted(id, postcode, note, dish.path("id").asText(), quantity, firstChoices(dish));
    // One key for all tries, so that it stays one order.
    String[] headers =
        Stream.concat(Stream.of(customer), Stream.of("Idempotency-Key", "" + UUID.randomUUID()))
            .toArray(String[]::new);
    return done(() -> Customer.post(frontEnd + "/v1/orders", order, headers)).path("id").asText();
  }

  /** Cancels all open orders, so that a test begins with an empty board. */
  static void clearBoard(String frontEnd, String[] owner) {
    clearBoard(frontEnd, Customer.RESTAURANT, owner);
  }

  static void clearBoard(String frontEnd, String restaurantId, String[] owner) {
    String inbox = frontEnd + "/v1/restaurants/" + restaurantId + "/orders";
    Customer.send("GET", inbox, "", owner)
        .path("items")
        .forEach(
            order -> {
              boolean isNew = order.path("status").asText().equals("PLACED");
              String command = isNew ? "/reject" : "/cancel";
              String path = frontEnd + "/v1/orders/" + order.path("id").asText() + command;
              done(() -> Customer.post(path, "{\"reason\":\"Done\"}", owner));
            });
  }

  /** A dish without choices. */
  static JsonNode dish(String frontEnd) {
    return dishes(frontEnd, Customer.RESTAURANT)
        .filter(each -> each.path("options").isEmpty())
        .findFirst()
        .orElseThrow();
  }

  /** The first dish with options, or the first dish if none has any. */
  private static JsonNode dishWithOptions(String frontEnd, String restaurant) {
    return dishes(frontEnd, restaurant)
        .min(Comparator.comparing(each -> each.path("options").isEmpty()))
        .orElseThrow();
  }

  private static Stream<JsonNode> dishes(String frontEnd, String restaurant) {
    JsonNode menu = Customer.send("GET", frontEnd + "/v1/restaurants/" + restaurant + "/menu", "");
    return all(menu.path("categories")).flatMap(category -> all(category.path("items")));
  }

  /** The id of the first choice of each option. The list prints as JSON. */
  private static List<JsonNode> firstChoices(JsonNode dish) {
    return all(dish.path("options")).map(option -> option.at("/choices/0/id")).toList();
  }

  private static Stream<JsonNode> all(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  /** Adds a dish with options to the telephone order on the kitchen's page. */
  static void addForCaller(Browser browser, String frontEnd) {
    String dish = dishWithOptions(frontEnd, Customer.RESTAURANT).path("id").asText();
    browser.click("[data-options='" + dish + "']");
    browser.find("dialog");
    look(browser, "dish dialog");
    browser.picture("telephone-dish");
    Customer.chooseAndAdd(browser);
  }

  static JsonNode seen(String frontEnd, String order, String[] viewer) {
    return done(() -> Customer.send("GET", frontEnd + "/v1/orders/" + order, "", viewer));
  }

  static void move(String frontEnd, String order, String command, String[] by) {
    move(frontEnd, order, command, "{}", by);
  }

  static void move(String frontEnd, String order, String command, String body, String[] by) {
    String path = frontEnd + "/v1/orders/" + order + "/" + command;
    done(() -> Customer.post(path, body, by));
  }

  static void write(String frontEnd, String order, String text, String[] by) {
    String path = frontEnd + "/v1/orders/" + order + "/messages";
    done(() -> Customer.post(path, "{\"text\":\"" + text + "\"}", by));
  }

  /** Retries, because changes made at one front end may reach another one a moment later. */
  private static <T> T done(Callable<T> work) {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(DONE_MAX)
        .ignoreExceptions()
        .until(work, answer -> true);
  }

  /**
   * Opens the page as this person. A browser that is new to the site is spared the form. One that
   * has been there uses it, because a login changes what the site has stored.
   */
  static void logIn(Browser browser, String page, String name) {
    String origin = Browser.originOf(page);
    if (browser.hasVisited(origin)) {
      logInByForm(browser, page, name);
      return;
    }
    HttpResponse<String> answer = newSession(origin.replace(Browser.PLAIN_HOST, "127.0.0.1"), name);
    String guest = answer.headers().firstValue("Grapevine-Guest").orElseThrow();
    String tokens = Json.text(answer.headers().allValues("Causal-Token"));
    browser.visitAfter(LOGGED_IN.formatted(answer.body(), guest, tokens), page);
    browser.awaitText(".who", name);
  }

  static void logInByForm(Browser browser, String page, String name) {
    browser.visit(page);
    browser.type("input[name=name]", name);
    browser.type("input[name=password]", PASSWORD);
    browser.click("form.login button.main");
    browser.awaitText(".who", name);
  }

  /** Opens a view of the kitchen's page or the office by its place, and then by its tab. */
  static void open(Browser browser, String place, String tab) {
    open(browser, place);
    browser.click("//nav[@id='tabs']/a[.='%s']".formatted(tab));
  }

  /** Opens the first view of a place. */
  static void open(Browser browser, String place) {
    browser.click("//*[@id='views']/a[.='%s']".formatted(place));
    browser.awaitText("#views [aria-current]", place);
  }

  /** Shows the takings of yesterday and today. */
  static void openMoney(Browser browser, String frontEnd) {
    LocalDate today = TestClock.today(Region.byDefault().zone());
    browser.visit(
        "%s/kitchen#/money/%s?from=%s&to=%s"
            .formatted(frontEnd, Customer.RESTAURANT, today.minusDays(1), today));
  }

  /** Checks that the view is accessible, in light and dark, and no wider than the screen. */
  static void look(Browser browser, String view) {
    assertThat(browser.barriers()).as(view).isEmpty();
    assertThat(browser.barriersInTheDark()).as("%s in the dark", view).isEmpty();
    Object beyond =
        browser.run(
            "return document.documentElement.scrollWidth - document.documentElement.clientWidth");
    assertThat(beyond).as(() -> view + " does not fit: " + browser.run(STICKING_OUT)).isEqualTo(0L);
  }

  /** Waits until this front end knows of a second one, so that the pages it serves do too. */
  static void awaitTwoFrontEnds(String frontEnd) {
    await()
        .atMost(DONE_MAX)
        .until(
            () -> Customer.send("GET", frontEnd + "/v1/cluster", "").path("frontEnds").size() == 2);
  }

  /** Waits until the kitchen's status line has this status, whether first or in its list. */
  static void awaitStatus(Browser browser, String css, String text) {
    browser.awaitTrue(
        "document.querySelector('#status %s')?.textContent.includes(%s)"
            .formatted(css, Json.text(text)));
  }

  static void awaitNoStatus(Browser browser, String css) {
    browser.awaitTrue("!document.querySelector('#status %s')".formatted(css));
  }

  /** The id of the order that the counter has just taken. */
  static String placed(Browser browser) {
    return String.valueOf(browser.find("#placed").getDomAttribute("data-order"));
  }

  /** Clicks a print button, and returns the text of the sheet that the browser is to print. */
  static String printed(Browser browser, String button) {
    browser.run(
        "window.printed = null; window.print = () => window.printed = document.querySelector('.printing .printout').textContent");
    browser.click(button);
    browser.awaitTrue("window.printed !== null");
    return String.valueOf(browser.run("return window.printed"));
  }

  static String card(String order) {
    return "[data-order='" + order + "']";
  }

  static String press(String order, String command) {
    return card(order) + " [data-do='" + command + "']";
  }

  /** A button of the order that is open above the kitchen's board. */
  static String pressOpened(String order, String command) {
    return "[data-opened='" + order + "'] [data-do='" + command + "']";
  }

  /** Answers the first question of the set-up, for a country with one time zone. */
  static void chooseCountry(Browser browser, String country) {
    browser.find("#country option[value=" + country + "]").click();
    browser.click("#save-region");
    browser.awaitText("h1", "Your business");
  }
}
