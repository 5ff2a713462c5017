package grapevine.replica.provider;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.GeoPoint;
import grapevine.ordering.places.AddressLookup;
import mockwebserver3.MockResponse;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class PhotonClientTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the house         | GB | DH1 3LE | Stockton Road | 1   | house  | HOUSE
          one of its numbers| GB | DH1     | Stockton Road | 1-3 | house  | HOUSE
          no postcode       | gb | ''      | Stockton Road | 1a  | house  | HOUSE
          another house     | GB | DH1 3LE | Stockton Road | 11  | house  | STREET
          the street        | GB | DH1 3LE | ''            | ''  | street | STREET
          another postcode  | GB | TS1 3LE | Stockton Road | 1   | house  | NOT_FOUND
          another country   | US | ''      | Stockton Road | 1   | house  | NOT_FOUND
          only the town     | GB | DH1 3LE | ''            | ''  | city   | NOT_FOUND
          """)
  void a_result_counts_only_as_far_as_it_agrees_with_the_address(
      String what,
      String country,
      String postcode,
      String street,
      String number,
      String type,
      AddressLookup.Outcome expected)
      throws InterruptedException {
    String body =
        """
        {"features": [{"geometry": {"type": "Point", "coordinates": [-1.573, 54.767]}, "properties":
          {"countrycode": "%s", "postcode": "%s", "street": "%s", "housenumber": "%s", "type": "%s"}}]}"""
            .formatted(country, postcode, street, number, type);
    try (TestProviders test = new TestProviders()) {
      test.server.enqueue(
          new MockResponse.Builder()
              .addHeader("Content-Type", "application/json;charset=utf-8")
              .body(body)
              .build());

      ProviderResult<?> result = test.ask(ProviderId.PHOTON);

      assertThat(result)
          .as(what)
          .isEqualTo(
              expected == AddressLookup.Outcome.NOT_FOUND
                  ? new ProviderResult.NotFound<>(ProviderResult.NotFoundReason.UNKNOWN)
                  : new ProviderResult.Found<>(
                      new AddressLookup.Result(expected, new GeoPoint(54.767, -1.573))));
      assertThat(test.server.takeRequest().getTarget())
          .isEqualTo("/api?q=1%20Stockton%20Road%2C%20DH1%203LE&limit=5");
    }
  }
}
