package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are shown in London time, whatever the machine's time zone. */
class LondonTimeTest {
  @ParameterizedTest
  @CsvSource({
    "2026-07-01T10:00:00Z, 2026-07-01T16:00:00Z, 17:00",
    "2026-07-01T10:00:00Z, 2026-07-01T23:30:00.000Z, tomorrow 00:30",
    "2026-12-01T10:00:00Z, 2026-12-02T12:00:00Z, tomorrow 12:00",
    "2026-12-01T10:00:00Z, 2026-12-04T17:00:00Z, Fri 17:00",
    "2026-12-01T10:00:00Z, 2026-12-08T17:00:00Z, Tue 8 Dec 17:00",
    "2026-12-01T10:00:00Z, soon, soon"
  })
  void a_time_is_as_short_as_it_can_be(String now, String instant, String said) {
    assertThat(LondonTime.of(instant, Instant.parse(now))).isEqualTo(said);
  }
}
