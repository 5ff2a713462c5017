package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The tips in the history of a marketplace's public courier. */
@NullMarked
class CourierTipsPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo();

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void the_history_counts_only_the_tips_that_the_courier_gets() {
    String home = cluster.frontEnd(1);
    Workers.putAsOperator(
        home + "/v1/settings", "{\"business\":\"ONE_RESTAURANT\",\"openToCouriers\":true}");
    Workers.account(home, "Dan", "COURIER");
    OpenShop elm = OpenShop.inDurham(home, "The Elm", "Elsa");
    elm.at("PUT", "/drivers", "{'drivers':'PUBLIC'}");
    // Like an order of an older release, this one promises no pay, so the restaurant keeps its tip.
    String unpromised = orderPie(elm, "Game pie", 300);
    Workers.putAsOperator(home + "/v1/settings", "{\"business\":\"MARKETPLACE\"}");
    String promised = orderPie(elm, "Fish pie", 120);
    String[] dan = Workers.session(home, "Dan");
    for (String id : List.of(unpromised, promised)) {
      List.of("accept", "prepare", "ready")
          .forEach(step -> Workers.move(home, id, step, elm.owner));
      List.of("claim", "pick-up", "deliver").forEach(step -> Workers.move(home, id, step, dan));
    }

    Workers.logIn(browser, home + "/courier", "Dan");
    browser.click("a[href='#/finished']");

    browser.awaitText(".tips", "2 deliveries, £1.20 in tips");
    assertThat(browser.text("[data-finished='" + promised + "']")).contains("Tip £1.20");
    assertThat(browser.text("[data-finished='" + unpromised + "']"))
        .doesNotContainIgnoringCase("tip");
  }

  /** Returns the id of the order. */
  private static String orderPie(OpenShop shop, String name, int tipPence) {
    String pie = shop.addDish("{'category':'Pies','name':'%s','pricePence':2000}".formatted(name));
    String order =
        """
        {"restaurantId":"%s","service":"DELIVERY","postcode":"DH1 3LE","paymentMethod":"CASH",
        "lines":[{"itemId":"%s","quantity":1}],"tipPence":%d,
        "deliverTo":{"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"}}\
        """
            .formatted(shop.id, pie, tipPence);
    return Customer.post(shop.home + "/v1/orders", order).path("id").asText();
  }
}
