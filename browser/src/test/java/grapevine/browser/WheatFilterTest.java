package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Region;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Wheat joined Australia's allergens after dishes had been stated without it. */
@NullMarked
class WheatFilterTest {
  private static final String MENU =
      """
      {"dishes":[
      {"name":"Damper","pricePence":600,"allergens":["gluten"]},
      {"name":"Dumplings","pricePence":900,"allergens":["wheat"]},
      {"name":"Pavlova","pricePence":800,"allergens":["eggs"]}]}""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).in(Region.of("AU", "Australia/Sydney"));

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void the_filter_for_wheat_also_hides_dishes_that_state_only_gluten() {
    String home = cluster.frontEnd(1);
    Workers.account(home, "Mia", "RESTAURANT");
    String[] owner = Workers.session(home, "Mia");
    String profile = "{\"name\":\"Harbour Bites\",\"postcode\":\"2000\"}";
    String id =
        Customer.send("POST", home + "/v1/restaurants", profile, owner)
            .path("restaurantId")
            .asText();
    Customer.send("POST", home + "/v1/restaurants/" + id + "/menu/import", MENU, owner);
    Customer.send("PUT", home + "/v1/restaurants/" + id + "/hours", "{\"hours\":\"24/7\"}", owner);
    browser.visit(home + "/r/" + id);
    browser.find(".shop[data-live]");

    browser.click("#dish-filters");
    browser.click("dialog input[value=wheat]");
    browser.click("#filters-done");

    browser.awaitText("#shown", "2 of 3 dishes hidden");
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('.dish h3')].filter(it => it.offsetParent).map(it => it.textContent)"))
        .isEqualTo(List.of("Pavlova"));
  }
}
