package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** A dish's dialog shows only the dietary labels that the restaurant entered for that dish. */
class DishChoicesTest {
  private static final String FILE =
      """
      {"dishes":[{"id":"sausage","section":"Grill","name":"Sausage","pricePence":200,
      "diet":["halal"],"allergens":["gluten"],"options":[
      {"name":"Size","min":1,"max":1,"choices":[{"name":"Small"},
      {"name":"Large","diet":["vegetarian","vegan","halal","kosher"],"allergens":[]}]},
      {"name":"Extras","min":0,"max":2,"choices":[{"name":"Gravy"},
      {"name":"Salt","diet":["vegan","halal"],"allergens":[]}]}]}]}""";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void a_choice_that_states_nothing_says_nothing() {
    String home = cluster.frontEnd(1);
    Workers.owner(home, "Ann");
    String[] ann = Workers.session(home, "Ann");
    String menu = home + "/v1/restaurants/" + Customer.RESTAURANT + "/menu";
    Customer.post(
        menu + "/import?replace=true",
        FILE,
        ann[0],
        ann[1],
        "Idempotency-Key",
        UUID.randomUUID().toString());
    await().until(() -> Customer.send("GET", menu, "").toString().contains("Sausage"));

    browser.visit(home + "/#/menu/" + Customer.RESTAURANT + "?postcode=DH1+3LE");
    browser.awaitText(".dish", "Sausage");
    browser.click(".dish > button");
    browser.awaitText("dialog", "Options may add allergens or change the diet.");
    assertThat(browser.driver().findElements(By.cssSelector("dialog .choice")))
        .map(WebElement::getText)
        .map(text -> text.replaceAll("\\s+", " "))
        .containsExactly("Small", "Large", "Gravy", "Salt Halal \u00b7 adds no allergens");
    assertThat(browser.complaints()).isEmpty();
  }
}
