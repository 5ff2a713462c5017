package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The steps of customers on their page, and helpers for calls to the API. */
final class Customer {
  static final String POSTCODE = "DH1 3LE";

  /** A restaurant that never closes, so that the tests also work at night. */
  static final String RESTAURANT = "dh1-3le-burger";

  /** The first choice of each option of that restaurant's first dish. */
  static final String CHOICES = "Chips and a soft drink, Garlic mayo";

  static final String CARD_LINK = "[data-restaurant='" + RESTAURANT + "'] h2 a";

  static final String KNOWS_TWO_FRONT_ENDS =
      "JSON.parse(localStorage.getItem('grapevine.frontEnds'))?.length === 2";

  /** How long an order's page waits for Stripe before it offers the door. */
  static final int PAYING_MILLIS = 9_000;

  private static final int DISHES_MAX = 20;
  private static final Duration ANSWER_MAX = Duration.ofSeconds(20);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private Customer() {}

  static void fillBasket(Browser browser, String frontEnd) {
    browser.visit(frontEnd + "/#/menu/" + RESTAURANT + "?postcode=DH1+3LE");
    addDishes(browser);
  }

  /**
   * Adds one dish until the minimum for a delivery is reached, with options if the menu has any.
   */
  static void addDishes(Browser browser) {
    String choose = "//li[@class='dish']//button[.='Choose']";
    browser.find(".dish > button");
    if (!browser.isShown(choose)) {
      addPlainDishes(browser);
      return;
    }
    repeatUntilMinimum(
        browser,
        () -> {
          browser.click(choose);
          // At least two, so that a kitchen can shorten the line.
          browser.click("dialog [aria-label='Add one']");
          chooseAndAdd(browser);
        });
  }

  static void addPlainDishes(Browser browser) {
    repeatUntilMinimum(browser, () -> browser.click("//li[@class='dish']//button[.='Add']"));
  }

  private static void repeatUntilMinimum(Browser browser, Runnable add) {
    int added = 0;
    do {
      assertThat(added++).as("dishes in the basket").isLessThan(DISHES_MAX);
      add.run();
    } while ((Boolean)
        browser.run(
            "return document.querySelector('.basket').textContent.includes('more for delivery')"));
  }

  /** Takes the first choice of each option in the open dialog of a dish. */
  static void chooseAndAdd(Browser browser) {
    browser.find("dialog fieldset");
    for (int option = browser.count("dialog fieldset"); option > 0; option--) {
      browser.click("dialog fieldset:nth-of-type(" + option + ") input");
    }
    browser.click("dialog .main");
    browser.awaitTrue("document.querySelector('dialog') === null");
  }

  static void toCheckout(Browser browser) {
    browser.click("#to-checkout, .to-basket .button");
    browser.find("#deliver-name");
    browser.awaitText("#place", "Order and pay");
  }

  static void sayWhere(Browser browser) {
    browser.type("#deliver-name", "Ada King");
    browser.type("#deliver-line1", "1 North Road");
    browser.type("#deliver-phone", "0191 496 0000");
  }

  /** Waits for the page of a new order and returns its id. */
  static String placed(Browser browser) {
    browser.awaitText("#status", "Placed");
    return orderId(browser);
  }

  /** The id of the order whose page is open. */
  static String orderId(Browser browser) {
    return browser.url().replaceAll(".*/order/([^?]*).*", "$1");
  }

  /** Places an order from start to end and returns its id. */
  static String order(Browser browser, String frontEnd) {
    fillBasket(browser, frontEnd);
    toCheckout(browser);
    sayWhere(browser);
    browser.click("#place");
    return placed(browser);
  }

  /** How many orders the API lists for this browser's customer. */
  static int orders(Browser browser, String frontEnd) {
    Object guest = browser.run("return JSON.parse(localStorage.getItem('grapevine.guest'))");
    Object tokens =
        browser.run("return JSON.parse(localStorage.getItem('grapevine.tokens')).join(',')");
    return send(
            "GET",
            frontEnd + "/v1/orders",
            "",
            "Grapevine-Guest",
            guest.toString(),
            "Causal-Token",
            tokens.toString())
        .path("items")
        .size();
  }

  static JsonNode post(String url, String json, String... headers) {
    return send("POST", url, json, headers);
  }

  static JsonNode send(String method, String url, String json, String... headers) {
    try {
      return Json.mapper().readTree(exchange(method, url, json, headers).body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends a request, which must succeed. Like a page, it repeats it while the cluster is slow. */
  static HttpResponse<String> exchange(String method, String url, String json, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(json));
    if (!method.equals("GET") && !List.of(headers).contains("Idempotency-Key")) {
      request.header("Idempotency-Key", UUID.randomUUID().toString());
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    HttpResponse<String> answer =
        await(method + " " + url)
            .pollDelay(Duration.ZERO)
            .pollInSameThread()
            .atMost(ANSWER_MAX)
            .until(
                () -> HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()),
                sent -> sent.statusCode() != 503 && sent.statusCode() != 504);
    if (answer.statusCode() >= 300) {
      throw new IllegalStateException(method + " " + url + ": " + answer.body());
    }
    return answer;
  }
}
