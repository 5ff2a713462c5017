package grapevine.common.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.upkeep.UpgradeWait.Health;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class UpgradeWaitTest {
  private final UpgradeWait wait = new UpgradeWait(UpgradeWait.Count.ZERO);

  @Test
  void the_wait_ends_after_a_day_without_trouble() {
    pass(24 * 60 - 1, Health.WELL);
    assertThat(wait.isOver()).isFalse();
    pass(1, Health.WELL);
    assertThat(wait.isOver()).isTrue();
  }

  @Test
  void time_in_which_the_machine_slept_does_not_count() {
    wait.look(Duration.ofDays(3), Health.WELL);
    assertThat(wait.left()).isEqualTo(UpgradeWait.LENGTH.minus(UpgradeWait.STEP_MAX));
  }

  @Test
  void brief_trouble_pauses_the_day_and_lasting_trouble_begins_it_anew() {
    pass(60, Health.WELL);
    pass(9, Health.TROUBLED);
    pass(60, Health.WELL);
    pass(9, Health.TROUBLED);
    assertThat(wait.left()).isEqualTo(Duration.ofHours(22));
    pass(1, Health.TROUBLED);
    assertThat(wait.left()).isEqualTo(UpgradeWait.LENGTH);
  }

  @Test
  void another_release_on_any_machine_begins_the_day_again() {
    pass(23 * 60, Health.WELL);
    pass(1, Health.CHANGING);
    assertThat(wait.left()).isEqualTo(UpgradeWait.LENGTH);
  }

  @Test
  void doubt_only_pauses_the_day_and_makes_it_overdue_after_three_days() {
    pass(60, Health.WELL);
    pass(71 * 60 - 1, Health.UNCERTAIN);
    assertThat(wait.left()).isEqualTo(Duration.ofHours(23));
    assertThat(wait.isOverdue()).isFalse();
    pass(1, Health.UNCERTAIN);
    assertThat(wait.isOverdue()).isTrue();
  }

  private void pass(int minutes, Health health) {
    for (int i = 0; i < minutes; i++) {
      wait.look(Duration.ofMinutes(1), health);
    }
  }
}
