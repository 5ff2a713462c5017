package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestedTimeParserTest {
  /** A Wednesday, in winter time. The clocks change on 28 March. */
  private static final RegionFormats FORMATS =
      new RegionFormats(
          Region.byDefault(), false, InstantSource.fixed(Instant.parse("2027-03-24T12:00:00Z")));

  @ParameterizedTest
  @CsvSource({
    "18:30, 2027-03-24T18:30:00Z",
    "Today 9:05, 2027-03-24T09:05:00Z",
    "tomorrow 18:30, 2027-03-25T18:30:00Z",
    "fri 18:30, 2027-03-26T18:30:00Z",
    "wednesday 18:30, 2027-03-31T17:30:00Z",
    "2027-03-29 18:30, 2027-03-29T17:30:00Z",
    "2027-03-29T17:30:00Z, 2027-03-29T17:30:00Z"
  })
  void people_name_a_time_in_london(String typed, String instant) {
    assertThat(RequestedTimeParser.parse(typed, FORMATS)).contains(instant);
  }

  @ParameterizedTest
  @CsvSource({"soon", "25:00", "someday 18:30", "2027-13-01 18:30", "18:30 tomorrow"})
  void anything_else_is_no_time(String typed) {
    assertThat(RequestedTimeParser.parse(typed, FORMATS)).isEmpty();
  }
}
