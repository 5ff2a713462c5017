package grapevine.common.upkeep;

import static grapevine.common.upkeep.Backups.FIRST;
import static grapevine.common.upkeep.Backups.RESTORED;
import static grapevine.common.upkeep.Backups.atHour;
import static grapevine.common.upkeep.Backups.dated;
import static grapevine.common.upkeep.Backups.ofOldRelease;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** U2. */
@NullMarked
class RetentionTest {
  @Test
  void every_moment_of_two_days_stays_and_then_the_last_backup_of_each_day() {
    List<Backup> all =
        IntStream.of(1, 2, 25, 26, 27, 28, 75).mapToObj(at -> atHour(at, FIRST)).toList();

    assertThat(Retention.expired(all, 10)).extracting(Backup::id).containsExactly("25", "1");
  }

  @Test
  void backups_from_before_a_restore_or_an_upgrade_stay_for_the_whole_time() {
    Backup marked = atHour(4, RESTORED);
    List<Backup> all =
        new ArrayList<>(
            List.of(
                atHour(1, FIRST),
                atHour(2, FIRST),
                new Backup("4", marked.time(), marked.label(), true),
                atHour(5, RESTORED),
                atHour(100, RESTORED),
                atHour(240, RESTORED)));
    assertThat(Retention.expired(all, 10)).isEmpty();

    all.add(atHour(244, RESTORED));
    assertThat(Retention.expired(all, 10)).extracting(Backup::id).containsExactly("4", "2", "1");
  }

  @Test
  void a_wrong_date_does_not_make_a_backup_old() {
    List<Backup> all =
        List.of(dated(atHour(1, FIRST), -30), atHour(2, FIRST), dated(atHour(3, FIRST), 30));

    assertThat(Retention.expired(all, 10)).isEmpty();
  }

  @Test
  void backups_of_the_old_release_expire_by_the_later_days_that_have_one() {
    List<Backup> all =
        new ArrayList<>(IntStream.range(0, 11).mapToObj(day -> ofOldRelease(24 * day)).toList());
    all.add(atHour(24 * 400, FIRST));

    assertThat(Retention.expired(all, 10)).extracting(Backup::id).containsExactly("0");
  }
}
