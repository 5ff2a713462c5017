package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Phrase;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.Generation;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LocalBackupsTest {
  private static final BackupState.Drill PASSED = new BackupState.Drill(1, 1, null);

  @Test
  void they_stay_until_the_destination_has_a_week_of_backups_that_restore() {
    assertThat(LocalBackups.areReplaced(BackupState.first(1, "/mnt/backups", 0))).isFalse();
    assertThat(LocalBackups.areReplaced(after(6, PASSED))).isFalse();
    assertThat(
            LocalBackups.areReplaced(after(7, new BackupState.Drill(2, 1, Phrase.of("Damaged.")))))
        .isFalse();
    assertThat(LocalBackups.areReplaced(after(7, PASSED))).isTrue();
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
