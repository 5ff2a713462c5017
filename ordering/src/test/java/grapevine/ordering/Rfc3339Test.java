package grapevine.ordering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Rfc3339Test {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-21T14:33:50.120Z",
        "1970-01-01T00:00:00.000Z",
        "1969-12-31T23:59:59.999Z",
        "2024-02-29T09:05:07.003Z",
        "0000-01-01T00:00:00.000Z",
        "0001-01-01T00:00:00.001Z",
        "2010-10-10T10:10:10.100Z",
        "9999-12-31T23:59:59.999Z"
      })
  void an_instant_is_written_to_the_millisecond(String instant) {
    assertThat(Rfc3339.ofMillis(Instant.parse(instant).toEpochMilli())).isEqualTo(instant);
    assertThat(Rfc3339.ofMillis(Rfc3339.toMillis(instant))).isEqualTo(instant);
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -62_167_219_200_001L, 253_402_300_800_000L, Long.MAX_VALUE})
  void an_instant_of_no_four_digit_year_is_written_all_the_same(long epochMillis) {
    assertThat(Rfc3339.toMillis(Rfc3339.ofMillis(epochMillis))).isEqualTo(epochMillis);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-24T18:00:00Z",
        "2026-12-24T18:00:00.5Z",
        "2026-12-24T18:00:00.000000Z",
        "2026-12-24T19:00:00.000+01:00",
        "2026-12-24T24:00:00.000Z",
        "2026-12-31T23:59:60.000Z",
        "2026-12-24t18:00:00.000z"
      })
  void other_spellings_are_read_as_java_reads_them(String instant) {
    assertThat(Rfc3339.toMillis(instant)).isEqualTo(Instant.parse(instant).toEpochMilli());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tomorrow",
        "2026-02-29T12:00:00.000Z",
        "2026-13-01T12:00:00.000Z",
        "2026-12-01T25:00:00.000Z",
        "2026-12-01T12:60:00.000Z",
        "2026-12-01T12:00:00.000",
        "+999999999-12-31T23:59:59Z"
      })
  void what_is_no_time_is_refused(String text) {
    assertThatThrownBy(() -> Rfc3339.toMillis(text)).isInstanceOf(DateTimeParseException.class);
  }

  @Test
  void a_date_has_a_year_of_four_digits() {
    assertThat(Rfc3339.toDate("2026-12-24")).isEqualTo("2026-12-24");
    for (String far : new String[] {"+999999999-12-31", "-999999999-01-01", "+2026-12-24"}) {
      assertThatThrownBy(() -> Rfc3339.toDate(far)).isInstanceOf(DateTimeParseException.class);
    }
  }
}
