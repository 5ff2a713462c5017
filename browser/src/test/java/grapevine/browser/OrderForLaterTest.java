package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Orders for another day, notes for one dish, and dishes that run out. */
class OrderForLaterTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private static String home;
  private static String[] owner;
  @AutoClose private final Browser customer = Browser.open(Browser.PHONE);
  @AutoClose private Browser kitchen;

  @BeforeAll
  static void createAccounts() {
    home = cluster.frontEnd(1);
    Workers.owner(home, "Olga");
    owner = Workers.session(home, "Olga");
  }

  private void openKitchen() {
    kitchen = Browser.open(Browser.DESK);
    Workers.logIn(kitchen, home + "/kitchen", "Olga");
    kitchen.click("#restaurants a");
    kitchen.awaitText("#live", "Live");
  }

  private JsonNode seen(String order) {
    return Workers.seen(home, order, owner);
  }

  @Test
  void a_customer_orders_for_another_day_and_the_kitchen_sees_it_apart() {
    openKitchen();
    Customer.fillBasket(customer, home);
    Customer.toCheckout(customer);
    Customer.sayWhere(customer);
    // Not tomorrow: late in the evening, its first time is so near that the kitchen must begin.
    customer.click("#day option:nth-child(3)");
    customer.find("#time:required option[value]:checked");
    customer.find("#time:valid");
    // A reload keeps the time: an order for later must not become one for now.
    Object time = customer.property("#time", "value");
    customer.driver().navigate().refresh();
    customer.find("#time:required:valid");
    assertThat(customer.property("#time", "value")).isEqualTo(time);
    customer.click(".add-note");
    customer.type(".for-dish", "Extra crispy");
    customer.awaitText("#place", "Order and pay");
    customer.click("#place");
    String order = Customer.placed(customer);
    assertThat(seen(order).path("wantedAt").asText()).isEqualTo(time);
    assertThat(seen(order).at("/lines/0/note").asText()).isEqualTo("Extra crispy");
    kitchen.awaitText("[data-column='Scheduled'] " + Workers.card(order), "For ");
    assertThat(kitchen.count(".cooking [data-status=PLACED]" + Workers.card(order))).isZero();
    kitchen.awaitText("#to-scheduled", "Scheduled, not accepted: 1");
    Workers.look(kitchen, "board with orders for later");
    kitchen.click("#to-scheduled");
    kitchen.click(Workers.press(order, "accept"));
    customer.awaitText("#status", "Accepted");
    kitchen.awaitGone("#to-scheduled:not([hidden])");
    assertThat(kitchen.count(".cooking [data-status=ACCEPTED]" + Workers.card(order))).isZero();
    assertThat(seen(order).path("readyAt").isNull()).isTrue();
    assertThat(kitchen.complaints()).isEmpty();
    assertThat(customer.complaints()).isEmpty();
  }

  @Test
  void a_kitchen_takes_off_what_ran_out_and_the_customer_sees_it() {
    openKitchen();
    String order = Customer.order(customer, home);
    int ordered = seen(order).at("/lines/0/quantity").asInt();
    kitchen.click(Workers.press(order, "accept"));
    kitchen.click(Workers.press(order, "open"));
    kitchen.click(Workers.pressOpened(order, "shorten"));
    kitchen.type("[data-left='0']", String.valueOf(ordered - 1));
    kitchen.type("#short-" + order + "-why", "The last one fell");
    kitchen.click("[data-opened] form.reason:not([hidden]) button.main");
    customer.awaitText("#status", "Accepted");
    customer.awaitText("main", "The last one fell");
    customer.awaitText("aside", "you ordered " + ordered);
    assertThat(customer.isShown("#cancel")).isTrue();
    assertThat(seen(order).at("/lines/0/quantity").asInt()).isEqualTo(ordered - 1);
  }

  @Test
  void an_owner_limits_the_orders_for_each_quarter() {
    openKitchen();
    kitchen.visit(home + "/kitchen#/hours/" + Customer.RESTAURANT);
    kitchen.type("#per-quarter", "50");
    kitchen.click("#save-limit");
    kitchen.awaitText("#limit-said", "Saved");
    JsonNode slots =
        Customer.send("GET", home + "/v1/restaurants/" + Customer.RESTAURANT + "/slots", "");
    assertThat(slots.path("perQuarter").asInt()).isEqualTo(50);
  }
}
