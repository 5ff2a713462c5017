package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Phrase;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LocalBackupsTest {
  private static final BackupState.Drill PASSED = new BackupState.Drill(1, 1, null);
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long DAY = Duration.ofDays(1).toNanos();

  @TempDir Path data;

  @Test
  void one_is_due_every_five_minutes_in_which_something_has_changed() {
    LocalBackupSchedule schedule = new LocalBackupSchedule(0);
    assertThat(schedule.isBackupDue(4 * MINUTE, 1)).isFalse();
    assertThat(schedule.isBackupDue(5 * MINUTE, 1)).isTrue();

    succeed(schedule, 5 * MINUTE, 1);
    assertThat(schedule.isBackupDue(9 * MINUTE, 2)).isFalse();
    assertThat(schedule.isBackupDue(10 * MINUTE, 1)).isFalse();
    assertThat(schedule.isBackupDue(10 * MINUTE, 2)).isTrue();
  }

  @Test
  void old_ones_expire_after_each_start_and_then_daily_also_in_a_quiet_shop() {
    LocalBackupSchedule schedule = new LocalBackupSchedule(0);
    assertThat(schedule.isExpiryDue(5 * MINUTE)).isTrue();

    succeed(schedule, 5 * MINUTE, 1);
    assertThat(schedule.isExpiryDue(DAY)).isFalse();
    assertThat(schedule.isExpiryDue(DAY + 5 * MINUTE)).isTrue();
    assertThat(schedule.isBackupDue(DAY + 5 * MINUTE, 1)).isTrue();
  }

  @Test
  void a_failed_one_is_tried_again_after_five_minutes() {
    LocalBackupSchedule schedule = new LocalBackupSchedule(0);
    schedule.tried(5 * MINUTE);

    assertThat(schedule.isBackupDue(9 * MINUTE, 1)).isFalse();
    assertThat(schedule.isBackupDue(10 * MINUTE, 1)).isTrue();
  }

  @Test
  void they_stay_until_the_destination_has_a_week_of_backups_that_restore() throws IOException {
    createLocalBackups();
    assertThat(remainWith(BackupState.first(1, "/mnt/backups", 0))).isTrue();
    assertThat(remainWith(after(0, PASSED))).isTrue();
    assertThat(remainWith(after(6, PASSED))).isTrue();
    assertThat(remainWith(after(7, new BackupState.Drill(2, 1, Phrase.of("Damaged."))))).isTrue();
    assertThat(remainWith(after(7, PASSED))).isFalse();
    assertThat(data.resolve("backup/local")).doesNotExist();
  }

  @Test
  void a_destination_that_is_chosen_again_needs_a_new_week_of_backups() throws IOException {
    createLocalBackups();
    assertThat(remainWith(after(30, PASSED))).isTrue();
    assertThat(remainWith(after(36, PASSED))).isTrue();
    assertThat(remainWith(after(37, PASSED))).isFalse();
  }

  private static void succeed(LocalBackupSchedule schedule, long nowNanos, long sequence) {
    schedule.expired(nowNanos);
    schedule.saved(sequence);
    schedule.tried(nowNanos);
  }

  private void createLocalBackups() throws IOException {
    Files.createFile(Files.createDirectories(data.resolve("backup/local")).resolve("config"));
  }

  private boolean remainWith(BackupState destination) throws IOException {
    LocalBackups.deleteIfReplaced(data, destination);
    return LocalBackups.existIn(data);
  }

  private static BackupState after(int days, BackupState.Drill drill) {
    BackupState first = BackupState.first(1, "/mnt/backups", 0);
    Backup.Label label =
        new Backup.Label(new Generation(1, "rm1"), 1, Duration.ofDays(days).toSeconds());
    return new BackupState(
        1,
        first.destination(),
        0,
        1,
        null,
        new BackupState.Last(1, 1, 1, 0L, label),
        drill,
        first.expiry(),
        first.oldKits());
  }
}
