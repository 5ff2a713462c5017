package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import grapevine.client.endtoend.CheckedHttp.CheckedResponse;
import grapevine.client.endtoend.FakeOpenDataServer.Behaviour;
import grapevine.ordering.places.OpenDataMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A day in Leeds on a cluster whose settings switch on lookups, and whose provider then fails. */
class PostcodeLookupsTest {
  private static final String KITCHEN = "LS6 2UE";
  private static final String TWO_KM_AWAY = "LS4 2AB";
  private static final String TEN_KM_AWAY = "LS4 9ZZ";
  private static final String[] OPERATOR = {
    "Grapevine-Credential", RunningCluster.KEY.linkCredential()
  };

  @TempDir Path folder;
  private final CheckedHttp http = new CheckedHttp();
  private String api;
  private String token;
  private String[] owner;
  private String[] courier;
  private String restaurant;
  private String pie;

  @Test
  void orders_are_delivered_before_the_lookups_with_them_and_after_the_provider_has_failed()
      throws Exception {
    try (FakeOpenDataServer hosts = new FakeOpenDataServer();
        RunningCluster cluster =
            new RunningCluster(folder, 1, 1, name -> hosts.settings(name, OpenDataMode.OFFLINE))) {
      api = cluster.frontEnd(1) + "/v1";
      hosts.place(TWO_KM_AWAY, 54.785);
      hosts.place(TEN_KM_AWAY, 54.857);
      open();
      deliver("LS6 1AB", 200, "districts=LS6");
      assertThat(hosts.asked()).isEmpty();

      put("/settings", "{'postcodeLookups':true}", OPERATOR);
      awaitPositions(KITCHEN, TWO_KM_AWAY, TEN_KM_AWAY);
      put(
          restaurant + "/profile",
          "{'postcode':'LS6 2UE','outcodes':[],'radiusMetres':3000,'fallbackOutcodes':['ls4']}",
          owner);
      assertThat(listed(TWO_KM_AWAY).path("distanceMetres").asInt()).isBetween(1_900, 2_100);
      assertThat(listed(TEN_KM_AWAY).isMissingNode()).isTrue();
      assertThat(deliver(TWO_KM_AWAY, 350, "postcode=LS42AB").path("distanceMetres").asInt())
          .isBetween(1_900, 2_100);

      hosts.become(Behaviour.FAILS);
      assertThat(listed("LS4 3AA").path("distanceMetres").isNull()).isTrue();
      await().until(() -> hosts.asked().contains("/postcodes/LS43AA"));
      assertThat(
              deliver("LS4 3AA", 200, "postcode=LS61AD").at("/arrival/travelUnknown").asBoolean())
          .isTrue();
      hosts.become(Behaviour.HANGS);
      deliver("LS6 3AA", 200, "districts=LS6");
      deliver(TWO_KM_AWAY, 350, "postcode=LS42AB");

      put("/settings", "{'postcodeLookups':false}", OPERATOR);
      assertThat(listed("LS6 4AA").path("degraded").asBoolean(true))
          .as("a lookup is wanted")
          .isFalse();
      deliver("LS6 4AA", 200, "districts=LS6");
      assertThat(hosts.asked())
          .allMatch(path -> path.startsWith("/postcodes/"))
          .doesNotContain("/postcodes/LS64AA");
    }
  }

  private void open() {
    owner = account("Olga", "RESTAURANT");
    courier = account("Cora", "COURIER");
    JsonNode opened = post("/restaurants", "{'name':'Oak','postcode':'" + KITCHEN + "'}", owner);
    restaurant = "/restaurants/" + opened.path("restaurantId").asText();
    put(restaurant + "/hours", "{'hours':{'mon-sun':[['00:00','00:00']]}}", owner);
    put(
        restaurant + "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':200}],"
            + "'zones':[{'fromMetres':1000,'extraFeePence':150,'minimumOrderPence':0}]}",
        owner);
    pie =
        post(restaurant + "/menu/items", "{'category':'Pies','name':'Pie','pricePence':650}", owner)
            .path("id")
            .asText();
  }

  private String[] account(String name, String role) {
    String login = "'name':'" + name + "','password':'a pie with leeks'";
    post("/accounts", "{" + login + ",'role':'" + role + "'}", OPERATOR);
    String session =
        done(http.post(api + "/sessions", ("{" + login + "}").replace('\'', '"')))
            .path("session")
            .asText();
    return new String[] {"Authorization", "Bearer " + session};
  }

  private void awaitPositions(String... postcodes) {
    for (String postcode : postcodes) {
      await()
          .until(() -> http.get(api + "/postcodes/" + postcode.replace(" ", "")).status() == 200);
    }
  }

  /** Takes an order from the basket to the door. Returns it as the courier was offered it. */
  private JsonNode deliver(String postcode, int feePence, String area) {
    String basket =
        "{'restaurantId':'%s','service':'DELIVERY','postcode':'%s','lines':[{'itemId':'%s','quantity':1}],'deliverTo':{'name':'Ada','line1':'1 North Road'}}";
    JsonNode placed = post("/orders", basket.formatted(id(), postcode, pie));
    assertThat(placed.path("deliveryFeePence").asInt()).as(postcode).isEqualTo(feePence);
    String order = "/orders/" + placed.path("id").asText();
    post(order + "/accept", "{}", owner);
    JsonNode offers = get("/deliveries?" + area, courier).path("items");
    assertThat(offers).extracting(offer -> offer.path("id")).containsExactly(placed.path("id"));
    post(order + "/claim", "{}", courier);
    post(order + "/prepare", "{}", owner);
    post(order + "/ready", "{}", owner);
    post(order + "/pick-up", "{}", courier);
    assertThat(post(order + "/deliver", "{}", courier).path("status").asText())
        .isEqualTo("COMPLETED");
    return offers.get(0);
  }

  private JsonNode listed(String postcode) {
    for (JsonNode each :
        get("/restaurants?limit=100&postcode=" + postcode.replace(" ", "")).path("items")) {
      if (each.path("id").asText().equals(id())) {
        return each;
      }
    }
    return MissingNode.getInstance();
  }

  private String id() {
    return restaurant.substring(restaurant.lastIndexOf('/') + 1);
  }

  private JsonNode get(String path, String... who) {
    return done(http.get(api + path, headers(who)));
  }

  /** Bodies have single quotes for double ones. */
  private JsonNode post(String path, String body, String... who) {
    return done(
        http.post(
            api + path,
            body.replace('\'', '"'),
            headers(who, "Idempotency-Key", UUID.randomUUID().toString())));
  }

  private void put(String path, String body, String... who) {
    done(http.put(api + path, body.replace('\'', '"'), headers(who)));
  }

  /** All share one token, so each sees what the others have done. */
  private String[] headers(String[] who, String... more) {
    List<String> headers = new ArrayList<>(List.of(who));
    headers.addAll(List.of(more));
    if (token != null) {
      headers.addAll(List.of("Causal-Token", token));
    }
    return headers.toArray(String[]::new);
  }

  private JsonNode done(CheckedResponse answer) {
    assertThat(answer.status()).as("%s", answer.json()).isBetween(200, 201);
    token = answer.headers().get("Causal-Token");
    return answer.json();
  }
}
