package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.region.Region;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An owner in Tokyo imports the menu that a Japanese Excel saved. */
class MenuFileAbroadTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).in(Region.of("JP", null));

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void the_preview_shows_yen_and_the_countrys_allergens() throws IOException {
    String home = cluster.frontEnd(1);
    Workers.account(home, "Yui", "RESTAURANT");
    String profile = "{\"name\":\"さくら\",\"postcode\":\"150-0001\"}";
    String restaurant =
        Customer.send("POST", home + "/v1/restaurants", profile, Workers.session(home, "Yui"))
            .path("restaurantId")
            .asText();
    Workers.logIn(browser, home + "/kitchen", "Yui");
    browser.visit(home + "/kitchen#/file/" + restaurant);

    choose("dollars.csv", "親子丼", "商品名,価格\n親子丼,$8.50\n");
    browser.awaitText("#found", "The prices are not in yen");
    choose(
        "menu.csv",
        "ざるそば",
        "カテゴリ,商品名,価格,アレルギー,税率\n麺,ざるそば,\"1,200円\",そば・小麦,8%\n飲み物,緑茶,300,なし\n飲み物,梅酒,500円(税抜),\n");
    browser.awaitText("#understood", "1,200");
    browser.awaitText("#understood", "Contains buckwheat, wheat");
    browser.awaitText("#understood", "None of the 9 allergens");
    browser.awaitText("#found", "the price is marked as without tax");
    browser.awaitText("#understood", "Tax rate: 8%");
    browser.picture("tokyo-file");
    browser.click("#save-menu");
    browser.awaitText("#found", "2 added");
    assertThat(browser.complaints()).isEmpty();
  }

  private void choose(String name, String word, String content) throws IOException {
    Path file = Files.writeString(folder.resolve(name), content, Charset.forName("windows-31j"));
    browser.find("#menu-file").sendKeys(file.toString());
    browser.awaitText("#words-windows-31j", word);
    browser.picture("tokyo-spelling");
    browser.click("#in-windows-31j");
  }
}
