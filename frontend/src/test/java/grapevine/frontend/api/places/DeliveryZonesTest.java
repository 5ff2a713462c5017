package grapevine.frontend.api.places;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.region.Region;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.Redaction;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shop in Amsterdam with a square around it, and a wider circle. */
@NullMarked
class DeliveryZonesTest {
  private static final String SQUARE =
      "[[4.88,52.36],[4.90,52.36],[4.90,52.38],[4.88,52.38],[4.88,52.36]]";
  private static final String CIRCLE =
      "{'name':'Ring','feePence':400,'minimumOrderPence':1000,'radiusMetres':5000,'geometry':{'type':'Point','coordinates':[4.89,52.37]}}";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;

  @BeforeEach
  void open() {
    frontEnd.cluster().beginIn(Region.of("NL", null));
    shop = new Shop(frontEnd, "1012 AB");
    pie = shop.addDish("Pies", "Leek pie", 650);
    shop.put("/profile", "{'outcodes':['101']}");
    shop.put(
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':250},{'minimumAmountPence':1900,'feePence':0}]}");
    shop.put("/delivery-zones", zones(shape(SQUARE) + "," + CIRCLE));
  }

  @Test
  void the_first_zone_that_covers_the_pin_sets_fee_and_minimum_whatever_the_postcode() {
    assertThat(quote(52.37, 1).path("deliveryFeePence").asInt()).isEqualTo(100);
    assertThat(quote(52.38, 1).path("deliveryFeePence").asInt()).as("on the edge").isEqualTo(100);
    assertThat(quote(52.380001, 2).path("deliveryFeePence").asInt()).isEqualTo(400);
    assertThat(quote(52.39, 1).at("/issues/0/code").asText()).isEqualTo("BELOW_MINIMUM");
    assertThat(quote(52.39, 3).path("deliveryFeePence").asInt(-1)).as("a large order").isZero();
    assertThat(quote(52.42, 2).at("/issues/0/pointer").asText()).isEqualTo("/position");
    assertThat(order("1012 AB", 52.42).code()).isEqualTo("NOT_ORDERABLE");

    JsonNode order = done(order("1099 ZZ", 52.37));
    assertThat(order.path("deliveryFeePence").asInt()).isEqualTo(100);
    assertThat(order.at("/deliverTo/position/latitude").asDouble()).isEqualTo(52.37);
    assertThat(order.path("deliverTo").has("unlocated")).isFalse();
  }

  @Test
  void without_a_pin_the_postcode_sets_the_fee_and_the_kitchen_confirms() {
    for (String postcode : List.of("1012 AB", "3511 AA")) {
      JsonNode order = done(shop.order("ann", delivery(postcode, 1)));
      assertThat(order.path("deliveryFeePence").asInt()).isEqualTo(250);
      assertThat(order.at("/deliverTo/unlocated").asText()).isEqualTo("NO_PIN");
      // A program may send back what the order has shown it.
      ObjectNode again = delivery(postcode, 1).set("deliverTo", order.path("deliverTo"));
      done(shop.post("/v1/orders", again.toString(), ann()));
    }
    assertThat(List.of("1012 AB", "3511 AA"))
        .map(to -> done(shop.post("/v1/telephone-orders", addressed(to).toString(), shop.owner())))
        .map(order -> order.path("deliverTo").has("unlocated"))
        .containsExactly(false, true);

    shop.put("/delivery-zones", "{'zones':[]}");
    assertThat(shop.order("ann", delivery("3511 AA", 1)).code()).isEqualTo("NOT_ORDERABLE");
  }

  @Test
  void lists_show_the_lowest_fee_and_other_edits_keep_the_zones() {
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':300}]}");

    for (JsonNode shown :
        List.of(
            shop.get(""), done(frontEnd.get("/v1/restaurants?postcode=1012AB")).at("/items/0"))) {
      assertThat(shown.path("deliveryFeePence").asInt()).isEqualTo(100);
      assertThat(shown.path("hasZones").asBoolean()).isTrue();
    }
    JsonNode saved = shop.get("/delivery-zones");
    assertThat(shop.put("/delivery-zones", saved.toString())).isEqualTo(saved);
  }

  @Test
  void a_pin_stays_with_its_address_and_is_erased_with_it() {
    String id = done(order("1012 AB", 52.37)).path("id").asText();
    shop.work(id, "accept");

    assertThat(amended(id, "Dam 1").has("position")).isTrue();
    assertThat(amended(id, "Rokin 7").has("position")).isFalse();
    String elsewhere =
        "{\"postcode\":\"3511 AA\",\"deliverTo\":{\"name\":\"Bea\",\"line1\":\"Neude 1\"}}";
    assertThat(
            done(shop.post("/v1/orders/" + id + "/amend", elsewhere, shop.owner()))
                .at("/deliverTo/unlocated")
                .asText())
        .isEqualTo("NO_PIN");
    assertThat(frontEnd.cluster().rows())
        .filteredOn(row -> textOf(row).contains("\"position\":{"))
        .hasSize(2)
        .allSatisfy(row -> assertThat(textOf(Redaction.of(1, row))).doesNotContain("52.37"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [[4.88,52.36],[4.90,52.38],[4.90,52.36],[4.88,52.38]]               | crosses itself
          [[4.88,52.36],[4.9,52.36],[4.9,52.38]],[[4.89,52.35],[4.895,52.365],[4.899,52.35]] | crosses itself
          [[52.36,4.88],[52.36,4.90],[52.38,4.90]]                            | latitude and longitude swapped
          [[121000,487000],[122000,487000],[122000,488000]]                   | not in degrees
          [[13.3,52.5],[13.4,52.5],[13.4,52.6]]                               | more than 200 km
          [[4.88,52.36],[4.89,52.36],[4.90,52.36]]                            | three corners
          [[4.88,52.36]]                                                      | three corners
          [4.88,52.36]                                                        | not a valid GeoJSON
          []                                                                  | not a valid GeoJSON
          """)
  void a_wrong_shape_is_refused_with_its_reason_and_the_old_zones_stay(
      String rings, String reason) {
    JsonNode before = shop.get("/delivery-zones");

    HttpAnswer refused = put("", zones(CIRCLE + "," + shape(rings)));

    assertThat(refused.text("detail")).contains("“Centre”", reason);
    assertThat(refused.text("pointer")).isEqualTo("/zones/1/geometry");
    assertThat(shop.get("/delivery-zones")).isEqualTo(before);
  }

  @Test
  void the_most_corners_are_saved_and_more_are_refused() {
    assertThat(put("", zones(rounds(101, 3))).text("detail")).contains("at most 100 zones");
    assertThat(put("", zones(rounds(1, 10_001))).text("detail")).contains("more than 10");
    assertThat(put("", zones(rounds(100, 501))).text("detail")).contains("All zones together");
    done(put("?dryRun=true", zones(rounds(5, 10_000))));
    assertThat(shop.get("/delivery-zones").path("zones")).hasSize(2);

    done(put("", zones(rounds(100, 500))));

    assertThat(shop.get("/delivery-zones").path("zones")).hasSize(100);
    assertThat(quote(52.42, 1).path("orderable").asBoolean()).isTrue();
  }

  private static String rounds(int count, int corners) {
    String ring =
        IntStream.range(0, corners)
            .mapToDouble(i -> 2 * Math.PI * i / corners)
            .mapToObj(
                turn ->
                    String.format(
                        Locale.ROOT,
                        "[%.6f,%.6f]",
                        4.89 + Math.cos(turn) / 4,
                        52.37 + Math.sin(turn) / 4))
            .collect(Collectors.joining(",", "[", "]"));
    return String.join(",", Collections.nCopies(count, shape(ring)));
  }

  private static String zones(String list) {
    return "{'centre':{'latitude':52.37,'longitude':4.89},'zones':[" + list + "]}";
  }

  private static String shape(String rings) {
    return "{'name':'Centre','feePence':100,'minimumOrderPence':0,'geometry':{'type':'Polygon','coordinates':["
        + rings
        + "]}}";
  }

  private static String textOf(OperationRow row) {
    return new String(row.body().bytes(), StandardCharsets.UTF_8);
  }

  private HttpAnswer put(String query, String json) {
    return frontEnd.put(
        "/v1/restaurants/" + shop.id() + "/delivery-zones" + query,
        json.replace('\'', '"'),
        "Authorization",
        shop.owner());
  }

  private JsonNode amended(String id, String line1) {
    String body = "{\"deliverTo\":{\"name\":\"Bea\",\"line1\":\"%s\"}}".formatted(line1);
    return done(shop.post("/v1/orders/" + id + "/amend", body, shop.owner())).path("deliverTo");
  }

  private JsonNode quote(double latitude, int pies) {
    ObjectNode basket = delivery("3511 AA", pies);
    basket.putObject("position").put("latitude", latitude).put("longitude", 4.89);
    return shop.quote("ann", basket);
  }

  private HttpAnswer order(String postcode, double latitude) {
    ObjectNode order = addressed(postcode);
    order.withObject("/deliverTo/position").put("latitude", latitude).put("longitude", 4.89);
    return shop.post("/v1/orders", order.toString(), ann());
  }

  private ObjectNode addressed(String postcode) {
    ObjectNode order = delivery(postcode, 2);
    order.putObject("deliverTo").put("name", "Ann").put("line1", "Dam 1");
    return order;
  }

  private ObjectNode delivery(String postcode, int pies) {
    ObjectNode basket = shop.basket(pie).put("service", "DELIVERY").put("postcode", postcode);
    basket.withObject("/lines/0").put("quantity", pies);
    return basket;
  }

  private String ann() {
    return frontEnd.bearer("ann", Role.CUSTOMER);
  }
}
