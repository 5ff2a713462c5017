package grapevine.frontend.api.shops;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantProfile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import okhttp3.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What previews, search engines, scanners and our importer read of a shop. */
class ShopPageTest {
  private static final String SITE = "https://order.example.org";

  private static final String MENU =
      """
      [{"category":"Pizze & <b>Calzoni</b>","name":"Nonna's \\"special\\" </script><script>alert(1)</script>","pricePence":1205,
        "description":"Two lines:\\nfish &amp; chips <!-- £5 --> \\\\ {{name}} 🍕","diet":["halal","kosher"],"allergens":["fish","gluten"],
        "options":[
          {"name":"Size","min":1,"max":1,"choices":[{"name":"12\\"","pricePence":250},{"name":"9\\""}]},
          {"name":"Extras <i>","min":0,"max":2,"choices":[
            {"name":"Feta","pricePence":5,"diet":["vegetarian"],"allergens":["milk"]},
            {"name":"Ham","pricePence":100,"diet":[],"allergens":[]},{"name":"Surprise"}]}]},
       {"category":"Pizze & <b>Calzoni</b>","name":"Total","pricePence":100000,"diet":["vegan"],"allergens":[],"allergensStated":true},
       {"category":"飲み物","name":"شاي","pricePence":0},
       {"category":"飲み物","name":"Total","pricePence":99,"diet":["vegan","vegetarian"],
        "allergens":["celery","crustaceans","eggs","lupin","milk","molluscs","mustard","nuts","peanuts","sesame","soya","sulphites"],
        "options":[{"name":"Cup","min":1,"max":1,"choices":[{"name":"Only this","pricePence":10}]}]},
       {"category":"Antipasti","name":"Crème brûlée","pricePence":450}]
      """;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private final Street street = new Street(frontEnd);

  @Test
  void our_importer_reads_a_page_back_into_the_same_menu() throws IOException {
    String id = street.open("Oak");
    for (JsonNode dish : Json.mapper().readTree(MENU)) {
      done(street.post(Street.path(id) + "/menu/items", dish));
    }
    String page = street.visit("/r/oak").text();
    String copy = street.open("Copy");

    importInto(copy, page);

    assertThat(menuOf(id).findValues("allergensStated"))
        .extracting(JsonNode::asBoolean)
        .containsExactly(true, true, false, true, false);
    assertThat(menuOf(copy)).isEqualTo(menuOf(id));
    assertThat(page).doesNotContain("<script>alert", "<b>Calzoni", "<!-- £5");
  }

  @Test
  void a_shop_is_in_the_regions_language_and_currency() throws IOException {
    frontEnd.cluster().beginIn(Region.of("NL", null));
    String owner = frontEnd.bearer("oak", Role.RESTAURANT);
    String profile =
        "{\"name\":\"Oak\",\"postcode\":\"1012 JS\",\"outcodes\":[\"1011-1019, 1052, 1053\"]}";
    String restaurant =
        frontEnd
            .post("/v1/restaurants", profile, "Authorization", owner, "Idempotency-Key", "open")
            .header("Location");
    String dish = "{\"category\":\"Soep\",\"name\":\"Snert\",\"pricePence\":850}";
    frontEnd.post(
        restaurant + "/menu/items", dish, "Authorization", owner, "Idempotency-Key", "add");
    String shop = "/r/" + frontEnd.get(restaurant + "/shop").text("address");

    assertThat(street.visit(shop).text())
        .contains("<html lang=\"nl\">", "<strong>\u20ac\u00a08,50</strong>", ">Toevoegen<")
        .contains("Bezorgt in 1011\u20131019, 1052, 1053")
        .contains("\"price\":\"8.50\",\"priceCurrency\":\"EUR\"", "\"addressCountry\":\"NL\"");
    assertThat(street.visit(shop, "Accept-Language", "de").text())
        .contains("<strong>8,50\u00a0\u20ac</strong>");
  }

  @Test
  void a_preview_shows_name_description_and_cover() throws IOException {
    String id = street.open("Fish & \"Chips\" <b>");
    done(street.set("{'publicUrl':'" + SITE + "'}"));
    done(street.owner().put(Street.path(id) + "/profile", "{'description':'Since <1950>'}"));
    done(street.change(id, "{'address':'fish','cover':'" + street.uploaded(1) + "'}"));

    assertThat(street.visit("/r/fish").text())
        .contains(
            "<meta property=\"og:title\" content=\"Fish &amp; &quot;Chips&quot; &lt;b&gt;\">",
            "<meta property=\"og:description\" content=\"Since &lt;1950&gt;\">",
            "<meta property=\"og:image\" content=\"" + SITE + Street.photo(1) + "/large\">",
            "<link rel=\"canonical\" href=\"" + SITE + "/r/fish\">",
            "\"@type\":\"Restaurant\"")
        .doesNotContain("noindex", "<b>");
  }

  @Test
  void a_page_is_compressed_and_sent_again_only_after_a_change() throws IOException {
    String id = street.open("Oak");
    String tag = street.visit("/r/oak").tag();

    assertThat(street.visit("/r/oak", "If-None-Match", tag).status()).isEqualTo(304);
    street.addDish(id, "Leek pie");
    assertThat(street.visit("/r/oak", "If-None-Match", tag).text()).contains(">Leek pie<");
    try (Response page = frontEnd.stream("/r/oak", "Accept-Encoding", "gzip")) {
      assertThat(page.header("Content-Encoding")).isEqualTo("gzip");
      assertThat(page.header("Content-Security-Policy"))
          .contains("style-src 'self';")
          .doesNotContain("unsafe");
    }
  }

  @Test
  void search_engines_get_neither_invented_menus_nor_unlisted_restaurants() throws IOException {
    done(street.set("{'publicUrl':'" + SITE + "'}"));
    street.open("Oak");
    done(street.owner().put(Street.path(street.open("Elm")) + "/listed", "{'listed':false}"));
    frontEnd.cluster().give("vine", "owner");
    done(street.owner().put(Street.path("vine") + "/profile", "{'description':'Invented dishes'}"));

    assertThat(street.visit("/robots.txt").text())
        .contains("Disallow: /kitchen\n", "Sitemap: " + SITE + "/sitemap.xml\n");
    assertThat(links("/sitemap.xml")).containsExactly(SITE + "/", SITE + "/r/oak");
    for (String address : List.of("elm", street.address("vine"))) {
      assertThat(street.visit("/r/" + address).text())
          .contains("name=\"robots\" content=\"noindex\"");
    }
  }

  @Test
  void the_sitemap_of_many_shops_has_pages() throws IOException {
    var profile =
        new RestaurantProfile(
            "Oak", List.of(), null, null, null, null, 54.7, -1.5, true, true, 1000, List.of(), 20,
            List.of(), null, null, null);
    for (int i = 0; i < 501; i++) {
      frontEnd.cluster().make(new RestaurantEdit.SetProfile("own-" + i, profile, 0));
    }

    assertThat(links("/sitemap.xml"))
        .containsExactly(
            frontEnd.url() + "/sitemap.xml?page=1", frontEnd.url() + "/sitemap.xml?page=2");
    List<String> all = new ArrayList<>(links("/sitemap.xml?page=1"));
    all.addAll(links("/sitemap.xml?page=2"));
    assertThat(all).doesNotHaveDuplicates().hasSize(1 + 501);
    assertThat(frontEnd.get("/sitemap.xml?page=0").code()).isEqualTo("PARAMETER_INVALID");
  }

  @Test
  void a_cluster_for_one_restaurant_opens_on_its_shop() throws IOException {
    String id = street.open("Oak");
    street.addDish(id, "Leek pie");
    done(street.change(id, "{'logo':'" + street.uploaded(1) + "'}"));
    assertThat(street.visit("/").text()).doesNotContain("Oak");
    assertThat(street.visit("/r/oak").text()).contains("<span>Grapevine</span>", "Favourites");

    done(street.set("{'business':'ONE_RESTAURANT'}"));

    assertThat(street.visit("/").text())
        .contains("<title>Oak</title>", ">Leek pie<", "<span>Oak</span>")
        .contains(
            "rel=\"icon\" href=\"" + Street.photo(1) + "/medium",
            "data-only><img src=\"" + Street.photo(1) + "/medium")
        .doesNotContain("Favourites");
    String second = street.open("Elm");
    assertThat(street.visit("/").text()).doesNotContain("Oak", "Elm");
    done(street.owner().put(Street.path(second) + "/listed", "{'listed':false}"));
    assertThat(street.visit("/").text()).contains("<title>Oak</title>");
  }

  @Test
  void the_qr_code_holds_the_link() throws Exception {
    done(street.set("{'publicUrl':'" + SITE + "'}"));
    String id = street.open("Nonna's Pizza");

    String svg = street.visit("/r/nonnas-pizza/qr.svg").text();

    int border = 4;
    int size = Integer.parseInt(found("viewBox=\"0 0 (\\d+)", svg).get(0).group(1));
    BitMatrix modules = new BitMatrix(size - 2 * border);
    for (MatchResult square : found("M(\\d+) (\\d+)h1v1h-1z", svg)) {
      modules.set(
          Integer.parseInt(square.group(1)) - border, Integer.parseInt(square.group(2)) - border);
    }
    assertThat(new Decoder().decode(modules).getText())
        .isEqualTo(SITE + "/r/nonnas-pizza")
        .isEqualTo(street.shop(id).path("url").asText());
  }

  @Test
  void the_public_address_is_read_as_people_type_it() {
    Map.of(
            " Order.Example.org/ ", SITE,
            "HTTPS://order.example.org:443/#/", SITE,
            "http://localhost:8080", "http://localhost:8080",
            "http://[::1]:8080/", "http://[::1]:8080",
            "café.example", "https://xn--caf-dma.example")
        .forEach(
            (typed, clean) ->
                assertThat(street.set("{'publicUrl':'" + typed + "'}").text("publicUrl"))
                    .isEqualTo(clean));
    for (String typed :
        List.of(
            "my shop",
            "oak",
            SITE + "/shop",
            "ftp://example.org",
            "me@example.org",
            "a.org:99999",
            "a<b.org",
            "javascript:1",
            "https://")) {
      assertThat(street.set("{'publicUrl':'" + typed + "'}").text("pointer"))
          .as(typed)
          .isEqualTo("/publicUrl");
    }

    assertThat(done(street.set("{'openToCouriers':true}")).has("publicUrl")).isTrue();
    assertThat(done(street.set("{'publicUrl':' '}")).has("publicUrl")).isFalse();
  }

  private void importInto(String id, String page) {
    done(
        frontEnd.file(
            Street.path(id) + "/menu/import",
            page,
            "Authorization",
            frontEnd.bearer("owner", Role.RESTAURANT),
            "Idempotency-Key",
            "import"));
  }

  /** Without the ids, which each restaurant makes for itself. */
  private JsonNode menuOf(String id) {
    JsonNode categories = done(frontEnd.get(Street.path(id) + "/menu")).path("categories");
    withoutIds(categories);
    return categories;
  }

  private static void withoutIds(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.remove("id");
    }
    node.forEach(ShopPageTest::withoutIds);
  }

  private List<String> links(String path) throws IOException {
    return found("<loc>(.*?)</loc>", street.visit(path).text()).stream()
        .map(it -> it.group(1))
        .toList();
  }

  private static List<MatchResult> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }
}
