package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.TextDecoder;
import grapevine.common.region.Region;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A menu's files and allergens follow the cluster's region. */
class MenusAbroadTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private String bearer;
  private String menu;
  private int keys;

  private void open(String country, String postcode) {
    frontEnd.cluster().beginIn(Region.of(country, null));
    bearer = frontEnd.bearer("a-ann", Role.RESTAURANT);
    String profile = "{\"name\":\"Ann's\",\"postcode\":\"" + postcode + "\"}";
    menu = frontEnd.post("/v1/restaurants", profile, owner()).header("Location") + "/menu";
  }

  @Test
  void japanese_dishes_are_told_apart_and_come_back_from_an_export() {
    open("JP", "150-0001");
    String file = "カテゴリ,商品名,価格,アレルギー,提供時間\n揚げ物,カキ,980円,小麦,月-金 11:00〜14:00\n揚げ物,カギ,1200,なし,\n";

    assertThat(importing("", file).json().path("added").asInt()).isEqualTo(2);

    JsonNode items = frontEnd.get(menu).json().at("/categories/0/items");
    assertThat(items.findValuesAsText("id"))
        .doesNotHaveDuplicates()
        .allMatch(id -> id.startsWith("dish-"));
    assertThat(items.findValuesAsText("pricePence")).containsExactly("980", "1200");
    String export =
        frontEnd.get(menu + "/export?format=json", "Authorization", bearer).json().toString();
    assertThat(export).contains("\"currency\":\"JPY\"", "wheat", "Mon-Fri 11:00-14:00");
    assertThat(importing("", export).json().path("unchanged").asInt()).isEqualTo(2);
  }

  @Test
  void a_file_that_is_not_in_unicode_shows_its_doubtful_words_and_is_read_as_the_owner_says() {
    open("PL", "00-001");
    byte[] file = "Dish,Price\nCrêpe,4.50\nCrêpes,6.50\n".getBytes(TextDecoder.WESTERN);
    String path = menu + "/import?dryRun=true";

    JsonNode guessed = frontEnd.file(path, file, owner()).json();
    assertThat(guessed.path("spellings").toString().replace('"', '\''))
        .isEqualTo(
            "[{'encoding':'windows-1250','words':['Crępe']},{'encoding':'windows-1252','words':['Crêpe']}]");
    assertThat(guessed.at("/reading/notes/0").asText()).contains("guessed", "Crępe");
    assertThat(frontEnd.file(path + "&encoding=x", file, owner()).text("refused"))
        .isEqualTo("ENCODING_UNKNOWN");

    JsonNode saved = frontEnd.file(menu + "/import?encoding=windows-1252", file, owner()).json();
    assertThat(saved.path("reading").has("notes")).isFalse();
    assertThat(frontEnd.get(menu).json().at("/categories/0/items").findValuesAsText("name"))
        .containsExactly("Crêpe", "Crêpes");
  }

  @Test
  void unicode_and_the_signs_of_prices_raise_no_question_about_spelling() {
    open("GB", "DH1 3LE");
    byte[] pounds = "Dish,Price\nSoup,£4.50\n".getBytes(TextDecoder.WESTERN);

    assertThat(frontEnd.file(menu + "/import?dryRun=true", pounds, owner()).json().has("spellings"))
        .isFalse();
    assertThat(importing("?dryRun=true", "Dish,Price\nCrêpe,4.50").json().has("spellings"))
        .isFalse();
  }

  @Test
  void a_dish_states_only_the_allergens_of_its_country() {
    open("JP", "150-0001");
    String dish = "{\"name\":\"ざる\",\"category\":\"麺\",\"pricePence\":800,\"allergens\":[\"%s\"]}";

    assertThat(frontEnd.post(menu + "/items", dish.formatted("buckwheat"), owner()).status())
        .isEqualTo(201);
    assertThat(frontEnd.post(menu + "/items", dish.formatted("gluten"), owner()).json().toString())
        .contains("The allowed values are: buckwheat, cashews, crab");
  }

  @Test
  void a_dish_is_saved_without_its_free_size_although_toppings_name_that_size() {
    open("NL", "1012 AB");
    String file =
        """
        {"restaurant_id": 1, "categories": [{"name": "Pizza", "items": [{"name": "Funghi", "price": 0, "sizes": [
          {"name": "S", "price": 0, "groups": [{"name": "Extras", "options": [{"name": "Ham", "price": 1}]}]},
          {"name": "L", "price": 9, "groups": [{"name": "Extras", "options": [{"name": "Ham", "price": 2}, {"name": "Egg", "price": 1}]}]}
        ]}]}]}""";

    assertThat(importing("", file).json().path("added").asInt()).isEqualTo(1);

    JsonNode dish = frontEnd.get(menu).json().at("/categories/0/items/0");
    assertThat(dish.path("pricePence").asInt()).isEqualTo(900);
    assertThat(dish.findValuesAsText("name")).contains("L", "Ham", "Egg").doesNotContain("S");
  }

  @Test
  void refusals_name_the_regions_currency() {
    open("NL", "1012 AB");

    assertThat(importing("", "Naam;Prijs\nThee;£3").text("detail"))
        .contains("Write the prices in euros, with €.");
    assertThat(importing("", "Naam;Prijs\nThee;3").text("detail"))
        .isEqualTo(
            "Are the prices in euros or in cents? Send the file again with prices=major or prices=minor.");
    assertThat(importing("?prices=major", "Naam;Prijs\nThee;3").status()).isEqualTo(200);
    assertThat(frontEnd.get(menu).json().at("/categories/0/items/0/pricePence").asInt())
        .isEqualTo(300);
  }

  @Test
  void a_french_owner_reads_refusals_and_the_preview_in_french() {
    open("FR", "75001");
    String[] french = {"Authorization", bearer, "Idempotency-Key", "fr", "Content-Language", "fr"};
    String dish = "{\"name\":\"\",\"category\":\"Plats\",\"pricePence\":800}";
    String file = "Plat;Prix;Hours\nSoupe;4,50;lundi xyz";

    assertThat(frontEnd.post(menu + "/items", dish, french).text("detail"))
        .matches("Ce champ est obligatoire, et limité à \\d+ caractères.");
    assertThat(frontEnd.file(menu + "/import?dryRun=true", file, french).json().toString())
        .contains("n’ont pas été importés", "Écrivez les horaires comme");
  }

  private HttpAnswer importing(String query, String file) {
    return frontEnd.file(menu + "/import" + query, file, owner());
  }

  private String[] owner() {
    return new String[] {"Authorization", bearer, "Idempotency-Key", "key-" + keys++};
  }
}
