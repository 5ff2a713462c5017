package grapevine.frontend.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How a cluster gets its region, and what follows its time zone. One test sets the JVM's locale.
 */
@Isolated
class RegionTest {
  private static final String LEEDS = "{'name':'Pies','postcode':'LS6 2UE'}";

  private static final String[] OPERATOR = {
    "Grapevine-Credential", RunningFrontEnd.KEY.linkCredential()
  };

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void a_new_cluster_chooses_its_region_once() {
    beginEmpty();
    assertThat(frontEnd.get("/v1/settings").text("needsRegion")).isEqualTo("true");

    JsonNode chosen = choose("{'country':' jp'}").json();

    assertThat(chosen.path("region").toString().replace('"', '\''))
        .isEqualTo("{'country':'JP','currency':'JPY','currencyDigits':0,'timeZone':'Asia/Tokyo'}");
    assertThat(chosen.path("needsRegion").asBoolean()).isFalse();
    assertThat(choose("{'country':'JP','timeZone':'Asia/Tokyo'}").status()).isEqualTo(200);
    HttpAnswer other = put("/v1/settings", "{'region':{'country':'IE'},'openToCouriers':true}");
    assertThat(other.refusal()).isEqualTo("409 REGION_FIXED");
    assertThat(other.text("detail")).contains("JP (JPY, Asia/Tokyo)");
    assertThat(frontEnd.get("/v1/settings").text("openToCouriers")).isEqualTo("false");
    JsonNode log = frontEnd.get("/v1/record", OPERATOR).json().path("items");
    assertThat(log).hasSize(1);
    assertThat(log.at("/0/details/changes/0/to/currency").asText()).isEqualTo("JPY");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'country':'UK'} | /region/country | GB",
        "{'country':null} | /region/country | ",
        "{'country':'ES'} | /region/timeZone | Europe/Madrid",
        "{'country':'IE','timeZone':'Asia/Tokyo'} | /region/timeZone | Europe/Dublin"
      })
  void a_wrong_choice_is_told_what_to_enter(String choice, String pointer, String advice) {
    beginEmpty();
    HttpAnswer answer = choose(choice);
    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.text("pointer")).isEqualTo(pointer);
    assertThat(answer.text("detail")).contains(advice == null ? "" : advice);
  }

  @Test
  void a_first_restaurant_fixes_the_default_region() {
    beginEmpty();
    assertThat(post("/v1/restaurants", LEEDS).status()).isEqualTo(201);
    assertStaysBritish();
  }

  @Test
  void a_first_voucher_fixes_the_default_region() {
    beginEmpty();
    post("/v1/vouchers", "{'code':'LUCKY','discountPence':300,'limit':10}");
    assertStaysBritish();
  }

  @Test
  void a_service_fee_fixes_the_default_region_and_other_settings_do_not() {
    beginEmpty();
    String none = "{'business':'MARKETPLACE','serviceFee':{'percent':0,'minPence':0,'maxPence':0}}";
    assertThat(put("/v1/settings", none).text("needsRegion")).isEqualTo("true");
    put("/v1/settings", "{'serviceFee':{'percent':5,'minPence':0,'maxPence':99}}");
    assertStaysBritish();
  }

  @Test
  void the_demo_is_british() {
    frontEnd.cluster().beginEmpty();
    assertStaysBritish();
  }

  @Test
  void a_cluster_that_began_before_regions_existed_is_british() {
    frontEnd.cluster().dropDemo();
    frontEnd.cluster().force(new RaiseFeatureLevel(FeatureLevel.KNOWN, true, 13, null));
    assertStaysBritish();
  }

  @Test
  void a_restaurant_is_not_opened_if_another_region_is_chosen_at_the_same_time() {
    FakeCluster cluster = beginEmpty();
    cluster.beforeNextDecision(() -> cluster.force(ChangeSettings.ofRegion(Region.of("JP", null))));
    assertThat(post("/v1/restaurants", LEEDS).refusal()).isEqualTo("409 REGION_FIXED");
    assertThat(frontEnd.get("/v1/office/restaurants", OPERATOR).json().path("items")).isEmpty();
  }

  @Test
  void a_front_end_learns_the_region_before_its_first_request_and_keeps_it_in_an_outage() {
    frontEnd.cluster().beginIn(Region.of("NL", null));
    frontEnd.cluster().tellRelease("rm1", FeatureLevel.KNOWN);
    frontEnd.advance(Duration.ofMillis(10));
    frontEnd.cluster().cutOff();
    assertThat(frontEnd.get("/v1/restaurants?postcode=x").text("detail")).contains("Dutch");
  }

  @Test
  void a_front_end_does_not_guess_the_region() {
    frontEnd.cluster().cutOff();
    assertThat(frontEnd.get("/v1/restaurants?postcode=x").refusal())
        .isEqualTo("503 NO_REPLICA_AVAILABLE");
  }

  @Test
  void the_list_of_countries_has_currencies_zones_and_what_is_not_supported() {
    assertThat(frontEnd.get("/v1/countries").json().path("items").toString().replace('"', '\''))
        .contains(
            "{'country':'IE','currency':'EUR','timeZones':['Europe/Dublin'],'unsupported':[]}",
            "'timeZones':['Europe/Rome'],'unsupported':['CERTIFIED_TILLS']}",
            "'timeZones':['Europe/Paris'],'unsupported':['CERTIFIED_TILLS']}");
  }

  /** Kathmandu is 5:45 ahead of UTC. An Egyptian machine writes numbers in Arabic digits. */
  @Test
  void hours_slots_and_business_days_follow_the_region_and_not_the_machine() {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag("ar-EG"));
    try {
      frontEnd.cluster().beginIn(Region.of("NP", null));
      String account = "{'name':'Sita','password':'correct horse','role':'CUSTOMER'}";
      assertThat(post("/v1/accounts", account).status()).isEqualTo(201);
      String owner = frontEnd.bearer("momo", Role.RESTAURANT);
      String profile = "{\"name\":\"Momo\",\"postcode\":\"44600\"}";
      String restaurant =
          frontEnd
              .post("/v1/restaurants", profile, "Authorization", owner, "Idempotency-Key", "open")
              .header("Location");
      String hours = "{\"hours\":\"Mon-Sun 12-3pm\"}";
      assertThat(frontEnd.put(restaurant + "/hours", hours, "Authorization", owner).status())
          .isEqualTo(200);

      frontEnd.setClock(Instant.parse("2027-01-15T22:14:00Z").toEpochMilli());
      assertThat(frontEnd.get(restaurant).text("opensAt")).isEqualTo("2027-01-16T06:15:00.000Z");
      assertThat(frontEnd.get(restaurant + "/slots").text("date")).isEqualTo("2027-01-16");
      assertThat(takingsDay(restaurant)).isEqualTo("2027-01-15");
      frontEnd.setClock(Instant.parse("2027-01-15T22:15:00Z").toEpochMilli());
      assertThat(takingsDay(restaurant)).isEqualTo("2027-01-16");
      frontEnd.setClock(Instant.parse("2027-01-16T06:15:00Z").toEpochMilli());
      assertThat(frontEnd.get(restaurant).json().at("/opening/until").asText()).isEqualTo("15:00");
    } finally {
      Locale.setDefault(before);
    }
  }

  private String takingsDay(String restaurant) {
    String owner = frontEnd.bearer("momo", Role.RESTAURANT);
    return frontEnd.get(restaurant + "/takings", "Authorization", owner).text("from");
  }

  private FakeCluster beginEmpty() {
    frontEnd.cluster().dropDemo();
    frontEnd.cluster().beginEmpty();
    return frontEnd.cluster();
  }

  private void assertStaysBritish() {
    assertThat(frontEnd.get("/v1/settings").text("needsRegion")).isEqualTo("false");
    assertThat(choose("{'country':'IE'}").refusal()).isEqualTo("409 REGION_FIXED");
    assertThat(choose("{'country':'GB'}").json().at("/region/currency").asText()).isEqualTo("GBP");
  }

  private HttpAnswer choose(String region) {
    return put("/v1/settings", "{'region':" + region + "}");
  }

  private HttpAnswer put(String path, String json) {
    return frontEnd.put(path, json.replace('\'', '"'), once());
  }

  private HttpAnswer post(String path, String json) {
    return frontEnd.post(path, json.replace('\'', '"'), once());
  }

  private static String[] once() {
    return new String[] {OPERATOR[0], OPERATOR[1], "Idempotency-Key", UUID.randomUUID().toString()};
  }
}
