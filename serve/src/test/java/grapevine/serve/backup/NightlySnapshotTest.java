package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.upkeep.BackupState;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the daily snapshot is due. */
@NullMarked
class NightlySnapshotTest {
  /** Each shop starts on the evening before its clocks change. Helsinki changes them at 04:00. */
  @ParameterizedTest
  @CsvSource({
    "Europe/Amsterdam, 2027-03-27T19:00",
    "Europe/Amsterdam, 2027-10-30T19:00",
    "Europe/Helsinki, 2027-03-27T19:00",
    "Europe/Helsinki, 2027-10-30T19:00",
    "Australia/Sydney, 2027-04-03T19:00",
    "Australia/Sydney, 2027-10-02T19:00"
  })
  void a_shop_that_starts_in_the_evening_makes_one_snapshot_each_night_at_four(
      ZoneId zone, LocalDateTime start) {
    List<LocalDateTime> snapshots = new ArrayList<>();
    Instant last = start.atZone(zone).toInstant();
    Instant end = last.plus(Duration.ofDays(3));
    for (Instant now = last; now.isBefore(end); now = now.plus(BackupState.INTERVAL)) {
      if (BackupStaging.isSnapshotDue(last.toEpochMilli(), now.toEpochMilli(), zone)) {
        snapshots.add(LocalDateTime.ofInstant(now, zone));
        last = now;
      }
    }

    LocalDateTime first = start.plusDays(1).withHour(4);
    assertThat(snapshots).containsExactly(first, first.plusDays(1), first.plusDays(2));
  }

  @Test
  void a_snapshot_from_a_clock_that_was_days_ahead_is_replaced() {
    long nowMillis = Instant.parse("2027-01-15T12:00:00Z").toEpochMilli();
    long aheadMillis = nowMillis + Duration.ofDays(2).toMillis();

    assertThat(BackupStaging.isSnapshotDue(aheadMillis, nowMillis, ZoneId.of("Europe/Dublin")))
        .isTrue();
  }
}
