package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An owner opens a restaurant and runs it; customers find it and know what they eat. */
class OwnRestaurantTest {
  private static final String ANNS =
      "{\"name\":\"Ann's Pies\",\"postcode\":\"DH1 3LE\",\"cuisines\":[\"pies\"]}";
  private static final String ALL_WEEK = "{\"hours\":{\"mon-sun\":[[\"00:00\",\"00:00\"]]}}";
  private static final String PIE =
      """
      {"category":"Pies","name":"Leek pie","pricePence":650,"diet":["vegan"],"allergens":["gluten"],
       "description":"With gravy","options":[
        {"name":"Size","min":1,"max":1,"choices":[
          {"name":"Small","diet":["vegan"],"allergens":[]},
          {"name":"Large","pricePence":200,"diet":["vegan"],"allergens":[]}]},
        {"name":"Extras","choices":[
          {"name":"Cheese","pricePence":80,"diet":["vegetarian"],"allergens":["milk"]},
          {"name":"Secret sauce","pricePence":10},
          {"name":"Crackling","onMenu":false}]}]}""";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private String[] owner;

  @BeforeEach
  void signUp() {
    owner = new String[] {"Authorization", frontEnd.bearer("a-ann", Role.RESTAURANT)};
  }

  @Test
  void an_owner_opens_a_restaurant_and_customers_find_it() {
    String id = open();
    assertThat(listed(id).path("openNow").asBoolean(true)).isFalse();
    assertThat(listed(id).has("opensAt")).isFalse();
    assertThat(put(id, "/hours", ALL_WEEK).status()).isEqualTo(200);
    JsonNode shown = listed(id);
    assertThat(shown.path("openNow").asBoolean()).isTrue();
    assertThat(shown.path("source").asText()).isEqualTo("own");
    assertThat(frontEnd.get("/v1/restaurants/" + id + "/menu").json().path("demo").asBoolean(true))
        .isFalse();
  }

  /** Bodies with other letters than ASCII are cleaned, also the texts in their lists. */
  @Test
  void names_and_lists_can_have_any_letters() {
    String cafe =
        "{\"name\":\"Zoë’s Café\",\"postcode\":\"dh13le\",\"cuisines\":[\"crêpes\",\"thé\"]}";
    HttpAnswer opened = frontEnd.post("/v1/restaurants", cafe, with("cafe"));
    assertThat(opened.text("name")).isEqualTo("Zoë’s Café");
    assertThat(opened.json().path("cuisines").toString()).isEqualTo("[\"crêpes\",\"thé\"]");
  }

  @Test
  void a_retry_opens_no_second_restaurant() {
    String key = UUID.randomUUID().toString();
    String first = frontEnd.post("/v1/restaurants", ANNS, with(key)).header("Location");
    assertThat(frontEnd.post("/v1/restaurants", ANNS, with(key)).header("Location"))
        .isEqualTo(first);
  }

  @Test
  void an_extra_on_a_vegan_dish_changes_what_the_line_states() {
    String id = open();
    put(id, "/hours", ALL_WEEK);
    JsonNode dish = frontEnd.post("/v1/restaurants/" + id + "/menu/items", PIE, with("pie")).json();
    String item = dish.path("id").asText();
    assertThat(frontEnd.get("/v1/restaurants/" + id + "/menu").json().toString())
        .doesNotContain("Crackling");

    assertThat(line(id, item, "size-small").path("diet").toString()).isEqualTo("[\"vegan\"]");
    JsonNode cheesy = line(id, item, "size-large", "extras-cheese");
    assertThat(cheesy.path("unitPricePence").asInt()).isEqualTo(930);
    assertThat(cheesy.path("diet").toString()).isEqualTo("[\"vegetarian\"]");
    assertThat(cheesy.path("allergens").toString()).isEqualTo("[\"gluten\",\"milk\"]");
    JsonNode secret = line(id, item, "size-small", "extras-secret-sauce");
    assertThat(secret.path("diet")).isEmpty();
    assertThat(secret.has("allergens")).isFalse();
  }

  @Test
  void an_empty_list_of_allergens_means_none_only_if_somebody_says_so() {
    String id = open();
    String tea = "{\"category\":\"Drinks\",\"name\":\"Tea\",\"pricePence\":150,\"allergens\":[]}";
    String items = "/v1/restaurants/" + id + "/menu/items";
    JsonNode added = frontEnd.post(items, tea, with("tea")).json();
    assertThat(added.path("allergensStated").asBoolean(true)).isFalse();
    String item = "/menu/items/" + added.path("id").asText();
    assertThat(
            put(id, item, "{\"allergensStated\":true}").json().path("allergensStated").asBoolean())
        .isTrue();
    assertThat(put(id, item, "{\"pricePence\":160}").json().path("allergensStated").asBoolean())
        .isTrue();
  }

  @Test
  void a_restaurant_off_the_lists_is_not_found_and_takes_no_orders() {
    String id = open();
    put(id, "/hours", ALL_WEEK);
    assertThat(put(id, "/listed", "{\"listed\":false}").status()).isEqualTo(200);
    assertThat(listed(id).isMissingNode()).isTrue();
    assertThat(frontEnd.get("/v1/restaurants/" + id).json().path("openNow").asBoolean(true))
        .isFalse();
    put(id, "/listed", "{\"listed\":true}");
    assertThat(listed(id).path("openNow").asBoolean()).isTrue();
  }

  @Test
  void only_its_owner_and_operators_change_a_restaurant() {
    String id = open();
    String[] other = {"Authorization", frontEnd.bearer("a-bob", Role.RESTAURANT)};
    String path = "/v1/restaurants/" + id + "/profile";
    assertThat(frontEnd.put(path, "{\"name\":\"Bob's\"}", other).refusal())
        .isEqualTo("403 NOT_ALLOWED");
    assertThat(put(id, "/profile", "{\"phone\":\"0191 1\"}").text("phone")).isEqualTo("0191 1");
    assertThat(frontEnd.get(path).text("name")).isEqualTo("Ann's Pies");
    String[] courier = {"Authorization", frontEnd.bearer("a-cat", Role.COURIER)};
    assertThat(frontEnd.post("/v1/restaurants", ANNS, with("k", courier)).refusal())
        .isEqualTo("403 NOT_ALLOWED");
  }

  @Test
  void who_delivers_to_districts_reaches_them_at_any_distance_and_no_others() {
    String id = open();
    put(id, "/profile", "{\"outcodes\":[\"ne1\"]}");
    assertThat(listed(id).isMissingNode()).isTrue();
    put(id, "/profile", "{\"outcodes\":[\"dh1\"],\"radiusMetres\":0}");
    assertThat(listed(id).isMissingNode()).isFalse();
  }

  @Test
  void the_owner_makes_the_customers_phone_optional_until_it_is_required_again() {
    String id = open();
    String field = "customerPhoneOptional";
    assertThat(put(id, "/profile", "{}").json().has(field)).isFalse();
    put(id, "/profile", "{\"customerPhoneOptional\":true}");
    assertThat(put(id, "/profile", "{\"phone\":\"0191 1\"}").text(field)).isEqualTo("true");
    assertThat(put(id, "/profile", "{\"customerPhoneOptional\":false}").json().has(field))
        .isFalse();
  }

  private String open() {
    HttpAnswer opened = frontEnd.post("/v1/restaurants", ANNS, with(UUID.randomUUID().toString()));
    assertThat(opened.status()).isEqualTo(201);
    return opened.text("restaurantId");
  }

  private JsonNode listed(String id) {
    for (JsonNode each :
        frontEnd.get("/v1/restaurants?postcode=DH1+3LE&limit=100").json().path("items")) {
      if (each.path("id").asText().equals(id)) {
        return each;
      }
    }
    return MissingNode.getInstance();
  }

  private JsonNode line(String restaurant, String item, String... choices) {
    String body =
        """
        {"restaurantId":"%s","service":"COLLECTION","lines":[{"itemId":"%s","quantity":1,
         "choices":["%s"]}]}"""
            .formatted(restaurant, item, String.join("\",\"", choices));
    HttpAnswer quote = frontEnd.post("/v1/quotes", body);
    assertThat(quote.json().path("issues")).isEmpty();
    return quote.json().at("/lines/0");
  }

  private HttpAnswer put(String restaurant, String path, String body) {
    return frontEnd.put("/v1/restaurants/" + restaurant + path, body, owner);
  }

  private String[] with(String key) {
    return with(key, owner);
  }

  private static String[] with(String key, String... headers) {
    return new String[] {headers[0], headers[1], "Idempotency-Key", key};
  }
}
