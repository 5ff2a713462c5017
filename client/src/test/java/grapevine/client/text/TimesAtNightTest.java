package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The times that people type and read in London around midnight, and when the clocks change. */
@NullMarked
class TimesAtNightTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # now,                typed,          meant,                shown
          # Ten minutes before and after a midnight in summer
          2027-06-15T22:50:00Z, 00:15,          2027-06-15T23:15:00Z, tomorrow 00:15
          2027-06-15T22:50:00Z, tomorrow 00:15, 2027-06-15T23:15:00Z, tomorrow 00:15
          2027-06-15T23:10:00Z, 00:15,          2027-06-15T23:15:00Z, 00:15
          2027-06-15T23:10:00Z, tomorrow 00:15, 2027-06-16T23:15:00Z, tomorrow 00:15
          # New Year
          2027-12-31T23:50:00Z, 00:15,          2028-01-01T00:15:00Z, tomorrow 00:15
          2027-12-31T23:50:00Z, sun 18:30,      2028-01-02T18:30:00Z, Sun 18:30
          # A day of 23 hours, which has no 01:30
          2027-03-27T23:50:00Z, tomorrow 18:30, 2027-03-28T17:30:00Z, tomorrow 18:30
          2027-03-27T23:50:00Z, mon 00:15,      2027-03-28T23:15:00Z, Mon 00:15
          2027-03-28T00:30:00Z, 01:30,          2027-03-28T01:30:00Z, 02:30
          # A day of 25 hours, which has 01:30 twice
          2027-10-30T23:10:00Z, tomorrow 18:30, 2027-11-01T18:30:00Z, tomorrow 18:30
          2027-10-30T23:10:00Z, 01:30,          2027-10-31T00:30:00Z, 01:30
          2027-10-31T00:50:00Z, 01:30,          2027-10-31T01:30:00Z, 01:30
          """)
  void times_are_read_and_shown_by_the_wall_clock(
      Instant now, String typed, String meant, String shown) {
    RegionFormats formats = new RegionFormats(Region.byDefault(), false, InstantSource.fixed(now));

    assertThat(RequestedTimeParser.parse(typed, formats)).contains(meant);
    assertThat(formats.time(meant)).isEqualTo(shown);
  }

  /** The shop refuses such a time, which is better than food that comes a day late. */
  @ParameterizedTest
  @CsvSource({
    "2027-01-15T19:00:00Z, 18:30,       2027-01-15T18:30:00Z",
    "2027-01-15T23:50:00Z, 04:00,       2027-01-15T04:00:00Z",
    "2027-01-15T23:50:00Z, today 00:15, 2027-01-15T00:15:00Z",
    "2027-01-16T00:20:00Z, 00:15,       2027-01-16T00:15:00Z"
  })
  void a_time_that_was_missed_does_not_move_to_tomorrow(Instant now, String typed, String meant) {
    RegionFormats formats = new RegionFormats(Region.byDefault(), false, InstantSource.fixed(now));

    assertThat(RequestedTimeParser.parse(typed, formats)).contains(meant);
  }
}
