package grapevine.common.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.region.Phrase;
import grapevine.common.upkeep.BackupSchedule.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** U6. Times are minutes after the start of a business day. */
@NullMarked
class BackupScheduleTest {
  private static final long DAY = Duration.ofDays(1).toMinutes();
  private static final long START_MILLIS = Duration.ofDays(20_000).toMillis();

  private static final Backup.Label LABEL =
      new Backup.Label(Backups.FIRST, 1, 1, new Backup.Author("rm1.a", 0, List.of()));

  private static final List<Task> AFTER_REVOCATION =
      List.of(
          Task.MOVE_OLD_BACKUPS,
          Task.BACK_UP_AND_DRILL,
          Task.MOVE_OLD_BACKUPS,
          Task.EXPIRE,
          Task.MOVE_OLD_BACKUPS);

  private final BackupSchedule first = machine(1);
  private final BackupSchedule second = machine(2);

  @Test
  void changes_are_saved_every_five_minutes_and_a_quiet_shop_only_at_night() {
    assertThat(work(first, 600, 1)).containsExactly(Task.BACK_UP_AND_DRILL, Task.EXPIRE);
    assertThat(work(first, 604, 2)).isEmpty();
    assertThat(work(first, 605, 2)).containsExactly(Task.BACK_UP);
    assertThat(work(first, DAY - 10, 2)).isEmpty();
    assertThat(work(first, DAY, 2)).containsExactly(Task.BACK_UP);
  }

  /** R30. */
  @Test
  void a_removal_of_access_is_saved_at_once_and_a_flood_of_them_once_a_minute() {
    work(first, 600, 1);

    for (int removal = 1; removal <= 5; removal++) {
      assertThat(saveRemoval("removal " + removal, 601)).isTrue();
      assertThat(work(first, 601, 2)).isEmpty();
    }
    assertThat(saveRemoval("one more", 601)).isFalse();
    assertThat(saveRemoval("one more", 602)).isTrue();
    assertThat(saveRemoval("yet another", 602)).isFalse();
    first.sawRemoval(null);
    assertThat(work(first, 604, 2)).isEmpty();
  }

  private boolean saveRemoval(String name, long minute) {
    first.sawRemoval(name);
    boolean isDue = first.next(at(minute), 2, START_MILLIS) == Task.BACK_UP;
    if (isDue) {
      Backup.Author author = new Backup.Author("rm1.a", 0, List.of(name));
      first.backedUp(at(minute), new Backup.Label(Backups.FIRST, 2, 2, author), 2, 0, false);
    }
    return isDue;
  }

  @Test
  void the_weekly_drill_moves_to_the_night() {
    List<Long> drills = new ArrayList<>();
    for (long minute = 900; minute < 16 * DAY; minute += 5) {
      if (work(first, minute, minute).contains(Task.BACK_UP_AND_DRILL)) {
        drills.add(minute);
      }
    }

    assertThat(drills).containsExactly(900L, 8 * DAY, 15 * DAY);
  }

  @Test
  void the_next_machine_takes_over_while_the_first_fails() {
    second.heard(List.of(first.state()));
    assertThat(work(second, 0, 1)).isEmpty();

    assertThat(first.next(at(1), 1, START_MILLIS)).isEqualTo(Task.BACK_UP_AND_DRILL);
    first.backupFailed(at(1), Phrase.of("It fails."));
    second.heard(List.of(first.state()));
    assertThat(work(second, 2, 1)).contains(Task.BACK_UP_AND_DRILL);
  }

  @Test
  void a_peer_whose_clock_is_ahead_neither_confirms_an_erasure_nor_causes_endless_backups() {
    work(second, 365 * DAY, 1);
    first.heard(List.of(second.state()));
    work(first, 0, 1);

    assertThat(first.hasSaved(1)).isFalse();
    assertThat(work(first, 1, 2)).containsExactly(Task.BACK_UP);
    assertThat(first.hasSaved(1)).isTrue();
  }

  @Test
  void the_old_backups_are_copied_first_and_looked_at_again_after_a_drill_or_a_new_setting() {
    work(first, 600, 1);
    first.choose("d", 0);
    assertThat(work(first, 601, 1)).isEmpty();

    first.choose("d", 1);
    assertThat(work(first, 602, 1)).containsExactlyElementsOf(AFTER_REVOCATION);
    first.choose("d", 1);
    assertThat(work(first, 603, 1)).containsExactly(Task.MOVE_OLD_BACKUPS);
  }

  @Test
  void old_backups_that_cannot_be_copied_hold_up_no_new_one_and_are_tried_again() {
    first.choose("d", 1);
    assertThat(first.next(at(600), 1, START_MILLIS)).isEqualTo(Task.MOVE_OLD_BACKUPS);
    first.moved(at(600), false, false, Phrase.of("It fails."));
    assertThat(first.next(at(600), 1, START_MILLIS)).isEqualTo(Task.BACK_UP_AND_DRILL);
    first.backedUp(at(600), LABEL, 1, 0, true);
    first.drilled(at(600), Phrase.of("It fails."));

    assertThat(first.mayDelete(at(600))).isFalse();
    assertThat(work(first, 600, 1)).isEmpty();
    assertThat(work(first, 601, 1)).containsExactlyElementsOf(AFTER_REVOCATION);
  }

  @Test
  void the_state_of_the_last_release_is_read() {
    String released =
        """
        {"machine": 1, "destination": "d", "savedMillis": 0, "failure": null,
         "last": {"atMillis": 0, "bytes": 0, "intervalSeconds": 300},
         "drill": {"atMillis": 0, "passedMillis": 0, "failure": null},
         "expiry": {"atMillis": 0, "failure": null}}
        """;

    assertThat(Json.read(released, BackupState.class)).isEqualTo(first.state());
  }

  @Test
  void the_state_of_release_0_5_0_can_be_read() {
    String stored =
        """
        {"machine": 1, "destination": "d", "revocations": 1, "savedMillis": 5, "failure": null,
         "last": {"atMillis": 5, "bytes": 1, "intervalSeconds": 300, "erasureTurn": 0},
         "drill": {"atMillis": 5, "passedMillis": 5, "failure": null}, "expiry": {"atMillis": 5, "failure": null}}
        """;
    BackupSchedule schedule = new BackupSchedule(Json.read(stored, BackupState.class));
    schedule.choose("d", 1);
    schedule.heard(List.of());

    assertThat(work(schedule, 600, 1)).containsExactlyElementsOf(AFTER_REVOCATION);
    assertThat(Json.read(Json.bytes(schedule.state()), BackupState.class))
        .isEqualTo(schedule.state());
  }

  private static BackupSchedule machine(int number) {
    BackupSchedule schedule = new BackupSchedule(BackupState.first(number, "", 0));
    schedule.choose("d", 0);
    schedule.heard(List.of());
    return schedule;
  }

  /** Lets all that is due succeed. */
  private static List<Task> work(BackupSchedule schedule, long minute, long sequence) {
    List<Task> done = new ArrayList<>();
    Now now = at(minute);
    while (done.size() < 6) {
      Task task = schedule.next(now, sequence, at(minute / DAY * DAY).millis());
      if (task == Task.NONE) {
        break;
      }
      done.add(task);
      if (task == Task.EXPIRE) {
        schedule.expired(now, null);
      } else if (task == Task.MOVE_OLD_BACKUPS) {
        schedule.moved(now, true, true, null);
      } else {
        schedule.backedUp(now, LABEL, sequence, 0, false);
      }
      if (task == Task.BACK_UP_AND_DRILL) {
        schedule.drilled(now, null);
      }
    }
    return done;
  }

  private static Now at(long minute) {
    Duration time = Duration.ofMinutes(minute);
    return new Now(START_MILLIS + time.toMillis(), time.toNanos());
  }
}
