package grapevine.frontend.api.places;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The search for postcodes, including those that need data from a provider. */
class PlaceApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void a_postcode_is_found_in_any_spelling() {
    for (String spelling : new String[] {"DH1%203LE", "dh13le"}) {
      HttpAnswer found = frontEnd.get("/v1/postcodes/" + spelling);
      assertThat(found.status()).isEqualTo(200);
      assertThat(found.text("postcode")).isEqualTo("DH1 3LE");
      assertThat(found.text("precision")).isEqualTo("postcode");
      assertThat(found.json().at("/addresses/0").asText()).contains("Durham");
    }
  }

  @Test
  void malformed_and_unknown_postcodes_are_refused() {
    assertThat(frontEnd.get("/v1/postcodes/DH1").refusal()).isEqualTo("422 POSTCODE_INVALID");
    assertThat(frontEnd.get("/v1/postcodes/ZZ11ZZ").refusal()).isEqualTo("404 POSTCODE_UNKNOWN");
    assertThat(frontEnd.get("/v1/postcodes/DH13LE?x=1").refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void the_answer_includes_data_that_arrives_while_the_request_waits() {
    frontEnd.cluster().askProvider("ZE1 0AA");
    assertThat(frontEnd.get("/v1/postcodes/ZE10AA").status()).isEqualTo(200);
  }

  @Test
  void a_search_for_restaurants_waits_too() {
    frontEnd.cluster().askProvider("ZE1 0AA");
    assertThat(frontEnd.get("/v1/restaurants?postcode=ZE10AA").status()).isEqualTo(200);
  }

  @Test
  void requests_do_not_wait_long_for_a_silent_provider() {
    frontEnd.cluster().askProvider("ZE1 0AA");
    for (String path : new String[] {"/v1/postcodes/ZE10AB", "/v1/restaurants?postcode=ZE10AB"}) {
      long began = frontEnd.nowMillis();
      assertThat(frontEnd.get(path).refusal()).isEqualTo("503 PROVIDER_UNAVAILABLE");
      assertThat(frontEnd.nowMillis() - began).isLessThanOrEqualTo(OpenDataQueries.WAIT_MILLIS_MAX);
    }
  }

  @Test
  void known_postcodes_are_listed_by_how_they_begin() {
    HttpAnswer found = frontEnd.get("/v1/postcodes?prefix=dh1&limit=5");
    assertThat(found.json().at("/items/0").asText()).isEqualTo("DH1 3LE");
    assertThat(frontEnd.get("/v1/postcodes?prefix=AB").json().path("items")).isEmpty();
    for (String wrong : new String[] {"", "?prefix=", "?prefix=1", "?prefix=DH1%203LEXX", "?q=D"}) {
      assertThat(frontEnd.get("/v1/postcodes" + wrong).refusal())
          .as(wrong)
          .isEqualTo("400 PARAMETER_INVALID");
    }
  }
}
