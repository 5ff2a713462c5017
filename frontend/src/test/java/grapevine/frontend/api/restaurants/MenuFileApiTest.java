package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A menu comes in from a file as a whole, again and again, and goes out into one. */
class MenuFileApiTest {
  private static final String FILE =
      """
      Section,Dish,Size,Price,Allergens
      Pies,Leek pie,,6.50,milk
      Pies,Pork pie,,7.00,none
      Drinks,Tea,Small,1.50,
      Drinks,Tea,Large,2.00,
      """;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private String[] owner;
  private String menu;

  @BeforeEach
  void open() {
    owner = new String[] {"Authorization", frontEnd.bearer("a-ann", Role.RESTAURANT)};
    String opened =
        frontEnd
            .post("/v1/restaurants", "{\"name\":\"Ann's\",\"postcode\":\"DH1 3LE\"}", with("open"))
            .header("Location");
    menu = opened + "/menu";
  }

  @Test
  void a_dry_run_shows_what_was_understood_and_changes_nothing() {
    HttpAnswer tried = frontEnd.file(menu + "/import?dryRun=true", FILE, owner);
    assertThat(tried.json().path("dishes")).hasSize(3);
    assertThat(tried.json().at("/dishes/1/allergens")).isEmpty();
    assertThat(tried.json().at("/dishes/1/allergens").isArray()).isTrue();
    assertThat(tried.json().at("/dishes/2/options/0/choices/1/pricePence").asInt()).isEqualTo(50);
    assertThat(frontEnd.get(menu).json().path("categories")).isEmpty();
  }

  @Test
  void an_import_warns_a_shop_that_adds_tax_of_dishes_without_a_rate() {
    String warning = "gets none until you set its rate";
    assertThat(importing("?dryRun=true", FILE).toString()).doesNotContain(warning);
    frontEnd.put(menu.replace("/menu", "/vat"), "{\"added\":true}", owner);

    assertThat(importing("?dryRun=true", FILE).toString()).contains(warning);
    assertThat(importing("", FILE).toString()).contains(warning);
    assertThat(importing("", "Dish,Price,Tax\nPie,6.50,13%\n").toString()).doesNotContain(warning);
  }

  @Test
  void the_same_file_twice_changes_nothing_and_a_changed_one_keeps_the_ids() {
    assertThat(counts(importing("", FILE))).isEqualTo("3 0 0 0");
    JsonNode first = frontEnd.get(menu).json();
    assertThat(counts(importing("", FILE))).isEqualTo("0 0 0 3");
    assertThat(counts(importing("", FILE.replace("6.50", "6.90")))).isEqualTo("0 1 0 2");
    JsonNode second = frontEnd.get(menu).json();
    String pie = "/categories/0/items/0";
    assertThat(second.at(pie + "/pricePence").asInt()).isEqualTo(690);
    assertThat(second.at(pie + "/id")).isEqualTo(first.at(pie + "/id"));
  }

  @Test
  void a_new_dish_has_the_nearest_plain_letters_in_its_id() {
    importing(
        "", "Dish,Price\nGołąbki,7.00\nSmørrebrød,6.00\nWeißwurst,5.00\nĐậu phụ,4.00\nĦobż,3.00\n");
    assertThat(frontEnd.get(menu).json().at("/categories/0/items").findValuesAsText("id"))
        .containsExactly("golabki", "smorrebrod", "weisswurst", "dau-phu", "hobz");
  }

  @Test
  void a_dish_keeps_an_id_that_its_name_would_not_give() {
    importing("", "Dish,Price\nGo bki,7.00\n");
    assertThat(frontEnd.put(menu + "/items/go-bki", "{\"name\":\"Gołąbki\"}", owner).status())
        .isEqualTo(200);
    assertThat(counts(importing("", "Dish,Price\nGołąbki,7.50\n"))).isEqualTo("0 1 0 0");
    assertThat(frontEnd.get(menu).json().at("/categories/0/items").findValuesAsText("id"))
        .containsExactly("go-bki");
  }

  @Test
  void dishes_that_are_not_in_the_file_stay_unless_it_replaces_the_menu() {
    importing("", FILE);
    String onlyTea = "Section,Dish,Price\nDrinks,Tea,1.60\n";
    assertThat(counts(importing("", onlyTea))).isEqualTo("0 1 0 0");
    assertThat(frontEnd.get(menu).json().toString()).contains("Leek pie");
    assertThat(counts(importing("?replace=true", onlyTea))).isEqualTo("0 0 2 1");
    assertThat(frontEnd.get(menu).json().toString()).doesNotContain("Leek pie");
    assertThat(counts(importing("", FILE))).isEqualTo("0 3 0 0");
  }

  @Test
  void a_retry_imports_once_and_extras_made_by_hand_stay() {
    importing("", FILE);
    String item = menu + "/items/leek-pie";
    frontEnd.put(
        item, "{\"options\":[{\"name\":\"Extras\",\"choices\":[{\"name\":\"Gravy\"}]}]}", owner);
    String dearer = FILE.replace("6.50", "9.00");
    HttpAnswer changed = frontEnd.file(menu + "/import", dearer, with("k"));
    assertThat(frontEnd.file(menu + "/import", dearer, with("k")).status())
        .isEqualTo(changed.status())
        .isEqualTo(200);
    JsonNode pie = frontEnd.get(item, owner).json();
    assertThat(pie.path("pricePence").asInt()).isEqualTo(900);
    assertThat(pie.at("/options/0/choices/0/name").asText()).isEqualTo("Gravy");
  }

  @Test
  void a_key_belongs_to_the_parameters_too() {
    importing("", FILE);
    String onlyTea = "Section,Dish,Price\nDrinks,Tea,1.60\n";
    assertThat(frontEnd.file(menu + "/import", onlyTea, with("k")).status()).isEqualTo(200);
    assertThat(frontEnd.file(menu + "/import?replace=true", onlyTea, with("k")).refusal())
        .isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
  }

  @Test
  void what_is_exported_imports_to_the_same_menu() {
    importing("", FILE);
    String item = menu + "/items/leek-pie";
    frontEnd.put(
        item,
        "{\"description\":\"=1+1\",\"options\":[{\"name\":\"Extras\",\"choices\":["
            + "{\"name\":\"Cheese\",\"pricePence\":80,\"allergens\":[\"milk\"],\"diet\":[\"vegetarian\"]},"
            + "{\"name\":\"Ham\",\"onMenu\":false}]}]}",
        owner);
    String exported = frontEnd.get(menu + "/export?format=json", owner).json().toString();
    assertThat(counts(importing("?replace=true", exported))).isEqualTo("0 0 0 3");
  }

  @Test
  void a_file_that_cannot_be_read_is_refused_with_its_reason() {
    HttpAnswer refused = frontEnd.file(menu + "/import", "Dish,Price\nTea,150\n", with("k"));
    assertThat(refused.refusal()).isEqualTo("422 MENU_FILE_REFUSED");
    assertThat(refused.text("reason")).isEqualTo("PRICES_AMBIGUOUS");
    assertThat(counts(importing("?prices=pence", "Dish,Price\nTea,150\n"))).isEqualTo("1 0 0 0");
    String[] other = {"Authorization", frontEnd.bearer("a-bob", Role.RESTAURANT)};
    assertThat(frontEnd.file(menu + "/import?dryRun=true", FILE, other).refusal())
        .isEqualTo("403 NOT_ALLOWED");
  }

  @Test
  void a_thousand_dishes_are_one_import_and_more_are_refused() {
    StringBuilder file = new StringBuilder("Dish,Price\n");
    for (int n = 0; n < 1_000; n++) {
      file.append("Dish ").append(n).append(",4.50\n");
    }
    assertThat(counts(importing("", file.toString()))).isEqualTo("1000 0 0 0");
    assertThat(frontEnd.file(menu + "/import", file + "Another,4.50\n", with("k")).text("reason"))
        .isEqualTo("TOO_MANY_DISHES");
    assertThat(frontEnd.file(menu + "/import", "Dish,Price\nAnother,4.50\n", with("l")).refusal())
        .isEqualTo("409 MENU_FULL");
  }

  private JsonNode importing(String query, String file) {
    HttpAnswer done =
        frontEnd.file(menu + "/import" + query, file, with(UUID.randomUUID().toString()));
    assertThat(done.status()).as(done.json().toString()).isEqualTo(200);
    return done.json();
  }

  private static String counts(JsonNode done) {
    return done.path("added").asInt()
        + " "
        + done.path("changed").asInt()
        + " "
        + done.path("removed").asInt()
        + " "
        + done.path("unchanged").asInt();
  }

  private String[] with(String key) {
    return new String[] {owner[0], owner[1], "Idempotency-Key", key};
  }

  @Test
  void the_owner_sees_the_guess_and_the_import_takes_the_correction() {
    String file = "Offering,Eat in price,Takeaway price,Wine\nKipper,7.00,6.00,Hock\nChop,€9,€8,\n";
    JsonNode tried = frontEnd.file(menu + "/import?dryRun=true", file, owner).json();
    assertThat(tried.at("/reading/columns/1/use").asText()).isEqualTo("price");
    assertThat(tried.at("/reading/columns/1/guessed").asBoolean()).isTrue();
    assertThat(tried.path("refused").asText()).isEqualTo("OTHER_CURRENCY");

    String inPounds = file.replace("6.00", "£6.00");
    JsonNode done = frontEnd.file(menu + "/import?column=price%3DC", inPounds, with("k")).json();

    assertThat(done.at("/left/0/currency").asText()).isEqualTo("€");
    assertThat(done.at("/reading/unused").findValuesAsText("name"))
        .containsExactly("Eat in price", "Wine");
    assertThat(frontEnd.get(menu).json().at("/categories/0/items/0/pricePence").asInt())
        .isEqualTo(600);
    assertThat(
            frontEnd
                .file(menu + "/import?column=price%3DC&column=heading%3DD", inPounds, with("k"))
                .refusal())
        .isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    assertThat(frontEnd.file(menu + "/import?column=colour%3DC", file, with("l")).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
    assertThat(frontEnd.file(menu + "/import?sheet=2", file, with("m")).text("reason"))
        .isEqualTo("NO_SUCH_SHEET");
  }
}
