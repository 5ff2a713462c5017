package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A new owner stops false orders with only the kitchen's page. */
@NullMarked
class FalseOrdersPageTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo();

  @AutoClose private final Browser browser = Browser.open(Browser.DESK);

  /** They come from this machine, so not even an address shows that they belong together. */
  @Test
  void ten_false_orders_with_ten_guests_and_numbers_are_stopped_in_three_taps() throws Exception {
    String home = cluster.frontEnd(1);
    OpenShop shop = OpenShop.inDurham(home, "The Oak", "Olga");
    String dish = shop.addDish("{'name':'Leek pie','category':'Pies','pricePence':1200}");
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/inbox/" + shop.id);
    for (int prank = 0; prank < 10; prank++) {
      assertThat(order(shop, dish, prank)).contains("PLACED");
    }
    browser.awaitTrue("document.querySelectorAll('.ticket .first-order').length === 10");
    browser.picture("first-orders");

    browser.click(".ticket [data-do=block]", "#block [data-do=tick-all]");
    browser.awaitText("#block-count", "Orders selected: 10");
    browser.awaitText("#block", "07700 90012");
    assertThat(browser.count("#block [data-do=online-only]")).isZero();
    Workers.look(browser, "block");
    browser.picture("block");
    browser.click("#block [data-do=refuse]");

    browser.awaitTrue("document.querySelectorAll('.ticket, #block, [data-lost]').length === 0");
    assertThat(order(shop, dish, 7)).contains("Please call the restaurant.");

    browser.visit(home + "/kitchen#/payments/" + shop.id);
    browser.awaitText("#blocks", "and 9 more");
    browser.type("#door-total", "10");
    browser.click("#save-limits");
    browser.awaitText("#limits-said", "Saved");
    Workers.look(browser, "limits");
    browser.picture("limits");
    browser.click("#blocks [data-do=lift]");
    browser.awaitText("#blocks", "Nobody is blocked.");
    assertThat(order(shop, dish, 7)).contains("more than £10.00");
    assertThat(browser.complaints()).isEmpty();
  }

  /** As a new guest. Returns the order, or the refusal. */
  private static String order(OpenShop shop, String dish, int prank)
      throws IOException, InterruptedException {
    String order =
        """
        {"restaurantId":"%s","service":"COLLECTION","lines":[{"itemId":"%s","quantity":1}],
        "paymentMethod":"CASH","deliverTo":{"name":"Guest %3$d","phone":"07700 90012%3$d"}}\
        """
            .formatted(shop.id, dish, prank);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(shop.home + "/v1/orders"))
            .headers("Content-Type", "application/json", "Idempotency-Key", "" + UUID.randomUUID())
            .POST(HttpRequest.BodyPublishers.ofString(order))
            .build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
