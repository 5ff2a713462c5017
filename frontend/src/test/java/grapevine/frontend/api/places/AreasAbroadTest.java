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
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Delivery by the beginnings of postcodes and by named areas, where no position is known. */
class AreasAbroadTest {
  private static final String BANDS =
      "'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':200}]";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;

  private void open(String country, String postcode, String areas) {
    frontEnd.cluster().beginIn(Region.of(country, null));
    done(put("/v1/settings", "{'openToCouriers':true}", operator()));
    shop = new Shop(frontEnd, postcode);
    pie = shop.addDish("Pies", "Leek pie", 650);
    shop.put("/profile", "{'outcodes':['" + areas + "']}");
  }

  @Test
  void the_closest_beginning_sets_the_fee_in_amsterdam() {
    open("NL", "1012ab", "101, 1052");
    shop.put(
        "/terms",
        "{"
            + BANDS
            + ",'districts':[{'outcodes':['101'],'feePence':300,'minimumOrderPence':0},"
            + "{'outcodes':['1011-1012'],'feePence':100,'minimumOrderPence':0}]}");

    assertThat(List.of("1012ab", "1019 zz", "1052-AA"))
        .map(to -> done(shop.order("ann", delivery(to))).path("deliveryFeePence").asInt())
        .containsExactly(100, 300, 200);
    assertThat(search("1012ab").json().at("/items/0/deliveryFeePence").asInt()).isEqualTo(100);
    assertThat(search("1012ab").json().at("/items/0/distanceMetres").isNull()).isTrue();
    assertThat(search("1053ab").json().path("items")).isEmpty();
    assertThat(shop.quote("ann", delivery("1053ab")).at("/issues/0/detail").asText())
        .isEqualTo("Oak does not deliver to 1053 AB");
    assertThat(search("DH1 3LE").text("title")).isEqualTo("Not a Dutch postcode");
    assertThat(search("1012").text("detail")).isEqualTo("A Dutch postcode looks like 1012 AB.");
    assertThat(
            frontEnd.get("/v1/restaurants?postcode=1012", "Content-Language", "nl").text("detail"))
        .isEqualTo("Een postcode ziet er zo uit: 1012 AB.");
    assertThat(frontEnd.get("/").text("restaurants")).endsWith("?postcode=1012%20AB");
    assertThat(offers("10").refusal()).isEqualTo("400 PARAMETER_INVALID");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NL|1015dx|Prinsengracht 112-H, Amsterdam|Prinsengracht 112-H, 1015 DX Amsterdam",
        "FR|75011|12, Rue Oberkampf|12, Rue Oberkampf, 75011",
        "FR|75011|12, Rue Oberkampf, Paris|12, Rue Oberkampf, 75011 Paris",
        "JP|1500001|渋谷区神宮前1-2-3|150-0001 渋谷区神宮前1-2-3",
        "JP|1500001|〒１５０－０００１ 渋谷区|〒１５０－０００１ 渋谷区"
      })
  void a_receipt_has_the_postcode_where_the_country_writes_it(
      String country, String postcode, String address, String written) {
    open(country, postcode, postcode);
    shop.put("/profile", "{'address':'" + address + "'}");
    String id = done(shop.order("ann", delivery(postcode))).path("id").asText();

    assertThat(shop.get("/vat").path("profileAddress").asText()).isEqualTo(written);
    assertThat(
            frontEnd
                .get("/v1/orders/" + id + "/receipt", "Authorization", shop.owner())
                .json()
                .at("/seller/address")
                .asText())
        .isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource({
    "US,America/New_York,02138,2139",
    "US,America/New_York,10001,7030",
    "DE,Europe/Berlin,01069,1067"
  })
  void an_area_that_may_have_lost_its_zero_gets_a_question(
      String country, String zone, String postcode, String area) {
    frontEnd.cluster().beginIn(Region.of(country, zone));
    shop = new Shop(frontEnd, postcode);
    String path = "/v1/restaurants/" + shop.id();
    String areas = "'outcodes':['" + area + "']";
    String fees = ",'districts':[{" + areas + ",'feePence':300,'minimumOrderPence':0}]";
    String question = "Did you mean 0" + area + "?";

    assertThat(put(path + "/profile", "{" + areas + "}", shop.owner()).json().toString())
        .contains("EDIT_INVALID", question);
    assertThat(put(path + "/terms", "{" + BANDS + fees + "}", shop.owner()).json().toString())
        .contains("EDIT_INVALID", question);
    shop.put("/profile", "{'outcodes':['0%1$s, %1$s0-%1$s9']}".formatted(area));
  }

  @Test
  void the_beginning_of_postcodes_near_the_shop_needs_no_question() {
    open("FR", "75011", "7501, 7812, 921");

    assertThat(search("78120").json().path("items")).hasSize(1);
  }

  @Test
  void nothing_that_needs_a_position_is_accepted_or_looked_up() {
    open("JP", "〒１５０－０００１", "150-");

    assertThat(
            put(
                    "/v1/restaurants/" + shop.id() + "/profile",
                    "{'outcodes':[],'radiusMetres':3000,'latitude':35.6,'longitude':139.7}",
                    shop.owner())
                .text("pointer"))
        .isEqualTo("/radiusMetres");
    assertThat(
            put(
                    "/v1/restaurants/" + shop.id() + "/terms",
                    "{"
                        + BANDS
                        + ",'zones':[{'fromMetres':1,'extraFeePence':1,'minimumOrderPence':1}]}",
                    shop.owner())
                .text("pointer"))
        .isEqualTo("/zones");
    assertThat(put("/v1/settings", "{'postcodeLookups':true}", operator()).text("pointer"))
        .isEqualTo("/postcodeLookups");
    assertThat(frontEnd.get("/v1/postcodes/1500001").refusal()).isEqualTo("404 POSTCODE_UNKNOWN");
    assertThat(done(frontEnd.get("/v1/postcodes?prefix=DH")).path("items")).isEmpty();
    assertThat(done(shop.order("ann", delivery("1500043"))).path("postcode").asText())
        .isEqualTo("150-0043");
  }

  @Test
  void a_dubliner_without_an_eircode_orders_and_the_area_is_erased_with_the_address() {
    open("IE", "dún laoghaire", "D02, Dublin 6, Rathmines");
    assertThat(done(frontEnd.get("/v1/postcodes?prefix=rath")).path("items").toString())
        .isEqualTo("[\"Rathmines\"]");
    assertThat(List.of("rathmines", "d06x285", "Dublin 2", "Rathmines, A94 X285"))
        .allMatch(place -> search(place).json().path("items").size() == 1);
    assertThat(search("Howth").json().path("items")).isEmpty();
    assertThat(search("D06 X2").text("detail"))
        .isEqualTo(
            "An Eircode looks like D02 X285. If you have none, leave it out and give only your area.");

    String ann = frontEnd.bearer("ann", Role.CUSTOMER);
    JsonNode saved =
        done(
            shop.post(
                "/v1/addresses",
                "{\"name\":\"Ann\",\"line1\":\"1 Leinster Road\",\"postcode\":\"rathmines\"}",
                ann));
    assertThat(saved.at("/items/0/postcode").asText()).isEqualTo("Rathmines");
    String id = done(shop.order("ann", delivery("rathmines"))).path("id").asText();
    shop.work(id, "accept");
    assertThat(done(offers("DUN LAOGHAIRE")).at("/items/0/postcode").asText())
        .isEqualTo("Rathmines");
    assertThat(done(offers("D02")).path("items")).isEmpty();

    shop.work(id, "prepare", "ready");
    String courier = frontEnd.bearer("carl", Role.COURIER);
    List.of("claim", "pick-up", "deliver")
        .forEach(step -> done(shop.post("/v1/orders/" + id + "/" + step, "{}", courier)));
    assertThat(shop.post("/v1/erasures", "{\"account\":\"ann\"}", operator()).status())
        .isLessThan(300);
    frontEnd.cluster().erase();
    frontEnd.skipMillis(Duration.ofSeconds(10).toMillis());
    frontEnd.cluster().erase();
    JsonNode erased = done(frontEnd.get("/v1/orders/" + id, "Authorization", operator()));
    assertThat(erased.path("erased").asBoolean()).isTrue();
    assertThat(erased.toString()).doesNotContain("Rathmines");
  }

  @Test
  void a_restaurant_needs_no_postcode_where_the_country_has_none() {
    open("HK", "Wan Chai", "灣仔");
    shop.put("/profile", "{'postcode':''}");

    assertThat(shop.get("/profile").has("postcode")).isFalse();
    assertThat(done(shop.order("ann", delivery("灣仔"))).path("postcode").asText()).isEqualTo("灣仔");
    assertThat(
            put("/v1/restaurants/" + shop.id() + "/profile", "{'outcodes':[]}", shop.owner())
                .text("pointer"))
        .isEqualTo("/outcodes");
  }

  private ObjectNode delivery(String to) {
    return shop.basket(pie).put("service", "DELIVERY").put("postcode", to);
  }

  private HttpAnswer search(String place) {
    return frontEnd.get(
        "/v1/restaurants?postcode=" + URLEncoder.encode(place, StandardCharsets.UTF_8));
  }

  private HttpAnswer offers(String districts) {
    return frontEnd.get(
        "/v1/deliveries?districts=" + URLEncoder.encode(districts, StandardCharsets.UTF_8),
        "Authorization",
        frontEnd.bearer("carl", Role.COURIER));
  }

  private HttpAnswer put(String path, String body, String session) {
    return frontEnd.put(path, body.replace('\'', '"'), "Authorization", session);
  }

  private String operator() {
    return frontEnd.bearer("boss", Role.OPERATOR);
  }
}
