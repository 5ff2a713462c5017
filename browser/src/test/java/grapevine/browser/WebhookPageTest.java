package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.port.OnePort;
import grapevine.ordering.orders.OrderNumber;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An operator allows a till in the shop's own network, and an owner connects it. */
class WebhookPageTest {
  @TempDir static Path folder;

  private static final List<String> bodies = new CopyOnWriteArrayList<>();
  private static final AtomicInteger status = new AtomicInteger(200);
  private static final HttpServer till = till();

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).callingOnly(new OnePort(till.getAddress().getPort()));

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @AfterAll
  static void stopTill() {
    till.stop(0);
  }

  @Test
  void a_till_is_connected_told_of_an_order_switched_off_by_its_answer_and_removed() {
    String place = "till.test:" + till.getAddress().getPort();
    Workers.account(home, "Boss", "OPERATOR");
    Workers.owner(home, "Olga");
    Workers.logIn(browser, home + "/office", "Boss");
    browser.visit(home + "/office#/webhooks");
    browser.type("#exception-lines", place.toUpperCase(Locale.ROOT));
    browser.click("#save-exceptions");
    browser.awaitText("#exceptions-said", "Saved.");
    assertThat(browser.property("#exception-lines", "value")).isEqualTo(place);
    Workers.look(browser, "the office's webhooks");
    browser.clearStorage();

    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/webhooks/" + Customer.RESTAURANT);
    browser.type("#webhook-url", "http://" + place + "/orders");
    browser.click("#all-events");
    browser.click("#save-webhook");
    browser.awaitText("#webhook", "Tick at least one event.");
    browser.click("input[value='order.placed']");
    browser.click("#save-webhook");
    assertThat(browser.property("#webhook-secret", "value")).startsWith("whsec_");
    browser.click("[data-do=test]");
    browser.awaitText("[data-deliveries]", "Delivered");

    String order = Workers.order(home, Workers.session(home, "Olga"));
    await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> bodies.stream().anyMatch(body -> body.contains(order)));
    browser.click("[data-do=deliveries]");
    browser.awaitText("[data-deliveries]", OrderNumber.of(order) + ": order.placed");
    status.set(410);
    browser.click("[data-do=resend]");
    browser.awaitText("[data-deliveries]", "Answered 410. That has switched the webhook off.");
    Workers.look(browser, "an owner's webhooks");
    browser.picture("webhooks");

    browser.click("[data-do=on]");
    browser.find("[data-do=off]");
    browser.click("[data-do=remove]");
    browser.click("dialog .main");
    browser.awaitText("#webhooks", "None yet.");
    assertThat(browser.complaints()).isEmpty();

    browser.type("#webhook-url", "my till");
    browser.click("#save-webhook");
    String refusal = browser.text("#webhook-said .bad");
    assertThat(browser.text("#webhook")).containsOnlyOnce(refusal);
  }

  private static HttpServer till() {
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext(
          "/orders",
          exchange -> {
            // Read first, so that the test's next status is not this call's.
            int answer = status.get();
            bodies.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
          });
      server.start();
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
