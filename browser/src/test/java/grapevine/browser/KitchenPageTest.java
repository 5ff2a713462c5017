package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/**
 * The restaurants' page: new orders appear without a reload, and customers see what the restaurant
 * does.
 */
class KitchenPageTest {
  private static final Duration SEEN_MAX = Duration.ofSeconds(15);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] customer;
  @AutoClose private Browser browser;

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    Workers.account(home, "Ann", "CUSTOMER");
    customer = Workers.session(home, "Ann");
  }

  private void openInbox(Dimension size) {
    browser = Browser.open(size);
    browser.hurry("setInterval", Workers.TALK_MILLIS);
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.click("#restaurants a");
    browser.awaitText("#live", "Live");
  }

  @Test
  @Tag("journey")
  void a_new_order_appears_and_its_customer_sees_each_step() {
    openInbox(Browser.DESK);
    String order = Workers.order(home, customer);
    browser.find(Workers.card(order));
    browser.awaitText("#calling", "New order");
    browser.awaitText(Workers.card(order), "No onions <b>");
    browser.run(
        "const accept = document.querySelector(arguments[0]); accept.click(); accept.click();",
        Workers.press(order, "accept"));
    browser.find(".cooking [data-status=ACCEPTED]" + Workers.card(order));
    awaitStatus(order, "ACCEPTED");
    assertThat(Workers.seen(home, order, customer).path("readyAt").asText()).isNotEmpty();
    browser.click(Workers.press(order, "open"));
    browser.click(Workers.pressOpened(order, "delay"));
    browser.click(Workers.pressOpened(order, "close"));
    awaitStatus(order, "ACCEPTED");
    browser.click(Workers.press(order, "prepare"));
    browser.click(Workers.press(order, "ready"));
    awaitStatus(order, "READY");
    JsonNode events = Workers.seen(home, order, customer).path("events");
    assertThat(events)
        .extracting(each -> each.path("status").asText())
        .containsExactly("PLACED", "ACCEPTED", "DELAYED", "PREPARING", "READY");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_new_order_does_not_disturb_the_reason_that_is_being_typed() {
    openInbox(Browser.PHONE);
    String order = Workers.order(home, customer);
    browser.click(Workers.press(order, "open"));
    browser.click(Workers.pressOpened(order, "reject-" + order));
    browser.type("#reject-" + order + "-why", "No more ");
    String another = Workers.order(home, customer);
    browser.await(Workers.card(another));
    browser.find("#reject-" + order + "-why").sendKeys("onions");
    Workers.look(browser, "inbox");
    browser.click("[data-opened] form.reason button.main");
    browser.awaitGone(Workers.card(order));
    awaitStatus(order, "REJECTED");
    assertThat(Workers.seen(home, order, customer).path("events").path(1).path("reason").asText())
        .isEqualTo("No more onions");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void restaurant_and_customer_read_each_others_messages() {
    openInbox(Browser.PHONE);
    String order = Workers.order(home, customer);
    browser.click(Workers.press(order, "open"));
    Workers.write(home, order, "Hello?", customer);
    browser.awaitText(".talk", "Hello?");
    browser.type("#message", "With you soon");
    browser.click("#send");
    browser.awaitText(".talk .mine", "With you soon");
    Workers.look(browser, "messages");
    JsonNode said =
        Customer.send("GET", home + "/v1/orders/" + order + "/messages", "", customer)
            .path("items");
    assertThat(said).hasSize(2);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void customers_see_new_prices_stock_hours_and_pauses() {
    openInbox(Browser.PHONE);
    JsonNode dish = Workers.dish(home);
    String id = dish.path("id").asText();
    browser.visit(home + "/kitchen#/menu/" + Customer.RESTAURANT);
    browser.type("[data-price='" + id + "']", "321p");
    browser.press(Keys.ENTER);
    browser.awaitText("#said", "£3.21");
    browser.click("[data-stock='" + id + "']");
    browser.awaitText("#said", "sold out");
    JsonNode now = Customer.send("GET", home + menuItem(id), "", Workers.session(home, "Olga"));
    assertThat(now.path("pricePence").asLong()).isEqualTo(321);
    assertThat(now.path("inStock").asBoolean()).isFalse();
    browser.click("[data-stock='" + id + "']");
    browser.awaitText("#said", "in stock");
    browser.click("[data-more='" + id + "']");
    browser.click("[data-tomorrow='" + id + "']");
    browser.awaitText("[data-dish='" + id + "']", "Back ");
    browser.click("[data-stock='" + id + "']");
    browser.awaitText("#said", "in stock");
    Workers.look(browser, "menu");
    browser.visit(home + "/kitchen#/hours/" + Customer.RESTAURANT);
    browser.click("#pause-half");
    browser.awaitText("#pause", "Paused until");
    assertThat(isOpen()).isFalse();
    browser.click("#resume");
    browser.awaitText("#pause", "Not paused");
    assertThat(isOpen()).isTrue();
    browser.type("#hours-line", "Mon whenever");
    browser.awaitText("#hours-line-wrong", "Write opening hours like");
    browser.click("#save-hours");
    // The refusal takes the focus back to its field, and stands only there.
    browser.awaitTrue("document.activeElement.id === 'hours-line'");
    browser.awaitText("#hours-line-wrong", "Write opening hours like");
    assertThat(browser.count("#hours-said .bad")).isZero();
    assertThat(browser.complaints()).as("the API has refused it").hasSize(1);
    browser.type("#hours-line", "24/7");
    browser.click("#save-hours");
    browser.awaitText("#hours-said", "from now on");
    Workers.look(browser, "hours");
    assertThat(browser.complaints()).isEmpty();
  }

  private static String menuItem(String id) {
    return "/v1/restaurants/" + Customer.RESTAURANT + "/menu/items/" + id;
  }

  private static boolean isOpen() {
    return Customer.send("GET", home + "/v1/restaurants/" + Customer.RESTAURANT, "")
        .path("openNow")
        .asBoolean();
  }

  private static void awaitStatus(String order, String status) {
    await()
        .atMost(SEEN_MAX)
        .until(() -> Workers.seen(home, order, customer).path("status").asText().equals(status));
  }
}
