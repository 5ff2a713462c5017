package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands with which owners open and describe their restaurants. */
class OwnRestaurantCommandsTest extends ClientTestBase {
  private static final String PROFILE =
      """
      {"restaurantId":"own-a","name":"Ann's Pies","cuisines":["pies"],"phone":"0191 334 2000",\
      "postcode":"DH1 3LE","latitude":54.767,"longitude":-1.573,"delivery":true,"collection":false,\
      "radiusMetres":3000,"outcodes":[],"preparationMinutes":20}\
      """;

  @BeforeEach
  void start() {
    client.becomeGuest();
  }

  @Test
  void a_new_restaurant_is_described_and_its_owner_told_what_comes_next() throws Exception {
    client.first.enqueue(json(201, PROFILE).build());
    String[] command = {
      "restaurant", "add", "Ann's Pies", "--postcode", "DH1 3LE", "--cuisine", "pies", "--phone",
      "0191 334 2000", "--no-collection", "--radius", "2.5km", "--preparation", "25", "--key", "k"
    };
    assertThat(client.runFirst(command)).isZero();
    RecordedRequest request = client.first.takeRequest();
    assertThat(request.getMethod() + " " + request.getTarget()).isEqualTo("POST /v1/restaurants");
    assertThat(request.getHeaders().get("Idempotency-Key")).isEqualTo("k");
    assertThat(request.getBody().utf8())
        .isEqualTo(
            """
            {"name":"Ann's Pies","cuisines":["pies"],"phone":"0191 334 2000","postcode":"DH1 3LE",\
            "collection":false,"radiusMetres":2500,"preparationMinutes":25}\
            """);
    assertThat(client.out)
        .contains("Delivery: up to 3.0 km away", "Collection: no")
        .contains("grapevine hours own-a ", "grapevine dish import own-a ");
  }

  @Test
  void an_edit_sends_only_what_is_given_and_an_empty_text_removes() throws Exception {
    client.respond(PROFILE);
    String[] command = {
      "restaurant",
      "edit",
      "own-a",
      "--phone",
      "",
      "--cuisine",
      "",
      "--district",
      "DH1",
      "--delivery"
    };
    assertThat(client.runFirst(command)).isZero();
    RecordedRequest request = client.first.takeRequest();
    assertThat(request.getMethod() + " " + request.getTarget())
        .isEqualTo("PUT /v1/restaurants/own-a/profile");
    assertThat(request.getBody().utf8())
        .isEqualTo("{\"cuisines\":[],\"phone\":\"\",\"delivery\":true,\"outcodes\":[\"DH1\"]}");
  }

  @Test
  void a_restaurant_is_hidden_and_comes_back() throws Exception {
    for (boolean isListed : new boolean[] {false, true}) {
      String answer = "{\"restaurantId\":\"own-a\",\"listed\":" + isListed + "}";
      client.respond(answer);
      assertThat(client.runFirst("restaurant", isListed ? "unhide" : "hide", "own-a")).isZero();
      RecordedRequest request = client.first.takeRequest();
      assertThat(request.getTarget()).isEqualTo("/v1/restaurants/own-a/listed");
      assertThat(request.getBody().utf8()).isEqualTo("{\"listed\":" + isListed + "}");
      assertThat(client.out).startsWith(isListed ? "Listed:" : "Hidden:");
    }
  }

  @Test
  void own_restaurants_are_listed_by_name_even_if_one_is_gone_from_the_map() {
    String own = "{\"id\":\"own-a\",\"name\":\"Ann's Pies\",\"openNow\":true}";
    client.respond("{\"restaurants\":[\"own-a\",\"osm-1\"]}");
    client.respond(own);
    client.first.enqueue(problem(404, "RESTAURANT_UNKNOWN"));
    assertThat(client.runFirst("restaurant", "list")).isZero();
    assertThat(client.out).containsPattern("Ann's Pies +own-a +open").contains("osm-1");
    client.respond("{\"restaurants\":[]}");
    assertThat(client.runFirst("restaurant", "list")).isZero();
    assertThat(client.out).contains("grapevine restaurant add");
  }

  @Test
  void a_restaurant_is_shown_with_its_next_opening() {
    client.respond(PROFILE);
    client.respond("{\"openNow\":false,\"opensAt\":\"2020-01-01T12:00:00Z\"}");
    client.respond("{\"listed\":true}");
    assertThat(client.runFirst("restaurant", "show", "own-a")).isZero();
    assertThat(client.out).contains("Phone: 0191 334 2000", "Opens Wed 1 Jan 12:00");
  }

  @Test
  void its_owner_sees_a_hidden_restaurant_and_that_it_is_hidden() {
    String closed = "{\"id\":\"own-a\",\"name\":\"Ann's Pies\",\"openNow\":false}";
    client.respond("{\"restaurants\":[\"own-a\"]}");
    client.respond(closed);
    client.respond("{\"listed\":false}");
    assertThat(client.runFirst("restaurant", "list")).isZero();
    assertThat(client.out).containsPattern("Ann's Pies +own-a +hidden");
    client.respond(PROFILE);
    client.respond(closed);
    client.respond("{\"listed\":false}");
    assertThat(client.runFirst("restaurant", "show", "own-a")).isZero();
    assertThat(client.out).contains("Phone: 0191 334 2000", "Hidden:");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restaurant",
        "restaurant add Pies",
        "restaurant add Pies --latitude 54.7",
        "restaurant add Pies --postcode DH1 --radius far",
        "restaurant edit own-a"
      })
  void wrong_arguments_are_reported_before_anything_is_sent(String command) {
    assertThat(client.runFirst(command.split(" ", -1))).isEqualTo(2);
    assertThat(client.err).contains("--help");
    assertThat(client.first.getRequestCount()).isZero();
  }
}
