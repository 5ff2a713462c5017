package grapevine.common.upkeep;

import static grapevine.common.upkeep.Backups.FIRST;
import static grapevine.common.upkeep.Backups.RESTORED;
import static grapevine.common.upkeep.Backups.START;
import static grapevine.common.upkeep.Backups.atHour;
import static grapevine.common.upkeep.Backups.dated;
import static grapevine.common.upkeep.Backups.ofOldRelease;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.upkeep.RestorePlan.Failure;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** U1 and U3. */
@NullMarked
class RestorePlanTest {
  private static final Instant NOW = START.plusDays(9).toInstant();

  @Test
  void the_newest_data_of_the_latest_generation_wins_over_any_date() {
    List<Backup> all =
        List.of(atHour(9, FIRST), dated(atHour(3, RESTORED), 1), atHour(4, RESTORED));

    assertThat(RestorePlan.ofNewest(all).backup()).contains(atHour(4, RESTORED));
    assertThat(RestorePlan.nextGeneration(all)).isEqualTo(2);
  }

  @Test
  void a_time_chooses_the_last_backup_up_to_it_also_from_before_a_restore() {
    List<Backup> all = List.of(atHour(1, FIRST), atHour(2, FIRST), atHour(3, RESTORED));

    assertThat(RestorePlan.at(START.plusHours(2).toInstant(), all).backup()).contains(all.get(1));
    assertThat(RestorePlan.at(START.plusMinutes(119).toInstant(), all).backup())
        .contains(all.get(0));
    assertThat(RestorePlan.at(START.toInstant(), all).backup()).isEmpty();
  }

  @Test
  void only_damage_leads_to_an_earlier_backup_and_the_second_time_to_an_earlier_day() {
    RestorePlan plan =
        RestorePlan.ofNewest(
            List.of(atHour(5, FIRST), atHour(25, FIRST), atHour(26, FIRST), atHour(27, FIRST)));

    assertThat(plan.fallBack(Failure.NEWER_RELEASE) || plan.fallBack(Failure.OTHER)).isFalse();
    assertThat(plan.hasFallenBack()).isFalse();
    assertThat(plan.fallBack(Failure.DAMAGED)).isTrue();
    assertThat(plan.backup()).contains(atHour(26, FIRST));
    assertThat(plan.fallBack(Failure.DAMAGED)).isTrue();
    assertThat(plan.backup()).contains(atHour(5, FIRST));
    assertThat(plan.hasFallenBack()).isTrue();
    assertThat(plan.fallBack(Failure.DAMAGED)).isFalse();
  }

  @Test
  void a_backup_without_a_label_is_opened_only_if_it_has_a_rival() {
    Backup future = dated(ofOldRelease(1), 1);

    assertThat(RestorePlan.toInspect(List.of(ofOldRelease(1), ofOldRelease(2)), NOW)).isEmpty();
    assertThat(RestorePlan.toInspect(List.of(future, ofOldRelease(2), ofOldRelease(3)), NOW))
        .containsExactly(future, ofOldRelease(3));
    assertThat(RestorePlan.toInspect(List.of(ofOldRelease(1), atHour(2, FIRST)), NOW))
        .containsExactly(ofOldRelease(1));
  }

  @Test
  void the_erasures_come_from_the_newest_backup_of_each_generation() {
    List<Backup> all = List.of(atHour(1, FIRST), atHour(2, FIRST), atHour(3, RESTORED));

    assertThat(RestorePlan.ofErasureLists(all))
        .extracting(plan -> plan.backup().orElseThrow().id())
        .containsExactly("3", "2");
  }
}
