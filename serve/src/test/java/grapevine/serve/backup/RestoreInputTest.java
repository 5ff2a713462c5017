package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restore reads from the operator, and from restic. */
@NullMarked
class RestoreInputTest {
  private static final ZoneId SHOP = ZoneId.of("Europe/Amsterdam");
  private static final Instant NOW = Instant.parse("2027-01-31T12:00:00Z");

  @Test
  void a_backup_in_the_minute_that_was_typed_is_noticed() {
    ZonedDateTime backup = ZonedDateTime.of(2027, 1, 4, 16, 41, 6, 0, SHOP);

    assertThat(Stream.of("16:40", "16:41", "16:41:06", "16:42"))
        .filteredOn(time -> RestoreTime.parse("2027-01-04 " + time).namesMinuteOf(backup, NOW))
        .containsExactly("16:41");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2027-01-31 04:30|2027-01-31T03:30:00Z",
        "2027-01-31t04:30|2027-01-31T03:30:00Z",
        "“2027–1–31, 4.30”|2027-01-31T03:30:00Z",
        "2027-01-31 04:30:15+01:00|2027-01-31T03:30:15Z",
        "2027-01-31 04:30:15 UTC|2027-01-31T04:30:15Z",
        "2027-01-31T04:30:15.123Z|2027-01-31T04:30:15Z",
        "2027-01-30|2027-01-30T22:59:59Z",
        "12:45|2027-01-31T11:45:00Z",
        "18:30|2027-01-30T17:30:00Z",
        "2026-10-25 02:30|2026-10-25T00:30:00Z"
      })
  void a_time_is_the_shops_unless_it_names_an_offset(String typed, Instant meant) {
    assertThat(RestoreTime.parse(typed).in(SHOP, NOW).truncatedTo(ChronoUnit.SECONDS))
        .isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "yesterday", "01/02/2027", "31.01.27", "6:30 pm", "2027-02-30", "25:00"})
  void a_time_that_could_be_misread_is_refused_with_an_example(String typed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RestoreTime.parse(typed))
        .withMessageContaining("2027-01-31 18:30");
  }

  @Test
  void restic_is_stopped_only_when_one_request_keeps_failing() {
    String retry = " returned error, retrying after 552ms: unexpected EOF\n";
    String many =
        IntStream.range(0, 50)
            .mapToObj(pack -> ("Load(<data/" + pack + ">, 0, 0)" + retry).repeat(5))
            .collect(Collectors.joining());

    assertThat(Restic.isStuck(many)).isFalse();
    assertThat(Restic.isStuck(many + ("Save(<data/1>)" + retry).repeat(4))).isTrue();
    assertThat(Restic.isStuck(("Load(<config/0000000000>, 0, 0)" + retry).repeat(4))).isTrue();
  }
}
