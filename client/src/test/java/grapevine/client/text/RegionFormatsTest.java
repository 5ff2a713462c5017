package grapevine.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Money and times follow the cluster's region, whatever the machine's locale and time zone. */
class RegionFormatsTest {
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
    InstantSource clock = InstantSource.fixed(Instant.parse(now));
    assertThat(new RegionFormats(Region.byDefault(), false, clock).time(instant)).isEqualTo(said);
  }

  @ParameterizedTest
  @CsvSource({
    "GB, £12.50, GBP 12.50, 11:00",
    "NL, €12.50, EUR 12.50, 12:00",
    "JP, ¥1250, JPY 1250, 19:00",
    "KW, KWD 1.250, KWD 1.250, 13:00"
  })
  void money_and_clock_are_the_region_s(String country, String money, String ascii, String clock) {
    RegionFormats formats = in(country);
    assertThat(formats.money(1250)).isEqualTo(money);
    assertThat(new RegionFormats(formats.region(), true, formats.now()).money(1250))
        .isEqualTo(ascii);
    assertThat(formats.clock("2026-07-01T10:00:00Z")).isEqualTo(clock);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GB | £4.50  | 450
          GB | €4.50  |
          GB | 10000  |
          NL | 8,50 € | 850
          NL | 1.200  |
          JP | ¥1,200 | 1200
          JP | 12.50  |
          KW | 1.250  | 1250
          KW | 1,250  |
          ID | 250000 | 25000000
          """)
  void an_amount_is_read_only_if_it_is_clear(String country, String typed, Long pence) {
    assertThat(in(country).parseAmount(typed))
        .isEqualTo(pence == null ? OptionalLong.empty() : OptionalLong.of(pence));
  }

  private static RegionFormats in(String country) {
    return new RegionFormats(
        Region.of(country, Region.timeZonesOf(country).get(0)), false, new TestClock());
  }
}
